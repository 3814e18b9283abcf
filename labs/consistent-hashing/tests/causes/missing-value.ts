// Follows a value that a node lacks through the messages of the run. Only the text of a failure depends on this.

import type { NodeId } from '@netsplit/simulator';
import { STAND_INS } from '../five.ts';
import { listed, type Store } from '../store.ts';
import { expectKeptOrExplain } from './wrong-look.ts';

type StoreAct = Store['acts'][number];

/** Messages are opaque, so this looks for the value as a whole word in their JSON. */
function carries(message: unknown, value: string): boolean {
  return JSON.stringify(message)
    .split(/[^\w-]+/)
    .includes(value);
}

/** The first message that brought the value to one of these nodes. If there is none, the put that one of them took. */
function arrivalOf(store: Store, value: string, nodes: readonly NodeId[]): StoreAct | undefined {
  const own = store.acts.filter(({ node }) => nodes.includes(node));
  return (
    own.find((act) => act.kind === 'delivered' && carries(act.message, value)) ??
    own.find(
      (act) =>
        act.kind === 'requested' && act.request.kind === 'put' && act.request.value === value,
    )
  );
}

function toldArrival({ kind, node, event }: StoreAct, value: string): string {
  const how = kind === 'delivered' ? 'got a message with' : 'was asked to write';
  return `${node} ${how} the value "${value}" in #${event}`;
}

/**
 * Like `expectKept`, for runs without reads in which each value is written once. If a keeper lacks a value, the failure says
 * whether the value has reached that keeper.
 *
 * @param ifNotArrived the advice if it has not
 */
export async function expectArrived(
  store: Store,
  members: readonly NodeId[],
  copies: number,
  values: ReadonlyMap<string, readonly string[]>,
  ifNotArrived: string,
): Promise<void> {
  await expectKeptOrExplain(store, members, copies, values, (seen, look) => {
    const { node, key, isKeeper } = look;
    const value = values.get(key)?.find((one) => isKeeper && !look.values.includes(one));
    if (value === undefined) return { ...seen, advice: adviceOnSurplus(isKeeper, look.hints) };
    const lack = `${node} is a keeper of ${key}, and has ${listed(look.values)} under it`;
    const arrival = arrivalOf(store, value, [node]);
    if (arrival === undefined) {
      const sentence = `${whyNotArrived(store, value, node)}. ${lack}`;
      return { ...seen, sentence, advice: ifNotArrived };
    }
    return {
      ...seen,
      sentence: `${toldArrival(arrival, value)}, and does not have it now. ${lack}`,
      advice: `Look whether ${node} kept the value in #${arrival.event}. If it only passed the value on, check your ring: membersNow(), STORE_POINTS points for each member, and 53 bits for points and keys alike. A keeper adds all that arrives to what it has (from part F on, with reconcile), and confirms only then. If ${node} did keep it, find the later event that removed it: an overwrite, a write with the same name, or a handover to a wrong keeper.`,
    };
  });
}

function whyNotArrived(store: Store, value: string, keeper: NodeId): string {
  const last = store.sent(({ to, message }) => to === keeper && carries(message, value)).at(-1);
  return last === undefined
    ? `no node has sent the value "${value}" to ${keeper}`
    : `no message with the value "${value}" has reached ${keeper}, and ${last.node} sent the last one in #${last.event}`;
}

/** For a node that lacks nothing, and has too much. */
function adviceOnSurplus(isKeeper: boolean, hints: object): string {
  if (Object.keys(hints).length > 0) {
    return 'Send a hint again and again. Let its keeper confirm it, also a repeated one, and delete the hint then. If its keeper has left, hand it over to the next keeper.';
  }
  return isKeeper
    ? 'This keeper has a value that was not written under the key. Follow it back to the message that brought it.'
    : 'Only the keepers have a copy of a key. Find them on the ring of membersNow(), with STORE_POINTS points for each member and 53 bits. Any other node passes a write on, or keeps it as a hint (part G).';
}

/** Fails the test: a sloppy write of k1 needed a stand-in for `absent` and was answered, but no stand-in lists the hint. */
export function failWithoutHint(store: Store, absent: NodeId, value: string): void {
  const sentence = `${absent} was out of reach, a sloppy write was answered as stored by three, and neither ${STAND_INS.join(' nor ')} has it for ${absent}`;
  const arrival = store.need(
    arrivalOf(store, value, STAND_INS),
    `${sentence}. No message with the value "${value}" has reached either of them`,
    store.operations.findLast(({ request }) => request.kind === 'put'),
    'Answer a put only when w different members have the value. For a silent keeper, ask the next member of the walk that is no keeper, and wait for its answer.',
  );
  const { node, kind } = arrival;
  const counting = kind === 'delivered' ? '' : `${node} may count itself only if it stands in. `;
  store.expect(
    false,
    `${sentence}. ${toldArrival(arrival, value)}`,
    store.operations.findLast((look) => look.node === node),
    `${counting}A stand-in keeps the write as a hint for ${absent} until ${absent} has confirmed it, and its answer to a look lists the value under hints['${absent}']. Look whether ${node} made the hint, whether the hint named ${absent} or another keeper, and whether ${node} deleted it.`,
  );
}
