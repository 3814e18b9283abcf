// Scenes of part E2 about configurations that some servers do not have, or that are overwritten before they are
// committed.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import {
  agreeOn,
  ask,
  latestLeader,
  LEADER_WITHIN_MS,
  leaderOf,
  propose,
} from '../cluster-scenes.ts';
import { actsOf, sentIn } from '../causes/steps.ts';
import { put } from '../commands.ts';
import { discardEntries } from '../discarded-entries.ts';
import { safetyInvariants } from '../invariants.ts';
import { nextSent } from '../next-message.ts';
import {
  cutOff,
  except,
  raftCluster,
  type RaftCluster,
  scatter,
  serversOf,
} from '../raft-cluster.ts';
import {
  addAndCutOff,
  changeMembers,
  membershipInvariants,
  reconfiguredTo,
} from '../reconfiguration.ts';
import { stopClock } from '../stopped-clocks.ts';
import { expectTwoVotesAreTooFew } from './two-of-four.ts';

const invariants = [...safetyInvariants, ...membershipInvariants];

const whoKnowsNothingVotes = labTest<Raft>({
  id: 'E2.8',
  title: 'a server votes before it knows that it is a member',
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide:
    'A voter checks terms and logs only, not whether it or the candidate is a member. The candidate decides by its own configuration which votes count.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 1, newcomers: 1, invariants });
    await agreeOn(cluster, put('x', 1));
    await addAndCutOff(cluster, 's1', 'n1');
    await cluster.runFor(100);
    cluster.crash('s1');
    cluster.restart('s1');
    cluster.heal();
    await leaderOf(cluster, {
      among: ['s1'],
      what: 's1, which knows that it needs the vote of n1, is elected with it; n1 does not know that it is a member',
    });
    await agreeOn(cluster, put('x', 2), { by: ['s1', 'n1'] });
  },
});

const itGivesWay = labTest<Raft>({
  id: 'E2.9',
  title: 'an overwritten configuration no longer counts',
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide:
    'A configuration counts as long as it is in the log. When its entry is deleted, or a snapshot takes its place, look for the latest ' +
    'one that is left, down to that of the snapshot.',
  run: async (subject) => {
    for (const how of ['overwritten', 'compacted', 'sent a snapshot']) {
      const isCompacted = how === 'compacted';
      const cluster = raftCluster(subject, { newcomers: 1, invariants });
      await agreeOn(cluster, put('x', 1));
      const added = isCompacted ? ['n1'] : [];
      for (const server of added) await changeMembers(cluster, { kind: 'add-server', server });
      const old = await leaderOf(cluster);
      const [next = '', removed = ''] = except(cluster, old);
      const others = [next, removed, ...added];
      const all = [old, ...others];
      cutOff(cluster, old);
      cluster.request(old, { kind: 'remove-server', server: removed });
      await agreeOn(cluster, put('x', 2), { by: others });
      // The snapshot ends before the uncommitted configuration, so it has an earlier one.
      if (isCompacted) await ask(cluster, old, { kind: 'take-snapshot' });
      if (how === 'sent a snapshot') {
        for (const server of [next, removed]) await ask(cluster, server, { kind: 'take-snapshot' });
      }
      cluster.heal();
      await agreeOn(cluster, put('x', 3), { by: all });
      if (isCompacted) {
        cluster.crash(old);
        cluster.restart(old);
        await agreeOn(cluster, put('x', 4), { by: all });
      }
      // The old leader is elected again, and must replicate to all members. The clocks of the others stand still meanwhile.
      scatter(cluster);
      await cluster.runFor(3 * ELECTION_TIMEOUT_MAX_MS);
      for (const node of others) stopClock(cluster, node);
      // Their earlier RequestVote messages are lost.
      await cluster.runFor(10);
      cluster.heal();
      await leaderOf(cluster, { among: [old] });
      for (const node of others) cluster.resume(node);
      await agreeOn(cluster, put('x', 5), { by: all });
    }
  },
});

