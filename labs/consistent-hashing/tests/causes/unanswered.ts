// Says which request of the store has no answer, and what happened while it waited.

import type { Cluster, Operation, StallCause } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { unconfirmed, whyNotLeft } from './sent-values.ts';

type Store = Cluster<ConsistentHashing>;
type StoreAct = Store['acts'][number];
type Asked = Operation<ConsistentHashing>;

/** If no message has met a cut for this long, a cut is not what a request waits for. */
const WHOLE_FOR_MS = 10_000;

/** The first of these requests that has no answer, with advice if the run shows a reason. */
export function whyUnanswered(
  store: Store,
  operations: readonly Asked[],
): StallCause<ConsistentHashing> | undefined {
  const waiting = operations.find((operation) => !operation.answered);
  if (waiting === undefined) return undefined;
  const reason =
    changedStanding(store, waiting) ??
    (waiting.request.kind === 'leave'
      ? whyNotLeft(store, waiting.node, waiting.invokedAtMs)
      : lostMessage(store, waiting));
  if (operations.length === 1) return reason;
  const sentence = `${waiting.node} was asked to ${deed(waiting)}, and has not answered`;
  return reason === undefined
    ? { sentence, at: waiting }
    : { ...reason, sentence: `${sentence}. ${reason.sentence}` };
}

/** For a leave that has to hand a key to `keeper`: the node has sent that keeper nothing but gossip. */
export function noHandover(
  store: Store,
  leave: Asked,
  keeper: string,
): StallCause<ConsistentHashing> | undefined {
  const sent = store.sent(({ node, to }) => node === leave.node && to === keeper);
  if (sent.some(({ message }) => !isGossip(message))) return undefined;
  return {
    sentence: `${keeper} is the only member now, and ${leave.node} has sent it nothing but gossip`,
    at: leave,
    advice:
      'Keep a key while you know of no member. Look for its owner again by a timer, also after a leave. If you keep the ring in a field, build it anew at each change of membersNow().',
  };
}

/** The node joined again during its leave, or left during a put or get. */
function changedStanding(store: Store, waiting: Asked): StallCause<ConsistentHashing> | undefined {
  const { node, request } = waiting;
  const later = (kind: 'join' | 'leave'): Asked | undefined =>
    store.operations
      .slice(store.operations.indexOf(waiting) + 1)
      .find(
        (one) => one.node === node && one.request.kind === kind && one.response?.kind === 'done',
      );
  const join = request.kind === 'leave' ? later('join') : undefined;
  if (join !== undefined) {
    return {
      sentence: `${node} joined again meanwhile`,
      at: join,
      advice: 'A node that joins again before its leave is done answers that leave with refused.',
    };
  }
  const leave = isPutOrGet(waiting) ? later('leave') : undefined;
  if (leave === undefined) return undefined;
  return {
    sentence: `${node} left meanwhile`,
    at: leave,
    advice: `A node that leaves still answers the requests that it took before. ${ASK_AGAIN}`,
  };
}

const ASK_AGAIN =
  'Ask again by a timer until the answer has come, for gets as for puts, however long it takes. Each time, ask the ring who keeps the key now.';

/** A message from or to the node was lost while its put or get waited, and no link is cut any more. */
function lostMessage(store: Store, waiting: Asked): StallCause<ConsistentHashing> | undefined {
  if (!isPutOrGet(waiting)) return undefined;
  const { node, request, invokedAtMs } = waiting;
  const losses = store.acts.flatMap(lossIn);
  if (losses.some(({ act }) => act.kind === 'dropped' && act.atMs > store.nowMs - WHOLE_FOR_MS))
    return undefined;
  const lost = losses.find(
    ({ act, from, to }) =>
      act.atMs >= invokedAtMs && [from, to].includes(node) && !isGossip(act.message),
  );
  if (lost === undefined) return undefined;
  const ignored = request.kind === 'put' ? unconfirmed(store, node, request) : undefined;
  if (ignored !== undefined) return ignored;
  return {
    sentence: `A message from ${lost.from} to ${lost.to} was lost meanwhile`,
    at: lost.act,
    advice: `The network loses questions and answers. ${ASK_AGAIN}`,
  };
}

interface Loss {
  readonly act: Extract<StoreAct, { kind: 'sent' | 'dropped' }>;
  readonly from: string;
  readonly to: string;
}

/** The network loses a message when it is sent, or drops it at a cut when it is due. */
function lossIn(act: StoreAct): readonly Loss[] {
  if (act.kind === 'sent' && act.lost) return [{ act, from: act.node, to: act.to }];
  return act.kind === 'dropped' ? [{ act, from: act.from, to: act.node }] : [];
}

function isPutOrGet({ request }: Asked): boolean {
  return request.kind === 'put' || request.kind === 'get';
}

function isGossip(message: unknown): boolean {
  return (
    typeof message === 'object' &&
    message !== null &&
    'kind' in message &&
    message.kind === 'gossip'
  );
}

/** The request in words, to follow `is asked to`. */
export function deed({ request }: Asked): string {
  switch (request.kind) {
    case 'put':
      return `write ${request.value} under ${request.key} (w = ${request.w}${request.sloppy ? ', sloppy' : ''})`;
    case 'get':
      return `read ${request.key} (r = ${request.r}${request.sloppy ? ', sloppy' : ''})`;
    case 'look':
      return `tell what it keeps itself${request.key === '' ? '' : ` of ${request.key}`}`;
    default:
      return request.kind;
  }
}
