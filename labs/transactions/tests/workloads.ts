// Transactions that parts C, D, F and G share. The invariant of each part judges their answers.

import type { Liveness } from '@netsplit/harness';
import type { Transactions } from '../contract.ts';
import { keysOf, PATIENCE_MS, shardOf, SHARDS } from '../given.ts';
import { transact } from '../scenarios/clusters.ts';
import { leftLock } from './causes/left-lock.ts';
import {
  allAnswered,
  answered,
  type Asked,
  ends,
  type Run,
  whyUnanswered,
  WITHIN_MS,
} from './run.ts';

export const everyAnswer: Liveness<Transactions> = {
  goal: allAnswered,
  withinMs: WITHIN_MS,
  what: 'every running client answers its transactions',
  cause: whyUnanswered,
};

export async function commits(cluster: Run, client: string, text: string): Promise<void> {
  await ends(
    cluster,
    cluster.request(client, transact(text)),
    'committed',
    'no other transaction was in its way',
  );
}

/** Transactions without any overlap: each begins when the locks of the one before are long gone. */
export async function oneByOne(cluster: Run): Promise<void> {
  const texts = [
    'read x',
    'append x, read x',
    'append y, append x2, read x, append x',
    'read y, append y, read y, append z',
    'read x, read x2, read y, read z',
  ];
  for (const [at, text] of texts.entries()) {
    await commits(cluster, `c${(at % 2) + 1}`, text);
    await cluster.runFor(PATIENCE_MS);
  }
}

/** Concurrent transactions of one client, on the same stores but on different keys. */
export async function sideBySide(cluster: Run): Promise<void> {
  const asked = [3, 4].map((n) =>
    cluster.request('c1', transact(`read x${n}, append x${n}, append y${n}`)),
  );
  for (const one of asked)
    await ends(cluster, one, 'committed', 'no other transaction uses its keys');
  await audit(cluster);
}

/** Reads all keys, which shows lost and partial transactions, and appends to them, which shows forgotten locks. */
export async function audit(cluster: Run, client = 'c1'): Promise<void> {
  const keys = keysOf(
    cluster.operations.flatMap(({ request }) => (request.kind === 'transact' ? request.steps : [])),
  );
  if (keys.length === 0) return;
  const request = transact(keys.map((key) => `read ${key}, append ${key}`).join(', '));
  const untilMs = cluster.nowMs + WITHIN_MS;
  for (;;) {
    const asked = cluster.request(client, request);
    await answered(cluster, asked);
    if (asked.response?.kind === 'committed') return;
    const isLast = cluster.nowMs >= untilMs;
    const left = isLast ? leftLock(cluster, asked) : undefined;
    cluster.expect(
      !isLast,
      `${asked.id} runs alone and is aborted, as were all such transactions in the last ${WITHIN_MS} ms${left === undefined ? '' : `. ${left.sentence}`}`,
      left?.at ?? asked,
      left?.advice ??
        'It has no rival, so find the check that aborts it. If that finds a lock of a transaction that has ended, the release was lost, or a late message took the lock again. A transaction must not take its own lock for a conflict.',
    );
    await cluster.runFor(2 * PATIENCE_MS);
  }
}

const CONFLICTING = [
  'read x, append x, append y',
  'read y, read x',
  'read y, append y, append x',
  'read z, append x',
  'read x, append z',
  'read x, read y, read z',
  'append z, append y, append x2',
];

/** One key of each shard, in the order of the shards. */
export const KEY_OF_SHARD = ['d', 'e', 'f', 'g', 'h', 'i', 'j', 'k', 'l', 'm'];

/** Replaces x, y and z by keys that only this client uses. Five clients cover all shards. */
function withOwnKeys(text: string, client: string): string {
  const shift = 2 * Number(client.slice(1));
  return text.replaceAll(
    /\b[xyz]2?/g,
    (key) => `${KEY_OF_SHARD[(shardOf(key) + shift) % SHARDS]}${key.slice(1)}-${client}`,
  );
}

/** Each client begins its next transaction as soon as it has answered the one before. */
export async function contend(cluster: Run, count: number, hasOwnKeys = false): Promise<void> {
  const clients = cluster.nodes.filter((node) => node.startsWith('c'));
  const open = new Map<string, Asked>();
  const idle = () => clients.find((client) => open.get(client)?.answered !== false);
  for (let at = 0; at < count; at++) {
    await cluster.runUntil(() => idle() !== undefined, {
      withinMs: WITHIN_MS,
      what: 'one of the open transactions is answered',
      cause: () => whyUnanswered(cluster),
    });
    const client = idle() ?? 'c1';
    const text = CONFLICTING[at % CONFLICTING.length] ?? '';
    const request = transact(hasOwnKeys ? withOwnKeys(text, client) : text);
    open.set(client, cluster.request(client, request));
  }
  const waiting = () => [...open.values()].filter((one) => !one.answered);
  for (let left = waiting(); left.length > 0; left = waiting()) {
    await cluster.runUntil(() => left.some((one) => one.answered), {
      withinMs: WITHIN_MS,
      what: 'one of the open transactions is answered',
      cause: () => whyUnanswered(cluster),
    });
  }
}
