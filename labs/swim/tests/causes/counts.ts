// Lists what may have spoiled the count of an update. The run ends at the first message too many, so several causes may fit.

import type { SentAct } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { nodeOf, spreadRounds, type Update } from '../../given.ts';
import { beliefs, type Group } from '../group.ts';

/** @param times how many messages have carried the update, `last` included */
export function whyNotRetired(
  cluster: Group,
  last: SentAct<Swim>,
  { member, state, incarnation, by }: Update,
  times: number,
): { sentence: string; advice: string } {
  const { node } = last;
  const isSame = (one: Update): boolean =>
    one.member === member &&
    one.state === state &&
    one.incarnation === incarnation &&
    one.by === by;
  const sent = cluster.sent(
    (act) =>
      act.node === node &&
      act.to !== nodeOf(member) &&
      act.message.kind !== 'welcome' &&
      act.message.updates.some(isSame),
  );
  const end = sent.indexOf(last) + 1;
  const carriers = sent.slice(end - times, end);
  const since = (carriers[0] ?? last).event;
  const facts = [`Its messages with that update: ${byKind(carriers)}`];
  const advice = [
    'Count each message that carries an update, whatever its kind, and forget the update when its count reaches spreadRounds(n). Check your n, too: each node of the group counts once, whatever names it has had.',
  ];
  const departure = cluster
    .outputs('believes')
    .findLast(
      (act) =>
        act.node === node && act.event > since && ['confirmed', 'left'].includes(act.data.state),
    );
  const held = beliefs(cluster);
  const size = cluster.nodes.filter((other) => other === node || !held.isOut(node, other)).length;
  if (departure !== undefined && spreadRounds(size) < spreadRounds(cluster.nodes.length)) {
    facts.push(`Its group shrank meanwhile (#${departure.event})`);
    advice.push(
      'Compare with >=, because the limit may fall below a count when the group shrinks.',
    );
  }
  const heard = cluster.delivered(
    (act) =>
      act.node === node &&
      act.event > since &&
      act.message.updates.some((one) => one.member === member),
  );
  if (heard.length > 0) {
    facts.push(
      `It heard of ${member} again (${heard
        .slice(0, 3)
        .map(({ event }) => `#${event}`)
        .join(', ')})`,
    );
    advice.push('Check also that an update that you knew already does not begin the count anew.');
    if (state === 'suspect')
      advice.push('In part E, a suspicion is news again only if its `by` names a new witness.');
  }
  return { sentence: facts.join('. '), advice: advice.join(' ') };
}

function byKind(sent: readonly SentAct<Swim>[]): string {
  const kinds = sent.map(({ message }) => message.kind).toSorted();
  return [...new Set(kinds)]
    .map((kind) => `${kinds.filter((one) => one === kind).length} × ${kind}`)
    .join(', ');
}
