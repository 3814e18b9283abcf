// A scene of part C: a follower gets many entries of an earlier term at once, and all servers restart.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, LEADER_WITHIN_MS, leaderOf, propose } from '../cluster-scenes.ts';
import { get, put, told } from '../commands.ts';
import { restart } from '../leaderless.ts';
import { expectLogReaches } from '../log-end.ts';
import {
  type Application,
  except,
  raftCluster,
  type RaftCluster,
  scatter,
} from '../raft-cluster.ts';

const BACKLOG = 40;

/** A leader may send one entry with each heartbeat. */
const withinMs = 3 * LEADER_WITHIN_MS;

export const aStoredBacklog = labTest<Raft>({
  id: 'C20',
  title: 'a restart brings back every entry, with its own term',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
  guide:
    'Write and sync every entry that you append: all entries of a long message, and a get too. Read all of them in onStart.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    await cluster.runFor(1);
    cluster.crash('s3');
    const by = except(cluster, 's3');
    const first = await leaderOf(cluster, { among: by });
    for (let number = 1; number < BACKLOG; number++) propose(cluster, first, put('x', number));
    restart(cluster, await agreeOn(cluster, put('x', BACKLOG), { by, withinMs }));
    await agreeOn(cluster, put('y', 1), { by });
    cluster.restart('s3');
    await agreeOn(cluster, get('x'), { withinMs });
    const index = cluster.outputs('applied').at(-1)?.data.index ?? 0;
    // A leader may sync its own copy after the commit.
    await cluster.runFor(HEARTBEAT_MS);
    scatter(cluster);
    restart(cluster, ...cluster.nodes);
    for (const server of cluster.nodes)
      await expectLogReaches(
        cluster,
        server,
        index,
        `${server} applied get x at index ${index}, restarted`,
      );
    cluster.heal();
    await agreeOn(cluster, put('y', 2));
    expectSameTerms(cluster);
  },
});

function expectSameTerms(cluster: RaftCluster): void {
  const firsts = new Map<number, Application>();
  for (const applied of cluster.outputs('applied')) {
    const { index, term, command } = applied.data;
    const first = firsts.get(index) ?? applied;
    firsts.set(index, first);
    cluster.expect(
      term === first.data.term,
      `${applied.node} applied ${told(command)} at index ${index} with term ${term}, and ${first.node} applied it with term ${first.data.term} (#${first.event})`,
      applied,
      "An entry keeps the term in which a leader appended it: in the log, on the disk, and in output('applied', …). That may be earlier than the term in which you store it.",
    );
  }
}
