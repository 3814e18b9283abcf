// Part C. One wait or one commit concerns several transactions that wait for a lock.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { transact } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { answered, ends } from '../run.ts';
import { crossedUpgrades } from './crossed-upgrades.ts';
import { LOCKS, type Planned, play, specOf } from './schedules.ts';
import { answeredIn } from '../stalls.ts';
import { audit } from '../workloads.ts';

const { reading } = LOCKS;
const SLOW_MS = 2000;

/** The waiters ask for x while a writer holds it. */
async function afterAWriter(
  subject: Subject<Transactions>,
  waiters: readonly string[],
  advice: string,
): Promise<void> {
  const spec = specOf(LOCKS);
  const cluster = subject.cluster({
    ...spec,
    invariants: spec.invariants?.map((one) =>
      one === LOCKS.rule ? isolation('strict-serializable', advice) : one,
    ),
  });
  await answered(
    cluster,
    cluster.request('c1', transact('append x, append y', { thinkMs: 100 })),
    ...waiters.map((text, at) =>
      cluster.request('c2', transact(text, { thinkMs: 20 }), { atMs: 20 + 10 * at }),
    ),
  );
  await audit(cluster);
}

async function twoPathsMeet(subject: Subject<Transactions>): Promise<void> {
  const { cluster, asked } = await play(
    subject,
    LOCKS,
    ['append z', 0, 400],
    ['append y, append z', 10, 20],
    ['read x, read y', 50, 20],
    ['read x, read y', 60, 20],
    ['append x', 150, 0],
  );
  for (const one of asked)
    await ends(
      cluster,
      one,
      'committed',
      'the waits have no cycle: r5 waits for r3 and r4, both wait for r2, and r2 waits for r1',
      'A search may reach one transaction on two paths. That is no deadlock. Only a path that leads back to one of its own transactions is a cycle.',
    );
}

/** The writer of x waits for two readers, and only one of them waits for the writer. The other one is older than both, or younger. */
async function onePathLeadsAway(subject: Subject<Transactions>, atMs: number): Promise<void> {
  const bystander: Planned = ['read x, append z', atMs, 100];
  const plan: Planned[] = [
    ['append z', 0, 600],
    ['append y, append x', 20, 300],
    ['read w, read x, append y', 30, 100],
    bystander,
  ];
  plan.sort((one, other) => one[1] - other[1]);
  const { cluster, asked } = await play(subject, LOCKS, ...plan);
  for (const one of asked.filter((_, at) => plan[at] === bystander))
    await ends(
      cluster,
      one,
      'committed',
      'it is not on the cycle of waits: it waits only for r1, which waits for no transaction',
      'Choose the victim from the cycle itself. The search also visits transactions whose waits do not lead back.',
    );
}

/** The writer waits for two readers already when one of them closes the cycle. The other one got its lock earlier, or later. */
async function aReaderClosesTheCycle(subject: Subject<Transactions>, atMs: number): Promise<void> {
  const cluster = subject.cluster({ ...specOf(LOCKS), invariants: [LOCKS.rule] });
  const asked = [
    cluster.request('c1', transact('append y, append x', { thinkMs: 100 })),
    cluster.request('c2', transact('read x, read y', { thinkMs: 200 }), { atMs: 20 }),
    cluster.request('c2', transact('read x', { thinkMs: 400 }), { atMs }),
  ];
  for (const one of asked)
    await answeredIn(
      cluster,
      one,
      'r1 has the lock on y, and waits for r2 and r3, which share the lock on x. Then r2 asks for y, which closes a cycle',
      'A transaction may wait for several others. Follow all of them at each step of your search for a cycle.',
    );
}

/** The writer waits for three readers. One of them waits for the writer, and the paths of the other two meet at r1. */
async function aCycleBesideTwoPaths(subject: Subject<Transactions>, place: number): Promise<void> {
  const cluster = subject.cluster({ ...specOf(LOCKS), invariants: [LOCKS.rule] });
  const readers = ['read x, read z', 'read x, read z'].toSpliced(place, 0, 'read x, read y');
  const asked = [
    cluster.request('c1', transact('append z', { thinkMs: 600 })),
    cluster.request('c1', transact('append y, append x', { thinkMs: 200 })),
    ...readers.map((text, at) =>
      cluster.request('c2', transact(text, { thinkMs: 50 }), { atMs: 10 + 10 * at }),
    ),
  ];
  for (const one of asked)
    await answeredIn(
      cluster,
      one,
      `r3, r4 and r5 share the lock on x. r${place + 3} waits for the lock of r2 on y, and the other two wait for r1. Then r2 asks for x, which closes a cycle`,
      'Follow every holder of a lock. If the search reaches a transaction a second time, skip that one and go on with the others.',
    );
}

export const manyWaiters: readonly LabTest[] = [
  labTest<Transactions>({
    id: 'C16',
    title: 'locks: a wait for two readers leaves no deadlock, and aborts only on a cycle',
    reading,
    guide: 'First make C4 pass.',
    run: async (subject) => {
      // The writer is the oldest transaction or the youngest, so either choice of a victim meets a reader once.
      for (const writerAtMs of [0, 30]) {
        const cluster = subject.cluster({ ...specOf(LOCKS), invariants: [LOCKS.rule] });
        const writer = cluster.request('c1', transact('append y, append x', { thinkMs: 200 }), {
          atMs: writerAtMs,
        });
        const readers = [10, 20].map((atMs) =>
          cluster.request('c2', transact('read x, read y', { thinkMs: 100 }), { atMs }),
        );
        for (const asked of [writer, ...readers])
          await answeredIn(
            cluster,
            asked,
            'r2 and r3 share the lock on x, and wait for the lock of r1 on y. Then r1 asks for x, which closes two cycles',
            'One wait can close several cycles. Abort the new waiter, which is on all of them, or search again after each victim. Then look at every waiting statement again.',
          );
        await audit(cluster);
      }
      await twoPathsMeet(subject);
      for (const atMs of [10, 30]) await aReaderClosesTheCycle(subject, atMs);
      for (const atMs of [10, 40]) await onePathLeadsAway(subject, atMs);
      for (const place of [0, 1, 2]) await aCycleBesideTwoPaths(subject, place);
      await crossedUpgrades(subject);
    },
  }),
  labTest<Transactions>({
    id: 'C17',
    title: 'locks: all readers that wait for a writer go on when it ends',
    reading,
    guide: 'First make C3 pass.',
    run: async (subject) => {
      // The quick reader is neither the first waiter nor the last.
      const { cluster, asked } = await play(
        subject,
        LOCKS,
        ['append x', 0, 100],
        ['read x', 20, SLOW_MS],
        ['read x', 30, 0],
        ['read x', 40, SLOW_MS],
      );
      const quick = asked[2];
      cluster.expect(
        (quick?.answeredAtMs ?? 0) < SLOW_MS,
        'r3 (read x) still waited after the writer r1 had ended, although r2 and r4 only read x',
        quick,
        'When a transaction ends, grant every waiting statement that can have its lock now. Several readers can have it together.',
      );
      await afterAWriter(
        subject,
        ['read x, read y'],
        'r2 asked for x while r1 held it. A commit applies its appends before it frees its locks. A read waits for its lock, and returns the list as it is then.',
      );
      await afterAWriter(
        subject,
        ['append x, append z', 'read x, read z'],
        'r2 and r3 asked for x while r1 held it. Grant the waiters one by one: the lock that one gets may block the next. An append that waited builds on the list as it is then.',
      );
    },
  }),
];