const theRemovedStayQuiet = labTest<Raft>({
  id: 'E2.10',
  title: 'a leader that has removed itself is not elected again',
  reading: { work: 'ongaro-2014', section: '§4.2.2' },
  guide:
    'A server that is in no configuration, and knows that this is committed, stands for no election: it would win, for its log is as ' +
    'good as any.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 4, invariants });
    const gone = await agreeOn(cluster, put('x', 1));
    const rest = except(cluster, gone);
    // Another entry is committed before the removal. The leader must not step down at that moment.
    propose(cluster, gone, put('x', 'the last of this leader'));
    const removal = cluster.request(gone, { kind: 'remove-server', server: gone });
    await cluster.runFor(1);
    cluster.expect(
      removal.response?.kind !== 'refused',
      `${gone} has committed in its term, and no change is under way. It refused to remove itself while a command waited: ${JSON.stringify(removal.response)}`,
      removal,
      'Only an uncommitted configuration blocks the next change, and an uncommitted command does not. Compare commitIndex with the index of the latest configuration, not with the end of the log. A leader may remove itself.',
    );
    await reconfiguredTo(cluster, rest);
    await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
    cluster.expect(
      removal.response?.kind === 'reconfigured',
      `${gone} was to remove itself, and answered ${removal.answered ? JSON.stringify(removal.response) : 'nothing'} instead of 'reconfigured'`,
      removal,
      "A leader that removes itself leads until that very entry is committed. Then it answers { kind: 'reconfigured' } and steps down.",
    );
    await cluster.runFor(4 * ELECTION_TIMEOUT_MAX_MS);
    await agreeOn(cluster, put('x', 2), { by: rest });
  },
});

const snapshotsHaveTheMembers = labTest<Raft>({
  id: 'E2.11',
  title: 'a snapshot has the configuration as of its last entry',
  reading: { work: 'ongaro-ousterhout-2014', section: '§7' },
  guide:
    'The entry that changed the members may be discarded with the rest of the log: its configuration has to be in the snapshot, and in ' +
    'the InstallSnapshot that is made of it. A new snapshot keeps the members of the old one only if it covers no configuration.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { newcomers: 1, invariants });
    await agreeOn(cluster, put('x', 1));
    for (const server of serversOf(cluster)) await ask(cluster, server, { kind: 'take-snapshot' });
    await changeMembers(cluster, { kind: 'add-server', server: 'n1' });
    const all = [...serversOf(cluster), 'n1'];
    // The second snapshot has other members than the first. The third can take them only from the second, because the
    // entry is no longer in the log.
    for (const value of [2, 3]) {
      await agreeOn(cluster, put('x', value), { by: all });
      for (const server of all) await ask(cluster, server, { kind: 'take-snapshot' });
    }
    for (const server of all) cluster.crash(server);
    for (const server of all) cluster.restart(server);
    await agreeOn(cluster, put('x', 4), { by: all });
    const [one = '', two = ''] = except(cluster, latestLeader(cluster) ?? '');
    cutOff(cluster, one, two);
    const alone = serversOf(cluster).find((server) => ![one, two].includes(server)) ?? '';
    const lonely = propose(cluster, alone, put('x', 5));
    await cluster.runFor(4 * ELECTION_TIMEOUT_MAX_MS);
    cluster.expect(
      lonely.response?.kind !== 'applied',
      `x ← 5 was committed by ${alone} and n1, two of four members, after all had restarted from snapshots`,
      lonely,
    );
    await restartTheNewcomer(cluster);
    await installAConfiguration(raftCluster(subject, { newcomers: 1, invariants }));
  },
});

/** Only the snapshot of n1 says that it is a member. */
async function restartTheNewcomer(cluster: RaftCluster): Promise<void> {
  for (const node of cluster.nodes) cluster.crash(node);
  scatter(cluster);
  cluster.restart('n1');
  const since = cluster.eventCount;
  const forMs = 3 * ELECTION_TIMEOUT_MAX_MS;
  await cluster.runFor(forMs);
  const requests = sentIn(actsOf(cluster, 'n1', since), 'RequestVote');
  const story = `n1 was added, took a snapshot, restarted, and has heard nobody for ${forMs} ms`;
  cluster.expect(
    requests.length > 0,
    `${story}. It has not asked for votes`,
    cluster.acts.findLast(({ kind }) => kind === 'started'),
    'A newcomer is a member of nothing only until it has a configuration. In onStart, the members of its snapshot count, too. As a member it stands for election.',
  );
  cluster.expect(
    requests.some(({ event }) => event !== requests[0]?.event),
    `${story}. It has asked for votes only once`,
    requests[0],
    'A server that was added is a candidate like every other: it sets its election timer again each time that it asks for votes.',
  );
}

