// A scene of part B: the followers that make a majority have acknowledged different indexes (Figure 2, Rules for Servers).

import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { firstApplication } from '../causes/evidence.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { agreeOn, propose } from '../cluster-scenes.ts';
import { carries, put, told } from '../commands.ts';
import { replicate, runUntilSeen } from '../entries.ts';
import { holdLink, lose } from '../next-message.ts';
import { except, type RaftAct, type RaftCluster } from '../raft-cluster.ts';
import { connect } from '../reigns.ts';

const SENT_WITHIN_MS = 1000;

/** The cluster needs five servers. */
export async function acknowledgeUnevenly(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const first = firstApplication(cluster, put('x', 1))?.data;
  const [behind = '', ahead = ''] = except(cluster, leader);
  const command = put('x', 2);
  connect(cluster, leader, [behind, ahead]);
  propose(cluster, leader, command);
  const wait = { withinMs: SENT_WITHIN_MS, what: `${leader} sends ${told(command)} to ${behind}` };
  const hasIt = (act: RaftAct): boolean =>
    'message' in act && act.message.kind === 'AppendEntries' && carries(act.message, command);
  await runUntilSeen(
    cluster,
    (act) => act.kind === 'sent' && act.to === behind && hasIt(act),
    wait,
  );
  // Not sooner: a leader may send entries only after the reply to a heartbeat.
  holdLink(cluster, behind, leader);
  await runUntilSeen(
    cluster,
    (act) => act.kind === 'delivered' && act.node === behind && hasIt(act),
    wait,
  );
  lose(cluster, { to: behind });
  await replicate(cluster, leader, put('x', 3), [ahead]);
  await cluster.runFor(HEARTBEAT_MS / 2);
  connect(cluster, leader, [behind, ahead]);
  lose(cluster, { to: behind });
  await cluster.runFor(2 * ELECTION_TIMEOUT_MAX_MS);
  if (first === undefined || firstApplication(cluster, command) !== undefined) return;

  const own = actsOf(cluster, leader);
  const [lower, higher] = [behind, ahead].map((follower) =>
    gotIn(own, 'AppendEntriesReply').find(
      ({ from, message }) =>
        from === follower &&
        message.success &&
        message.term === first.term &&
        message.matchIndex > first.index,
    ),
  );
  if (lower === undefined || higher === undefined) return;
  // A leader may count copies only with its next heartbeat, and may have stepped down before it.
  const hasLedOn = sentIn(own, 'AppendEntries').some(
    ({ atMs, message }) =>
      message.term === first.term && atMs > Math.max(lower.atMs, higher.atMs) + HEARTBEAT_MS,
  );
  cluster.expect(
    !hasLedOn,
    `${leader} has not applied ${told(command)}, although three of five servers have it: ${behind} has acknowledged it (#${lower.event}), and ${ahead} has acknowledged it and a later entry`,
    lower,
    'Commit the highest index N that a majority has. A follower has entry N if its matchIndex is N or more, and N may lie before the end of your log.',
  );
}
