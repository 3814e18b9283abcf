// Part D: a client gets answers to an earlier command, or too few answers, and must not go on.

import type { LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import { ROUND_TRIP_MS } from '../../given.ts';
import { answerTo, done, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { registers } from '../part-d.ts';
import { cutOff, type Service } from '../service.ts';
import { example } from '../test-kinds.ts';

const reading = { work: 'attiya-1995', section: 'the unbounded emulator' };

const guide =
  'Give each question a number that no question of an earlier command had. Count an answer only if it repeats the present number.';

/** By this time, the first question of a client has arrived, and its answers have not. */
const ASKED_MS = 7;

/** By this time, a reader has sent its second question, and a late answer to the first has not arrived. */
const WRITTEN_BACK_MS = 11;

/** c1 writes a. The answers of s3 wait until the network heals. */
async function writeWithoutHearingS3(cluster: Service): Promise<void> {
  cluster.inject({ kind: 'hold', atMs: 0, links: [['s3', 'c1']] });
  await done(cluster, 'c1', put('x', 'a'));
  await cluster.runFor(ROUND_TRIP_MS);
}

/** Heals the network, which delivers the answers that wait. New messages of c1 reach this server only. */
function releaseAndSendOnlyTo(cluster: Service, server: NodeId): void {
  cluster.heal();
  for (const other of cluster.nodesOf('server-with-register')) {
    if (other !== server) cluster.cutOneWay('c1', other);
  }
}

const lateValue = example({
  id: 'D14',
  title: 'a late answer to an earlier command does not tell a reader what a server holds',
  reading,
  guide,
  run: async (subject) => {
    const cluster = registers(subject);
    await writeWithoutHearingS3(cluster);
    cluster.cutOneWay('c2', 's1');
    await done(cluster, 'c2', put('x', 'b'));
    const read = cluster.request('c1', get('x'));
    releaseAndSendOnlyTo(cluster, 's1');
    await cluster.runFor(ROUND_TRIP_MS);
    cluster.heal();
    const result = await answerTo(cluster, read, ' once the network has healed');
    cluster.expect(
      result === 'b',
      `c1 reads '${result}' from x. It holds 'b' at s2 and s3. During the read, c1 got the answers of s3 to its earlier write`,
      read,
    );
  },
});

/** The value of a write reaches only s1, and the network repeats the confirmation. */
async function confirmTwice(cluster: Service): Promise<void> {
  const write = cluster.request('c1', put('x', 'a'));
  await cluster.runFor(ASKED_MS);
  for (const server of ['s2', 's3']) cluster.cutOneWay('c1', server);
  cluster.inject({
    kind: 'link',
    atMs: cluster.nowMs,
    from: 's1',
    to: 'c1',
    duplicateProbability: 1,
  });
  await cluster.runFor(10 * ROUND_TRIP_MS);
  cluster.expect(
    !write.answered,
    'c1 has answered x ← a, which cannot have come to more than one server of three. The network delivered each confirmation of s1 twice',
    write,
    'Count servers, not confirmations: keep the names of those that have confirmed, and wait for a majority.',
  );
}

/** `writer` and `rival` take the same number. s3 has the value of `rival` when it answers the first question of `writer`. */
async function hearOfARival(cluster: Service, writer: NodeId, rival: NodeId): Promise<void> {
  cluster.inject({ kind: 'link', atMs: 0, from: writer, to: 's3', delayMs: ROUND_TRIP_MS });
  const write = cluster.request(writer, put('x', 'a'));
  cluster.request(rival, put('x', 'b'));
  await cluster.runFor(ASKED_MS);
  for (const server of ['s1', 's2']) cluster.cutOneWay(rival, server);
  cluster.cutOneWay(writer, 's2');
  await cluster.runFor(ROUND_TRIP_MS + 1 - ASKED_MS);
  cluster.cutOneWay(writer, 's3');
  await cluster.runFor(ROUND_TRIP_MS);
  // If b is the later write, s3 would not take a. So the writer may count s3 then.
  if (!write.answered) return;
  const results: string[] = [];
  for (const away of ['s1', 's3']) {
    cluster.heal();
    for (const node of [writer, rival, away]) cutOff(cluster, node);
    results.push(await done(cluster, 'c3', get('x')));
  }
  cluster.expect(
    results.join() !== 'b,a',
    `${writer} has answered x ← a, which came only to s1. Then c3 reads 'b' from s2 and s3, and 'a' from s1 and s2. s3 had answered only the first question of ${writer}, late, and with the b that ${rival} wrote at the same time`,
    write,
    'An answer to the first question is no confirmation, even if it has the number of your write: another writer may have taken the same number. Once the second question has begun, ignore answers to the first.',
  );
}

const lateConfirmation = example({
  id: 'D15',
  title:
    'neither a late answer to an earlier question nor a repeated confirmation completes a write',
  reading,
  guide,
  run: async (subject) => {
    const cluster = registers(subject);
    await writeWithoutHearingS3(cluster);
    const write = cluster.request('c1', put('x', 'b'));
    await cluster.runFor(ASKED_MS);
    for (const server of ['s2', 's3']) cluster.cutOneWay('c1', server);
    await cluster.runFor(ROUND_TRIP_MS);
    releaseAndSendOnlyTo(cluster, 's1');
    await cluster.runFor(ROUND_TRIP_MS);
    cluster.expect(
      !write.answered,
      'c1 has answered x ← b, which cannot have come to more than one server of three: s3 has confirmed only x ← a',
      write,
    );
    cluster.heal();
    await answerTo(cluster, write, ' once the network has healed');
    await confirmTwice(registers(subject));
    // Between equal numbers, the higher name may win, or the lower one.
    await hearOfARival(registers(subject, { clients: 3 }), 'c1', 'c2');
    await hearOfARival(registers(subject, { clients: 3 }), 'c2', 'c1');
  },
});

/** All servers have 'old'. The unfinished write of 'new' reaches only s1. */
async function writeOnlyToS1(cluster: Service): Promise<void> {
  await done(cluster, 'c1', put('x', 'old'));
  cluster.request('c1', put('x', 'new'));
  await cluster.runFor(ASKED_MS);
  for (const server of ['s2', 's3']) cluster.cutOneWay('c1', server);
  await cluster.runFor(ROUND_TRIP_MS);
}

/** The answer of s1 with the new value reaches c2 while c2 writes the old one back. The next messages of c2 are lost. */
async function hearOfALaterValue(cluster: Service): Promise<void> {
  await writeOnlyToS1(cluster);
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: 's1', to: 'c2', delayMs: ASKED_MS });
  const loss = { kind: 'link', from: 'c2', lossProbability: 1, forMs: ROUND_TRIP_MS } as const;
  for (const to of ['s2', 's3'])
    cluster.inject({ ...loss, to, atMs: cluster.nowMs + WRITTEN_BACK_MS });
  cluster.cutOneWay('c3', 's1');
  const read = cluster.request('c2', get('x'));
  const first = await answerTo(cluster, read);
  const second = await done(cluster, 'c3', get('x'));
  cluster.expect(
    first !== 'new' || second === 'new',
    `c2 heard of 'new' from s1 after s2 and s3 had answered, and read 'new'. Then c3 asked s2 and s3, and read '${second}'`,
    read,
    'A reader answers with the very value that a majority has confirmed. Once the second question has begun, ignore answers to the first.',
  );
}

const lostWriteBack = example({
  id: 'D16',
  title: 'a reader answers only when a majority has confirmed what it writes back',
  reading,
  guide:
    'The message that writes a value back may be lost. Wait for a majority of confirmations, as a writer does.',
  run: async (subject) => {
    const cluster = registers(subject, { clients: 3 });
    await writeOnlyToS1(cluster);
    // Only s1 has the new value. c2 asks s1 and s2, and then reaches only s1.
    cluster.cutOneWay('c2', 's3');
    const first = cluster.request('c2', get('x'));
    await cluster.runFor(ASKED_MS);
    cluster.cutOneWay('c2', 's2');
    await cluster.runFor(10 * ROUND_TRIP_MS);
    cluster.cutOneWay('c3', 's1');
    const wasRead = first.response?.result === 'new';
    const second = await done(cluster, 'c3', get('x'));
    cluster.expect(
      !wasRead || second === 'new',
      `c2 answered a read with 'new' when only s1 had that value. Then c3 asked s2 and s3, and read '${second}'`,
      first,
    );
    expectLinearizable(cluster);
    await hearOfALaterValue(registers(subject, { clients: 3 }));
  },
});

export const lateAnswers: readonly LabTest[] = [lateValue, lateConfirmation, lostWriteBack];
