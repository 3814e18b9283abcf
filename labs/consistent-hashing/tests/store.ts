// Helpers for the tests of parts E to G: clusters whose members know each other, and requests to them.

import type { Cluster, ClusterSpec, Operation, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ConsistentHashing, Response } from '../contract.ts';
import { STORE_POINTS } from '../given.ts';
import { preferencesByDefinition } from './definition.ts';
import { type Item, whyStillHeld } from './causes/sent-values.ts';
import { deed, whyUnanswered } from './causes/unanswered.ts';
import { responsesFitTheContract } from './response-shape.ts';

export type Store = Cluster<ConsistentHashing>;
export type Asked = Operation<ConsistentHashing>;

/** How long a test waits for retries to replace lost messages. One of millions of correct runs takes longer. */
export const EVENTUALLY_MS = 30_000;
/** How often a test checks whether gossip, handover and repair are done. */
const LOOK_EVERY_MS = 300;

export function namesUpTo(count: number): readonly NodeId[] {
  return Array.from({ length: count }, (_, index) => `n${index + 1}`);
}

/** A cluster of `nodes` of which the first `members` have joined and know each other. */
export async function storeOf(
  subject: Subject<ConsistentHashing>,
  options: {
    readonly nodes: number;
    readonly members?: number;
    readonly copies: number;
  } & Pick<ClusterSpec<ConsistentHashing>, 'network' | 'maxEvents'>,
): Promise<Store> {
  const { nodes, members = nodes, copies, network, ...limits } = options;
  const store = subject.cluster({
    nodes: Object.fromEntries(namesUpTo(nodes).map((name) => [name, 'node'])),
    network: { delayMs: 5, ...network },
    invariants: [responsesFitTheContract],
    ...limits,
  });
  await joinAll(store, namesUpTo(members), copies);
  return store;
}

/** Lets these nodes join one after another, and waits until each knows all the others. */
export async function joinAll(
  store: Store,
  names: readonly NodeId[],
  copies: number,
): Promise<void> {
  for (const name of names) await answered(store, store.request(name, { kind: 'join', copies }));
  for (let tries = 1; ; tries++) {
    // The answer to a look lists the members, whatever the key is.
    const views = names.map((name) => store.request(name, { kind: 'look', key: '' }));
    await answered(store, ...views);
    const wrong = views.find(({ response }) => !isSameSet(membersIn(response), names));
    if (wrong === undefined) return;
    store.expect(
      tries <= 50,
      `5 seconds after ${names.join(', ')} have joined, ${wrong.node} lists the members [${membersIn(wrong.response).join(', ')}]`,
      wrong,
      'Call this.setMember(true) at a join, and answer a look with this.membersNow(). Write onStoreMessage and onStoreTimer: an onMessage or onTimer of your own stops the given gossip.',
    );
    await store.runFor(100);
  }
}

function isSameSet(some: readonly string[], others: readonly string[]): boolean {
  return some.every((one) => others.includes(one)) && others.every((one) => some.includes(one));
}

function membersIn(response: Response | undefined): readonly NodeId[] {
  return response?.kind === 'kept' ? response.members : [];
}

/** Runs the cluster until all these requests are answered. */
export async function answered(store: Store, ...operations: readonly Asked[]): Promise<void> {
  const only = operations.length === 1 ? operations[0] : undefined;
  await store.runUntil(() => operations.every((operation) => operation.answered), {
    withinMs: EVENTUALLY_MS,
    what:
      only === undefined
        ? 'every request is answered'
        : `${only.node} is asked to ${deed(only)}, and answers`,
    cause: () => whyUnanswered(store, operations),
  });
}

export interface PutOptions {
  readonly w?: number;
  readonly sloppy?: boolean;
  readonly context?: readonly string[];
}

export function put(
  store: Store,
  node: NodeId,
  key: string,
  value: string,
  { w = 1, sloppy = false, context = [] }: PutOptions = {},
): Asked {
  return store.request(node, { kind: 'put', key, value, context, w, sloppy });
}

/** Writes, and runs the cluster until the write is answered. */
export async function stored(
  store: Store,
  node: NodeId,
  key: string,
  value: string,
  options?: PutOptions,
): Promise<void> {
  const operation = put(store, node, key, value, options);
  await answered(store, operation);
  store.expect(
    operation.response?.kind === 'stored',
    `${node} was to ${deed(operation)}, and said ${shown(operation.response)}`,
  );
}

