// Part F: a device crashes inside a handler, or must catch up without the primary.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { PRIMARY, SETTLE_MS } from '../../given.ts';
import { crashBetweenSyncs } from '../between-syncs.ts';
import { uncommittedAfterCrashes } from '../causes/missing-write.ts';
import { handlerCrashes, MOST_EFFECTS } from '../handler-crashes.ts';
import { COMMITMENT } from '../readings.ts';
import { ask, reboot, replicas, settle } from '../replicas.ts';
import { expectListed, plan, todoRules, uncommitted } from '../todo-rules.ts';

/** No update follows the crash, because its commit would take the open write along. */
async function expectCommitAfterCrash(subject: Subject<Crdts>): Promise<void> {
  for (let afterEffects = 1; afterEffects < MOST_EFFECTS; afterEffects++) {
    const cluster = replicas(subject, { todo: 2 }, todoRules);
    await cluster.runFor(30);
    cluster.crash(PRIMARY, { afterEffects, ignoreTimers: true });
    cluster.request(PRIMARY, plan('shop', 9));
    await cluster.runFor(2);
    if (cluster.isUp(PRIMARY)) cluster.resume(PRIMARY);
    await reboot(cluster, PRIMARY);
    await settle(cluster, uncommittedAfterCrashes);
  }
}

/** t3 carries the write of t2 to the primary. Then t2 gets the commit of its own write, behind a write that is new to it. */
function expectLogToBeSavedWhole(subject: Subject<Crdts>): Promise<void> {
  const forMs = SETTLE_MS / 6;
  return crashBetweenSyncs({
    begin: () => {
      const cluster = replicas(subject, { todo: 3 }, todoRules);
      cluster.inject({ kind: 'partition', atMs: 0, groups: [['t1'], ['t2', 't3']], forMs });
      cluster.inject({ kind: 'partition', atMs: forMs, groups: [['t1', 't3'], ['t2']], forMs });
      cluster.request('t1', plan('shop', 9), { atMs: 30 });
      cluster.request('t2', plan('cook', 9, 10), { atMs: 30 });
      return cluster;
    },
    untilMs: 3 * forMs,
    judge: async (cluster) => {
      await cluster.runFor(2 * forMs);
      await settle(cluster, uncommittedAfterCrashes);
    },
  });
}

export const outagesOfDevices: readonly LabTest[] = [
  handlerCrashes({
    id: 'F8',
    title:
      'a crash inside a handler loses nothing that was listed, and leaves no write uncommitted',
    reading: COMMITMENT,
    guide:
      'Write and sync the log first. Only then output it, answer, or send it. If the log has several keys, write all of them and then sync once: a crash between two syncs leaves only a part.',
    roles: { todo: 2 },
    invariants: todoRules,
    judge: uncommitted,
    writer: 't2',
    reader: 't1',
    updates: [plan('shop', 9), plan('cook', 9, 10)],
    lastScenes: [expectCommitAfterCrash, expectLogToBeSavedWhole],
  }),
  labTest<Crdts>({
    id: 'F9',
    title: 'a device passes on committed and tentative writes while the primary is away',
    reading: COMMITMENT,
    guide:
      'Send a peer both the commits and the tentative writes that it lacks, whichever device made them.',
    run: async (subject) => {
      const cluster = replicas(subject, { todo: 4 }, todoRules);
      cluster.partition(['t1', 't2'], ['t3'], ['t4']);
      await ask(cluster, 't1', plan('shop', 9));
      await ask(cluster, 't3', plan('cook', 9, 10));
      await cluster.runFor(SETTLE_MS);
      for (const [near, far] of [
        ['t3', 't4'],
        ['t4', 't3'],
      ] as const) {
        cluster.heal();
        cluster.partition(['t1'], ['t2', near], [far]);
        await cluster.runFor(SETTLE_MS);
        for (const node of ['t2', near])
          expectListed(
            cluster,
            node,
            '[shop at 9, cook at 10]',
            `t1 committed shop, t3 planned cook, and t2 has met both and now reaches ${near}`,
          );
      }
    },
  }),
];
