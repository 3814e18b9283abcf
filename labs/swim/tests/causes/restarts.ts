// Finds why a group disagrees after a restart. For runs with one restart, on a network that loses nothing.

import type { Explainer } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { nodeOf } from '../../given.ts';
import { isReport, periods, probesOf } from '../group.ts';
import { inWords, numberOf } from '../puppets.ts';
import { lastBelief } from './evidence.ts';

/** A member was told of the new life, and its outputs never name it. */
export const unrecordedLife: Explainer<Swim> = (cluster, { sentence }) => {
  const [, name, node] = /should be alive as (\S+), and (\S+) /.exec(sentence) ?? [];
  if (name === undefined || node === undefined || node === nodeOf(name)) return undefined;
  if (cluster.outputs('believes').some((act) => act.node === node && act.data.member === name))
    return undefined;
  const [at] = cluster.delivered(
    (act) =>
      act.node === node &&
      (act.message.from === name || act.message.updates.some(({ member }) => member === name)),
  );
  return (
    at && {
      sentence: `The ${at.message.kind} of ${at.message.from} at #${at.event} told ${node} of ${name}, and ${node} never output that name`,
      at,
      advice:
        'A later life overrides all that you know of its node, also if both are alive with the same incarnation. Keep it, output it and pass it on, whether it comes in an update or as the `from` of a message.',
    }
  );
};

/** The new life was reported, though it had acked that probe. */
export const wastedAck: Explainer<Swim> = (cluster) => {
  const report = cluster
    .outputs('believes')
    .find((act) => isReport(act) && act.data.member !== nodeOf(act.data.member));
  if (report === undefined) return undefined;
  const name = report.data.member;
  const probe = probesOf(cluster, report.node).findLast(
    ({ to, event }) => to === nodeOf(name) && event < report.event,
  );
  if (probe === undefined || report.atMs !== probe.atMs + periods(1)) return undefined;
  const [ack] = cluster.delivered(
    ({ node, event, message }) =>
      node === report.node &&
      event > probe.event &&
      event < report.event &&
      message.from === name &&
      message.kind === 'ack' &&
      message.number === numberOf(probe),
  );
  if (ack?.message.kind !== 'ack') return undefined;
  const probed = `${report.node} probed ${name} (#${probe.event})`;
  if (ack.message.member !== name)
    return {
      sentence: `${probed}, and its ack has "${ack.message.member}" as \`member\``,
      at: ack,
      advice:
        'Put your present name, identity(this.id, generation), into `member` of your own acks: the same name as in `from`.',
    };
  return {
    sentence: `${probed}, got its ack (#${ack.event}), and still reported it`,
    at: report,
    advice:
      'Keep the whole name of the member that you probe, and compare the `member` of an ack with that. The name of a node stands only for its first life.',
  };
};

/** The restarted member has a wrong belief about an old crash, and its welcome already said so. */
export const unconfirmedCrash: Explainer<Swim> = (cluster, { sentence }) => {
  const [, victim, node] = /^(\S+) failed long before (\S+) restarted/.exec(sentence) ?? [];
  const [welcome] = cluster.delivered((act) => act.node === node && act.message.kind === 'welcome');
  const listed = welcome?.message.updates.find(({ member }) => member === victim);
  if (victim === undefined || welcome === undefined || listed === undefined) return undefined;
  if (listed.state === 'confirmed') return undefined;
  const { from } = welcome;
  const belief = lastBelief(cluster, from, victim);
  const told = `The 'welcome' of ${from} said ${inWords(listed)}`;
  if (belief?.data.state === 'confirmed') {
    if (belief.event > welcome.sentBy) return undefined;
    return {
      sentence: `${told}, though ${from} had confirmed ${victim} at #${belief.event}`,
      at: welcome,
      advice: "List each member in a 'welcome' with the state that you believe of it now.",
    };
  }
  return {
    sentence: `${told}: ${from} itself has never confirmed ${victim}`,
    at: belief ?? welcome,
    advice: `The restart is not the cause. ${
      belief?.data.state === 'suspect'
        ? 'No timer has ended this suspicion. Set the timer once: setTimer begins the wait anew, so do not call it when the same suspicion comes again. Make C3 pass first.'
        : 'No probe of the crashed member ended in a suspicion. Only an ack of the target answers a probe, and a proxy sends none unless the target has answered. Make A2 and A3 pass first.'
    }`,
  };
};
