import { checkConvergence, type History } from '@netsplit/checkers';
import { clusterProperty, linkFaults, oneWayCuts, partitions } from '@netsplit/harness';
import { pauses, requests, scene } from '@netsplit/harness';
import fc from 'fast-check';
import type { ConsistentHashing, Request } from '../../contract.ts';
import { FOUNDER } from '../../given.ts';
import { COPIES } from '../five.ts';
import {
  allIn,
  answered,
  type Asked,
  EVENTUALLY_MS,
  expectKept,
  foundBy,
  get,
  joinAll,
  kept,
  listed,
  put,
  oneRing,
  type Store,
} from '../store.ts';
import { whyUnanswered } from '../causes/unanswered.ts';
import { responsesFitTheContract } from '../response-shape.ts';

// Part G: the state of the store after all faults are over.

/** The time without writes before the test compares reads. */
const SILENCE_MS = 200;
const KEYS = ['k1', 'k2', 'k3', 'k4'];
const keyed = fc.constantFrom(...KEYS);
const sloppyOnes: fc.Arbitrary<Request> = fc.oneof(
  fc
    .record({ key: keyed, n: fc.integer({ min: 1, max: 9999 }), w: fc.integer({ min: 1, max: 2 }) })
    .map(({ key, n, w }): Request => ({
      kind: 'put',
      key,
      value: `v${n}`,
      context: [],
      w,
      sloppy: true,
    })),
  keyed.map((key): Request => ({ kind: 'get', key, r: 2, sloppy: true })),
);
const comings: fc.Arbitrary<Request> = fc.constantFrom<Request>(
  { kind: 'leave' },
  { kind: 'join', copies: COPIES },
);

export const allIsWellAfterHealing = clusterProperty<ConsistentHashing>({
  id: 'G5',
  title:
    'after all has healed there is one ring, copies are equal, and nothing acknowledged is lost, whoever came and went',
  reading: {
    work: 'decandia-2007',
    section: '4.7 Handling permanent failures: Replica synchronization',
  },
  guide:
    'If a request has no answer: find the event in which its node forgot it, or gave its number to another request. A join or a leave ends no waiting put or get, and resets no counter. If a value is missing: find the member that deleted it too early, or that never sent it because it compares keys and not versions. If a replaced value is back: a message carried a version without its past.',
  violates:
    'after healing, copies are equal, hold every acknowledged write, and nothing that was replaced',
  invariants: [responsesFitTheContract],
  scene: scene({
    nodes: { node: [3, 4] },
    network: { lossProbability: [0, 0.2], duplicateProbability: [0, 0.2], delayMs: [1, 15] },
    workload: requests<ConsistentHashing>({
      to: 'node',
      request: fc.oneof({ arbitrary: sloppyOnes, weight: 6 }, { arbitrary: comings, weight: 1 }),
    }),
    operations: [2, 16],
    withinMs: 800,
    faults: [
      partitions({ forMs: [50, 600] }),
      oneWayCuts({ forMs: [50, 500] }),
      linkFaults({ lossProbability: [0.5, 1], delayMs: [10, 150], forMs: [50, 500] }),
      pauses({ forMs: [50, 400] }),
    ],
  }),
  prepare: async (store, { nodes }) => {
    await joinAll(store, Object.keys(nodes), COPIES);
    await replaceLater(store);
  },
  liveness: {
    goal: (store) => answerable(store).every((operation) => operation.answered),
    cause: (store) => whyUnanswered(store, answerable(store)),
    withinMs: EVENTUALLY_MS,
    what: 'every request is answered that does not need more members than there are',
  },
  check: async (store) => {
    const members = await oneRing(store);
    const copies = Math.min(COPIES, members.length);
    // A write without an acknowledgement may have taken effect or not. If it has, every keeper must have it.
    const written = acknowledged(store);
    const values = await unionOf(store, [...written.keys()]);
    for (const [key, acknowledgedOnes] of written) {
      const lost = acknowledgedOnes.find(
        (value) => !isReplaced(value, values.get(key)) && !values.get(key)?.includes(value),
      );
      store.expect(
        lost === undefined,
        `"${lost}" was written under ${key} and acknowledged, and nobody has it any more: there is ${listed(values.get(key) ?? [])}`,
      );
    }
    // Some nodes may still have old values. Repair has to remove these, so they are not expected.
    for (const [key, all] of values) {
      values.set(
        key,
        all.filter((value) => !isReplaced(value, all)),
      );
    }
    await expectKept(store, members, copies, values);
    await store.runFor(SILENCE_MS);
    const reads = [...written.keys()].flatMap((key) =>
      members.map((node) => get(store, node, key, copies)),
    );
    await answered(store, ...reads);
    const verdict = checkConvergence(historyOf(store, reads), SILENCE_MS);
    const why = verdict.verdict === 'violated' ? verdict.why : '';
    store.expect(verdict.verdict !== 'violated', `reads disagree after everything healed: ${why}`);
  },
  needs: [
    {
      mark: 'a write was acknowledged under a partition',
      when: ({ acts, operations }) =>
        acts.some(
          (act) =>
            act.kind === 'dropped' &&
            act.why === 'cut' &&
            operations.some(
              ({ response, invokedAtMs, answeredAtMs = Infinity }) =>
                response?.kind === 'stored' && invokedAtMs <= act.atMs && act.atMs < answeredAtMs,
            ),
        ),
    },
    {
      mark: 'a member left after a write had been acknowledged',
      when: ({ operations }) =>
        operations.some(
          ({ request, response, invokedAtMs }) =>
            request.kind === 'leave' &&
            response?.kind === 'done' &&
            operations.some(
              (write) =>
                write.response?.kind === 'stored' && (write.answeredAtMs ?? Infinity) < invokedAtMs,
            ),
        ),
    },
  ],
});

