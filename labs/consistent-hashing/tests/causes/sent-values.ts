// Follows a value that a node should pass on. Students design the messages, so we only ask whether a message contains the value.

import type { Cluster, DeliveredAct, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ConsistentHashing } from '../../contract.ts';

type Store = Cluster<ConsistentHashing>;
type Cause = StallCause<ConsistentHashing>;
type Arrival = DeliveredAct<ConsistentHashing>;

export interface Item {
  readonly key: string;
  readonly value: string;
}

/** The end of a run that has waited in vain. */
const LATELY_MS = 10_000;
const LATELY = `in the last ${LATELY_MS / 1000} seconds`;
const OFTEN = 3;

/** Says whether a node still sends a value that it should hand over, and what comes of that. */
export function whyStillHeld(store: Store, node: NodeId, item: Item): Cause | undefined {
  const sent = store.sent(({ message }) => contains(message, item));
  // Perhaps the messages encode their values.
  if (sent.length === 0) return undefined;
  if (sent.some((act) => act.node === node && isRecent(store, act)))
    return unconfirmed(store, node, item) ?? confirmedInVain(store, node, item);
  return { sentence: `${node} has not sent "${item.value}" ${LATELY}`, at: undefined };
}

/** A node sends a value again and again, and no receiver reacts. */
export function unconfirmed(store: Store, node: NodeId, item: Item): Cause | undefined {
  const copies = recentCopies(store, node, item);
  const at = copies.at(-1);
  const count = copies.filter((act) => act.node === at?.node).length;
  const events = new Set(copies.map(({ event }) => event));
  if (at === undefined || count < OFTEN || store.sent(({ event }) => events.has(event)).length > 0)
    return undefined;
  return {
    sentence: `${at.node} got "${item.value}" from ${node} ${count} times ${LATELY} (last at #${at.event}), and sent nothing back`,
    at,
    advice: `${node} repeats the value until it is confirmed. Let ${at.node} store and confirm it, also if it has that version already, has replaced it, or is no keeper any more. If that message asks for no confirmation, as a comparison does not, then the message that does is missing: check the sender's timer for it.`,
  };
}

/** Says how far the handovers of a node have come that was asked to leave at `sinceMs`. */
export function whyNotLeft(store: Store, node: NodeId, sinceMs: number): Cause | undefined {
  const items = store.operations.flatMap(({ request }) =>
    request.kind === 'put' ? [request] : [],
  );
  const last = store
    .sent((act) => act.node === node && act.atMs >= sinceMs)
    .findLast(({ message }) => items.some((item) => contains(message, item)));
  const item = last && items.find((one) => contains(last.message, one));
  if (last === undefined || item === undefined) return undefined;
  if (isRecent(store, last)) return whyStillHeld(store, node, item);
  const arrival = store
    .delivered(({ sentBy, message }) => sentBy === last.event && contains(message, item))
    .at(-1);
  const at = arrival && replyTo(store, arrival);
  return (
    at && {
      sentence: `${node} got a reply to its last handover at #${at.event}, and has sent no value since`,
      at,
      advice: `Check after each confirmation, of a key or of a hint, whether the leave is done. If ${node} still has a key or a hint, send that again by a timer.`,
    }
  );
}

function confirmedInVain(store: Store, node: NodeId, item: Item): Cause | undefined {
  // The replies to the last copies may be under way.
  const copy = recentCopies(store, node, item).at(-OFTEN);
  const at = copy && replyTo(store, copy);
  return (
    at && {
      sentence: `${at.from} got "${item.value}" and has replied (#${at.event}), but ${node} keeps sending it`,
      at,
    }
  );
}

function recentCopies(store: Store, node: NodeId, item: Item): readonly Arrival[] {
  return store.delivered(
    (act) =>
      act.from === node && act.node !== node && isRecent(store, act) && contains(act.message, item),
  );
}

export function replyTo(store: Store, { event, from }: Arrival): Arrival | undefined {
  return store.delivered(({ sentBy, node }) => sentBy === event && node === from)[0];
}

export function isRecent(store: Store, { atMs }: { readonly atMs: number }): boolean {
  return atMs > store.nowMs - LATELY_MS;
}

export function contains(message: unknown, { key, value }: Item): boolean {
  const text = JSON.stringify(message);
  return text.includes(JSON.stringify(key)) && text.includes(JSON.stringify(value));
}
