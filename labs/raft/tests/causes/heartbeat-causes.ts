// Explains a stall by the heartbeats at its end: a leader leaves a follower out, or should send none at all.

import type { Explainer } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { Chronicle } from '../chronicle.ts';
import { actsOf, sentIn } from './steps.ts';

const LONG_MS = 2 * ELECTION_TIMEOUT_MAX_MS;

/** Only for scenes without snapshots or changes of members. */
export const abandonedFollower: Explainer<Raft> = (cluster, { kind }) => {
  const { latestReign: reign, members } = Chronicle.of(cluster);
  if (kind !== 'stalled' || reign === undefined) return undefined;
  const sent = sentIn(actsOf(cluster, reign.leader, reign.election.event), 'AppendEntries');
  const at = sent.at(-1);
  if (at === undefined || at.atMs < cluster.nowMs - LONG_MS) return undefined;
  const last = members
    .flatMap((member) => sent.findLast(({ to }) => to === member) ?? [])
    .find(({ atMs }) => atMs < at.atMs - LONG_MS);
  return (
    last && {
      sentence: `The leader ${at.node} still sends AppendEntries to ${at.to}, and has sent none to ${last.to} since #${last.event}`,
      at,
      advice:
        'Send AppendEntries to every follower every HEARTBEAT_MS, however long it has been silent, and also while you wait for its reply.',
    }
  );
};

/** Only for scenes that do not add the removed server again. */
export const removedLeader: Explainer<Raft> = (cluster, { kind }) => {
  const at = sentIn(cluster, 'AppendEntries').at(-1);
  if (kind !== 'stalled' || at === undefined || at.atMs < cluster.nowMs - LONG_MS) return undefined;
  const removal = cluster
    .outputs('reconfigured')
    .find(({ node, data }) => node === at.node && !data.members.includes(node));
  if (removal === undefined || removal.atMs > at.atMs - LONG_MS) return undefined;
  return {
    sentence: `${at.node} applied its own removal (#${removal.event}), and still sends AppendEntries`,
    at,
    advice:
      'A leader steps down when its removal is committed, also if it appended that entry in an earlier term, and stands for no election afterwards. After a restart, take the members from the latest configuration in the log.',
  };
};
