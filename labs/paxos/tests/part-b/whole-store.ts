// Part B: scenes for a leader that sends its whole store to a replica that is far behind.

import { explainedTest, labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { onlyStores } from '../causes/only-stores.ts';
import {
  append,
  appliersOf,
  doneWith,
  except,
  expectResult,
  get,
  getDone,
  lastHeardBy,
  type LogCluster,
  logCluster,
  put,
} from '../log-cluster.ts';
import { ALONE_MS, favour, lawsWith, runAtMost } from '../steering.ts';
import { CATCH_UP_MS, expectToCatchUp } from './catching-up.ts';

/** More than the usual limits for sending single slots: 64 and 100. */
const MISSED = 110;
const LATE_MS = 2000;

const guide =
  'First make B62 and B19 pass. If you send a whole store, send the last number and result of each client with it. They replace those of its receiver. The receiver ignores a store that is not ahead of its own, and saves a new one before it says that it has it.';

function clusterOf(subject: Subject<ReplicatedLog>): LogCluster {
  return logCluster(subject, { clients: 2, invariants: lawsWith(guide), maxEvents: 1_000_000 });
}

/** The first replies to the restarted replica arrive after it has caught up. */
async function catchUpTwice(cluster: LogCluster, away: NodeId): Promise<void> {
  const sinceMs = cluster.nowMs;
  cluster.restart(away);
  await runAtMost(
    cluster,
    ALONE_MS,
    () => cluster.sent(({ node, atMs }) => node === away && atMs >= sinceMs).length > 0,
  );
  for (const from of except(cluster, away))
    cluster.inject({
      kind: 'link',
      atMs: cluster.nowMs,
      from,
      to: away,
      delayMs: LATE_MS,
      forMs: HEARTBEAT_MS,
    });
  await expectToCatchUp(cluster, away, 'c2');
  await cluster.runFor(LATE_MS);
}

const farBehind = labTest<ReplicatedLog>({
  id: 'B79',
  title: 'a replica that was far behind knows which commands took effect, also after late messages',
  reading: { work: 'vanrenesse-2015', section: '4, Paxos Made Pragmatic' },
  guide,
  run: async (subject) => {
    const cluster = clusterOf(subject);
    await getDone(cluster, 'c1', put('x', 'a'));
    const [away = ''] = except(cluster, lastHeardBy(cluster, 'c1'));
    // The replica has an older number of c1, which the store has to replace.
    await cluster.runFor(2 * HEARTBEAT_MS);
    cluster.crash(away);
    // c1 misses its answer, and asks again when the replica that was away leads.
    const command = append('z', 'once');
    const asked = cluster.request('c1', command);
    await runAtMost(cluster, ALONE_MS, () => appliersOf(cluster, command).size > 0);
    cluster.partition(['c1'], cluster.nodesOf('replica'));
    for (let at = 0; at < MISSED; at++) await getDone(cluster, 'c2', put('y', at));
    await catchUpTwice(cluster, away);
    await favour(cluster, away, except(cluster, away));
    // Another replica could answer the copy from its memory of clients.
    cluster.heal();
    for (const other of except(cluster, away)) cluster.cutOneWay('c1', other);
    await runAtMost(cluster, ALONE_MS, () => asked.answered);
    cluster.heal();
    await doneWith(cluster, asked, CATCH_UP_MS);
    await expectResult(cluster, 'c2', get('z'), 'once');
    await expectToCatchUp(cluster, away, 'c2');
  },
});

export const wholeStore: LabTest = explainedTest(farBehind, onlyStores);
