// Scenes of part B in which something of a lower ballot arrives late: the commands of an old leader, and a promise.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import {
  append,
  appliersOf,
  doneWith,
  except,
  get,
  getDone,
  lastHeardBy,
  type LogCluster,
  logCluster,
  put,
  restart,
} from '../log-cluster.ts';
import { expectLinearizable, logLaws } from '../log-laws.ts';
import { runAtMost } from '../steering.ts';

/**
 * An old leader has proposed two commands that only one follower has accepted. Then that follower accepts another command for the
 * second slot, from a new leader that it was never asked to promise anything. This command is chosen, and only the new leader
 * and a third replica know. When the old leader and the follower meet again, the follower must not go back to the old command.
 *
 * @param restarts whether the follower restarts in between
 */
export async function expectLowerBallotsRefused(
  subject: Subject<ReplicatedLog>,
  restarts: boolean,
): Promise<void> {
  const cluster = logCluster(subject, { replicas: 5, clients: 3, invariants: logLaws });
  for (const client of ['c1', 'c2', 'c3']) await getDone(cluster, client, put(client, ''));
  await cluster.runFor(2 * HEARTBEAT_MS);
  const old = lastHeardBy(cluster, 'c3');
  const [follower = '', ...rest] = except(cluster, old);
  cluster.partition([old, follower, 'c1', 'c2'], [...rest, 'c3']);
  // Without an answer of the follower, the old leader sends its commands to it again and again.
  cluster.cutOneWay(follower, old);
  const first = cluster.request('c1', append('x', 'a'));
  await cluster.runFor(1);
  const second = cluster.request('c2', append('x', 'b'));
  await getDone(cluster, 'c3', append('x', 'c'));
  const next = lastHeardBy(cluster, 'c3');
  const [ally = '', away = ''] = rest.filter((replica) => replica !== next);
  // The new leader needs the follower for its next command.
  cluster.heal();
  cluster.partition([next, ally, follower, 'c3'], [old, 'c1', 'c2'], [away]);
  const chosen = append('x', 'd');
  cluster.request('c3', chosen);
  await cluster.runUntil(() => appliersOf(cluster, chosen).size > 0, {
    withinMs: 5000,
    what: 'three of five replicas apply what a client asks for',
  });
  cluster.heal();
  cluster.partition([next, ally, 'c3'], [old, follower, away, 'c1', 'c2']);
  if (restarts) await restart(cluster, follower);
  await doneWith(cluster, first);
  await doneWith(cluster, second);
  cluster.heal();
  await getDone(cluster, 'c3', get('x'));
  expectLinearizable(cluster);
}

/** How late a promise comes. Meanwhile its replica begins other ballots. */
const LATE_MS = 1500;

/**
 * A replica stands for leader, and the promise that it gets is late. By then it is in a later ballot, and another leader has
 * got a command done with the replica that promised. The late promise says nothing of that command.
 */
export async function expectLatePromiseIgnored(subject: Subject<ReplicatedLog>): Promise<void> {
  const cluster = logCluster(subject, { clients: 2, invariants: logLaws });
  await getDone(cluster, 'c1', put('x', ''));
  const [lonely = '', third = ''] = except(cluster, lastHeardBy(cluster, 'c1'));
  const side = [lonely, 'c2'];
  separate(cluster, side, [
    [lonely, third],
    [third, lonely],
  ]);
  const slow = { kind: 'link', from: third, to: lonely, delayMs: LATE_MS } as const;
  cluster.inject({ ...slow, atMs: cluster.nowMs });
  const before = cluster.sent().length;
  const late = cluster.request('c2', append('x', 'late'));
  const answers = (): boolean =>
    cluster
      .sent()
      .slice(before)
      .some(({ node, to }) => node === third && to === lonely);
  // A replica that still hears its leader may ignore a candidate. Then no promise is late.
  await runAtMost(cluster, LATE_MS, answers);
  const promisedMs = cluster.nowMs;
  separate(cluster, side, [[third, lonely]]);
  // Later messages would tell the lonely replica of the chosen command.
  cluster.inject({ kind: 'rule', atMs: promisedMs, from: third, to: lonely, verdict: 'drop' });
  await getDone(cluster, 'c1', append('x', 'done'));
  await cluster.runFor(Math.max(1, promisedMs + LATE_MS + 2 - cluster.nowMs));
  separate(cluster, side, [
    [lonely, third],
    [third, lonely],
  ]);
  await cluster.runFor(500);
  cluster.heal();
  await doneWith(cluster, late);
  await getDone(cluster, 'c1', get('x'));
  expectLinearizable(cluster);
}

/** Cuts these nodes off from all others. Only the given links stay whole: `[from, to]`. */
function separate(
  cluster: LogCluster,
  side: readonly NodeId[],
  whole: readonly (readonly [NodeId, NodeId])[],
): void {
  cluster.heal();
  for (const from of cluster.nodes) {
    for (const to of cluster.nodes) {
      if (side.includes(from) === side.includes(to)) continue;
      if (!whole.some(([one, other]) => one === from && other === to)) cluster.cutOneWay(from, to);
    }
  }
}
