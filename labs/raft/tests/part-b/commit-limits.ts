// Scenes of part B in which a leader has many copies of an entry, and still may not commit it (§5.3, §5.4.2).

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { agreeOn, LEADER_WITHIN_MS, propose } from '../cluster-scenes.ts';
import { put, told } from '../commands.ts';
import { acknowledgedIn, firstApplication } from '../causes/evidence.ts';
import { actsOf, sentIn } from '../causes/steps.ts';
import { safetyInvariants } from '../invariants.ts';
import { cutOff, except, raftCluster, type RaftCluster, scatter } from '../raft-cluster.ts';
import { crown, depose } from '../reigns.ts';
import { acknowledgeUnevenly } from './uneven-followers.ts';

/** More entries than a leader with a limit of 64 sends in one message. */
const BACKLOG = 70;

/** The same for a limit of 256. A log of a thousand entries would make the test several times slower. */
const LONG_BACKLOG = 260;

const oldEntriesInSeveralMessages = labTest<Raft>({
  id: 'B23',
  title: 'old entries that need several messages are not committed by counting their copies',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.4.2' },
  guide:
    'Check the term of the entry at the index that a majority has: log[N].term === currentTerm. A no-op at the end of your log does not replace this check, because a message may end before the no-op.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: safetyInvariants });
    const reign = await leadWithOldEntries(cluster, BACKLOG);
    await expectOwnTermCounts(cluster, reign);

    // A leader with a higher limit has sent that backlog in one message, together with its no-op.
    const messages = sentIn(actsOf(cluster, reign.leader), 'AppendEntries');
    if (messages.every(({ message }) => message.entries.length <= 64)) return;
    const long = raftCluster(subject, { invariants: safetyInvariants });
    const longReign = await leadWithOldEntries(long, LONG_BACKLOG);
    propose(long, longReign.leader, put('x', 2));
    // A right leader may need longer for so many entries. A wrong one commits after the first of its messages.
    await long.runFor(10 * HEARTBEAT_MS);
    expectNoEarlyCommit(long, longReign);
  },
});

export const aCommandDuringOldEntries = labTest<Raft>({
  id: 'B29',
  title: 'a new command does not commit old entries before a majority has it',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.4.2' },
  guide:
    'Check the term of the entry at the index that a majority has: log[N].term === currentTerm. The last term of your log does not replace this check, because the reply may be to a message that you sent before you appended that entry.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: safetyInvariants });
    const reign = await leadWithOldEntries(cluster, 1);
    // The next command comes while the acknowledgement of the old entry is under way.
    const isAcknowledged = (): boolean =>
      cluster.sent((act) => acknowledgedIn(act, reign.term) >= reign.lastOld).length > 0;
    await cluster.runUntil(
      () => isAcknowledged() || cluster.nowMs > reign.atMs + 4 * HEARTBEAT_MS,
      {
        withinMs: LEADER_WITHIN_MS,
        what: `${reign.follower} acknowledges the old entry of ${reign.leader}`,
      },
    );
    await expectOwnTermCounts(cluster, reign);

    // A leader may count the copies on a timer, or at a later reply. So this one waits for its next command.
    const idle = raftCluster(subject, { invariants: safetyInvariants });
    const idleReign = await leadWithOldEntries(idle, 1);
    await idle.runFor(6 * HEARTBEAT_MS);
    await expectOwnTermCounts(idle, idleReign);
  },
});

interface SecondReign {
  readonly leader: NodeId;
  readonly follower: NodeId;
  readonly term: number;
  readonly atMs: number;
  /** The last index of the leader's log at its election. */
  readonly lastOld: number;
}

/** Lets a leader take commands that reach nobody, and elects it again with one follower. */
async function leadWithOldEntries(cluster: RaftCluster, commands: number): Promise<SecondReign> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [follower = ''] = except(cluster, leader);
  scatter(cluster);
  for (let count = 0; count < commands; count++) propose(cluster, leader, put('old', count));
  await depose(cluster, leader, follower);
  await crown(cluster, leader, [follower]);
  const request = sentIn(actsOf(cluster, leader), 'RequestVote').at(-1);
  const { term = 0, lastLogIndex: lastOld = 0 } = request?.message ?? {};
  return { leader, follower, term, atMs: cluster.nowMs, lastOld };
}

/** Proposes a command, and fails if the leader commits its old entries before the follower has a later one. */
async function expectOwnTermCounts(cluster: RaftCluster, reign: SecondReign): Promise<void> {
  const { leader } = reign;
  await agreeOn(cluster, put('x', 2), { by: [leader] });
  cluster.need(
    firstApplication(cluster, put('old', 0)),
    `${leader} has not applied ${told(put('old', 0))}, which was in its log when it was elected`,
  );
  expectNoEarlyCommit(cluster, reign);
}

/** Fails if the leader has committed its old entries before the follower had a later one. */
function expectNoEarlyCommit(
  cluster: RaftCluster,
  { leader, follower, lastOld }: SecondReign,
): void {
  const applied = firstApplication(cluster, put('old', 0));
  if (applied === undefined) return;
  const replies = cluster.delivered(({ node, event }) => node === leader && event <= applied.event);
  const acknowledged = Math.max(
    ...replies.map(({ message }) => ('matchIndex' in message ? message.matchIndex : 0)),
  );
  cluster.expect(
    acknowledged > lastOld,
    `${leader} committed an entry of an earlier term when ${follower} had acknowledged index ${acknowledged}, and the entries of its own term begin at index ${lastOld + 1}`,
    applied,
  );
}

const halfOfFour = labTest<Raft>({
  id: 'B24',
  title: 'two of four servers commit nothing, and three of five commit what they all have',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.3' },
  guide:
    'A majority of four servers is three. If you sort the matchIndex of all servers, the highest first, take the one at majority(…) - 1. An even number has two values in the middle, and only the lower one is on a majority. Sort them as numbers: sort() puts 10 before 9.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 4, invariants: safetyInvariants });
    await agreeOn(cluster, put('x', 0));
    const leader = await agreeOn(cluster, put('x', 1));
    const [follower = ''] = except(cluster, leader);
    cutOff(cluster, leader, follower);
    const command = put('x', 2);
    propose(cluster, leader, command);
    // The indexes of these two servers get a second digit: as texts, they come before those of the others.
    for (let count = 0; count < 8; count++) propose(cluster, leader, put('y', count));
    await cluster.runFor(4 * HEARTBEAT_MS);
    const applied = firstApplication(cluster, command);
    cluster.expect(
      applied === undefined,
      `${leader} committed ${told(command)}, which only it and ${follower} have: two of four servers`,
      applied,
    );
    await acknowledgeUnevenly(raftCluster(subject, { servers: 5, invariants: safetyInvariants }));
  },
});

export const commitLimits: readonly LabTest[] = [oldEntriesInSeveralMessages, halfOfFour];
