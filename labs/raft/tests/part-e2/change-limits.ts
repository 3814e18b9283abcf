// Scenes of part E2 in which a leader removes itself, or has to refuse a change (dissertation §4.1, §4.2.2).

import { labTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { agreeOn, ask, leaderOf } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { replicate } from '../entries.ts';
import { lose } from '../next-message.ts';
import { cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';

const leadsUntilRemoved = labTest<Raft>({
  id: 'E2.14',
  title:
    'a leader that removes itself leads until that is committed, if it hears a majority of the others',
  reading: { work: 'ongaro-2014', section: '§4.2.2' },
  guide:
    'Step down when commitIndex reaches the configuration without you, and not at an earlier entry. Until then, CheckQuorum counts only the members of that configuration.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 4, invariants: contractInvariants });
    const first = await agreeOn(cluster, put('x', 1));
    const rest = except(cluster, first);
    await replicate(cluster, first, put('x', 2), rest);
    const removal = await ask(cluster, first, { kind: 'remove-server', server: first });
    cluster.expect(
      removal.response?.kind === 'reconfigured',
      `${first} was asked to remove itself while a command was under way. Nothing failed, and it answered ${JSON.stringify(removal.response)}`,
      removal,
    );
    const second = await agreeOn(cluster, put('x', 3), { by: rest });
    const [near = '', far = ''] = except(cluster, first, second);
    cutOff(cluster, far);
    const stuck = cluster.request(second, { kind: 'remove-server', server: second });
    await cluster.runUntil(() => stuck.answered, {
      withinMs: 5 * ELECTION_TIMEOUT_MAX_MS,
      what: `${second}, which removes itself and hears only one of the members ${near} and ${far}, steps down and answers`,
    });
  },
});

const refusedChanges = labTest<Raft>({
  id: 'E2.15',
  title:
    'a leader refuses to remove the last member, and the first leader refuses a change before its first commit',
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide:
    "Answer { kind: 'refused', why: … } and append nothing if no member would remain, or if the entry at commitIndex is not of your term. commitIndex begins at 0.",
  run: async (subject) => {
    const alone = raftCluster(subject, { servers: 1, invariants: contractInvariants });
    await agreeOn(alone, put('x', 1));
    const removal = await ask(alone, 's1', { kind: 'remove-server', server: 's1' });
    alone.expect(
      removal.response?.kind === 'refused',
      `s1 is the only member, and did not refuse its own removal: it answered ${JSON.stringify(removal.response)}`,
      removal,
    );
    await agreeOn(alone, put('x', 2));

    const cluster = raftCluster(subject, { newcomers: 1, invariants: contractInvariants });
    lose(cluster, { message: 'AppendEntriesReply' });
    const leader = await leaderOf(cluster);
    const addition = await ask(cluster, leader, { kind: 'add-server', server: 'n1' });
    cluster.expect(
      addition.response?.kind === 'refused',
      `${leader} has committed nothing yet, and did not refuse to add n1: it answered ${JSON.stringify(addition.response)}`,
      addition,
    );
    await changeAfterASnapshot(raftCluster(subject, { invariants: contractInvariants }));
  },
});

/** All that the leader has committed in its term is in its snapshot. */
async function changeAfterASnapshot(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 1));
  const [server = ''] = except(cluster, leader);
  await ask(cluster, leader, { kind: 'take-snapshot' });
  const removal = await ask(cluster, leader, { kind: 'remove-server', server });
  cluster.expect(
    removal.response?.kind !== 'refused',
    `${leader} has committed x ← 1 in its term, and taken a snapshot. No change is under way, and it refuses to remove ${server}`,
    removal,
    'The entry at commitIndex may be the last one of the snapshot. Get its term with termAt(…): entryAt(…) no longer finds it.',
  );
}

export const changeLimits: readonly LabTest[] = [leadsUntilRemoved, refusedChanges];
