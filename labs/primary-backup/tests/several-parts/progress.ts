// Parts B to D: load keeps no client from its answer, and a waiting client does not flood the network.

import { answeredUnderLoad, type LabTest, type Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { MASTER, PING_EVERY_MS, ROUND_TRIP_MS, VIEW_SERVICE } from '../../given.ts';
import { explained } from '../causes/explained.ts';
import { noRetryWithoutServer } from '../causes/unknown-server.ts';
import { lostQueuedCommand } from '../causes/queued-command.ts';
import { overtakenRequest } from '../causes/stall-advice.ts';
import { chainOf, reachChain } from '../chain.ts';
import { ANSWER_WITHIN_MS, answerTo, done, put, Workers } from '../clients.ts';
import { withReadyBackup } from '../copy.ts';
import { registers } from '../part-d.ts';
import { cutOff, reachView, service, type Service } from '../service.ts';
import { told } from '../told.ts';
import { example } from '../test-kinds.ts';

const work = 'vanrenesse-schneider-2004';
const reading = { work, section: 'Primary/Backup Protocols' };

const REQUEST_EVERY_MS = 15;
/** Less than a command takes, so the queue of the client grows. */
const QUEUE_EVERY_MS = 5;
const WAIT_MS = 300;

const title = 'neither new requests nor repeated messages disturb the retries of a client';
const guide =
  'Put a new request into the queue, and leave the open command and its timer alone. A command that each request begins again never ends.';

function expectAnswerUnderLoad(
  cluster: Service,
  situation: string,
  everyMs = REQUEST_EVERY_MS,
): Promise<void> {
  return answeredUnderLoad(cluster, cluster.request('c1', put('x', 'b')), {
    request: (count) => put('y', `${count}`),
    everyMs,
    withinMs: ANSWER_WITHIN_MS,
    situation,
  });
}

/** The awaited request is the oldest one only after it has waited in the queue, where newer ones join it. */
function expectAnswerFromQueue(cluster: Service): Promise<void> {
  cluster.request('c1', put('z', 'a'));
  return expectAnswerUnderLoad(cluster, 'It came while another one was open', QUEUE_EVERY_MS);
}

/** The first attempt for a request is lost, which c1 takes from its queue when it has answered the one before. */
async function expectRetryFromQueue(cluster: Service): Promise<void> {
  await done(cluster, 'c1', put('x', 'a'));
  cluster.request('c1', put('y', 'a'));
  const queued = cluster.request('c1', put('z', 'a'));
  const atMs = cluster.nowMs + 1;
  cluster.inject({ kind: 'rule', atMs, from: 'c1', verdict: 'drop', forMs: 2 * ROUND_TRIP_MS });
  await answerTo(cluster, queued, ', which has waited in its queue');
}

/** c1 waits for the only server, and gets each message of the view service or master twice. */
async function expectNoFlood(cluster: Service, from: string): Promise<void> {
  cutOff(cluster, 's1');
  cluster.inject({ kind: 'link', atMs: 0, from, to: 'c1', duplicateProbability: 1 });
  const asked = cluster.request('c1', put('x', 'a'));
  while (cluster.nowMs < WAIT_MS) {
    await cluster.runFor(10);
    const sent = cluster.sent(({ node }) => node === 'c1');
    cluster.expect(
      sent.length <= WAIT_MS,
      `c1 has sent ${sent.length} messages in ${cluster.nowMs} ms for one command, while ${from} knows no server`,
      sent.at(-1),
      'Ask again when the timer fires, or when an answer brings news. If each answer causes a new question, every copy that the network makes circles for ever.',
    );
  }
  cluster.heal();
  await answerTo(cluster, asked, ' once s1 can be reached');
}

const ofPrimary = example({
  id: 'B23',
  title,
  reading,
  guide,
  run: async (subject) => {
    await expectNoFlood(service(subject, { servers: 1, clients: 1 }), VIEW_SERVICE);
    const cluster = await withReadyBackup(subject, { clients: 1 });
    await done(cluster, 'c1', put('x', 'a'));
    cluster.crash('s1');
    await reachView(cluster, 's2', null, 's1 has crashed');
    await expectAnswerUnderLoad(cluster, 's2 has taken the place of s1');
    await expectAnswerFromQueue(await withReadyBackup(subject, { clients: 1 }));
    await expectRetryFromQueue(await withReadyBackup(subject, { clients: 1 }));
  },
});

/** Both clients have had equally many commands. c1 hears no answers, and each of its retries comes just before one of c2. */
async function answerBesideRetries(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await withReadyBackup(subject, { clients: 2 });
  for (const client of ['c1', 'c2']) await done(cluster, client, put(client, 'a'));
  cluster.cutOneWay('s1', 'c1');
  cluster.request('c1', put('c1', 'b'));
  await cluster.runFor(1);
  const write = cluster.request('c2', put('c2', 'b'));
  await cluster.runUntil(() => write.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what: `c2 answers ${told(write.request)}`,
    cause: () => ({
      sentence:
        'Only the messages from s1 to c1 are lost, so c1 keeps repeating its second command. That of c2 is a second command, too, and began 1 ms later',
      at: cluster.delivered(({ from, node }) => from === 'c2' && node === 's1').at(-1) ?? write,
    }),
  });
}

