// Part D: half of the servers are too few for each of the two questions. D8 cuts a client off before both.

import type { LabTest, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../../contract.ts';
import { answerTo, done, get, put } from '../clients.ts';
import { registers } from '../part-d.ts';
import type { Service } from '../service.ts';
import { example } from '../test-kinds.ts';

/** By this time, the first question of a client has arrived, and its answers have not. */
const ASKED_MS = 7;

/** Long enough for many attempts. */
const A_WHILE_MS = 1000;

const MORE_THAN_HALF = 'more than half of all servers: three of four';

function stopMessages(cluster: Service, client: NodeId, ...servers: readonly NodeId[]): void {
  for (const server of servers) cluster.cutOneWay(client, server);
}

async function writeToHalf(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = registers(subject, { servers: 4 });
  const write = cluster.request('c1', put('x', 'a'));
  await cluster.runFor(ASKED_MS);
  stopMessages(cluster, 'c1', 's3', 's4');
  await cluster.runFor(A_WHILE_MS);
  cluster.expect(
    !write.answered,
    'c1 has answered x ← a, though that value can have reached only two of four servers',
    write,
    `The second question needs a majority, too. A writer waits for ${MORE_THAN_HALF}.`,
  );
  cluster.heal();
  await answerTo(cluster, write, ' once the network has healed');
}

async function writeBackToHalf(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = registers(subject, { servers: 4 });
  cluster.request('c1', put('x', 'a'));
  await cluster.runFor(ASKED_MS);
  stopMessages(cluster, 'c1', 's3', 's4');
  await cluster.runFor(A_WHILE_MS);
  const read = cluster.request('c2', get('x'));
  await cluster.runFor(ASKED_MS);
  stopMessages(cluster, 'c2', 's3', 's4');
  await cluster.runFor(A_WHILE_MS);
  cluster.expect(
    read.response?.result !== 'a',
    "c2 has read 'a' from x, though that value can have reached only two of four servers",
    read,
    `A reader answers a value only when it knows that the value is at ${MORE_THAN_HALF}. That holds when it writes the value back, and when it leaves that out.`,
  );
  cluster.heal();
  await answerTo(cluster, read, ' once the network has healed');
}

async function askHalf(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = registers(subject, { servers: 4 });
  for (const server of ['s3', 's4']) cluster.cutOneWay(server, 'c1');
  const write = cluster.request('c1', put('x', 'a'));
  await cluster.runFor(A_WHILE_MS);
  cluster.expect(
    (await done(cluster, 'c2', get('x'))) !== 'a',
    "c2 reads 'a' from x. So c1 has sent that value to the servers, though it has heard only two of four",
    write,
    `The first question needs a majority, too. A writer chooses its number only when it has heard ${MORE_THAN_HALF}.`,
  );
  cluster.heal();
  await answerTo(cluster, write, ' once the network has healed');
}

export const evenMajorities: LabTest = example({
  id: 'D33',
  title: 'each of the two questions needs three of four servers',
  reading: { work: 'attiya-1995', section: 'the unbounded emulator' },
  guide: `Count in the same way for both questions, of a write and of a read. Go on after answers from ${MORE_THAN_HALF}.`,
  run: async (subject) => {
    await writeToHalf(subject);
    await writeBackToHalf(subject);
    await askHalf(subject);
  },
});
