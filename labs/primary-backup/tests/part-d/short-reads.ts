// Part D: a reader may save messages only where a majority has the value that it answers.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { done, get, put } from '../clients.ts';
import { registers } from '../part-d.ts';
import type { Service } from '../service.ts';
import { example } from '../test-kinds.ts';

const reading = { work: 'attiya-1995', section: 'the unbounded emulator' };

const SERVERS = ['s1', 's2', 's3', 's4', 's5'];

/** These servers answer the first reader, in this order. */
const HEARD = ['s1', 's2', 's3'];

/** By this time, the first question of a client has arrived, and its answers have not. */
const ASKED_MS = 7;

const allBut = (some: readonly NodeId[]): NodeId[] => SERVERS.filter((one) => !some.includes(one));

function sendOnlyTo(cluster: Service, client: NodeId, servers: readonly NodeId[]): void {
  for (const server of allBut(servers)) cluster.cutOneWay(client, server);
}

/** A write reaches only `holders`. c2 hears them, and can write back only to `pair`, which includes them. */
async function readFromAMinority(
  subject: Subject<PrimaryBackup>,
  holders: readonly NodeId[],
  pair: readonly NodeId[],
): Promise<void> {
  const cluster = registers(subject, { servers: SERVERS.length, clients: 3 });
  await done(cluster, 'c1', put('x', 'old'));
  cluster.request('c1', put('x', 'new'));
  await cluster.runFor(ASKED_MS);
  sendOnlyTo(cluster, 'c1', holders);
  await cluster.runFor(ROUND_TRIP_MS);
  for (const [at, from] of HEARD.entries())
    cluster.inject({ kind: 'link', atMs: cluster.nowMs, from, to: 'c2', delayMs: 5 + at });
  sendOnlyTo(cluster, 'c2', HEARD);
  const read = cluster.request('c2', get('x'));
  await cluster.runFor(ASKED_MS);
  sendOnlyTo(cluster, 'c2', pair);
  await cluster.runFor(2 * ROUND_TRIP_MS);
  if (read.response?.result !== 'new') return;
  sendOnlyTo(cluster, 'c3', allBut(pair));
  cluster.expect(
    (await done(cluster, 'c3', get('x'))) !== 'old',
    `c2 reads 'new' from x, and later c3 reads 'old'. c2 heard s1, s2 and s3 in this order, and c1 had brought 'new' only to ${holders.join(' and ')}. ` +
      `c2 answered when it could have written back only to ${pair.join(' and ')}, two of five servers`,
    read,
  );
}

export const shortReads = example({
  id: 'D32',
  title: 'a reader does not answer a value that only two of five servers have',
  reading,
  guide:
    'First make D5 pass. Before a reader leaves out its second question, it compares all answers of the majority. If it writes back only to the servers that lack the value, it still waits until a majority has it.',
  run: async (subject) => {
    for (const without of HEARD) {
      const pair = HEARD.filter((server) => server !== without);
      for (const holders of [pair, pair.slice(0, 1), pair.slice(1)])
        await readFromAMinority(subject, holders, pair);
    }
  },
});