export function get(store: Store, node: NodeId, key: string, r = 1, sloppy = false): Asked {
  return store.request(node, { kind: 'get', key, r, sloppy });
}

/** Fails the test unless the node refuses the request. `standing` says why it has to: `is no member`. */
export async function expectRefused(
  store: Store,
  operation: Asked,
  standing: string,
): Promise<void> {
  await answered(store, operation);
  store.expect(
    operation.response?.kind === 'refused',
    `${operation.node} ${standing}, was asked to ${deed(operation)}, and said ${operation.response?.kind}: it is to say refused`,
    operation,
    'A node refuses every put, get and leave while this.isMember() is false: before it joins, and after it has left. The founder refuses every leave.',
  );
}

/** Reads, and runs the cluster until the read is answered. Values are sorted. */
export async function found(
  store: Store,
  node: NodeId,
  key: string,
  r = 1,
  sloppy = false,
): Promise<Found> {
  const operation = get(store, node, key, r, sloppy);
  await answered(store, operation);
  return foundBy(store, operation);
}

export interface Found {
  readonly values: readonly string[];
  readonly context: readonly string[];
}

export function foundBy(store: Store, operation: Asked): Found {
  const { response, node } = operation;
  if (response?.kind === 'found') {
    return { values: response.values.toSorted(), context: response.context };
  }
  store.expect(false, `${node} was to ${deed(operation)}, and said ${shown(response)}`);
  return { values: [], context: [] };
}

export interface Kept {
  readonly values: readonly string[];
  readonly hints: Readonly<Record<NodeId, readonly string[]>>;
  readonly members: readonly NodeId[];
}

/** Asks a node for its own values of a key, and its hints. */
export async function kept(store: Store, node: NodeId, key: string): Promise<Kept> {
  const operation = store.request(node, { kind: 'look', key });
  await answered(store, operation);
  return keptBy(store, operation);
}

function keptBy(store: Store, operation: Asked): Kept {
  const { response, node } = operation;
  if (response?.kind === 'kept') return { ...response, values: response.values.toSorted() };
  store.expect(false, `${node} was to ${deed(operation)}, and said ${shown(response)}`);
  return { values: [], hints: {}, members: [] };
}

/** The members that must keep a copy of the key, by definition. */
export function keepersOf(
  members: readonly NodeId[],
  copies: number,
  key: string,
): readonly NodeId[] {
  const membership = {
    members: members.map((name) => ({ name })),
    points: STORE_POINTS,
    bits: 53,
  };
  return preferencesByDefinition(membership, copies, key);
}

/** The keys among k1 to k20 that `owner` owns. */
export function keysOf(owner: NodeId, members: readonly NodeId[]): readonly string[] {
  const keys = Array.from({ length: 20 }, (_, index) => `k${index + 1}`);
  return keys.filter((key) => keepersOf(members, 1, key)[0] === owner);
}

/** The first key among k1 to k20 that `owner` owns. */
export function firstKeyOf(owner: NodeId, members: readonly NodeId[]): string {
  return keysOf(owner, members)[0] ?? 'k1';
}

/** A problem, with the look that shows it. */
export interface Seen {
  readonly sentence: string;
  readonly look?: Asked;
  /** A value that the node of the look should have handed over. */
  readonly stray?: Item;
  /** Used if the caller has no advice of its own. */
  readonly advice?: string;
}

/** Runs the cluster until `wrong` finds no problem. After {@link EVENTUALLY_MS} the test fails with the problem. */
export async function eventually(
  store: Store,
  wrong: () => Promise<Seen | string | undefined>,
  advice?: string,
): Promise<void> {
  const untilMs = store.nowMs + EVENTUALLY_MS;
  let problem = await wrong();
  while (problem !== undefined && store.nowMs < untilMs) {
    await store.runFor(LOOK_EVERY_MS);
    problem = await wrong();
  }
  if (problem === undefined) return;
  const seen: Seen = typeof problem === 'string' ? { sentence: problem } : problem;
  const sentence = `${seen.sentence}, after ${EVENTUALLY_MS / 1000} quiet seconds`;
  const { look, stray } = seen;
  const cause = look && stray && whyStillHeld(store, look.node, stray);
  store.expect(
    false,
    cause ? `${sentence}. ${cause.sentence}` : sentence,
    cause?.at ?? look,
    cause?.advice ?? advice ?? seen.advice,
  );
}

/**
 * Fails the test unless, within {@link EVENTUALLY_MS}, each key's keepers have exactly these values, other nodes have
 * none, and no node has hints for them.
 */
