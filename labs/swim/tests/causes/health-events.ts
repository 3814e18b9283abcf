// Finds a rare event just before a period of the wrong length, which the member may have counted wrongly.

import type { Explainer, Violation } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { nodeOf, PERIOD_MS, PROXIES } from '../../given.ts';
import type { Group, Report } from '../group.ts';
import { PACE } from '../part-e/health.ts';

const WRONG_PERIOD =
  /^(\S+) began a period at (\d+) ms that lasted (\d+) ms\. Before that period, its health had been (\d+), (\S+) had .*? should last (\d+)(?: or (\d+))? ms/;

interface WrongPeriod {
  readonly node: string;
  /** The target of the probe in the period before. */
  readonly target: string;
  /** The beginning and the end of the period before. */
  readonly fromMs: number;
  readonly untilMs: number;
  /** The health that the length of the period shows, less that of the period before. */
  readonly change: number;
  readonly isTooLong: boolean;
}

function wrongPeriod(violation: Violation): WrongPeriod | undefined {
  if (violation.kind !== 'invariant' || violation.rule !== PACE) return undefined;
  // If the other rule fits this period, the mistake may be in an earlier one.
  if (violation.sentence.includes('the other rule')) return undefined;
  const [, node, since, lasted, health, target, least, most = least] =
    WRONG_PERIOD.exec(violation.sentence) ?? [];
  if (node === undefined || target === undefined || Number(lasted) % PERIOD_MS !== 0)
    return undefined;
  return {
    node,
    target,
    fromMs: Number(since) - (Number(health) + 1) * PERIOD_MS,
    untilMs: Number(since),
    change: Number(lasted) / PERIOD_MS - 1 - Number(health),
    isTooLong: Number(lasted) > Number(most),
  };
}

function beliefBefore(cluster: Group, node: string, of: string, atMs: number): Report | undefined {
  return cluster
    .outputs('believes')
    .findLast(
      (act) => act.node === node && nodeOf(act.data.member) === nodeOf(of) && act.atMs < atMs,
    );
}

/** A failed probe cost nothing, and its target was a suspect already. */
export const freeProbeOfASuspect: Explainer<Swim> = (cluster, violation) => {
  const period = wrongPeriod(violation);
  if (period?.change !== 0 || period.isTooLong) return undefined;
  const { sentence } = violation;
  if (!sentence.includes('proxies had sent neither') || sentence.includes('refut'))
    return undefined;
  const { node, target, untilMs } = period;
  const held = beliefBefore(cluster, node, target, untilMs);
  if (held?.data.state !== 'suspect') return undefined;
  return {
    sentence: `${node} suspected ${target} already (#${held.event})`,
    advice:
      'A failed probe of a suspect costs as much health as any other, though your belief does not change. With a silent proxy that is a point at least, by either rule.',
  };
};

/** A period was too long, and in the one before the member heard a suspicion that it had refuted already. */
export const paidForOldNews: Explainer<Swim> = (cluster, violation) => {
  const period = wrongPeriod(violation);
  if (period?.isTooLong !== true) return undefined;
  const { node, fromMs, untilMs } = period;
  const [heard] = cluster.delivered((act) => {
    if (act.node !== node || act.atMs < fromMs || act.atMs > untilMs) return false;
    const own = beliefBefore(cluster, node, node, act.atMs)?.data;
    return act.message.updates.some(
      ({ member, state, incarnation }) =>
        member === own?.member && state === 'suspect' && incarnation < own.incarnation,
    );
  });
  return (
    heard && {
      sentence: `It also heard a suspicion of itself that it had refuted already (#${heard.event})`,
      advice:
        'Add 1 to your health only when you raise your incarnation. A suspicion that you have refuted already is old news, and costs nothing. If that is so in your code, check what the last probe changed: an acked one takes 1 away.',
    }
  );
};

/** The health stopped below the worst, or an acked probe did not take it down from there. */
export const wrongWorstHealth: Explainer<Swim> = (_cluster, violation) => {
  if (violation.kind !== 'invariant' || violation.rule !== PACE) return undefined;
  const { sentence } = violation;
  if (/ (waited 2400|lasted 8000) ms.* had been 7, \S+ had not answered/.test(sentence))
    return {
      advice:
        'The health stayed at 7 after a failed probe. The best health is 0, and the worst is 8: then a period lasts nine times as long.',
    };
  if (/ lasted 9000 ms.* had been 8, \S+ had answered, so/.test(sentence))
    return {
      advice:
        'The period stayed the longest after an acked probe, which takes 1 away. Your health may have risen above 8 before. Limit the health itself to 8 each time it changes, and not only the length of the period. If you do, check that this probe was judged: news that arrives during a probe must not drop it.',
    };
  return undefined;
};

/** A period grew after an acked probe, and the probe before that one had failed. */
export const lateHealth: Explainer<Swim> = (cluster, violation) => {
  const period = wrongPeriod(violation);
  if (period === undefined || period.change <= 0) return undefined;
  if (!/had answered, so/.test(violation.sentence)) return undefined;
  const { node, fromMs } = period;
  const failure = cluster
    .outputs('believes')
    .find((act) => act.node === node && act.atMs === fromMs && act.data.state === 'suspect');
  return (
    failure && {
      sentence: `One period earlier, a probe of ${node} had failed (#${failure.event})`,
      advice:
        'The point for that probe seems to count one period late. When a period begins, first judge the last probe and change the health. Only then set the timer, to PERIOD_MS * (health + 1).',
    }
  );
};

/** For E7: every proxy of a small group sent a nack, and the probe cost as much as one with a silent proxy. */
export const unaskedProxyIsSilent: Explainer<Swim> = (cluster, violation) => {
  const period = wrongPeriod(violation);
  const proxies = cluster.nodes.length - 2;
  if (period === undefined || period.change < 2 || proxies >= PROXIES) return undefined;
  if (!violation.sentence.includes('every proxy had sent a nack, so')) return undefined;
  return {
    sentence: `In this group ${period.node} can ask only ${proxies} instead of ${PROXIES}`,
    advice: `That probe cost ${period.change} points. It costs 1 by the paper's rule, and none by memberlist's. Only a proxy that you have asked can be silent, so do not compare the nacks with PROXIES. Take a proxy off your list when its nack comes.`,
  };
};
