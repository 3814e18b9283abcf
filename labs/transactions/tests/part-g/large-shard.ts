// Part G. A shard with many keys moves back and forth. That tries code which sends a shard in chunks.

import { labTest, StaleCopies } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { MASTER } from '../../given.ts';
import { assign, groups, transact } from '../../scenarios/clusters.ts';
import type { Asked, Run } from '../run.ts';
import { answeredIn } from '../stalls.ts';
import { MOVE_MS, store } from './groups.ts';
import { ignoresALateArrival, ignoresALateReceipt } from './late-arrival.ts';
import { noFlood } from './log-flood.ts';

const NODES = groups(1);
/** More than the usual sizes of a chunk: 64 and 100. */
const KEYS = Array.from({ length: 104 }, (_, at) => `x${at}`);
const USE_ALL = transact(KEYS.map((key) => `read ${key}, append ${key}`).join(', '));
const OWNERS = ['g2', 'g1', 'g2'];

const guide = 'First make G1, G6, G7 and G36 pass.';
const IN_CHUNKS = `${guide} If you send a shard in chunks, they must cover all keys, and each names its move and its place. A chunk may be lost, come twice or overtake another. Repeat each until it is in the log, and serve the shard only when all are there.`;

/** The isolation checker would list all steps of each transaction. These run one by one, so their reads are known. */
function expectLists(cluster: Run, asked: Asked, writers: string[], situation: string): void {
  const { id, response } = asked;
  const reads = response && 'reads' in response ? response.reads : undefined;
  const listOf = (key: string) => JSON.stringify(reads?.[KEYS.indexOf(key)]);
  const expected = JSON.stringify(writers);
  const wrong = KEYS.filter((key) => listOf(key) !== expected);
  const [key = ''] = wrong;
  cluster.expect(
    wrong.length === 0,
    `${id} read ${key} as ${listOf(key)}, but the earlier commits had made it ${expected}. It has a wrong list for ${wrong.length} of the ${KEYS.length} keys. ${situation}`,
    asked,
    IN_CHUNKS,
  );
}

async function moveAround(
  cluster: Run,
  weather: string,
  disturb?: (cluster: Run, move: number) => void,
): Promise<void> {
  const first = cluster.request('c1', USE_ALL);
  await answeredIn(cluster, first, `It uses ${KEYS.length} keys of one shard`, guide);
  const writers = [first.id];
  for (const [at, owner] of OWNERS.entries()) {
    disturb?.(cluster, at);
    cluster.request(MASTER, assign(owner));
    await cluster.runFor(MOVE_MS);
    const route = ['g1', ...OWNERS.slice(0, at + 1)].join(' to ');
    const situation = `The master had moved the shard of its keys from ${route}, ${weather}`;
    const asked = cluster.request('c1', USE_ALL);
    await answeredIn(cluster, asked, situation, IN_CHUNKS);
    expectLists(cluster, asked, writers, situation);
    writers.push(asked.id);
  }
}

function spoilLinks(cluster: Run): void {
  const link = {
    kind: 'link',
    atMs: cluster.nowMs,
    forMs: MOVE_MS / 2,
    delayMs: { kind: 'uniform', minMs: 1, maxMs: 40 },
    lossProbability: 0.3,
    duplicateProbability: 0.5,
  } as const;
  cluster.inject({ ...link, from: 's1', to: 's2' });
  cluster.inject({ ...link, from: 's2', to: 's1' });
}

/** Messages of the first move arrive while g2 waits for those of the third. */
function delayFirstMove(cluster: Run, move: number): void {
  const link = { kind: 'link', atMs: cluster.nowMs, from: 's1', to: 's2' } as const;
  if (move === 0) cluster.inject({ ...link, delayMs: 2.25 * MOVE_MS, forMs: 200 });
  if (move === 2) cluster.inject({ ...link, lossProbability: 1, forMs: MOVE_MS / 2 });
}

export const largeShard = labTest<Transactions>({
  id: 'G42',
  title: 'a shard with many keys arrives whole, also after lost and old messages',
  reading: { work: 'corbett-2012', section: '2.2 Directories and Placement' },
  guide,
  run: async (subject) => {
    const spec = { nodes: NODES, invariants: [noFlood], network: { delayMs: 1 } };
    await moveAround(
      store(subject, spec),
      'while messages were lost, repeated and reordered',
      spoilLinks,
    );
    await moveAround(
      store(subject, spec),
      'and messages of the first move were late',
      delayFirstMove,
    );
    const scheduler = new StaleCopies({
      nodes: Object.keys(NODES),
      between: ['s1', 's2'],
      untilMs: OWNERS.length * MOVE_MS,
      every: 1,
      losesFirst: false,
    });
    await moveAround(store(subject, { ...spec, scheduler }), 'while old messages arrived again');
    await ignoresALateArrival(subject);
    await ignoresALateReceipt(subject);
  },
});
