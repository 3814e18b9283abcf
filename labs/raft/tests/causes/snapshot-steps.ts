// Explains a failure by a snapshot that a server did not answer or install, or stored with too many entries.

import type { Finding, Violation } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { commandOf, told } from '../commands.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { actsOf, gotIn, sentIn } from './steps.ts';

type Found = Finding<Raft> | undefined;

export function snapshotMisstep(cluster: RaftCluster, violation: Violation): Found {
  if (violation.kind === 'stalled') return unansweredSnapshot(cluster) ?? ignoredSnapshot(cluster);
  return violation.kind === 'expectation' ? returnedEntry(cluster) : undefined;
}

function unansweredSnapshot(cluster: RaftCluster): Found {
  const [at] = gotIn(cluster, 'InstallSnapshot');
  if (at === undefined || cluster.nowMs - at.atMs < ELECTION_TIMEOUT_MAX_MS) return undefined;
  const hasCrashed = actsOf(cluster, at.node, at.event).acts.some(({ kind }) => kind === 'crashed');
  if (hasCrashed || sentIn(cluster, 'InstallSnapshotReply').length > 0) return undefined;
  return {
    sentence: `${at.node} got InstallSnapshot from ${at.from}, and no server has ever sent an InstallSnapshotReply`,
    isWhole: true,
    at,
    advice:
      "Handle InstallSnapshot in onMessage. If it ends after commitIndex, take over its store, set commitIndex and lastApplied to its index, and call output('snapshot-installed', { index }). Always reply, with matchIndex.",
  };
}

/** A follower that acknowledges a snapshot, and never gets the commands in it. */
function ignoredSnapshot(cluster: RaftCluster): Found {
  for (const { node, from, event, message } of gotIn(cluster, 'InstallSnapshot')) {
    const { lastIncludedIndex: index } = message;
    const at = sentIn(actsOf(cluster, node, event), 'InstallSnapshotReply').find(
      (reply) => reply.message.matchIndex >= index,
    );
    const commands = cluster.outputs('applied').filter(({ data }) => data.index <= index);
    const last = Math.max(0, ...commands.map(({ data }) => data.index));
    const isReached = cluster
      .outputs()
      .some((act) => act.node === node && 'index' in act.data && act.data.index >= last);
    if (at === undefined || last === 0 || isReached) continue;
    return {
      sentence: `${node} acknowledged the snapshot of ${from} up to index ${index}. It has neither said that it installed it, nor applied index ${last}`,
      isWhole: true,
      at,
      advice:
        "Install a snapshot that ends after commitIndex, however long your log is, and call output('snapshot-installed', { index }). If your code does that, commitIndex was too high: a follower raises it only when it accepts an AppendEntries.",
    };
  }
  return undefined;
}

/** A command that was proposed once, and is applied at a second index after a snapshot and a restart. */
function returnedEntry(cluster: RaftCluster): Found {
  const [asked] = cluster.acts.filter(
    (act) => act.kind === 'requested' && act.request.kind === 'take-snapshot',
  );
  const crash = cluster.acts.find(
    ({ kind, event }) => kind === 'crashed' && event >= (asked?.event ?? Infinity),
  );
  if (asked === undefined || crash === undefined) return undefined;
  const proposed = cluster.operations.flatMap(({ request }) => commandOf(request) ?? []).map(told);
  const applied = cluster.outputs('applied');
  for (const at of applied.filter(({ event }) => event > crash.event)) {
    const text = told(at.data.command);
    const first = applied.find(({ data }) => told(data.command) === text);
    if (first === undefined || first.event > asked.event) continue;
    if (first.data.index >= at.data.index) continue;
    if (proposed.indexOf(text) !== proposed.lastIndexOf(text)) continue;
    return {
      sentence: `${text} was proposed once, and applied at index ${first.data.index} (#${first.event}). After a snapshot and a restart, ${at.node} applied it at index ${at.data.index}`,
      isWhole: true,
      at,
      advice:
        'After a restart, the log begins right after the snapshot. The record of a snapshot has only the entries that stay in the log: discard the others before you write it, and do not read them back in onStart.',
    };
  }
  return undefined;
}
