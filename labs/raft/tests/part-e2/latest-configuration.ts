// Scenes of part E2 in which a server has to find the latest of several configurations (dissertation §4.1).

import { labTest, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, ask, latestLeader, LEADER_WITHIN_MS, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { runUntilSeen } from '../entries.ts';
import { lose, nextSent } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { changeMembers } from '../reconfiguration.ts';
import { expectTwoVotesAreTooFew } from './two-of-four.ts';

/** Cuts a follower off, and fails unless it asks `member` for a vote. `since` says what has happened to its log. */
async function expectMember(
  cluster: RaftCluster,
  server: NodeId,
  member: NodeId,
  since: string,
): Promise<void> {
  if (latestLeader(cluster) === server) return;
  const before = cluster.eventCount;
  cutOff(cluster, server);
  const asked = await nextSent(
    cluster,
    server,
    'RequestVote',
    `${server}, a member that is cut off, asks for votes`,
  );
  cluster.expect(
    cluster.sent(({ event, node, to }) => event > before && node === server && to === member)
      .length > 0,
    `${server} ${since}. Now it asks for votes, but leaves out the member ${member}`,
    asked,
  );
  cluster.heal();
}

const twoAtOnce = labTest<Raft>({
  id: 'E2.16',
  title: 'a follower that gets two configurations at once uses the later one',
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide: 'Search the log for a configuration from its end, and stop at the first that you find.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { newcomers: 2, invariants: contractInvariants });
    const [behind = ''] = except(cluster, await agreeOn(cluster, put('x', 1)));
    cutOff(cluster, behind);
    await agreeOn(cluster, put('x', 2), { by: except(cluster, behind) });
    for (const server of ['n1', 'n2']) await changeMembers(cluster, { kind: 'add-server', server });
    cluster.heal();
    await agreeOn(cluster, put('x', 3), { by: cluster.nodes });
    await expectMember(cluster, behind, 'n2', 'has received the entries that add n1 and n2');
  },
});

const deletedAtTheEnd = labTest<Raft>({
  id: 'E2.17',
  title:
    'a configuration at the end of a long, deleted log neither counts nor blocks the next change',
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide:
    'After you delete entries or install a snapshot, look up the latest configuration and its index again: in the remaining log, or else in the snapshot. A snapshot has the configuration as of its last entry.',
  run: async (subject) => {
    for (const bySnapshot of [false, true]) {
      const cluster = raftCluster(subject, { newcomers: 1, invariants: contractInvariants });
      await agreeOn(cluster, put('x', 1));
      await changeMembers(cluster, { kind: 'add-server', server: 'n1' });
      const old = await agreeOn(cluster, put('x', 2), { by: cluster.nodes });
      const rest = cluster.nodes.filter((server) => server !== old);
      cutOff(cluster, old);
      for (let number = 0; number < 8; number++) propose(cluster, old, put('x', `lost ${number}`));
      cluster.request(old, { kind: 'remove-server', server: 'n1' });
      await ask(cluster, old, { kind: 'take-snapshot' });
      await agreeOn(cluster, put('x', 3), { by: rest });
      if (bySnapshot)
        for (const server of rest) await ask(cluster, server, { kind: 'take-snapshot' });
      cluster.heal();
      await runUntilSeen(
        cluster,
        (act) =>
          act.kind === 'output' &&
          act.node === old &&
          (act.output === 'applied' || act.output === 'snapshot-installed'),
        {
          withinMs: LEADER_WITHIN_MS,
          what: `${old} catches up, and outputs 'applied' or 'snapshot-installed'`,
        },
      );
      const since = `began to remove n1 and took a snapshot. The new leader's ${bySnapshot ? 'snapshot' : 'entries'} replaced the removal`;
      await expectMember(cluster, old, 'n1', since);
      await expectTwoVotesAreTooFew(cluster, old, since);
      // Without a pre-vote, the old leader has raised its term, and an election follows.
      await cluster.runFor(2 * HEARTBEAT_MS);
      const next = await agreeOn(cluster, put('x', 4), { by: cluster.nodes });
      // Only the old leader can be elected. With its fast clock, its term overtakes those of other candidates.
      cluster.inject({ kind: 'clock', atMs: cluster.nowMs, node: old, driftPpm: 1_000_000 });
      for (const from of rest) lose(cluster, { from, message: 'RequestVote' });
      if (next !== old) lose(cluster, { from: next, message: 'AppendEntries' });
      await agreeOn(cluster, put('x', 5), { by: [old] });
      const removal = await ask(cluster, old, { kind: 'remove-server', server: 'n1' });
      cluster.expect(
        removal.response?.kind === 'reconfigured',
        `${old} ${since}. Now it leads again, and answers a new change with ${JSON.stringify(removal.response)}`,
        removal,
      );
    }
  },
});

export const latestConfiguration: readonly LabTest[] = [twoAtOnce, deletedAtTheEnd];
