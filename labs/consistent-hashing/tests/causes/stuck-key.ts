// Follows a key with one copy that has not reached its owner. Only the text of a failure depends on this.

import type { StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ConsistentHashing } from '../../contract.ts';
import { type Asked, EVENTUALLY_MS, eventually, keepersOf, kept } from '../store.ts';
import { misplaced, type Store } from '../store.ts';
import {
  contains,
  isRecent,
  type Item,
  replyTo,
  unconfirmed,
  whyStillHeld,
} from './sent-values.ts';
import { whyUnanswered } from './unanswered.ts';

type Cause = StallCause<ConsistentHashing>;

const ignoredReply = (node: NodeId): string =>
  `The reply does not make ${node} delete the key. Compare it with what ${node} waits for: it has to confirm this key and this handover, also when the key arrives for the second time. ` +
  `Then check that ${node} handles it, even if ${node} is no member any more, and deletes its copy.`;

const AFTER_A_LEAVE =
  'Look for keys to hand over by a timer, and not only in onMembers. Keep that timer running when this.isMember() is false, also after done.';

/** Like `expectKept` with one copy, for runs in which no message is lost and nobody has read the values. */
export async function expectHandedOver(
  store: Store,
  members: readonly NodeId[],
  values: ReadonlyMap<string, readonly string[]>,
  advice?: string,
): Promise<void> {
  const untilMs = store.nowMs + EVENTUALLY_MS;
  const problem = async (): ReturnType<typeof misplaced> => {
    const seen = await misplaced(store, members, 1, values);
    const request = seen?.look?.request;
    if (seen === undefined || request?.kind !== 'look' || store.nowMs < untilMs) return seen;
    const [value = ''] = values.get(request.key) ?? [];
    const cause = await whyMisplaced(store, members, { key: request.key, value });
    if (cause === undefined) return seen;
    const sentence = `${seen.sentence}, after ${EVENTUALLY_MS / 1000} quiet seconds. ${cause.sentence}`;
    store.expect(false, sentence, cause.at ?? seen.look, cause.advice ?? advice);
    return seen;
  };
  await eventually(store, problem, advice);
}

/** Like `answered`, for a leave that has keys to hand over. */
export async function expectLeft(store: Store, leave: Asked): Promise<void> {
  await store.runUntil(() => leave.answered, {
    withinMs: EVENTUALLY_MS,
    what: `${leave.node} is asked to leave, and answers`,
    cause: () => {
      const cause = whyUnanswered(store, [leave]);
      // Only a reply that has no effect comes without advice.
      return cause && { ...cause, advice: cause.advice ?? ignoredReply(leave.node) };
    },
  });
}

async function whyMisplaced(
  store: Store,
  members: readonly NodeId[],
  item: Item,
): Promise<Cause | undefined> {
  // Perhaps the messages encode their values.
  if (store.sent(({ message }) => contains(message, item)).length === 0) return undefined;
  const [owner = ''] = keepersOf(members, 1, item.key);
  const holders: NodeId[] = [];
  for (const node of store.nodes) {
    if ((await kept(store, node, item.key)).values.includes(item.value)) holders.push(node);
  }
  const holder = holders.find((node) => node !== owner);
  const astray = await whyAstray(store, members, owner, item);
  if (astray !== undefined) return astray;
  if (holder !== undefined) return whyHeld(store, members, holder, item);
  return holders.length === 0 ? whyLost(store, item) : undefined;
}

/** A node knows the right members, and still sends the value to the wrong one. */
async function whyAstray(
  store: Store,
  members: readonly NodeId[],
  owner: NodeId,
  item: Item,
): Promise<Cause | undefined> {
  const sent = store.sent((act) => isRecent(store, act) && contains(act.message, item));
  // A store of part G may show its values to any member. So a message to a member is astray only if the owner gets none.
  const at =
    sent.findLast(({ node, to }) => members.includes(node) && !members.includes(to)) ??
    sent.findLast(
      ({ node }) => node !== owner && !sent.some((act) => act.node === node && act.to === owner),
    );
  if (at === undefined) return undefined;
  const view = (await kept(store, at.node, item.key)).members;
  if (String(view.toSorted()) !== String(members)) return undefined;
  return {
    sentence: `${at.node} lists the members ${members.join(', ')}, but still sends "${item.value}" to ${at.to} (#${at.event})`,
    at,
    advice: `The ring of ${at.node}, or the receiver that it has stored for this key, is out of date. Build the ring anew at each change of membersNow(), after a leave as after a join, and also at a node that has left. Ask it for the owner at each try.`,
  };
}

