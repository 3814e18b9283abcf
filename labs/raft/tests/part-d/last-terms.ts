// Scenes of part D in which a follower asks for votes right after a snapshot. The invariants check the term that it names.

import type { Subject } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { agreeOn, ask, LEADER_WITHIN_MS, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { discardEntries } from '../discarded-entries.ts';
import { expectLogReaches } from '../log-end.ts';
import { cutOff, except, raftCluster } from '../raft-cluster.ts';
import { connect, crown } from '../reigns.ts';
import { snapshotInvariants as invariants } from '../snapshot-rules.ts';

/** The snapshot of a later term replaces a follower's log, and no entry follows it. */
export async function standAfterAnInstallation(subject: Subject<Raft>): Promise<void> {
  const cluster = raftCluster(subject, { servers: 5, invariants });
  const old = await agreeOn(cluster, put('x', 1));
  const [follower = '', ...rest] = except(cluster, old);
  cutOff(cluster, old, follower);
  await agreeOn(cluster, put('x', 2), { by: rest });
  await discardEntries(cluster, rest);
  const what = `${follower} installs the snapshot of its leader`;
  const installation = () =>
    cluster.outputs('snapshot-installed').find(({ node }) => node === follower);
  await cluster.runUntil(() => installation() !== undefined, { withinMs: LEADER_WITHIN_MS, what });
  const { index } = cluster.need(installation(), what).data;
  const because = `${follower} installed a snapshot up to index ${index}`;
  await expectLogReaches(cluster, follower, index, because);
}

/** A follower takes a snapshot, and keeps uncommitted entries of a later term. */
export async function standWithLaterEntries(subject: Subject<Raft>): Promise<void> {
  const cluster = raftCluster(subject, { servers: 5, invariants });
  const old = await agreeOn(cluster, put('x', 1));
  const index = cluster.outputs('applied').at(-1)?.data.index ?? 0;
  const [follower = '', next = '', voter = ''] = except(cluster, old);
  await crown(cluster, next, [follower, voter]);
  connect(cluster, next, [follower]);
  propose(cluster, next, put('x', 2));
  await cluster.runFor(3 * HEARTBEAT_MS);
  await ask(cluster, follower, { kind: 'take-snapshot' });
  const because = `${follower} applied index ${index} and took a snapshot`;
  await expectLogReaches(cluster, follower, index, because);
}