/** Writes a value under each key, reads it, and replaces it later, during the faults. */
async function replaceLater(store: Store): Promise<void> {
  const w = Math.min(COPIES, store.nodes.length);
  await answered(store, ...KEYS.map((key) => put(store, FOUNDER, key, `old-${key}`, { w })));
  const reads = KEYS.map((key) => get(store, FOUNDER, key, w));
  await answered(store, ...reads);
  for (const [index, read] of reads.entries()) {
    const { context } = foundBy(store, read);
    const key = KEYS[index] ?? '';
    const node = store.nodes[index % store.nodes.length] ?? FOUNDER;
    const replacing = { key, value: `new-${key}`, context, w: 1, sloppy: true } as const;
    store.request(
      node,
      { kind: 'put', ...replacing },
      { atMs: Math.ceil(store.nowMs) + 100 * index },
    );
  }
}

/** Whether this is an old value, and its replacement is among the values. */
function isReplaced(value: string, all: readonly string[] = []): boolean {
  return value.startsWith('old-') && all.includes(value.replace('old-', 'new-'));
}

/** The requests that need no more members than there are. */
function answerable({ nodes, operations }: Store): readonly Asked[] {
  const most = nodes.filter((node) => isMember(operations, node)).length;
  return operations.filter((operation) => needed(operation) <= most);
}

/** Whether the node is a member after its last join or leave. All nodes joined at the start, and the founder never leaves. */
function isMember(operations: readonly Asked[], node: string): boolean {
  const last = operations.findLast(
    (operation) =>
      operation.node === node &&
      (operation.request.kind === 'join' || operation.request.kind === 'leave'),
  );
  return node === FOUNDER || last?.request.kind !== 'leave';
}

/** How many members have to answer before the request is answered. */
function needed({ request }: Asked): number {
  if (request.kind === 'put') return request.w;
  return request.kind === 'get' ? request.r : 0;
}

/** Key → all its values at any node, hints included. */
async function unionOf(
  store: Store,
  keys: readonly string[],
): Promise<Map<string, readonly string[]>> {
  const union = new Map<string, readonly string[]>();
  for (const key of keys) {
    const all: string[] = [];
    for (const node of store.nodes) all.push(...allIn(await kept(store, node, key)));
    union.set(key, [...new Set(all)].sort());
  }
  return union;
}

/** Key → the values of its acknowledged writes. */
function acknowledged({ operations }: Store): ReadonlyMap<string, readonly string[]> {
  const values = new Map<string, string[]>();
  for (const { request, response } of operations) {
    if (request.kind !== 'put' || response?.kind !== 'stored') continue;
    values.set(request.key, [...(values.get(request.key) ?? []), request.value]);
  }
  return values;
}

/** The writes and the last reads in the format of the checkers. All values that one read finds are joined into one value. */
function historyOf({ operations }: Store, reads: readonly Asked[]): History {
  const lastReads = new Set(reads.map(({ id }) => id));
  return operations.flatMap(({ id, node, request, response, invokedAtMs, answeredAtMs }, index) => {
    if (request.kind !== 'put' && request.kind !== 'get') return [];
    if (answeredAtMs === undefined || (request.kind === 'get' && !lastReads.has(id))) return [];
    const { key } = request;
    return [
      {
        id: index,
        process: `${node} ${id}`,
        input:
          request.kind === 'put'
            ? { kind: 'put', key, value: request.value }
            : { kind: 'get', key },
        output: response?.kind === 'found' ? response.values.toSorted().join(' and ') : null,
        outcome: 'ok' as const,
        invokedAt: invokedAtMs,
        returnedAt: answeredAtMs,
      },
    ];
  });
}
