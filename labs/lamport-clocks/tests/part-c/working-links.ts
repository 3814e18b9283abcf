// Part C: the links under a contender keep the rules of part B. A program in another language translates them itself.

import { labTest, type Cluster, type Subject } from '@netsplit/harness';
import type { Mutex } from '../../contract.ts';
import { contenders, everyoneIsServed } from '../part-c.ts';

/** Many times the pause of the ready-made links before a retry. */
const RETRIES_MS = 300;
/** Shorter than that pause. */
const REQUEST_EVERY_MS = 20;

export const linksKeepTheirRules = labTest<Mutex>({
  id: 'C13',
  title: 'the links repeat a lost message while others follow, and stop when it is confirmed',
  reading: { work: 'lamport-1978', section: 'Ordering the Events Totally, rules 1 to 5' },
  guide:
    'First make C1 to C6 pass. Leave the messages and timers of the links to LinkedNode. In another language, compare your links with given/links.ts.',
  run: async (subject) => {
    await loseAcknowledgements(subject);
    await loseTheFirstOfMany(subject);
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

async function loseTheFirstOfMany(subject: Subject<Mutex>): Promise<void> {
  const cluster = contenders(subject, {
    faults: [
      { kind: 'rule', atMs: 0, from: 'p1', to: 'p2', verdict: 'drop', forMs: REQUEST_EVERY_MS },
    ],
  });
  for (let atMs = 1; atMs < RETRIES_MS; atMs += REQUEST_EVERY_MS)
    cluster.request('p1', { kind: 'use', forMs: 1 }, { atMs });
  await cluster.runFor(RETRIES_MS);
  const [first] = cluster.sent(({ node, to }) => node === 'p1' && to === 'p2');
  cluster.expect(
    first === undefined ||
      first.atMs >= REQUEST_EVERY_MS ||
      retriesIn(cluster).some(({ node, to }) => node === 'p1' && to === 'p2'),
    `the first message of p1 to p2 was lost, and others followed it every ${REQUEST_EVERY_MS} ms. In ${RETRIES_MS} ms p1 has not sent it again`,
    first,
    'Do not put the retry off. LinkedNode of given/links.ts sets its timer for a new message only if no other message waits, and for an ack only if that confirms something new.',
  );
  await everyoneIsServed(cluster, 10_000);
}

/** The data messages whose number their link has used before. */
function retriesIn(cluster: Cluster<Mutex>): ReturnType<Cluster<Mutex>['sent']> {
  const used = new Set<string>();
  return cluster.sent().filter(({ node, to, message }) => {
    if (message.kind !== 'data') return false;
    const key = `${node} ${to} ${message.number}`;
    const isRetry = used.has(key);
    used.add(key);
    return isRetry;
  });
}
