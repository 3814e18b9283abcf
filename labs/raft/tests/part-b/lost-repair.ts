// Scenes of part B in which a busy leader has to repeat entries that get no reply (§5.3).

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MIN_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { actsOf, sentIn } from '../causes/steps.ts';
import { Chronicle } from '../chronicle.ts';
import { agreeOn, latestLeader, propose } from '../cluster-scenes.ts';
import { put, told } from '../commands.ts';
import { whoHearsOrVotesWaits } from '../election-timers.ts';
import { replicate } from '../entries.ts';
import { lose, nextSent } from '../next-message.ts';
import { except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';
import { keepTheLeaderBusy, loseTheHeartbeats, RUSH_EVERY_MS } from './steady-commands.ts';

const EVERY_MS = HEARTBEAT_MS / 2;

/** Enough to fill a small window of messages in flight. */
const LOST_COMMANDS = 20;

const missed = put('x', 'missed');

export const aLostRepair: LabTest = labTest<Raft>({
  id: 'B36',
  title: 'a busy leader keeps sending to a follower whose reply does not come',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.3' },
  guide:
    'First make B18 pass. An entry that you send again may be lost again. Each follower needs an AppendEntries every HEARTBEAT_MS, so a command that goes only to the others must not set its heartbeat timer anew.',
  run: async (subject) => {
    await loseARepair(raftCluster(subject, { invariants: contractInvariants }));
    await fillTheWindow(raftCluster(subject, { invariants: contractInvariants }));
    await keepTheLeaderBusy(raftCluster(subject, { invariants: contractInvariants }));
    await keepTheLeaderBusy(
      raftCluster(subject, { invariants: contractInvariants }),
      RUSH_EVERY_MS,
    );
    const invariants = [...contractInvariants, whoHearsOrVotesWaits];
    await loseTheHeartbeats(raftCluster(subject, { invariants }));
  },
});

async function loseARepair(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 'first'));
  const [follower = '', other = ''] = except(cluster, leader);
  lose(cluster, { to: follower });
  await replicate(cluster, leader, missed, [other]);
  cluster.heal();
  await nextSent(cluster, follower, 'AppendEntriesReply', `${follower} replies to a heartbeat`);
  // If that reply is a refusal, the leader goes back, and this message is lost, too.
  lose(cluster, { to: follower });
  await cluster.runFor(EVERY_MS);
  cluster.heal();
  await expectCatchingUp(cluster, leader, follower);
}

async function fillTheWindow(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 'first'));
  const [follower = '', other = ''] = except(cluster, leader);
  // An election would let the leader forget what is in flight.
  stopClock(cluster, follower);
  lose(cluster, { to: follower });
  await replicate(cluster, leader, missed, [other]);
  for (let number = 0; number < LOST_COMMANDS; number++) {
    propose(cluster, leader, put('y', number));
    await cluster.runFor(2);
  }
  cluster.heal();
  cluster.resume(follower);
  await expectCatchingUp(cluster, leader, follower);
}

async function expectCatchingUp(
  cluster: RaftCluster,
  leader: NodeId,
  follower: NodeId,
): Promise<void> {
  const hasIt = (): boolean => Chronicle.of(cluster).appliersOf(missed).has(follower);
  for (let ms = 0; ms < 1200 && !hasIt(); ms += EVERY_MS) {
    propose(cluster, latestLeader(cluster) ?? leader, put('x', ms));
    await cluster.runFor(EVERY_MS);
  }
  const last = cluster
    .sent(({ to, message }) => to === follower && message.kind === 'AppendEntries')
    .at(-1);
  cluster.expect(
    hasIt(),
    `${follower} has not applied ${told(missed)}, though nothing was lost for more than a second. A command came every ${EVERY_MS} ms, and the last AppendEntries for ${follower} was sent ${Math.round(cluster.nowMs - (last?.atMs ?? 0))} ms ago`,
    last,
  );
  expectNoSilence(cluster, leader, follower);
}

/** A follower that the leader leaves out stands for election, and may catch up under the next leader. */
function expectNoSilence(cluster: RaftCluster, leader: NodeId, follower: NodeId): void {
  const sent = sentIn(actsOf(cluster, leader), 'AppendEntries');
  let last = sent.find(({ to }) => to === follower);
  for (const act of sent) {
    if (act.to === follower) last = act;
    if (last?.message.term !== act.message.term) continue;
    const silentMs = Math.floor(act.atMs - last.atMs);
    cluster.expect(
      silentMs < ELECTION_TIMEOUT_MIN_MS,
      `${leader} still sends AppendEntries to ${act.to}, and has sent none to ${follower} for ${silentMs} ms (#${last.event}). A command came every ${EVERY_MS} ms, and the election timer of ${follower} may fire in that time`,
      act,
    );
  }
}
