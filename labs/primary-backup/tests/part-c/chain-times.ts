// Part C and time: clocks that differ, delays that clients feel, and retries that have to end.

import type { LabTest, Subject, Violation } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { DEAD_AFTER_MS, MASTER, PING_EVERY_MS } from '../../given.ts';
import { chainRules as invariants } from '../chain-rules.ts';
import { chainOf, latestChain, reachChain } from '../chain.ts';
import { answerTo, done, expectValue, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { type Asked, cutOff, type Service } from '../service.ts';
import { explained, type Finding } from '../causes/explained.ts';
import { stoppedPings } from '../causes/stopped-pings.ts';
import { example } from '../test-kinds.ts';

const work = 'vanrenesse-schneider-2004';

const MESSAGE_MS = 5;
const QUIET_AFTER_MS = 1000;

const clocksDiffer = example({
  id: 'C20',
  title: 'a lease holds and ends when the clocks of master and tail differ by a minute',
  reading: { work: 'lampson-1996', section: 'leases' },
  guide:
    'Compare a time only with the clock that it came from. The master notes when a ping arrives, and the tail counts from when it sent that ping.',
  run: async (subject) => {
    for (const node of [MASTER, 's2']) {
      const faults = [{ kind: 'clock', atMs: 0, node, jumpMs: 60_000 }] as const;
      const cluster = await chainOf(subject, { servers: 2, clients: 2, invariants, faults });
      await done(cluster, 'c1', put('x', 'old'));
      await expectValue(
        cluster,
        'c1',
        'x',
        'old',
        `the clock of ${node} is ahead, but nothing has failed`,
      );
      cutOff(cluster, 's2', 'c1');
      await reachChain(cluster, ['s1'], `${MASTER} hears nothing from s2`);
      await done(cluster, 'c2', put('x', 'new'));
      cluster.request('c1', get('x'));
      await cluster.runFor(DEAD_AFTER_MS);
      expectLinearizable(cluster);
    }
  },
});

/** Advice if the master begins no chain, or not the next one. With equal clocks, the earlier tests show that it does. */
function chainByTheClock(_cluster: Service, violation: Violation): Finding | undefined {
  if (violation.kind !== 'stalled' || !violation.goal.startsWith(`${MASTER} begins`))
    return undefined;
  return {
    sentence: `The clocks of ${MASTER} and a server differ by a minute`,
    advice:
      'First make C11 pass. Then check how the master measures silence. It notes its own this.now() when a ping arrives, and compares its clock only with that. A time in a ping is from another clock.',
  };
}

const noWaitForATimer = example({
  id: 'C21',
  title: 'a read that waits for a new tail does not wait for a timer, too',
  reading: { work, section: '4, Primary/Backup Protocols' },
  guide:
    'The client asks again as soon as it hears of the new chain. The new tail can answer at once: the lease from its last ping still holds.',
  run: async (subject) => {
    for (const waitMs of [17, 43, 71]) {
      const cluster = await chainOf(subject, { servers: 3, clients: 1, invariants });
      await done(cluster, 'c1', put('x', 'a'));
      // From this pause on, the pings of s2 leave at other moments than those of s1.
      cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node: 's2', forMs: waitMs });
      await cluster.runFor(2 * PING_EVERY_MS);
      cluster.crash('s3');
      const read = cluster.request('c1', get('x'), { atMs: cluster.nowMs + waitMs });
      await answerTo(cluster, read, ', though s3 has crashed');
      const tookMs = Math.round(cluster.nowMs - (latestChain(cluster)?.atMs ?? 0));
      cluster.expect(
        tookMs <= 4 * MESSAGE_MS + 1,
        `c1 answers its read ${tookMs} ms after the new chain began. A read and two more messages take ${4 * MESSAGE_MS} ms`,
        read,
      );
    }
  },
});