/** s3 learns of n1 from a snapshot alone: no entry follows it. */
async function installAConfiguration(cluster: RaftCluster): Promise<void> {
  const by = ['s1', 's2', 'n1'];
  await cluster.runFor(1);
  cluster.crash('s3');
  await agreeOn(cluster, put('x', 1), { by: ['s1', 's2'] });
  await changeMembers(cluster, { kind: 'add-server', server: 'n1' });
  await agreeOn(cluster, put('x', 2), { by });
  await discardEntries(cluster, by);
  cluster.restart('s3');
  const installation = () =>
    cluster.outputs('snapshot-installed').find(({ node }) => node === 's3');
  await cluster.runUntil(() => installation() !== undefined, {
    withinMs: LEADER_WITHIN_MS,
    what: 's3 installs the snapshot of its leader',
  });
  cutOff(cluster, 's3');
  await nextSent(cluster, 's3', 'RequestVote', 's3, which is cut off, asks for votes');
  await cluster.runFor(HEARTBEAT_MS);
  cluster.expect(
    cluster.sent(
      ({ node, to, message }) => node === 's3' && to === 'n1' && message.kind === 'RequestVote',
    ).length > 0,
    's3 installed a snapshot from after n1 was added. Then it stood for election, and did not ask n1',
    installation(),
    'Take the members of a snapshot when you install it, not only with the next entry or the next restart.',
  );
  await expectTwoVotesAreTooFew(cluster, 's3', 'installed a snapshot from after n1 was added');
}

const onceMore = labTest<Raft>({
  id: 'E2.12',
  title: 'a leader that is removing itself may be needed once more',
  reading: { work: 'ongaro-2014', section: '§4.2.2' },
  guide:
    'Only the old leader has the new configuration, so no other server can win. Until that configuration is committed, a server that is not in it still stands for election, and counts only the votes of the members.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 2, invariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [other = ''] = except(cluster, leader);
    cutOff(cluster, other);
    cluster.request(leader, { kind: 'remove-server', server: leader });
    // A leader may collect entries for a while before it writes them.
    await cluster.runFor(2 * HEARTBEAT_MS);
    // After a restart, the old leader has to be elected again.
    cluster.crash(leader);
    cluster.restart(leader);
    await cluster.runFor(3 * ELECTION_TIMEOUT_MAX_MS);
    cluster.heal();
    await reconfiguredTo(cluster, [other]);
    await agreeOn(cluster, put('x', 2), { by: [other] });
  },
});

const onceIsEnough = labTest<Raft>({
  id: 'E2.13',
  title: 'a server that is added although it is a member counts once',
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide:
    'A configuration is a set. A member cannot be added again: refuse, or answer that the members are what they were. Twice in ' +
    'the list, a server would have two votes, and soon a majority of its own.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants });
    const leader = await agreeOn(cluster, put('x', 1));
    for (let time = 0; time < 3; time++) {
      await ask(cluster, leader, { kind: 'add-server', server: leader });
    }
    cutOff(cluster, leader);
    const lonely = propose(cluster, leader, put('x', 2));
    await cluster.runFor(4 * ELECTION_TIMEOUT_MAX_MS);
    cluster.expect(
      lonely.response?.kind !== 'applied',
      `${leader}, one of three members, was added three times more, and has committed x ← 2 alone`,
      lonely,
    );
    cluster.heal();
    await agreeOn(cluster, put('x', 3));
  },
});

export const lostConfigurations: readonly LabTest[] = [
  snapshotsHaveTheMembers,
  onceMore,
  whoKnowsNothingVotes,
  itGivesWay,
  theRemovedStayQuiet,
  onceIsEnough,
];
