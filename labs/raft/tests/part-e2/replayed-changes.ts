// A scene of part E2: a restarted server is elected, and applies old configurations while it leads.

import { explained, type Finding, labTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS, HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { actsOf, sentIn } from '../causes/steps.ts';
import { agreeOn, latestLeader, leaderOf } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { loseTheLeader, restart } from '../leaderless.ts';
import { raftCluster, type RaftCluster, serversOf } from '../raft-cluster.ts';
import { changeMembers, membershipInvariants } from '../reconfiguration.ts';
import { stopClock } from '../stopped-clocks.ts';

const invariants = [...contractInvariants, ...membershipInvariants];

const guide =
  'After a restart, a leader applies the old configurations of its log again. Stop sending to a server only if the latest configuration does not have it.';

const anOldConfiguration = labTest<Raft>({
  id: 'E2.36',
  title: 'a leader that applies an old configuration keeps the members that were added later',
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide,
  run: async (subject) => {
    const cluster = raftCluster(subject, { newcomers: 2, invariants });
    await agreeOn(cluster, put('x', 1));
    for (const server of ['n1', 'n2']) await changeMembers(cluster, { kind: 'add-server', server });
    await agreeOn(cluster, put('x', 2), { by: cluster.nodes });
    const by = [...serversOf(cluster), 'n1'];
    cluster.crash('n2');
    restart(cluster, ...by);
    await agreeOn(cluster, put('x', 3), { by });
    cluster.restart('n2');
    await agreeOn(cluster, put('x', 4), { by: cluster.nodes });
    await theLastNewcomerLeads(cluster);
  },
});

/** The first configuration in the log of n2 does not have n2. */
async function theLastNewcomerLeads(cluster: RaftCluster): Promise<void> {
  await loseTheLeader(cluster, ...cluster.nodes);
  for (const node of cluster.nodes) if (node !== 'n2') stopClock(cluster, node);
  const before = cluster.eventCount;
  await leaderOf(cluster, { among: ['n2'] });
  await cluster.runFor(ELECTION_TIMEOUT_MAX_MS + 2 * HEARTBEAT_MS);
  const elected = cluster.outputs('elected').find(({ event }) => event > before);
  if (elected?.node !== 'n2') return;
  const { term } = elected.data;
  const own = actsOf(cluster, 'n2', elected.event);
  const old = own.acts.find(
    (act) =>
      act.kind === 'output' && act.output === 'reconfigured' && !act.data.members.includes('n2'),
  );
  const isDeposed = own.acts.some(
    (act) => act.kind === 'delivered' && 'term' in act.message && act.message.term > term,
  );
  const last = sentIn(own, 'AppendEntries').findLast(({ message }) => message.term === term);
  if (old === undefined || last === undefined) return;
  const isSilent = last.atMs < cluster.nowMs - 2 * HEARTBEAT_MS;
  const hasStood = sentIn(own, 'RequestVote').length > 0;
  cluster.expect(
    !isSilent || (isDeposed && !hasStood),
    `n2 was elected after a restart, and applied a configuration from before it was added. It sent its last heartbeat of term ${term} at #${last.event}, though the latest configuration has n2`,
    old,
    'After a restart, a leader applies the old configurations of its log again. Step down only if the latest configuration does not have you, and is committed.',
  );
}

function forgottenMember(cluster: RaftCluster): Finding<Raft> | undefined {
  const leader = latestLeader(cluster);
  const elected = cluster.outputs('elected').at(-1);
  if (leader === undefined || elected?.node !== leader) return undefined;
  const at = cluster
    .outputs('reconfigured')
    .find(({ node, event }) => node === leader && event >= elected.event);
  const sent = sentIn(actsOf(cluster, leader, elected.event), 'AppendEntries');
  const last = sent.findLast(({ to }) => to === 'n2');
  if (at === undefined || last === undefined || at.data.members.includes('n2')) return undefined;
  if (last.atMs > at.atMs + ELECTION_TIMEOUT_MAX_MS) return undefined;
  if (cluster.nowMs < at.atMs + 2 * ELECTION_TIMEOUT_MAX_MS) return undefined;
  return {
    sentence: `${leader} applied the old configuration ${at.data.members.join(', ')} again while it led. Since then it sends nothing to n2, which a later configuration adds`,
    isWhole: true,
    at,
    advice: guide,
  };
}

export const replayedChanges: readonly LabTest[] = explained([anOldConfiguration], forgottenMember);
