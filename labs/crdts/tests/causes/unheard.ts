// Finds an update of which a node cannot know. Then the mistake is in the sending, and not in a merge or on a disk.

import type { Act, Cluster } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { told } from '../specifications.ts';

export const ACKNOWLEDGED_TOO_EARLY =
  'Send a delta in every round, until its receiver has acknowledged it, however long that takes. An acknowledgement repeats the number of the message that arrived: each replica numbers its deltas in its own way.';

/** The requests that changed the output of a running node. A design need not send other updates. */
function visibleUpdates(cluster: Cluster<Crdts>): readonly Act<Crdts>[] {
  const latest = new Map<NodeId, string>();
  const changes = new Set<number>();
  for (const { node, event, data } of cluster.outputs()) {
    if (latest.get(node) !== told(data)) changes.add(event);
    latest.set(node, told(data));
  }
  return cluster.acts.filter(
    ({ kind, node, event }) => kind === 'requested' && changes.has(event) && cluster.isUp(node),
  );
}

function adviceOnSending(cluster: Cluster<Crdts>, node: NodeId): string {
  if (cluster.nodesOf('delta').includes(node)) {
    const restart = cluster.acts.some(({ kind }) => kind === 'crashed')
      ? 'Save each delta and its number with the state, so that an acknowledgement from before a restart cannot stand for a new delta. '
      : '';
    return `${restart}${ACKNOWLEDGED_TOO_EARLY} Buffer each delta that changes the state, also a received one, a remove, or one that changes only dots.`;
  }
  if (cluster.nodesOf('phone').length > 0)
    return 'In every round, send the state to each node of the next lower tier, even without a count: only the replies bring the total back. Gateways also exchange states among themselves, and so do hubs.';
  return 'Send to every peer in every round, for ever, and keep the pause between two rounds short. A link may be cut for any time.';
}

/** Only for a node that has been connected with all running nodes for long enough. */
export function unheardBy(
  cluster: Cluster<Crdts>,
  node: NodeId,
): { readonly sentence: string; readonly advice: string } | undefined {
  const last = cluster.delivered((act) => act.node === node).at(-1);
  const update = visibleUpdates(cluster).find(
    (act) => act.node !== node && (last === undefined || !cluster.happenedBefore(act, last)),
  );
  if (update === undefined) return undefined;
  const { node: writer, event } = update;
  const advice = adviceOnSending(cluster, node);
  const since = cluster.acts.filter((act) => act.node === writer && act.event >= event);
  if (since.some(({ kind }) => kind === 'sent'))
    return {
      sentence: `No chain of messages leads from the update of ${writer} in #${event} to ${node}`,
      advice,
    };
  const sentence = `${writer} has sent no message since its update in #${event}`;
  return since.some(({ kind, atMs }) => kind === 'timer' && atMs > cluster.nowMs - SETTLE_MS / 3)
    ? { sentence: `${sentence}, although a timer of it still fires`, advice }
    : {
        sentence,
        advice: `Check that ${writer} sets its timer in onStart, also after a restart, and again in onTimer. ${advice}`,
      };
}
