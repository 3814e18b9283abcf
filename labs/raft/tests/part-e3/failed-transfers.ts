// A scene of part E3 in which the target of a transfer never leads (dissertation §3.10).

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, ELECTION_TIMEOUT_MIN_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, ask } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { lose } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { stopClock } from '../stopped-clocks.ts';

const GIVES_UP_WITHIN_MS = 4 * ELECTION_TIMEOUT_MAX_MS;

/** A timer that ticks with the heartbeats may end a transfer a little early. */
const GIVES_UP_AFTER_MS = ELECTION_TIMEOUT_MIN_MS - HEARTBEAT_MS;

export const failedTransfers = labTest<Raft>({
  id: 'E3.6',
  title: 'a transfer fails if its target is no member, or is not elected',
  reading: { work: 'ongaro-2014', section: '§3.10' },
  guide:
    "Answer 'transferred' only when you hear that the target itself leads. Otherwise answer 'refused', once.",
  run: async (subject) => {
    const cluster = raftCluster(subject, {
      servers: 5,
      newcomers: 1,
      invariants: contractInvariants,
    });
    const first = await agreeOn(cluster, put('x', 1));
    const astray = await ask(cluster, first, { kind: 'transfer-leadership', to: 'n1' });
    cluster.expect(
      astray.response?.kind === 'refused',
      `n1 is no member, and ${first} answered a transfer to it with ${JSON.stringify(astray.response)}`,
      astray,
    );
    const old = await agreeOn(cluster, put('x', 2));
    const [target = '', ...rest] = except(cluster, old);
    cluster.crash(target);
    // With its clock stopped, the leader sends no heartbeats and does not give the transfer up.
    stopClock(cluster, old);
    const transfer = cluster.request(old, { kind: 'transfer-leadership', to: target });
    const next = await agreeOn(cluster, put('x', 3), { by: rest });
    cluster.resume(old);
    await cluster.runUntil(() => transfer.answered, {
      withinMs: 2 * ELECTION_TIMEOUT_MAX_MS,
      what: `${old} answers the transfer to ${target}, which is down`,
    });
    cluster.expect(
      transfer.response?.kind !== 'transferred',
      `${old} was asked to hand over to ${target}, which is down. ${next} was elected instead, and ${old} answered ${JSON.stringify(transfer.response)}`,
      transfer,
    );
    for (const lost of ['TimeoutNow', 'RequestVoteReply'] as const)
      await nobodyWins(raftCluster(subject, { invariants: contractInvariants }), lost);
    await withoutAMajority(raftCluster(subject, { invariants: contractInvariants }));
    await handOverToItself(raftCluster(subject, { invariants: contractInvariants }));
  },
});

/** Without TimeoutNow the leader stays. Without votes it steps down, and hears no next leader. */
async function nobodyWins(cluster: RaftCluster, lost: Raft['message']['kind']): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [to = ''] = except(cluster, leader);
  lose(cluster, { message: lost });
  const transfer = cluster.request(leader, { kind: 'transfer-leadership', to });
  await cluster.runFor(GIVES_UP_AFTER_MS - 1);
  cluster.expect(
    transfer.response?.kind !== 'refused',
    `${leader} gave the transfer to ${to} up in less than ${GIVES_UP_AFTER_MS} ms. On a slower network, the election would still be under way`,
    transfer,
    "Give the target an election timeout, at least ELECTION_TIMEOUT_MIN_MS, before you answer 'refused'.",
  );
  await cluster.runFor(GIVES_UP_WITHIN_MS - GIVES_UP_AFTER_MS + 1);
  cluster.expect(
    transfer.answered,
    `every ${lost} is lost, so ${to} is not elected. After ${GIVES_UP_WITHIN_MS} ms, ${leader} has not answered the transfer`,
    transfer,
    "Set the timer of a transfer once, when the request arrives, and let it run when you step down. When it fires, answer 'refused'.",
  );
}

/** One transfer follows the other, so one of them is under way when CheckQuorum deposes the leader. */
async function withoutAMajority(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [to = ''] = except(cluster, leader);
  cutOff(cluster, leader);
  const untilMs = cluster.nowMs + 3 * ELECTION_TIMEOUT_MAX_MS;
  while (cluster.nowMs < untilMs) {
    const transfer = cluster.request(leader, { kind: 'transfer-leadership', to });
    const dueMs = cluster.nowMs + GIVES_UP_WITHIN_MS;
    while (!transfer.answered && cluster.nowMs < dueMs) await cluster.runFor(5);
    cluster.expect(
      transfer.answered,
      `${leader} is cut off from all others, and was asked to hand over to ${to}. After ${GIVES_UP_WITHIN_MS} ms, it has not answered that transfer`,
      transfer,
      "A transfer gets an answer also if CheckQuorum makes you a follower. Keep its request and its timer when you step down, and answer 'refused' when that timer fires.",
    );
    if (transfer.response?.kind === 'not-leader') return;
  }
}

async function handOverToItself(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const transfer = cluster.request(leader, { kind: 'transfer-leadership', to: leader });
  const dueMs = cluster.nowMs + GIVES_UP_WITHIN_MS;
  while (!transfer.answered && cluster.nowMs < dueMs) await cluster.runFor(HEARTBEAT_MS);
  cluster.expect(
    transfer.answered,
    `${leader} was asked to hand over to itself. After ${GIVES_UP_WITHIN_MS} ms, it has not answered`,
    transfer,
    "Every request gets an answer. If you are the target yourself, answer 'transferred' or 'refused' at once.",
  );
}