const retriesDelayNobody = example({
  id: 'C22',
  title: 'the retries of one client do not delay the writes of another',
  reading: { work, section: '5.1, Single Chain, No Failures' },
  guide:
    'If the head numbers a repeated write, pass it on at once like any other. The next server cannot apply later writes without it.',
  run: async (subject) => {
    const cluster = await chainOf(subject, { servers: 3, clients: 2, invariants });
    for (const client of ['c1', 'c2']) await done(cluster, client, put('x', 'a'));
    cluster.cutOneWay('s3', 'c1');
    cluster.request('c1', put('x', 'b'));
    for (let count = 0; count < 20; count++) {
      const write = cluster.request('c2', put('y', `${count}`));
      await answerTo(cluster, write);
      const tookMs = Math.round(cluster.nowMs - write.invokedAtMs);
      cluster.expect(
        tookMs <= 4 * MESSAGE_MS + 1,
        `a write of c2 takes ${tookMs} ms while the answers to c1 are lost. One way through the chain takes ${4 * MESSAGE_MS} ms`,
        write,
      );
    }
  },
});

const LONG_VALUE = 'v'.repeat(2000);

/** Expects that the write is answered in a while, and that no later message is long enough to carry it. */
async function expectQuiet(
  cluster: Service,
  write: Asked,
  lastFault: string,
  advice?: string,
): Promise<void> {
  await cluster.runFor(QUIET_AFTER_MS);
  const quietAtMs = cluster.nowMs;
  await cluster.runFor(4 * PING_EVERY_MS);
  const since = `${QUIET_AFTER_MS} ms after ${lastFault}`;
  cluster.expect(write.answered, `c1 has not answered its write ${since}`, write);
  for (const act of cluster.sent(({ atMs }) => atMs > quietAtMs)) {
    const { length } = JSON.stringify(act.message);
    cluster.expect(
      length < LONG_VALUE.length,
      `the tail has answered a write of ${LONG_VALUE.length} characters. ${act.node} still sends ${act.to} a message of ${length} characters, ${since}`,
      act,
      advice,
    );
  }
}

/** The confirmations of two writes are lost, so one later confirmation may have to count for both. */
async function confirmTwoAtOnce(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await chainOf(subject, { servers: 3, clients: 2, invariants });
  cluster.cutOneWay('s2', 's1');
  const write = cluster.request('c1', put('x', LONG_VALUE));
  cluster.request('c2', put('y', LONG_VALUE));
  await cluster.runFor(2 * PING_EVERY_MS);
  cluster.heal();
  await expectQuiet(
    cluster,
    write,
    'the link from s2 to s1 healed. The confirmations of two writes were lost on it',
    'If a confirmation names only the latest write that the tail has, it counts for all earlier ones, too. Take all of them out of Sent, not only the first, or the one with that number.',
  );
}

const retriesEnd = example({
  id: 'C23',
  title: 'servers stop sending a write when the tail has it, also after lost confirmations',
  reading: { work, section: '3.2, Coping with Server Failures' },
  guide:
    'Take a write out of Sent when the tail has it, the latest write too. A server that becomes the tail empties its own list. Confirm again when a write arrives again, and ask for the state only until you have it.',
  run: async (subject) => {
    for (const [from, to] of [
      ['s2', 's1'],
      ['s3', 's2'],
      ['s3', 'c1'],
    ] as const) {
      const cluster = await chainOf(subject, { servers: 3, clients: 1, invariants });
      cluster.cutOneWay(from, to);
      const write = cluster.request('c1', put('x', LONG_VALUE));
      await cluster.runFor(2 * PING_EVERY_MS);
      cluster.heal();
      await expectQuiet(cluster, write, `the link from ${from} to ${to} healed`);
    }
    const cluster = await chainOf(subject, { servers: 3, clients: 1, invariants });
    cluster.crash('s3');
    const write = cluster.request('c1', put('x', LONG_VALUE));
    await reachChain(cluster, ['s1', 's2'], 's3 has crashed');
    await expectQuiet(cluster, write, 's2 became the tail');
    await confirmTwoAtOnce(subject);
  },
});

export const chainTimes: readonly LabTest[] = [
  ...explained([clocksDiffer], chainByTheClock),
  noWaitForATimer,
  ...explained([retriesDelayNobody], stoppedPings),
  retriesEnd,
];
