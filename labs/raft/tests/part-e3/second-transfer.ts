// Scenes of part E3: a leader is asked for a transfer while another one is under way, or soon after one.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, ELECTION_TIMEOUT_MIN_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { agreeOn, ask, latestLeader } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { lose } from '../next-message.ts';
import { except, raftCluster, type RaftCluster } from '../raft-cluster.ts';

export const aSecondTransfer = labTest<Raft>({
  id: 'E3.12',
  title: 'a leader answers both of two transfers, and votes for the target of the next',
  reading: { work: 'ongaro-2014', section: '§3.10' },
  guide:
    "Refuse a second transfer while one is under way, or answer the first with 'refused' before you replace it. Answer 'transferred' only if the target of that very request leads.",
  run: async (subject) => {
    for (const hasSameTarget of [true, false]) {
      const cluster = raftCluster(subject, { invariants });
      const leader = await agreeOn(cluster, put('x', 1));
      const [down = '', up = ''] = except(cluster, leader);
      cluster.crash(down);
      const first = cluster.request(leader, { kind: 'transfer-leadership', to: down });
      await cluster.runFor(HEARTBEAT_MS);
      const second = cluster.request(leader, {
        kind: 'transfer-leadership',
        to: hasSameTarget ? down : up,
      });
      for (const [place, transfer] of Object.entries({ first, second })) {
        await cluster.runUntil(() => transfer.answered, {
          withinMs: 4 * ELECTION_TIMEOUT_MAX_MS,
          what: `${leader} answers the ${place} of two transfers`,
        });
      }
      cluster.expect(
        first.response?.kind !== 'transferred',
        `${leader} answered 'transferred' to the transfer to ${down}, which is down`,
        first,
      );
      const next = await agreeOn(cluster, put('x', 2), { by: [leader, up] });
      await votesForItsTarget(cluster, next, next === up ? leader : up);
    }
    await afterAFinishedTransfer(raftCluster(subject, { invariants }));
  },
});

/** The third server is down, so the target needs the vote of the leader. */
async function votesForItsTarget(cluster: RaftCluster, leader: NodeId, to: NodeId): Promise<void> {
  const began = cluster.eventCount;
  cluster.request(leader, { kind: 'transfer-leadership', to });
  await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
  const own = actsOf(cluster, leader, began);
  const asked = gotIn(own, 'RequestVote').find(({ message }) => message.transfer);
  // E3.1 judges a target that does not ask.
  if (asked === undefined) return;
  const { term } = asked.message;
  cluster.expect(
    sentIn(own, 'RequestVoteReply').some(
      ({ message }) => message.voteGranted && !message.preVote && message.term === term,
    ),
    `${leader} handed over to ${to}, and did not grant its RequestVote of term ${term} with transfer: true. The third server is down, so ${to} cannot win without that vote`,
    asked,
    'With transfer: true, rule 2 of part E1 does not hold for the leader either. It takes the later term, steps down, and votes like any other server.',
  );
}

/** The next transfer begins so long before a forgotten timer of the finished one would fire. */
const BEFORE_OLD_TIMER_MS = 30;

/** A leader hands over, gets the lead back, and hands over to a target that does not hear of it. */
async function afterAFinishedTransfer(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [other = '', deaf = ''] = except(cluster, leader);
  lose(cluster, { to: deaf, message: 'TimeoutNow' });
  const transfer = async (from: NodeId, to: NodeId) => {
    const beganMs = cluster.nowMs;
    const asked = await ask(cluster, from, { kind: 'transfer-leadership', to });
    return { asked, beganMs, tookMs: cluster.nowMs - beganMs };
  };
  const alone = await transfer(leader, deaf);
  if (alone.tookMs < ELECTION_TIMEOUT_MIN_MS - HEARTBEAT_MS) return;
  const finished = await transfer(leader, other);
  if (finished.asked.response?.kind !== 'transferred') return;
  await transfer(other, leader);
  const leftMs = finished.beganMs + alone.tookMs - BEFORE_OLD_TIMER_MS - cluster.nowMs;
  if (leftMs < 1 || latestLeader(cluster) !== leader) return;
  await cluster.runFor(leftMs);
  const next = await transfer(leader, deaf);
  // A new leader may refuse a transfer at once.
  const isCutShort =
    next.asked.response?.kind === 'refused' && Math.abs(next.tookMs - BEFORE_OLD_TIMER_MS) <= 15;
  cluster.expect(
    !isCutShort,
    `${leader} gave the transfer to ${deaf} up after ${Math.round(next.tookMs)} ms, though it otherwise waits ${Math.round(alone.tookMs)} ms. That much time had passed since it began its transfer to ${other}, which was finished`,
    next.asked,
    'Each transfer has a whole election timeout. Cancel the timer of a transfer when you answer it, or use one name for the timer, so that the next transfer replaces it.',
  );
}