export async function expectKept(
  store: Store,
  members: readonly NodeId[],
  copies: number,
  values: ReadonlyMap<string, readonly string[]>,
  advice?: string,
): Promise<void> {
  await eventually(store, () => misplaced(store, members, copies, values), advice);
}

const LOST =
  'Find the last node that had the value, and the event at which it let go. If a confirmation caused that: does it answer this very ' +
  'handover, and did its sender keep the value, even if it had left? If another version took its place: reconcile, and give each write a name of its own.';

/** A node's own values and its hints. */
export function allIn({ values, hints }: Kept): readonly string[] {
  return [...values, ...Object.values(hints).flat()];
}

/** Asks every node once for each key, and returns the first problem. */
export async function misplaced(
  store: Store,
  members: readonly NodeId[],
  copies: number,
  values: ReadonlyMap<string, readonly string[]>,
): Promise<Seen | undefined> {
  const looks = [...values.keys()].flatMap((key) =>
    store.nodes.map((node) => ({ key, operation: store.request(node, { kind: 'look', key }) })),
  );
  await answered(store, ...looks.map(({ operation }) => operation));
  for (const { key, operation } of looks) {
    const { node } = operation;
    const { values: has, hints } = keptBy(store, operation);
    const keepers = keepersOf(members, copies, key);
    const should = keepers.includes(node) ? (values.get(key) ?? []) : [];
    if (!isSameSet(has, should)) {
      const sentence = `${key} belongs to ${keepers.join(', ')}, and ${node} keeps ${listed(has)} of it instead of ${listed(should)}`;
      const everywhere = looks
        .filter((look) => look.key === key)
        .flatMap((look) => allIn(keptBy(store, look.operation)));
      const lost = should.find((value) => !everywhere.includes(value));
      return lost === undefined
        ? {
            sentence,
            look: operation,
            stray: keepers.includes(node) ? undefined : itemOf(key, has),
          }
        : {
            sentence: `no node has "${lost}" any more: ${sentence}`,
            look: operation,
            advice: LOST,
          };
    }
    const [absent] = Object.keys(hints);
    if (absent !== undefined) {
      const sentence = `${node} still has ${key} for ${absent}, which ${members.includes(absent) ? 'can be reached' : 'has left'}`;
      return { sentence, look: operation, stray: itemOf(key, hints[absent]) };
    }
  }
  return undefined;
}

function itemOf(key: string, [value]: readonly string[] = []): Item | undefined {
  return value === undefined ? undefined : { key, value };
}

/**
 * Returns the nodes that consider themselves members. Fails the test unless, within {@link EVENTUALLY_MS}, each of them
 * knows exactly these members.
 */
export async function oneRing(store: Store): Promise<readonly NodeId[]> {
  let members: readonly NodeId[] = [];
  await eventually(store, async () => {
    const views: (readonly [NodeId, readonly NodeId[]])[] = [];
    for (const node of store.nodes) views.push([node, (await kept(store, node, '')).members]);
    members = views.flatMap(([node, view]) => (view.includes(node) ? [node] : []));
    for (const [node, view] of views) {
      if (!members.includes(node) || isSameSet(view, members)) continue;
      return `there are two rings: ${members.join(', ')} are members by their own word, and ${node} knows ${view.join(' and ') || 'nothing'}`;
    }
    return undefined;
  });
  return members;
}

/** Fails the test unless a read of each key at each of these nodes finds these values. */
export async function expectFound(
  store: Store,
  nodes: readonly NodeId[],
  values: ReadonlyMap<string, readonly string[]>,
  r = 1,
): Promise<void> {
  const gets = [...values.keys()].flatMap((key) => nodes.map((node) => get(store, node, key, r)));
  await answered(store, ...gets);
  for (const operation of gets) {
    const { request, node } = operation;
    if (request.kind !== 'get') continue;
    const should = values.get(request.key) ?? [];
    const has = [...new Set(foundBy(store, operation).values)];
    store.expect(
      isSameSet(has, should),
      `${listed(should)} was written under ${request.key} and acknowledged, and a read at ${node} found ${listed(has)}`,
    );
  }
}

export function listed(values: readonly string[]): string {
  return values.length === 0 ? 'nothing' : values.map((value) => `"${value}"`).join(' and ');
}

function shown(response: Response | undefined): string {
  return response === undefined ? 'nothing' : JSON.stringify(response);
}
