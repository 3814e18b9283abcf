// Scenes of part E2 after several changes: the size of a majority, and the index that each change is told with.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { cutOff, except, raftCluster, type RaftCluster, serversOf } from '../raft-cluster.ts';
import { changeMembers, membershipInvariants } from '../reconfiguration.ts';

const invariants = [...contractInvariants, ...membershipInvariants];
const NOTICED_WITHIN_MS = 5 * ELECTION_TIMEOUT_MAX_MS;

const quorumOfTheLatest = labTest<Raft>({
  id: 'E2.29',
  title: 'CheckQuorum needs a majority of the latest configuration',
  reading: { work: 'ongaro-2014', section: '§6.2' },
  guide:
    'In CheckQuorum, take the size of a majority from the latest configuration in the log: not from the first members, and not from the snapshot. A leader that steps down answers its waiting commands.',
  run: async (subject) => {
    const grown = raftCluster(subject, { newcomers: 1, invariants });
    await agreeOn(grown, put('x', 1));
    await changeMembers(grown, { kind: 'add-server', server: 'n1' });
    const leader = await agreeOn(grown, put('x', 2), { by: [...serversOf(grown), 'n1'] });
    const [near = ''] = except(grown, leader);
    cutOff(grown, leader, near);
    const stuck = propose(grown, leader, put('x', 3));
    await grown.runFor(NOTICED_WITHIN_MS);
    grown.expect(
      stuck.answered,
      `${leader} has heard only ${near} for ${NOTICED_WITHIN_MS} ms. They are two of four members, and ${leader} has not stepped down and answered its command`,
      stuck,
    );

    const shrunk = raftCluster(subject, { servers: 4, invariants });
    const first = await agreeOn(shrunk, put('x', 1));
    const [removed = ''] = except(shrunk, first);
    await changeMembers(shrunk, { kind: 'remove-server', server: removed });
    shrunk.crash(removed);
    const last = await agreeOn(shrunk, put('x', 2), { by: except(shrunk, removed) });
    const [down = '', up = ''] = except(shrunk, last, removed);
    shrunk.crash(down);
    const crashed = shrunk.eventCount;
    await shrunk.runFor(NOTICED_WITHIN_MS);
    const election = shrunk.outputs('elected').find(({ event }) => event > crashed);
    shrunk.expect(
      election === undefined,
      `${last} and ${up} are two of three members since the removal of ${removed}. They hear each other, and yet there was another election`,
      election,
    );
    await hearOnlyTheRemoved(raftCluster(subject, { servers: 4, invariants }));
  },
});

async function hearOnlyTheRemoved(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [server = ''] = except(cluster, leader);
  cutOff(cluster, leader, server);
  const removal = cluster.request(leader, { kind: 'remove-server', server });
  await cluster.runFor(NOTICED_WITHIN_MS);
  cluster.expect(
    removal.answered,
    `for ${NOTICED_WITHIN_MS} ms ${leader} has reached only ${server}, which it is removing. It has not stepped down and answered that request`,
    removal,
    'A leader may go on sending to a server that it removes. CheckQuorum counts only the replies of the members of the latest configuration. A leader that steps down answers a waiting change.',
  );
}

const indexOfTheEntry = labTest<Raft>({
  id: 'E2.30',
  title: "output('reconfigured', …) has the index and the members of the configuration's entry",
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide:
    'Output the index of the entry that you apply: not commitIndex, and not the last index of the log.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { newcomers: 1, invariants: contractInvariants });
    const leader = await agreeOn(cluster, put('x', 1));
    // The commands may be committed together with the change.
    cluster.request(leader, { kind: 'add-server', server: 'n1' });
    propose(cluster, leader, put('x', 2));
    await agreeOn(cluster, put('x', 3), { by: [...serversOf(cluster), 'n1'] });
    const indexes = cluster
      .sent()
      .flatMap(({ message }) =>
        message.kind === 'AppendEntries'
          ? message.entries.flatMap(({ kind }, at) =>
              kind === 'members' ? [message.prevLogIndex + 1 + at] : [],
            )
          : [],
      );
    for (const act of cluster.outputs('reconfigured')) {
      if (!act.data.members.includes('n1')) continue;
      cluster.expect(
        indexes.includes(act.data.index),
        `${act.node} output reconfigured with index ${act.data.index}, and AppendEntries had the configuration at index ${[...new Set(indexes)].join(' and ')}`,
        act,
      );
    }
    await applyTwoChanges(raftCluster(subject, { servers: 5, invariants: contractInvariants }));
  },
});

/** A follower has the second configuration in its log when it applies the first. */
async function applyTwoChanges(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const removed = except(cluster, leader).slice(0, 2);
  for (const server of removed) await changeMembers(cluster, { kind: 'remove-server', server });
  await agreeOn(cluster, put('x', 2), { by: except(cluster, ...removed) });
  const outputs = cluster.outputs('reconfigured');
  for (const server of except(cluster, ...removed)) {
    cluster.expect(
      outputs.some(({ node }) => node === server),
      `${server} has applied x ← 2, which follows two configurations in its log, and has never output reconfigured`,
      cluster.outputs('applied').findLast(({ node }) => node === server),
      "Every server says output('reconfigured', { index, members }) when it applies a configuration, a follower too.",
    );
  }
  for (const act of outputs) {
    const first = outputs.find(({ data }) => data.index === act.data.index) ?? act;
    const [own, other] = [act, first].map(({ data }) => data.members.toSorted().join(', '));
    cluster.expect(
      own === other,
      `${act.node} output reconfigured for index ${act.data.index} with the members ${own}, and ${first.node} with ${other} (#${first.event})`,
      act,
      'Output the members of the entry that you apply. Your log may have a later configuration already.',
    );
  }
}

export const changedSize: readonly LabTest[] = [quorumOfTheLatest, indexOfTheEntry];
