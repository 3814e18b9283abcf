// Part D: each write gets one number, whatever its value is, and a read gets none.

import type { LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import { ROUND_TRIP_MS } from '../../given.ts';
import { answerTo, done, expectValue, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { MANY_EVENTS, OVER_A_MINUTE_MS } from '../long-runs.ts';
import { reachOnly, registers } from '../part-d.ts';
import type { Asked, Service } from '../service.ts';
import { example } from '../test-kinds.ts';

const reading = { work: 'attiya-1995', section: 'the unbounded emulator' };

/** By this time, the first question of a client has arrived, and its answers have not. */
const ASKED_MS = 7;

/** c1 begins to write a, and the value reaches s1 only: its links to the `unreached` servers are cut. */
async function writeToS1(cluster: Service, unreached = ['s2', 's3']): Promise<Asked> {
  const write = cluster.request('c1', put('x', 'a'));
  await cluster.runFor(ASKED_MS);
  for (const server of unreached) cluster.cutOneWay('c1', server);
  await cluster.runFor(ROUND_TRIP_MS);
  return write;
}

/** s3 misses a write of the empty text, and keeps the value before it. */
async function emptyAtAMajority(cluster: Service): Promise<void> {
  reachOnly(cluster, 's2', 's3');
  await done(cluster, 'c1', put('x', 'old'));
  reachOnly(cluster, 's1', 's2');
  await done(cluster, 'c1', put('x', ''));
  reachOnly(cluster, 's2', 's3');
  await expectValue(
    cluster,
    'c2',
    'x',
    '',
    'c1 wrote the empty text to s1 and s2, and c2 asks s2 and s3',
    () =>
      'A server keeps the empty text with its number, and a reader takes the value with the highest number, also an empty one. Otherwise the older value of another server wins.',
  );
}

/** c2 writes while c1 waits for a majority. Only then c1 gets its second write. */
async function writeBehindAnother(cluster: Service): Promise<void> {
  const first = await writeToS1(cluster);
  for (const value of ['b', 'c', 'd']) await done(cluster, 'c2', put('x', value));
  await cluster.runFor(1);
  const second = cluster.request('c1', put('x', 'e'));
  cluster.heal();
  for (const write of [first, second])
    await answerTo(cluster, write, ' once the network has healed');
  const read = cluster.request('c2', get('x'));
  cluster.expect(
    (await answerTo(cluster, read)) !== 'd',
    "c2 reads 'd' from x. But c1 was asked for x ← e after that write was done, and has answered. At that request, c1 was still busy with x ← a",
    read,
    'Each write takes its number from what a majority says after its request came, also a write that follows another one at once. Other clients may have written in between.',
  );
}

const anyValue = example({
  id: 'D17',
  title:
    'every write counts: the tenth, a queued one, one of the empty text, and one of the present value',
  reading,
  guide:
    "Only number and writer order the writes, and the value plays no part. Compare numbers as numbers: as text, '10' comes before '9'.",
  run: async (subject) => {
    const many = registers(subject);
    for (const [at, value] of ['a', '', ...'b c d e f g h i j k'.split(' ')].entries()) {
      await done(many, 'c1', put('x', value));
      await expectValue(many, 'c2', 'x', value, `c1 wrote it last, in its write number ${at + 1}`);
    }
    const same = registers(subject, { clients: 3 });
    await writeToS1(same);
    same.cutOneWay('c2', 's3');
    await done(same, 'c2', put('x', 'a'));
    same.cutOneWay('c3', 's1');
    await expectValue(
      same,
      'c3',
      'x',
      'a',
      'c2 wrote it, when only s1 had the same value from c1',
      () =>
        'A writer that hears its own value at the first question is not done: perhaps only one server has that value. It takes the next number, and brings the value to a majority.',
    );
    await emptyAtAMajority(registers(subject));
    await writeBehindAnother(registers(subject));
  },
});

/** c2 reads x and then writes b, without the server `left`. Returns whether it has read a. */
async function readAndOverwrite(cluster: Service, left: NodeId): Promise<boolean> {
  cluster.cutOneWay('c2', left);
  const before = await done(cluster, 'c2', get('x'));
  await done(cluster, 'c2', put('x', 'b'));
  return before === 'a';
}

/** The first question of c1 reaches s3 only when c1 has sent its value, and c2 has overwritten it. */
async function hearOfAHigherNumber(cluster: Service): Promise<void> {
  cluster.inject({ kind: 'hold', atMs: 0, links: [['c1', 's3']] });
  const write = await writeToS1(cluster, ['s2']);
  const wasRead = await readAndOverwrite(cluster, 's2');
  cluster.heal();
  await answerTo(cluster, write, ' once the network has healed');
  await cluster.runFor(ROUND_TRIP_MS);
  if (!wasRead) return;
  await expectValue(
    cluster,
    'c2',
    'x',
    'b',
    'c2 read the a of c1, and then wrote b. Only then did s3 get and answer the first question of c1',
    () =>
      'A writer chooses its number once, when a majority has answered. From then on, it ignores answers to the first question: with a second number, the write takes effect twice.',
  );
}

const slowWrite = example({
  id: 'D18',
  title: 'a write that has to wait for a majority keeps its number',
  reading,
  guide:
    'When confirmations do not come, send the same value with the same number again. Do not begin anew: with a second number, the write takes effect twice.',
  run: async (subject) => {
    const cluster = registers(subject, { maxEvents: MANY_EVENTS });
    const write = await writeToS1(cluster);
    const wasRead = await readAndOverwrite(cluster, 's3');
    await cluster.runFor(OVER_A_MINUTE_MS);
    cluster.heal();
    // D2 and D20 judge how far a client backs off.
    await cluster.runFor(OVER_A_MINUTE_MS);
    await answerTo(cluster, write, ' once the network has healed');
    if (wasRead) {
      await expectValue(cluster, 'c2', 'x', 'b', 'c2 read the a of c1, and then wrote b');
    }
    expectLinearizable(cluster);
    await hearOfAHigherNumber(registers(subject));
  },
});

/** c1 may work on a write and a read at once. Both values are lost at first, so a retry may carry them in one message. */
async function readBesideAWrite(cluster: Service): Promise<void> {
  reachOnly(cluster, 's1', 's2');
  await done(cluster, 'c2', put('x', 'old'));
  reachOnly(cluster, 's2', 's3');
  const commands = [put('x', 'new'), get('x')].map((command) => cluster.request('c1', command));
  await cluster.runFor(ASKED_MS);
  for (const server of ['s2', 's3']) cluster.cutOneWay('c1', server);
  await cluster.runFor(ROUND_TRIP_MS);
  reachOnly(cluster, 's2', 's3');
  for (const asked of commands) await answerTo(cluster, asked, ' once it reaches s2 and s3 again');
  reachOnly(cluster, 's1', 's3');
  await expectValue(
    cluster,
    'c2',
    'x',
    'new',
    'c1 wrote it to s2 and s3, and was asked to read x at the same time. Now c2 asks s1 and s3',
    () =>
      'A server keeps the latest value of a key, and a reader takes the latest that it hears. If one message carries several values of a key, its last one may be an old value that a reader writes back.',
  );
}

const slowRead = example({
  id: 'D19',
  title: 'a slow reader does not undo a write',
  reading,
  guide:
    'A reader writes a value back with the number and the writer that it came with. With a new number, the old value may win over a later write.',
  run: async (subject) => {
    // The name of the reader lies between those of the writers, whichever way names break a tie.
    // A reader that raises only the number wins such a tie with the name of the first writer.
    for (const [first, writer] of [
      ['c1', 'c1'],
      ['c3', 'c3'],
      ['c1', 'c3'],
      ['c3', 'c1'],
    ] as const) {
      const cluster = registers(subject, { clients: 3 });
      await done(cluster, first, put('x', 'old'));
      const read = cluster.request('c2', get('x'));
      await cluster.runFor(ASKED_MS);
      for (const server of cluster.nodesOf('server-with-register')) cluster.cutOneWay('c2', server);
      await done(cluster, writer, put('x', 'new'));
      cluster.heal();
      await answerTo(cluster, read, ' once the network has healed');
      await expectValue(cluster, writer, 'x', 'new', `${writer} wrote it last, and c2 only read`);
    }
    await readBesideAWrite(registers(subject));
  },
});

export const writeNumbers: readonly LabTest[] = [anyValue, slowWrite, slowRead];
