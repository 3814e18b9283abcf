// Builds the clusters of this lab's tests: one server and its clients.

import type { Act, Cluster, ClusterSpec, Operation, Subject } from '@netsplit/harness';
import type { Fault, NodeId } from '@netsplit/simulator';
import type { FirstContact } from '../contract.ts';
import { SERVER } from '../given.ts';
import { droppedAmongMany, forgotTooEarly, keptNothing } from './causes/stalls.ts';

export type Exchange = Cluster<FirstContact>;
export type Asked = Operation<FirstContact>;
export type ExchangeAct = Act<FirstContact>;

/** Long enough for a client that waits for a second between attempts and loses several of them. */
export const ANSWER_WITHIN_MS = 20_000;

/** Long enough for many clients, even in the one run of a million that loses the most messages. */
export const EVENTUALLY_MS = 60_000;

/** Longer than the limits that programs commonly set: one, two or five minutes. */
export const LONG_SILENCE_MS = 6 * 60_000;

/** The limit of events for a long silence or hundreds of requests. Right code may need more than the usual limit there. */
export const MANY_EVENTS = 1_000_000;

/**
 * The limit of events for a property. Two dozen requests that are sent again in each round trip stay below it for
 * {@link EVENTUALLY_MS}. So a request without an answer fails as such, and not as a run that never ends.
 */
export const EVENTS_OF_RETRIES = 250_000;

type Conditions = Pick<
  ClusterSpec<FirstContact>,
  'network' | 'faults' | 'maxEvents' | 'invariants'
>;

/** A server and its clients `c1`, `c2` and so on. Messages take 5 ms unless `network` says otherwise. */
export function exchange(
  subject: Subject<FirstContact>,
  options: { clients?: number } & Conditions = {},
): Exchange {
  const { clients = 1, network, ...others } = options;
  const names = Array.from({ length: clients }, (_, index) => `c${index + 1}`);
  const nodes = {
    ...Object.fromEntries(names.map((name) => [name, 'client'])),
    [SERVER]: 'server',
  };
  return subject.cluster({ nodes, network: { delayMs: 5, ...network }, ...others });
}

/** Everything that `from` sends to `to` in the first `forMs` is lost. */
export function silence(from: NodeId, to: NodeId, forMs: number): Fault {
  return { kind: 'link', atMs: 0, from, to, lossProbability: 1, forMs };
}

/** Everything that `from` sends to `to` is lost for {@link LONG_SILENCE_MS}, from `atMs` on. */
export function longSilence(from: NodeId, to: NodeId, atMs: number): Fault {
  return { ...silence(from, to, LONG_SILENCE_MS), atMs };
}

/** A message from `from` to `to` in the first `forMs` takes `delayMs`. */
export function slowness(from: NodeId, to: NodeId, delayMs: number, forMs: number): Fault {
  return { kind: 'link', atMs: 0, from, to, delayMs, forMs };
}

/** Runs the cluster until all these requests are answered. `what` says in a failure what was expected. */
export async function answered(
  cluster: Exchange,
  what: string,
  ...operations: readonly Asked[]
): Promise<void> {
  await cluster.runUntil(() => operations.every((operation) => operation.answered), {
    withinMs: ANSWER_WITHIN_MS,
    what,
    cause: () => forgotTooEarly(cluster) ?? keptNothing(cluster),
  });
}

/** Runs the cluster until all its requests are answered. Each has its own time limit: right code may finish only one with each retry. */
export async function answeredInTurn(cluster: Exchange, what: string): Promise<void> {
  for (const operation of cluster.operations) {
    await cluster.runUntil(() => operation.answered, {
      withinMs: ANSWER_WITHIN_MS,
      what,
      cause: () => forgotTooEarly(cluster) ?? droppedAmongMany(cluster),
    });
  }
}

/** Makes a request, and runs the cluster until it is answered. */
export async function ask(
  cluster: Exchange,
  node: NodeId,
  request: FirstContact['request'],
): Promise<Asked> {
  const operation = cluster.request(node, request);
  await answered(cluster, 'a request is answered', operation);
  return operation;
}

/** The requests that a client has got up to a moment. */
export function invoked(cluster: Exchange, client: NodeId, atMs: number): readonly Asked[] {
  return cluster.operations.filter(
    ({ node, invokedAtMs }) => node === client && invokedAtMs <= atMs,
  );
}

/** The page in the answer to a printed line. Undefined for other answers. */
export function pageOf({ response }: Asked): number | undefined {
  return response?.kind === 'printed' ? response.page : undefined;
}

/** The value in the answer to an addition or a reading. Undefined for other answers. */
export function valueOf({ response }: Asked): number | undefined {
  return response?.kind === 'count' ? response.value : undefined;
}

/** An answer in a sentence: `page 3`. */
export function shown({ response }: Asked): string {
  if (response === undefined) return 'nothing';
  // Code that does not fit the contract's types runs all the same, and may respond with anything.
  switch (response?.kind) {
    case 'echoed':
      return `'${response.text}'`;
    case 'printed':
      return `page ${JSON.stringify(response.page)}`;
    case 'count':
      return `the value ${JSON.stringify(response.value)}`;
    default:
      return JSON.stringify(response);
  }
}

/** A request and its answer in a sentence: `c1 read apples (r2) and was answered the value 0`. */
export function told(operation: Asked): string {
  return `${operation.node} ${deed(operation.request)} (${operation.id}) and was answered ${shown(operation)}`;
}

function deed(request: FirstContact['request']): string {
  switch (request.kind) {
    case 'echo':
      return `asked for the echo of '${request.text}'`;
    case 'print':
      return `asked for '${request.line}' to be printed`;
    case 'add':
      return `added ${request.amount} to ${request.counter}`;
    case 'read':
      return `read ${request.counter}`;
  }
}
