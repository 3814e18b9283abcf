// Part C: the links under a contender keep the rules of part B. A program in another language translates them itself.

import { labTest, type Subject } from '@netsplit/harness';
import type { Mutex } from '../../contract.ts';
import { contenders, everyoneIsServed } from './contenders.ts';
import { expectRetriesUnderTraffic, retriesIn } from './postponed-retries.ts';

/** Many times the pause of the ready-made links before a retry. */
const RETRIES_MS = 300;
/** Shorter than that pause. */
const REQUEST_EVERY_MS = 20;
const STREAM_MS = 200;
/** Shorter than the time for which the ready-made links keep an ack back. */
const STREAM_EVERY_MS = 3;

export const linksKeepTheirRules = labTest<Mutex>({
  id: 'C13',
  title: 'the links repeat a lost message while others follow, and stop when it is confirmed',
  reading: { work: 'lamport-1978', section: 'Ordering the Events Totally, rules 1 to 5' },
  guide:
    'First make C1 to C6 pass. Leave the messages and timers of the links to LinkedNode. In another language, compare your links with given/links.ts.',
  run: async (subject) => {
    await loseAcknowledgements(subject);
    await expectRetriesUnderTraffic(subject);
    await loseTheFirstOfMany(subject);
    await sendWithoutAPause(subject);
  },
});

async function loseAcknowledgements(subject: Subject<Mutex>): Promise<void> {
  const cluster = contenders(subject, {
    faults: [{ kind: 'rule', atMs: 0, message: 'ack', verdict: 'drop' }],
  });
  cluster.request('p1', { kind: 'use', forMs: 1 });
  await everyoneIsServed(cluster, 3000);
  await cluster.runFor(RETRIES_MS);
  cluster.heal();
  await cluster.runFor(RETRIES_MS);
  const fromMs = cluster.nowMs;
  await cluster.runFor(RETRIES_MS);
  const retry = retriesIn(cluster).find(({ atMs }) => atMs > fromMs);
  cluster.expect(
    retry === undefined,
    `the network lost the acks of the links for a while, and has lost nothing for ${RETRIES_MS} ms. ${retry?.node} still repeats a message that ${retry?.to} got long ago`,
    retry,
    'LinkedNode of given/links.ts answers every data message with an ack, also a copy. The field below is one more than the last number that it has handed over. The sender then forgets all smaller numbers.',
  );
}

/** Nothing is lost, so an acknowledgement that waits for a pause in the stream is the only reason for a late retry. */
async function sendWithoutAPause(subject: Subject<Mutex>): Promise<void> {
  const cluster = subject.cluster({
    nodes: { p1: 'contender', p2: 'contender' },
    network: { delayMs: 5 },
  });
  for (let atMs = 0; atMs < STREAM_MS; atMs += STREAM_EVERY_MS)
    cluster.request('p1', { kind: 'use', forMs: 1 }, { atMs });
  await cluster.runFor(STREAM_MS);
  const retry = retriesIn(cluster).find(
    ({ message, atMs }) => message.kind === 'data' && message.number === 1 && atMs > STREAM_MS / 2,
  );
  cluster.expect(
    retry === undefined,
    `p1 made a request every ${STREAM_EVERY_MS} ms, and nothing was lost. After ${Math.round(retry?.atMs ?? 0)} ms ${retry?.node} still repeats its first message, which ${retry?.to} got long ago`,
    retry,
    'Do not put the ack off: a timer that each message sets anew never fires while messages keep coming. LinkedNode of given/links.ts sets that timer only if it does not owe an ack already.',
  );
}

async function loseTheFirstOfMany(subject: Subject<Mutex>): Promise<void> {
  const cluster = contenders(subject, {
    faults: [
      { kind: 'rule', atMs: 0, from: 'p1', to: 'p2', verdict: 'drop', forMs: REQUEST_EVERY_MS },
    ],
  });
  for (let atMs = 1; atMs < RETRIES_MS; atMs += REQUEST_EVERY_MS)
    cluster.request('p1', { kind: 'use', forMs: 1 }, { atMs });
  await cluster.runFor(RETRIES_MS);
  await everyoneIsServed(cluster, 10_000);
}
