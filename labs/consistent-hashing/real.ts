// Runs this lab's store as processes, for `netsplit run consistent-hashing`. It needs parts E and F.

import type { RealClient, RealLab, RealStore } from '@netsplit/harness';
import type { ConsistentHashing } from './contract.ts';
import type { Asked, Store } from './tests/store.ts';

type Client = RealClient<ConsistentHashing>;

const COPIES = 3;

export const real: RealLab<ConsistentHashing> = {
  defaultSize: 5,
  roles: (size) => ({ node: size }),
  withoutRestart: ['node'],
  prepare: joinAll,
  store,
  watch(_say, show) {
    let writes = 0;
    let reads = 0;
    return (act) => {
      if (act.kind !== 'responded') return;
      if (act.response.kind === 'stored') writes += 1;
      if (act.response.kind === 'found') reads += 1;
      show(`${writes} writes, ${reads} reads`);
    };
  },
  invariants: [],
  checks: [
    { rule: 'a read finds the last acknowledged write, or a newer one', check: checkReads },
    { rule: 'a write replaces the values that it has read', check: checkReplaced },
  ],
};

/** Lets all nodes join, and waits until each knows all the others. */
async function joinAll(client: Client): Promise<boolean> {
  const nodes = client.nodesOf('node');
  for (const node of nodes) {
    const response = await client.ask(node, { kind: 'join', copies: COPIES });
    if (response?.kind !== 'done') return false;
  }
  for (let attempt = 0; attempt < 300; attempt++) {
    const views = await Promise.all(
      nodes.map((node) => client.ask(node, { kind: 'look', key: '' })),
    );
    if (!views.every((view) => view?.kind === 'kept')) return false;
    if (views.every(({ members }) => members.length === nodes.length)) return true;
    await client.wait(100);
  }
  return false;
}

/** Reads and writes with strict majorities. A write replaces the values that it has read just before. */
function store(client: Client): RealStore {
  const nodes = client.nodesOf('node');
  const quorum = Math.min(2, nodes.length);
  let turn = 0;

  async function read(key: string) {
    const up = nodes.filter((node) => client.isUp(node));
    const node = up[turn++ % up.length];
    if (node === undefined) return undefined;
    const response = await client.ask(node, { kind: 'get', key, r: quorum, sloppy: false });
    return response?.kind === 'found' ? { ...response, node } : undefined;
  }

  return {
    // Concurrent writes leave several values: one on each line.
    get: async (key) => (await read(key))?.values.toSorted().join('\n'),
    async put(key, value) {
      const before = await read(key);
      if (before === undefined) return false;
      const { node, context } = before;
      const request = { kind: 'put', key, value, context, w: quorum, sloppy: false } as const;
      return (await client.ask(node, request))?.kind === 'stored';
    },
  };
}

/** Read and write quorums overlap. So a read finds an acknowledged write, or a write that can have replaced it. */
function checkReads(cluster: Store): string | undefined {
  const { operations } = cluster;
  const acknowledgedMs = ({ response, answeredAtMs = Infinity }: Asked): number =>
    response?.kind === 'stored' ? answeredAtMs : Infinity;
  /** A key and a value → the time at which its last write was acknowledged. */
  const written = new Map<string, number>();
  for (const write of operations) {
    if (write.request.kind !== 'put') continue;
    const pair = JSON.stringify([write.request.key, write.request.value]);
    written.set(pair, Math.max(written.get(pair) ?? 0, acknowledgedMs(write)));
  }
  const writesByKey = new Map<string, Asked[]>();
  let checked = 0;
  for (const operation of operations) {
    const { node, request, response, invokedAtMs } = operation;
    if (request.kind !== 'put' && request.kind !== 'get') continue;
    const writes = writesByKey.get(request.key) ?? [];
    writesByKey.set(request.key, writes);
    if (request.kind === 'put') writes.push(operation);
    if (response?.kind !== 'found') continue;
    const said = `${node} found ${JSON.stringify(response.values)} under ${request.key}`;
    const times = response.values.map((value) => written.get(JSON.stringify([request.key, value])));
    cluster.expect(
      !times.includes(undefined),
      `${said}, and not all of that was written`,
      operation,
    );
    const last = writes.findLast((write) => acknowledgedMs(write) < invokedAtMs);
    if (last?.request.kind !== 'put') continue;
    checked += 1;
    cluster.expect(
      times.some((atMs = 0) => atMs >= last.invokedAtMs),
      `${said}, after the newer value "${last.request.value}" was acknowledged`,
      operation,
    );
  }
  return checked > 0 ? undefined : 'no key was read after a write';
}

/** After a write is acknowledged, no read finds a value of its context. A value that was written twice may return. */
function checkReplaced(cluster: Store): undefined {
  const pair = (key: string, other: unknown): string => JSON.stringify([key, other]);
  const writes = new Map<string, number>();
  /** A key and a context → the values that a read found with it. */
  const found = new Map<string, readonly string[]>();
  /** A key and a value → the time at which the first write that replaced it was acknowledged. */
  const replacedMs = new Map<string, number>();
  for (const { request } of cluster.operations) {
    if (request.kind !== 'put') continue;
    const written = pair(request.key, request.value);
    writes.set(written, (writes.get(written) ?? 0) + 1);
  }
  for (const operation of cluster.operations) {
    const { node, request, response, invokedAtMs, answeredAtMs = Infinity } = operation;
    if (request.kind === 'put' && response?.kind === 'stored') {
      for (const value of found.get(pair(request.key, request.context)) ?? []) {
        const replaced = pair(request.key, value);
        replacedMs.set(replaced, Math.min(replacedMs.get(replaced) ?? Infinity, answeredAtMs));
      }
    }
    if (request.kind !== 'get' || response?.kind !== 'found') continue;
    found.set(pair(request.key, response.context), response.values);
    for (const value of response.values) {
      const written = pair(request.key, value);
      cluster.expect(
        writes.get(written) !== 1 || (replacedMs.get(written) ?? Infinity) >= invokedAtMs,
        `${node} found "${value}" under ${request.key}, after a write that had read it was acknowledged`,
        operation,
      );
    }
  }
}
