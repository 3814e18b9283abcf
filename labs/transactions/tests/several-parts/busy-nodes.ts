// Parts A to F. A node waits for a timer while further transactions begin. If all of them share that timer, each new one puts it off.

import { answeredUnderLoad, labTest, nameOf } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR, participantsOf, PATIENCE_MS, RETRY_MS } from '../../given.ts';
import {
  PERCOLATOR,
  SAGA,
  SPANNER,
  THREE_PHASE,
  transact,
  TWO_PHASE,
} from '../../scenarios/clusters.ts';
import { ATOMIC_COMMITMENT, begin, COMMIT_AT_MS, untilPrepared, work } from '../commit-rules.ts';
import { LOCKS, specOf } from '../part-c/schedules.ts';
import { BACKWARD_RECOVERY, saga } from '../part-e/sagas.ts';
import { isolate, type Run, WITHIN_MS } from '../run.ts';

const LOAD = { everyMs: 0.8 * RETRY_MS, withinMs: WITHIN_MS };
const SILENCE_MS = 2.5 * PATIENCE_MS;
const network = { delayMs: 1 };
const KEEP_TIMER =
  'setTimer starts a running timer of the same name anew. Give each transaction its own timer, or let a shared timer keep its pace.';

/** Parts A and B. Waits for the decisions on t1. */
async function decidedUnderLoad(cluster: Run, situation: string): Promise<void> {
  const participants = participantsOf(cluster.nodes);
  for (let count = 1; count * LOAD.everyMs <= WITHIN_MS; count++) {
    const [transaction, atMs] = [`t${count + 1}`, cluster.nowMs + count * LOAD.everyMs];
    for (const node of participants) work(cluster, node, transaction, atMs);
    cluster.request(COORDINATOR, { kind: 'commit', transaction }, { atMs: atMs + COMMIT_AT_MS });
  }
  const hasDecided = (node: string): boolean =>
    cluster.outputs('decided').some((act) => act.node === node && act.data?.transaction === 't1');
  await cluster.runUntil(() => participants.every(hasDecided), {
    withinMs: WITHIN_MS,
    what: `all participants decide t1 while a further transaction begins every ${LOAD.everyMs} ms. ${situation}`,
  });
}

export const busyParticipant = labTest<Transactions>({
  id: 'A21',
  title: 'a participant learns a lost decision while further transactions keep coming',
  reading: ATOMIC_COMMITMENT,
  guide: `First make A4 pass. ${KEEP_TIMER}`,
  run: async (subject) => {
    const cluster = subject.cluster({ nodes: TWO_PHASE, network });
    begin(cluster);
    await untilPrepared(cluster, 'p3');
    for (const node of [COORDINATOR, 'p1', 'p2']) cluster.cutOneWay(node, 'p3');
    await cluster.runFor(SILENCE_MS);
    cluster.heal();
    await decidedUnderLoad(cluster, `After its yes, p3 heard nothing for ${SILENCE_MS} ms`);
  },
});

export const busyThreePhases = labTest<Transactions>({
  id: 'B18',
  title: 'with three phases, a transaction ends while further ones keep coming',
  reading: ATOMIC_COMMITMENT,
  guide: `First make B3 and B4 pass. ${KEEP_TIMER}`,
  run: async (subject) => {
    const spec = { nodes: THREE_PHASE, network };
    for (const hasVotes of [false, true]) {
      const cluster = subject.cluster(spec);
      begin(cluster);
      if (hasVotes) await untilPrepared(cluster, ...participantsOf(cluster.nodes));
      cluster.crash(COORDINATOR);
      await decidedUnderLoad(
        cluster,
        `${COORDINATOR} crashed ${hasVotes ? 'after' : 'before'} the votes`,
      );
    }
    const cluster = subject.cluster(spec);
    const asked = begin(cluster);
    await decidedUnderLoad(cluster, 'No node has crashed');
    await cluster.runUntil(() => asked.answered, {
      withinMs: WITHIN_MS - cluster.nowMs,
      what: `${COORDINATOR} answers the commit of t1 while further transactions begin`,
    });
  },
});

export const busyDatabase = labTest<Transactions>({
  id: 'C22',
  title: 'locks: a deadlock ends while further transactions keep waiting for other keys',
  reading: LOCKS.reading,
  guide:
    'First make C4 pass. If a timer starts the search for deadlocks, a further wait must not put it off: setTimer starts a running timer of the same name anew.',
  run: async (subject) => {
    const cluster = subject.cluster({ ...specOf(LOCKS), invariants: [] });
    const thinkMs = 1.5 * LOAD.everyMs;
    const asked = cluster.request('c1', transact('append x, append y', { thinkMs }));
    cluster.request('c2', transact('append y, append x', { thinkMs }));
    await answeredUnderLoad(cluster, asked, {
      ...LOAD,
      request: (count) => transact(`append z${Math.ceil(count / 2)}`, { thinkMs }),
      situation: 'r1 and r2 append to x and y in opposite orders',
    });
  },
});

export const busyCleaner = labTest<Transactions>({
  id: 'D32',
  title: 'a client cleans up a lock while further transactions keep coming',
  reading: { work: 'peng-dabek-2010', section: '2.2 Transactions' },
  guide: `First make D4 pass. ${KEEP_TIMER}`,
  run: async (subject) => {
    const cluster = subject.cluster({ nodes: PERCOLATOR, network });
    cluster.request('c2', transact('append x, append x2'));
    await cluster.runUntil(
      () => cluster.sent(({ message }) => nameOf(message) === 'write-row').length > 0,
      {
        withinMs: WITHIN_MS,
        what: 'c2 writes a row',
      },
    );
    cluster.crash('c2');
    const reader = transact('read x, read x2');
    await answeredUnderLoad(cluster, cluster.request('c1', reader), {
      ...LOAD,
      // Each waiting reader keeps asking the store, so more of them make a failing run slow.
      everyMs: 0.8 * PATIENCE_MS,
      request: () => reader,
      situation: 'c2 crashed after its first prewrite',
    });
  },
});

export const busySagas = labTest<Transactions>({
  id: 'E16',
  title: 'the coordinator repeats a lost compensation while further sagas keep coming',
  reading: BACKWARD_RECOVERY,
  guide: `First make E3 pass. ${KEEP_TIMER}`,
  run: async (subject) => {
    const cluster = subject.cluster({ nodes: SAGA, network });
    isolate(cluster, 's1');
    const asked = cluster.request(COORDINATOR, saga(undefined, ['s1']));
    await cluster.runFor(SILENCE_MS);
    // The further sagas begin before a retry can get through.
    cluster.request(COORDINATOR, saga(undefined, ['s2']));
    await cluster.runFor(2 * network.delayMs);
    cluster.heal();
    await answeredUnderLoad(cluster, asked, {
      ...LOAD,
      request: () => saga(undefined, ['s2']),
      situation: `s1 was cut off for ${SILENCE_MS} ms`,
    });
  },
});

export const busyCommitWait = labTest<Transactions>({
  id: 'F27',
  title: 'a commit wait ends while further writers keep coming',
  reading: { work: 'corbett-2012', section: '4.2.1 Read-Write Transactions' },
  guide: `First make F1 pass. ${KEEP_TIMER}`,
  run: async (subject) => {
    const cluster = subject.cluster({ nodes: SPANNER, network });
    await answeredUnderLoad(cluster, cluster.request('c1', transact('append x')), {
      ...LOAD,
      request: (count) => transact(`append x${count}`),
      situation: 'Each of them has a key of its own',
    });
  },
});
