// Scenes of part E2 in which a server could go by the first configuration, although the cluster has grown.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { noElection } from '../causes/election-causes.ts';
import { agreeOn, LEADER_WITHIN_MS, leaderOf } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { runUntilSeen } from '../entries.ts';
import { cutOff, except, raftCluster, serversOf } from '../raft-cluster.ts';
import { changeMembers, membershipInvariants } from '../reconfiguration.ts';

const invariants = [...contractInvariants, ...membershipInvariants];

const afterARestart = labTest<Raft>({
  id: 'E2.26',
  title: 'a restarted server goes by the latest configuration in its log',
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide:
    'In onStart, look for the latest configuration after you have read the log. Use that of the snapshot, or firstMembers(…), only if the log has none.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { newcomers: 1, invariants });
    await agreeOn(cluster, put('x', 1));
    await changeMembers(cluster, { kind: 'add-server', server: 'n1' });
    const leader = await agreeOn(cluster, put('x', 2), { by: [...serversOf(cluster), 'n1'] });
    const two = except(cluster, leader).slice(0, 2);
    cutOff(cluster, ...two);
    for (const server of two) cluster.crash(server);
    for (const server of two) cluster.restart(server);
    const restarted = cluster.eventCount;
    await cluster.runFor(4 * ELECTION_TIMEOUT_MAX_MS);
    const election = cluster
      .outputs('elected')
      .find(({ node, event }) => event > restarted && two.includes(node));
    cluster.expect(
      election === undefined,
      `${two.join(' and ')} restarted with the configuration that adds n1 in their logs. They are two of four members, and elected ${election?.node}`,
      election,
    );
  },
});

const anUnknownLeader = labTest<Raft>({
  id: 'E2.27',
  title: 'a server votes for a member that it does not know yet, and follows it',
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide:
    'Handle RequestVote and AppendEntries of every sender, also of one that is not in your configuration: your log may lack the entry that added it.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { newcomers: 1, invariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [behind = '', other = ''] = except(cluster, leader);
    cluster.crash(behind);
    await changeMembers(cluster, { kind: 'add-server', server: 'n1' });
    await agreeOn(cluster, put('x', 2), { by: [leader, other, 'n1'] });
    // Only n1 reaches three of the four members.
    cluster.crash(leader);
    cluster.partition([behind], [other]);
    cluster.restart(behind);
    const unknown = `${behind}, whose log lacks the addition of n1,`;
    await runUntilSeen(cluster, (act) => act.kind === 'output' && act.output === 'elected', {
      withinMs: LEADER_WITHIN_MS,
      what: `${unknown} and ${other} elect n1`,
      cause: () => noElection(cluster, ['n1']),
    });
    await leaderOf(cluster, { among: ['n1'], what: `${unknown} and ${other} follow n1` });
    await agreeOn(cluster, put('x', 3), { by: [behind, other, 'n1'] });
  },
});

export const outdatedMembers: readonly LabTest[] = [afterARestart, anUnknownLeader];
