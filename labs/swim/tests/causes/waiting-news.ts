// Says why a message may lack news that its sender has never passed on.

import type { SentAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Swim } from '../../contract.ts';
import { MOST_UPDATES, nodeOf } from '../../given.ts';
import { FIRST_INCARNATION, type Group, type Report } from '../group.ts';

const QUEUE =
  'Every change of a belief is news with a count of 0, also a confirmation by your own timer.';
const SENDER =
  'Every change of a belief is news with a count of 0, also a life that you learn from the `from` of a message.';
const SORT =
  'Sort your news before each message, the lowest count first, and take the first MOST_UPDATES.';

/** The sender of `act` learned its news of `about` in the event `learned`. */
export function whyLeftOut(
  cluster: Group,
  act: SentAct<Swim>,
  about: NodeId,
  learned: number,
): { sentence: string; advice: string } {
  const full = cluster
    .sent(({ node, event }) => node === act.node && event >= learned)
    .find(
      (one, index, all) => index < all.indexOf(act) && one.message.updates.length === MOST_UPDATES,
    );
  if (full !== undefined) {
    return {
      sentence: `An earlier message had no room for it (#${full.event})`,
      advice: `${mayBeUnqueued(cluster, learned) ? `${QUEUE} ` : ''}An update that finds no room stays in your news with a count of 0. Count only the updates that you send. ${SORT}`,
    };
  }
  if (act.message.updates.length < MOST_UPDATES) {
    const [source] = cluster.delivered(({ event }) => event === learned);
    const isOfTheSender = cluster
      .outputs('believes')
      .some(
        ({ event, data }) =>
          event === learned &&
          data.member === source?.message.from &&
          nodeOf(data.member) === about &&
          data.state === 'alive' &&
          data.incarnation === FIRST_INCARNATION,
      );
    return {
      sentence: 'The message had room for it',
      advice: `${isOfTheSender ? SENDER : QUEUE} Fill each message with up to MOST_UPDATES pieces.`,
    };
  }
  return {
    sentence: 'Other updates filled the message',
    advice: `${SORT} If you do, check that a count grows only when a message carries its update, and that this update is among your news. ${QUEUE}`,
  };
}

/** Whether a timer brought the news of this event, and no member has passed on such news of a timer. All members run the same code. */
function mayBeUnqueued(cluster: Group, learned: number): boolean {
  const deliveries = new Set(cluster.delivered(() => true).map(({ event }) => event));
  const findings = cluster.outputs('believes').filter(({ event }) => !deliveries.has(event));
  const lost = findings.find(({ event }) => event === learned);
  if (lost === undefined) return false;
  const isPassedOn = ({ node, event, data }: Report): boolean =>
    cluster
      .sent((act) => act.node === node && act.event >= event && act.to !== nodeOf(data.member))
      .some(({ message }) =>
        message.updates.some((one) => one.member === data.member && one.state === data.state),
      );
  return !findings.some((one) => one.data.state === lost.data.state && isPassedOn(one));
}
