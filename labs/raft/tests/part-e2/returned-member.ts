// A scene of part E2: a server knows its removal, waits for some election timeouts, and is added again.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { actsOf, sentIn } from '../causes/steps.ts';
import { agreeOn } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { cutOff, except, raftCluster } from '../raft-cluster.ts';
import { changeMembers, membershipInvariants } from '../reconfiguration.ts';

const SILENCE_MS = 2 * ELECTION_TIMEOUT_MAX_MS;

export const aReturnedMemberStands = labTest<Raft>({
  id: 'E2.39',
  title: 'a server that was removed and added again stands for election',
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide:
    'Whenever the election timer fires, let the latest configuration in your log decide whether you stand. Keep no mark of an earlier removal, and let every AppendEntries of your leader set that timer.',
  run: async (subject) => {
    const invariants = [...contractInvariants, ...membershipInvariants];
    const cluster = raftCluster(subject, { invariants });
    // Only a leader is sure to learn that its removal is committed.
    const server = await agreeOn(cluster, put('x', 1));
    await changeMembers(cluster, { kind: 'remove-server', server });
    await cluster.runFor(SILENCE_MS);
    await agreeOn(cluster, put('x', 2), { by: except(cluster, server) });
    await changeMembers(cluster, { kind: 'add-server', server });
    // A leader that is cut off has no reason to stand at once.
    if ((await agreeOn(cluster, put('x', 3))) === server) return;
    cutOff(cluster, server);
    const since = cluster.eventCount;
    await cluster.runFor(SILENCE_MS);
    cluster.expect(
      sentIn(actsOf(cluster, server, since), 'RequestVote').length > 0,
      `${server} was removed and added again. Then it heard nobody for ${SILENCE_MS} ms, and did not ask for votes`,
      cluster.outputs('applied').findLast(({ node }) => node === server),
    );
  },
});
