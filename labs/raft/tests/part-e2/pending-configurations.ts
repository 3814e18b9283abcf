// Scenes of part E2 in which the latest configuration is not the committed one.

import {
  explained,
  type Finding,
  labTest,
  type LabTest,
  type Subject,
  type Violation,
} from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, ask } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { discardEntries } from '../discarded-entries.ts';
import { nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { changeMembers, membershipInvariants } from '../reconfiguration.ts';
import { noSnapshot } from '../causes/snapshot-causes.ts';

const invariants = [...contractInvariants, ...membershipInvariants];

const notInTheSnapshot = labTest<Raft>({
  id: 'E2.18',
  title: 'InstallSnapshot has the members of the snapshot, and no later ones',
  reading: { work: 'ongaro-ousterhout-2014', section: '§7' },
  guide:
    'Save and send the configuration at lastIncludedIndex. If your log has none up to there, it is that of your previous snapshot, or the first one. A later one may be overwritten, and then the follower needs the one before it.',
  run: async (subject) => {
    await snapshotAroundAChange(subject, 'before');
    await snapshotAroundAChange(subject, 'during');
    await restartAfterInstalling(subject);
  },
});

/** The change is the first one, so the log has no earlier configuration. */
async function snapshotAroundAChange(
  subject: Subject<Raft>,
  when: 'before' | 'during',
): Promise<void> {
  const cluster = raftCluster(subject, { invariants });
  await cluster.runFor(1);
  cluster.crash('s3');
  const leader = await agreeOn(cluster, put('x', 1), { by: except(cluster, 's3') });
  const [removed = ''] = except(cluster, leader, 's3');
  const takeSnapshots = async (): Promise<void> => {
    for (const server of [leader, removed]) await ask(cluster, server, { kind: 'take-snapshot' });
  };
  if (when === 'before') await takeSnapshots();
  // This change cannot be committed before s3 has the snapshot.
  cluster.request(leader, { kind: 'remove-server', server: removed });
  await cluster.runFor(10);
  if (when === 'during') {
    await takeSnapshots();
    // A leader may send a new snapshot at once. That copy is lost before s3 is back.
    await cluster.runFor(10);
  }
  cluster.restart('s3');
  const sent = await nextSent(
    cluster,
    leader,
    'InstallSnapshot',
    `${leader} sends its snapshot to s3`,
    () => noSnapshot(cluster, leader, 's3'),
  );
  const { members = [], lastIncludedIndex } = sent.message;
  cluster.expect(
    members.includes(removed),
    `${leader} sent a snapshot up to index ${lastIncludedIndex} with the members [${members.join(', ')}]: at that index, ${removed} was still a member`,
    sent,
  );
}

/** A follower learns of a new member only from a snapshot. */
async function restartAfterInstalling(subject: Subject<Raft>): Promise<void> {
  const cluster = raftCluster(subject, { newcomers: 1, invariants });
  await cluster.runFor(1);
  cluster.crash('s3');
  const by = [...except(cluster, 's3'), 'n1'];
  await changeMembers(cluster, { kind: 'add-server', server: 'n1' });
  await agreeOn(cluster, put('x', 1), { by });
  await discardEntries(cluster, by);
  cluster.restart('s3');
  await agreeOn(cluster, put('x', 2), { by: ['s3'], among: by });
  await cluster.runFor(HEARTBEAT_MS);
  cutOff(cluster, 's3');
  cluster.crash('s3');
  cluster.restart('s3');
  const asked = await nextSent(
    cluster,
    's3',
    'RequestVote',
    's3, which is cut off, asks for votes',
  );
  cluster.expect(
    cluster.sent(({ event, to }) => event === asked.event && to === 'n1').length > 0,
    's3 got a snapshot from after n1 was added, and restarted. Now it asks for votes, and leaves n1 out',
    asked,
    'Take over the members of an InstallSnapshot before you write the snapshot to the disk. Read them back in onStart.',
  );
}

const addedLater = labTest<Raft>({
  id: 'E2.19',
  title: 'a new member stands for election, though an earlier configuration does not have it',
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide:
    'A newcomer applies configurations from before it was added. They do not remove it: only the latest one in its log counts.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 2, newcomers: 1, invariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [removed = ''] = except(cluster, leader);
    await changeMembers(cluster, { kind: 'remove-server', server: removed });
    await changeMembers(cluster, { kind: 'add-server', server: 'n1' });
    const added = cluster.outputs('reconfigured').at(-1);
    const index = added?.data.index ?? 0;
    cluster.expect(
      cluster.sent(
        ({ node, message }) =>
          node === 'n1' && 'matchIndex' in message && message.matchIndex >= index,
      ).length > 0,
      `${added?.node} committed the configuration that adds n1 at index ${index}, and n1 had not acknowledged that index: a majority of two members is both`,
      added,
      'A configuration counts from the moment when it is appended. Commit it with majority(…) of its own members.',
    );
    // The leader needed n1 to commit this. So n1 has the configuration, and does not learn that it is committed.
    cutOff(cluster, 'n1');
    await nextSent(cluster, 'n1', 'RequestVote', 'n1, a member that hears nobody, asks for votes');
  },
});

/** E2.19 begins with a removal that leaves the leader alone. If that stalls, the guide of the test is beside the point. */
function uncommittedRemoval(cluster: RaftCluster, { kind }: Violation): Finding<Raft> | undefined {
  const at = cluster.acts.findLast((act) => act.kind === 'requested');
  if (kind !== 'stalled' || at?.kind !== 'requested' || at.request.kind !== 'remove-server')
    return undefined;
  return {
    sentence: `Without ${at.request.server}, ${at.node} is the only member, and a majority by itself`,
    at,
    advice:
      'A configuration counts from the moment when it is appended: take the members and the size of a majority from it. A leader that is the only member gets no reply, so it also tries to commit right after it appends.',
  };
}

export const pendingConfigurations: readonly LabTest[] = [
  notInTheSnapshot,
  ...explained([addedLater], uncommittedRemoval),
];
