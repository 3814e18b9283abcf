// Explains two results of one command by a store that lacks an earlier command.

import type { Finding, Violation } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { told } from '../commands.ts';
import type { Application, RaftCluster } from '../raft-cluster.ts';
import { stateLosses } from './evidence.ts';

type Found = Finding<Raft> | undefined;

export function incompleteStore(cluster: RaftCluster, violation: Violation): Found {
  if (violation.kind !== 'invariant') return undefined;
  const applied = cluster.outputs('applied');
  const odd = applied.find(
    ({ event, data }) =>
      event === violation.event &&
      applied.some(
        ({ data: other }) =>
          other.index === data.index &&
          told(other.command) === told(data.command) &&
          other.result !== data.result,
      ),
  );
  return odd && (earlySnapshot(cluster, odd) ?? notAppliedAgain(cluster, odd));
}

/** The store began as a snapshot that was announced before its last command, which has the key of the odd result. */
function earlySnapshot(cluster: RaftCluster, odd: Application): Found {
  const { crash } = stateLosses(cluster, odd.node, 0, odd.event);
  const source = cluster
    .outputs()
    .findLast(
      ({ node, event, output }) =>
        node === odd.node &&
        (output === 'snapshot-installed' ||
          (output === 'snapshot-taken' && event < (crash?.event ?? 0))),
    );
  if (source === undefined || !('index' in source.data)) return undefined;
  const { index } = source.data;
  const taken = cluster.outputs('snapshot-taken').find(({ data }) => data.index === index);
  const last = cluster
    .outputs('applied')
    .find(({ node, data }) => node === taken?.node && data.index === index);
  if (taken === undefined || last?.data.command.key !== odd.data.command.key) return undefined;
  if (cluster.acts.indexOf(last) < cluster.acts.indexOf(taken)) return undefined;
  return {
    sentence: `${taken.node} announced its snapshot up to index ${index} (#${taken.event}) before it said that it had applied that index`,
    advice:
      'Perform the command first, and take the snapshot afterwards: its store must include the entry at its index. If your code does that, check that the leader sends this store and not its present one, and that a server restores all of it.',
  };
}

/** A server without a snapshot that goes on in the middle of its log after a restart. */
function notAppliedAgain(cluster: RaftCluster, { node, event, data }: Application): Found {
  const { crash, snapshot } = stateLosses(cluster, node, 0, event);
  if (crash === undefined || snapshot !== undefined) return undefined;
  const own = cluster
    .outputs('applied')
    .filter((act) => act.node === node && act.data.index < data.index);
  const again = new Set(own.filter((act) => act.event > crash.event).map((act) => act.data.index));
  const missing = own.find((act) => !again.has(act.data.index));
  if (missing === undefined) return undefined;
  return {
    sentence: `${node} crashed (#${crash.event}), and has not applied index ${missing.data.index} again since`,
    advice:
      'A crash empties the store. Without a snapshot, lastApplied begins at 0 after a restart, and the server applies its whole log again as it learns what is committed.',
  };
}
