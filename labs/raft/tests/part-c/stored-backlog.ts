// Scenes of part C: a follower gets many entries, at once or one by one, and restarts.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOnMany, BACKLOG_WITHIN_MS as withinMs } from '../backlog.ts';
import { agreeOn, propose } from '../cluster-scenes.ts';
import { get, put, told } from '../commands.ts';
import { restart } from '../leaderless.ts';
import { expectLogReaches } from '../log-end.ts';
import {
  type Application,
  cutOff,
  except,
  raftCluster,
  type RaftCluster,
  scatter,
} from '../raft-cluster.ts';

const BACKLOG = 40;

/** More records than a journal has between two snapshots while its entries are committed. */
const UNCOMMITTED = 300;

/** Each of these commands is a record of its own. */
const ONE_BY_ONE = 130;

export const aStoredBacklog = labTest<Raft>({
  id: 'C20',
  title: 'a restart brings back every entry, with its own term',
  reading: { work: 'ongaro-ousterhout-2014', section: 'Figure 2, State' },
  guide:
    'Write and sync every entry that you append: all entries of a long message, and a get too. Read all of them in onStart, however long the journal is. If you shorten it with restartJournal, the new record needs the term, the vote and the whole log.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    await cluster.runFor(1);
    cluster.crash('s3');
    const by = except(cluster, 's3');
    restart(cluster, await agreeOnMany(cluster, 'x', BACKLOG, by));
    await agreeOn(cluster, put('y', 1), { by });
    cluster.restart('s3');
    await restartAfterAGet(cluster);
    cluster.heal();
    await agreeOn(cluster, put('y', 2));
    expectSameTerms(cluster);
    await restartWithALongJournal(
      raftCluster(subject, { servers: 4, invariants: contractInvariants }),
    );
    await voteWithALongJournal(raftCluster(subject, { invariants: contractInvariants }));
  },
});

/** All servers apply a get, and restart apart from each other. Each must still have that entry. */
async function restartAfterAGet(cluster: RaftCluster): Promise<void> {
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
}

/** Code may shorten a long journal when it writes a term or a vote. */
async function voteWithALongJournal(cluster: RaftCluster): Promise<void> {
  let leader = '';
  for (let number = 0; number < ONE_BY_ONE; number++)
    leader = await agreeOn(cluster, put('x', number));
  restart(cluster, leader);
  await restartAfterAGet(cluster);
}

/** Two of four servers commit nothing, so no snapshot shortens their journals. */
async function restartWithALongJournal(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 'first'));
  const [follower = ''] = except(cluster, leader);
  cutOff(cluster, leader, follower);
  for (let number = 0; number < UNCOMMITTED; number++) propose(cluster, leader, put('x', number));
  await cluster.runFor(2 * HEARTBEAT_MS);
  const reply = cluster
    .sent(({ node, message }) => node === follower && 'matchIndex' in message)
    .at(-1);
  if (reply === undefined || !('matchIndex' in reply.message)) return;
  const { matchIndex } = reply.message;
  restart(cluster, follower);
  await expectLogReaches(
    cluster,
    follower,
    matchIndex,
    `${follower} acknowledged index ${matchIndex} (#${reply.event}), restarted`,
  );
}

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
