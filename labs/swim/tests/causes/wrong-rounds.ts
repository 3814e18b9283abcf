// Finds a round that has a turn too many or too few. For runs in which every member is up.

import type { Explainer } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { isReport, periods, probesOf } from '../group.ts';

export const probeOfItself: Explainer<Swim> = (cluster) => {
  const [at] = probesOf(cluster, 'm1').filter(({ to }) => to === 'm1');
  return (
    at && {
      sentence: `m1 gave a turn to itself (#${at.event})`,
      advice: 'A round has only the others. this.peers lists them, and does not contain this.id.',
    }
  );
};

/** With so many rounds, targets that are drawn at random do not fall into this pattern. */
const LEAST_ROUNDS = 4;

/** The probes of each member fall into rounds that lack one turn each. */
export const shortRounds: Explainer<Swim> = (cluster, { sentence }) => {
  if (!sentence.includes('everyone has one turn')) return undefined;
  if (cluster.outputs('believes').some(isReport)) return undefined;
  const length = cluster.nodes.length - 2;
  const isShort = cluster.nodes.every((node) => {
    const targets = probesOf(cluster, node).map(({ to }) => to);
    return Array.from({ length: LEAST_ROUNDS }, (_, round) =>
      targets.slice(round * length, (round + 1) * length),
    ).every((round) => new Set(round).size === length);
  });
  if (!isShort) return undefined;
  return {
    sentence: `Each member begins a new round after ${length} probes instead of ${length + 1}`,
    advice:
      'Each round skips one place of your list. Begin at index 0, and shuffle anew only after the last member of the list has had its turn.',
  };
};

/** For A1: m1 probed each other member once, let one period pass without a probe, and then went on. */
export const pauseBetweenRounds: Explainer<Swim> = (cluster) => {
  const round = cluster.nodes.length - 1;
  const probes = probesOf(cluster, 'm1');
  const [last, next] = probes.slice(round - 1);
  if (last?.atMs !== periods(round - 1) || next?.atMs !== periods(round + 1)) return undefined;
  return {
    sentence: `Its first round ended with #${last.event}, and it sent no ping in the period that began at ${periods(round)} ms`,
    at: next,
    advice:
      'When a round is over, shuffle anew and probe the first member of the new round in the same period.',
  };
};