const manyClients = example({
  id: 'B24',
  title:
    'each of sixteen busy clients gets its turn, and so does one beside the retries of another',
  reading,
  guide:
    'Keep a command that arrives while another one is under way, or the same client may lose each time. Keep it once: otherwise retries fill the queue faster than the backup confirms. Two commands are the same only if both the client and the number are.',
  run: async (subject) => {
    const cluster = await withReadyBackup(subject, { clients: 16 });
    // c1 is so near that it alone can keep the primary busy.
    for (const [from, to] of [
      ['c1', 's1'],
      ['s1', 'c1'],
    ] as const)
      cluster.inject({ kind: 'link', atMs: cluster.nowMs, from, to, delayMs: 1 });
    const workers = new Workers(cluster, (client, count) => put(client, `${count}`));
    await workers.workFor(2 * ANSWER_WITHIN_MS);
    for (const asked of cluster.operations) {
      const waitedMs = Math.round((asked.answeredAtMs ?? cluster.nowMs) - asked.invokedAtMs);
      cluster.expect(
        waitedMs <= ANSWER_WITHIN_MS,
        `nothing has failed, and ${asked.node} has waited ${waitedMs} ms for an answer. The limit is ${ANSWER_WITHIN_MS} ms`,
        asked,
      );
    }
    await answerBesideRetries(subject);
  },
});

const ofChain = example({
  id: 'C24',
  title,
  reading: { work, section: '3, Chain Replication Protocol' },
  guide,
  run: async (subject) => {
    await expectNoFlood(await chainOf(subject, { servers: 0, idle: 1, clients: 1 }), MASTER);
    const cluster = await chainOf(subject, { servers: 2, clients: 1 });
    await done(cluster, 'c1', put('x', 'a'));
    cluster.cutOneWay(MASTER, 'c1');
    cluster.crash('s1');
    await reachChain(cluster, ['s2'], 's1 has crashed');
    await cluster.runFor(PING_EVERY_MS);
    cluster.heal();
    await expectAnswerUnderLoad(cluster, 's2 has taken the place of s1');
    await expectAnswerFromQueue(await chainOf(subject, { servers: 2, clients: 1 }));
    await expectRetryFromQueue(await chainOf(subject, { servers: 2, clients: 1 }));
  },
});

const ofRegister = example({
  id: 'D11',
  title: 'a client finishes its command while new requests keep coming',
  reading: { work: 'attiya-1995', section: 'the unbounded emulator' },
  guide,
  run: async (subject) => {
    await expectAnswerUnderLoad(registers(subject), 'Nothing has failed');
    const cluster = registers(subject);
    cluster.inject({ kind: 'rule', atMs: 0, from: 'c1', verdict: 'drop', forMs: 10 });
    await expectAnswerUnderLoad(cluster, 'Its first messages were lost');
    await expectAnswerFromQueue(registers(subject));
  },
});

/** The tests of this file, by part. */
export const progress: Readonly<Record<'B' | 'C' | 'D', readonly LabTest[]>> = {
  B: [
    ...explained([ofPrimary], lostQueuedCommand, overtakenRequest, noRetryWithoutServer),
    manyClients,
  ],
  C: explained([ofChain], lostQueuedCommand, overtakenRequest, noRetryWithoutServer),
  D: explained([ofRegister], overtakenRequest),
};
