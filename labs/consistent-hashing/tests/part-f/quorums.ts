import { clusterProperty, linkFaults, oneWayCuts, partitions } from '@netsplit/harness';
import { invariant, requests, scene } from '@netsplit/harness';
import fc from 'fast-check';
import type { ConsistentHashing, Request } from '../../contract.ts';
import { COPIES } from '../five.ts';
import { type Asked, EVENTUALLY_MS, joinAll, listed } from '../store.ts';
import { whyUnanswered } from '../causes/unanswered.ts';
import { responsesFitTheContract } from '../response-shape.ts';

// Part F: quorums under faults.

const keyed = fc.integer({ min: 1, max: 3 }).map((n) => `k${n}`);
const writeOrRead: fc.Arbitrary<Request> = fc.oneof(
  fc.record({ key: keyed, n: fc.integer({ min: 1, max: 9999 }) }).map(({ key, n }): Request => ({
    kind: 'put',
    key,
    value: `v${n}`,
    context: [],
    w: 2,
    sloppy: false,
  })),
  keyed.map((key): Request => ({ kind: 'get', key, r: 2, sloppy: false })),
);

/** A read must return each write that was acknowledged before the read began. All contexts are empty here, so no write replaces another. */
const aReadSeesWhatWasAcknowledged = invariant<ConsistentHashing>(
  'with R + W > N, a read finds every write that was acknowledged before it',
  (report, store) => (act) => {
    if (act.kind !== 'responded' || act.response.kind !== 'found') return;
    const read = store.operations.find(({ id }) => id === act.id);
    if (read?.request.kind !== 'get') return;
    const { key } = read.request;
    const { values } = act.response;
    const missed = store.operations.find(
      (write) => isAcknowledgedBefore(write, read, key) && !values.includes(valueOf(write)),
    );
    if (missed === undefined) return;
    report(
      `${missed.node} wrote ${valueOf(missed)} under ${key} (${missed.id}) and it was acknowledged; after that ${read.node} read ${key} (${read.id}) ` +
        `and found ${listed(values)}`,
    );
  },
  {
    advice:
      'Did a keeper have the value and lose it? No write replaces another here: give each a name of its own and only the client’s context as its past, and reconcile what a repair brings. ' +
      'If none lost it: wait for W keepers and for R keepers, each counted once, and return all values that stand in any of the answers.',
  },
);

function isAcknowledgedBefore(write: Asked, read: Asked, key: string): boolean {
  return (
    write.request.kind === 'put' &&
    write.request.key === key &&
    write.response?.kind === 'stored' &&
    (write.answeredAtMs ?? Infinity) < read.invokedAtMs
  );
}

function valueOf({ request }: Asked): string {
  return request.kind === 'put' ? request.value : '';
}

export const quorumsMeet = clusterProperty<ConsistentHashing>({
  id: 'F6',
  title: 'with R + W > N, a read finds every write that was acknowledged before it',
  reading: { work: 'decandia-2007', section: '4.5 Execution of get () and put () operations' },
  guide:
    'Two of three have the write, and two of three are asked: one of them is both. Whom do you count that is no keeper, or counts twice? And does ' +
    'the answer hold all that those who answered have?',
  violates: 'a read quorum and a write quorum have a member in common',
  scene: scene({
    nodes: { node: [3, 4] },
    network: { lossProbability: [0, 0.2], duplicateProbability: [0, 0.3], delayMs: [1, 15] },
    workload: requests<ConsistentHashing>({ to: 'node', request: writeOrRead }),
    operations: [2, 20],
    withinMs: 800,
    faults: [
      partitions({ forMs: [50, 500] }),
      oneWayCuts({ forMs: [50, 500] }),
      linkFaults({ lossProbability: [0.5, 1], delayMs: [10, 150], forMs: [50, 500] }),
    ],
  }),
  prepare: (store, { nodes }) => joinAll(store, Object.keys(nodes), COPIES),
  invariants: [responsesFitTheContract, aReadSeesWhatWasAcknowledged],
  liveness: {
    goal: ({ operations }) => operations.every((operation) => operation.answered),
    withinMs: EVENTUALLY_MS,
    what: 'every request is answered',
    cause: (store) => whyUnanswered(store, store.operations),
  },
  needs: [
    {
      mark: 'a read began after a write of its key had been acknowledged',
      when: ({ operations }) =>
        operations.some(
          (read) =>
            read.request.kind === 'get' &&
            operations.some(
              (write) =>
                read.request.kind === 'get' && isAcknowledgedBefore(write, read, read.request.key),
            ),
        ),
    },
    {
      mark: 'a partition kept a request waiting',
      when: ({ acts, operations }) =>
        acts.some(
          (act) =>
            act.kind === 'dropped' &&
            act.why === 'cut' &&
            operations.some(
              ({ invokedAtMs, answeredAtMs = Infinity }) =>
                invokedAtMs <= act.atMs && act.atMs < answeredAtMs,
            ),
        ),
    },
    {
      mark: 'values stood side by side',
      when: ({ operations }) =>
        operations.some(({ response }) => response?.kind === 'found' && response.values.length > 1),
    },
  ],
});
