// Explains the failure of a scene with crashes by a sync that was missing.

import type { Finding } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { actsOf } from './steps.ts';

/** A lone server applied or answered a command, and crashed before any sync since the request. */
export function appliedBeforeSync(cluster: RaftCluster): Finding<Raft> | undefined {
  const { acts } = cluster;
  const crash = acts.find(({ kind }) => kind === 'crashed');
  if (crash === undefined) return undefined;
  const handler = acts.filter(({ event }) => event === crash.event);
  const shown = handler.find(({ kind }) => kind === 'output' || kind === 'responded');
  if (shown === undefined || handler.some(({ kind }) => kind === 'synced')) return undefined;
  return {
    sentence: `At #${crash.event}, ${crash.node} gave the result of its new entry before it had synced that entry`,
    advice: 'Write and sync an entry before you commit it. Only then output and answer its result.',
  };
}

/** A server crashed with an unsynced write, and did not sync in its next life. */
export function lifeWithoutSync(cluster: RaftCluster): Finding<Raft> | undefined {
  const [first, second] = cluster.acts.filter(({ kind }) => kind === 'crashed');
  if (first === undefined || second === undefined) return undefined;
  const { acts } = actsOf(cluster, first.node);
  const last = acts.findLast(
    ({ kind, event }) => event < second.event && (kind === 'wrote' || kind === 'synced'),
  );
  const start = acts.find(({ kind, event }) => kind === 'started' && event > first.event);
  if (last?.kind !== 'wrote' || last.event !== first.event || start === undefined) return undefined;
  return {
    sentence: `The write of #${last.event} survived the first crash without a sync, and ${first.node} did not sync it after its restart (#${start.event})`,
    advice:
      'Call this.disk.sync() in onStart before you rely on what you read. readJournal does that.',
  };
}