function whyHeld(
  store: Store,
  members: readonly NodeId[],
  holder: NodeId,
  item: Item,
): Cause | undefined {
  const last = store.sent(({ node, message }) => node === holder && contains(message, item)).at(-1);
  const arrival = store
    .delivered(({ node, message }) => node === holder && contains(message, item))
    .at(-1);
  if (last !== undefined && isRecent(store, last)) {
    const silence = unconfirmed(store, holder, item);
    if (silence !== undefined && arrival !== undefined && !members.includes(holder)) {
      return {
        ...silence,
        sentence: `${holder} has left, and got the value in #${arrival.event}. ${silence.sentence}`,
        advice: `Look at that message. If it is a handover, let its receiver store and confirm it, also if it has the value already. If it is a comparison of part G, ${holder} sends no handover. ${AFTER_A_LEAVE}`,
      };
    }
    const cause = whyStillHeld(store, holder, item);
    return cause && { ...cause, advice: cause.advice ?? ignoredReply(holder) };
  }
  const isSentOn = last !== undefined && last.event >= (arrival?.event ?? 0);
  const story = isSentOn
    ? `sent it last in #${last.event}, and has not sent it again`
    : arrival === undefined
      ? 'has never sent it'
      : `got it in #${arrival.event}, and has not sent it on`;
  return {
    sentence: `${holder} still has "${item.value}": it ${story}`,
    at: isSentOn ? last : arrival,
    advice: !members.includes(holder)
      ? `${holder} has left, but a member that has not heard of that may still send it a key. ${AFTER_A_LEAVE}`
      : isSentOn
        ? `Let the receiver confirm the key, and let ${holder} delete its copy then. Until then, send the key again by a timer.`
        : `${holder} does not notice that the key has another owner. If you store the ring, build it anew in onMembers. Check every key against the ring then, and also by a timer: a key may arrive after the change.`,
  };
}

/** No node has the value. The last one that got it has let go of it. */
function whyLost(store: Store, item: Item): Cause | undefined {
  const arrivals = store.delivered(({ message }) => contains(message, item));
  const at = arrivals.at(-1);
  if (at === undefined) return undefined;
  const { node, from, event } = at;
  const got = `The last message with it reached ${node} from ${from} in #${event}`;
  const crossing = arrivals
    .filter((act) => act.from === node)
    .flatMap((act) => replyTo(store, act) ?? [])
    .find((reply) => reply.event > event);
  if (crossing !== undefined) {
    return {
      sentence: `${got}. ${node} had sent the value away before, and got a reply to that in #${crossing.event}`,
      at: crossing,
      advice: `Look whether ${node} deleted the key in #${crossing.event}. When you confirm a key, its sender deletes it, so confirmations of your own earlier handover count no more. If ${node} had no copy by then, it confirmed the key in #${event} without keeping it.`,
    };
  }
  return replyTo(store, at) === undefined
    ? {
        sentence: `${got}. ${node} did not reply in that event, and ${from} has no copy either`,
        at,
        advice: `Look whether ${node} kept the value in #${event}. ${from} may delete a key only when the receiver has confirmed it, and not when it sends it.`,
      }
    : {
        sentence: `${got}. ${node} replied, and has not sent it on. So ${node} did not keep the value, or deleted it later`,
        at,
        advice: `Look whether ${node} kept the value in #${event}. A node keeps each key that it confirms, even if it has left or its own ring names another owner: views differ for a while. It hands the key on later. If ${node} did keep it, find the later event that deleted it: a confirmation deletes only its own key.`,
      };
}
