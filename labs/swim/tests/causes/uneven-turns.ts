// Explains A14, in which m1 probes puppets that all answer: why its rounds are not whole, or not new.

import type { Explainer } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Swim } from '../../contract.ts';
import { PERIOD_MS } from '../../given.ts';
import { periods, probesOf } from '../group.ts';
import { WHOLE_NAMES } from '../similar-names.ts';

/** The test counts probes to find the rounds. That says nothing unless m1 pings once in each period. */
export const irregularPings: Explainer<Swim> = (cluster) => {
  const pings = cluster.sent(({ node, message }) => node === 'm1' && message.kind === 'ping');
  const advice =
    'First make A1 and A5 pass. A member pings one other member when each period begins, also in the first period of a round.';
  const place = pings.findIndex(({ atMs }, index) => atMs !== periods(index));
  const at = pings[place];
  if (at !== undefined) {
    const sentence = `m1 sent its ping number ${place + 1} at ${Math.round(at.atMs)} ms. With one ping in each period of ${PERIOD_MS} ms, it is due at ${periods(place)} ms`;
    return { sentence, isWhole: true, at, advice };
  }
  if (periods(pings.length) >= cluster.nowMs) return undefined;
  const sentence = `m1 sent no ping at ${periods(pings.length)} ms or later, though all members are up`;
  return { sentence, isWhole: true, advice };
};

/** Only members whose names begin with another name lose turns. */
export const turnsByPrefix: Explainer<Swim> = (cluster, { sentence }) => {
  if (!sentence.includes('had no probe of')) return undefined;
  const others = cluster.nodes.filter((node) => node !== 'm1');
  const probes = probesOf(cluster, 'm1');
  const turnsOf = (node: NodeId): number => probes.filter(({ to }) => to === node).length;
  const isLonger = (node: NodeId): boolean =>
    others.some((other) => other !== node && node.startsWith(other));
  const plain = others.filter((node) => !isLonger(node)).map(turnsOf);
  const [fewest, most] = [Math.min(...plain), Math.max(...plain)];
  const neglected = others.find((node) => turnsOf(node) < most - 2);
  if (most - fewest > 1 || neglected === undefined) return undefined;
  return {
    sentence: `Only members whose names begin with the name of another one have too few turns: ${neglected} had ${turnsOf(neglected)}, and m2 had ${turnsOf('m2')}`,
    advice: WHOLE_NAMES,
  };
};

export const secondTurn: Explainer<Swim> = (cluster, { sentence }) => {
  if (!sentence.includes('had no probe of')) return undefined;
  const round = probesOf(cluster, 'm1').slice(0, cluster.nodes.length - 1);
  const place = round.findIndex(({ to }, index) => round.findIndex((one) => one.to === to) < index);
  const at = round[place];
  if (at === undefined) return undefined;
  return {
    sentence: `m1 gave ${at.to} a second turn (#${at.event}) when it had probed only ${place} members`,
    at,
    advice:
      'Shuffle all other members once for a round, keep that list, and go through it to its end, however long it is. Do not draw a target anew in each period, and do not cut the list short.',
  };
};

export const oneOrder: Explainer<Swim> = (cluster, { sentence }) => {
  if (!sentence.includes('have the same order')) return undefined;
  const targets = probesOf(cluster, 'm1').map(({ to }) => to);
  const length = cluster.nodes.length - 1;
  if (targets.some((to, index) => to !== targets[index % length])) return undefined;
  return {
    sentence: 'They even begin with the same member',
    advice:
      'Shuffle again whenever a round begins, and keep the result: this.random.shuffle returns a new list, and leaves its argument as it is.',
  };
};
