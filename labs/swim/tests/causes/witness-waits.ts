// Finds what a member does wrong when a witness of a suspicion comes.

import type { Explainer, StopExplainer } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { nodeOf, spreadRounds } from '../../given.ts';
import { periods } from '../group.ts';
import { newsIsForgotten } from '../invariants.ts';

/** A report rounds a wait to a tenth of a period. */
const ROUNDING_MS = periods(0.05);

/** A suspicion that nobody shared lasted as long as one with a further witness: 3.5 shortest waits instead of 6. */
export const firstWitnessCounts: Explainer<Swim> = (_cluster, { sentence }) => {
  const [, took, due] =
    /no other witness, and confirmed it after (\S+) .* waits (\d+)/.exec(sentence) ?? [];
  if (took === undefined || periods(Math.abs(Number(took) - (3.5 * Number(due)) / 6)) > ROUNDING_MS)
    return undefined;
  return {
    sentence: 'That was the wait with one further witness',
    advice:
      'The c of the formula counts the further witnesses. The member that began the suspicion is none of them, even if it is you and your next probe fails, too. So c is the number of different names in `by`, less 1.',
  };
};

/** A wait had the right length, but it began with a later message about the suspect. */
export const waitFromAWitness: Explainer<Swim> = (cluster, { sentence, event }) => {
  const [, member, since, due] =
    /suspicion of (\S+) \(#(\d+)\) should last ([\d.]+) periods, and m1 confirmed/.exec(sentence) ??
    [];
  const end = cluster.acts.find((act) => act.event === event);
  if (member === undefined || end === undefined) return undefined;
  const [heard] = cluster.delivered(
    (act) =>
      act.node === end.node &&
      act.event > Number(since) &&
      Math.abs(end.atMs - act.atMs - periods(Number(due))) <= ROUNDING_MS &&
      act.message.updates.some((one) => one.member === member && one.state === 'suspect'),
  );
  return (
    heard && {
      sentence: `That is ${due} periods after it heard of the suspicion again (#${heard.event})`,
      advice:
        'A witness shortens the wait, and does not begin it anew. Keep the time at which the suspicion began. Set the timer to what is left: the beginning plus the wait, less this.now(), and 0 at least.',
    }
  );
};

/** A suspicion went round too often under the name of one witness. */
export const repeatedWitness: Explainer<Swim> = (cluster, violation) => {
  if (violation.kind !== 'invariant' || violation.rule !== newsIsForgotten.rule) return undefined;
  const [, member] =
    /^\S+ passed on \d+ times that (\S+) is suspect:/.exec(violation.sentence) ?? [];
  const by = cluster
    .sent(({ event }) => event === violation.event)
    .flatMap(({ message }) => message.updates)
    .find((one) => one.member === member)?.by;
  if (by === undefined) return undefined;
  return {
    sentence: `The messages that it sent named ${by} in \`by\``,
    advice:
      'Keep the names in `by` with each suspicion, also the name in the update that began it. A name that you know is no news. For a new name, spread the update that you heard, not the one that you kept. Count each message that carries it, a nack too.',
  };
};

/** A handler failed at a negative delay that is no longer than an open suspicion of its node has lasted. */
export const timerInThePast: StopExplainer<Swim> = (cluster, { sentence }) => {
  const [, node, suspect, lateMs] =
    /^(\S+) failed .*setTimer\('[^']*?(m\d+)[^']*', -([\d.]+)\)/.exec(sentence) ?? [];
  const at = cluster
    .outputs('believes')
    .filter((act) => act.node === node && nodeOf(act.data.member) === suspect)
    .findLast(
      (act, index, all) => act.data.state !== 'suspect' || all[index - 1]?.data.state !== 'suspect',
    );
  if (at?.data.state !== 'suspect' || cluster.nowMs - at.atMs < Number(lateMs)) return undefined;
  return {
    sentence: `${node} began to suspect ${at.data.member}`,
    at,
    advice:
      'A further witness may shorten the wait so much that it is over already. Then confirm at once, or set the timer to 0.',
  };
};

/** A suspicion that all shared lasted the shortest wait of a group with one member less. */
export const waitOfASmallerGroup: Explainer<Swim> = (cluster, { sentence }) => {
  const [, took] = /confirmed \S+ (\S+) periods after .*: however many share/.exec(sentence) ?? [];
  const size = cluster.nodes.length;
  if (took === undefined || Math.round(Number(took)) !== spreadRounds(size - 1)) return undefined;
  return {
    sentence: `That is the shortest wait for ${size - 1} members, and the group has ${size}`,
    advice:
      'The shortest wait is that of part C: spreadRounds(n) periods. The n counts you, the living and the suspected, this suspect too.',
  };
};
