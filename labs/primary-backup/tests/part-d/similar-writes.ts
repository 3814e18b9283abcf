// Part D: two writes have the same writer, the same number or the same value, and must not be taken for one.

import type { LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import { ROUND_TRIP_MS } from '../../given.ts';
import { answerTo, done, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { reachOnly, registers } from '../part-d.ts';
import type { Service } from '../service.ts';
import { example } from '../test-kinds.ts';

const reading = { work: 'attiya-1995', section: 'the unbounded emulator' };

const SERVERS = ['s1', 's2', 's3'];

/** A reader and two writers. The name of the reader lies between theirs, before them, and after them. */
const CASTS = [
  ['c2', 'c1', 'c3'],
  ['c1', 'c2', 'c3'],
  ['c3', 'c1', 'c2'],
] as const;

/** By this time, the first question of a client has arrived, and its answers have not. */
const ASKED_MS = 7;

const allBut = (away: NodeId): NodeId[] => SERVERS.filter((server) => server !== away);

/** Begins writes at the same time. The value of each reaches one server only. */
async function writeToOne(
  cluster: Service,
  ...writes: readonly [client: NodeId, value: string, server: NodeId][]
): Promise<void> {
  for (const [client, value] of writes) cluster.request(client, put('x', value));
  await cluster.runFor(ASKED_MS);
  for (const [client, , server] of writes) {
    for (const other of allBut(server)) cluster.cutOneWay(client, other);
  }
  await cluster.runFor(ROUND_TRIP_MS);
}

/** Reads once without each of these servers, while the writers are cut off, and checks all answers. */
async function readWithout(
  cluster: Service,
  servers: readonly NodeId[],
  reader = 'c2',
): Promise<void> {
  const writers = cluster.nodesOf('client-of-register').filter((client) => client !== reader);
  for (const away of servers) {
    cluster.heal();
    cluster.partition([reader, ...allBut(away)], [away], writers);
    await done(cluster, reader, get('x'));
  }
  expectLinearizable(cluster);
}

const sameWriter = example({
  id: 'D12',
  title: 'after two overlapping writes of one client, every majority has the same winner',
  reading,
  guide:
    'The name of the writer cannot decide between two writes of one client. Let a client do one command at a time, or never take the same number twice.',
  run: async (subject) => {
    for (const to of SERVERS) {
      const cluster = registers(subject, { clients: 3 });
      // If c1 works on both writes at once, the second value overtakes the first on this link.
      cluster.inject({ kind: 'link', atMs: 10, forMs: 2, from: 'c1', to, delayMs: 10 });
      const writes = [
        cluster.request('c1', put('x', 'a'), { atMs: 1 }),
        cluster.request('c1', put('x', 'b'), { atMs: 3 }),
      ];
      for (const write of writes) await answerTo(cluster, write);
      await readWithout(cluster, SERVERS);
    }
  },
});

const sameNumberOrValue = example({
  id: 'D13',
  title: 'a reader tells unfinished writes apart that have the same number or the same value',
  reading,
  guide:
    'First make D7 and D9 pass. Among answers with the same number, a reader chooses by the writer, as a server does. It writes the value back with the number and the writer that it came with, and a server compares that writer, not the sender. A reader may leave the writing back out only if a majority has answered with this number and this writer.',
  run: async (subject) => {
    for (const [one, other] of [
      ['s3', 's1'],
      ['s3', 's2'],
      ['s1', 's3'],
      ['s2', 's3'],
    ] as const) {
      for (const [reader, first, second] of CASTS) {
        const cluster = registers(subject, { clients: 3 });
        await writeToOne(cluster, [first, 'a', 's1'], [second, 'b', 's2']);
        await readWithout(cluster, [one, other, one], reader);
      }
    }
    // In the end s1 has the second a, s2 the first, and s3 the b between them.
    const cluster = registers(subject, { clients: 3 });
    await done(cluster, 'c1', put('x', 'a'));
    await done(cluster, 'c2', get('x'));
    reachOnly(cluster, 's1', 's3');
    await done(cluster, 'c1', put('x', 'b'));
    await writeToOne(cluster, ['c1', 'a', 's1']);
    await readWithout(cluster, ['s3', 's1']);
  },
});

export const similarWrites: readonly LabTest[] = [sameWriter, sameNumberOrValue];
