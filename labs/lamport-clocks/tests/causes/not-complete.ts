// Explains why a snapshot is not complete.

import type { Act, Cluster, OutputAct, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Bank } from '../../contract.ts';
import { linksBypassed } from './link-misuse.ts';
import { handedOver, type Carried } from './payloads.ts';
import { snapshotsOf } from '../snapshot.ts';

type Cause = StallCause<Bank> | undefined;

const EACH_MARKER =
  "Each marker ends the recording of its channel, the first marker too: say output('channel', { snapshot, from, amounts }), also if the list is empty. Keep a snapshot until its last channel is closed.";

/** Finds the first step that is missing: the record of a branch, a marker, or the record of a channel. */
export function whyNotComplete(cluster: Cluster<Bank>): Cause {
  const bypassed = linksBypassed(cluster);
  if (bypassed !== undefined) return bypassed;
  for (const snapshot of snapshotsOf(cluster)) {
    const cause = branchNotRecorded(cluster, snapshot) ?? channelNotRecorded(cluster, snapshot);
    if (cause !== undefined) return cause;
  }
  return undefined;
}

/** The marker of a snapshot that the link from `from` has handed over to `to`. */
export function markerOn(
  { acts }: Cluster<Bank>,
  snapshot: string,
  from: NodeId,
  to: NodeId,
): Carried<Bank> | undefined {
  return handedOver(acts, from, to).find(
    ({ payload }) => payload.kind === 'marker' && payload.snapshot === snapshot,
  );
}

function branchNotRecorded(cluster: Cluster<Bank>, snapshot: string): Cause {
  const records = cluster.outputs('recorded').filter(({ data }) => data.snapshot === snapshot);
  for (const node of cluster.nodes) {
    if (records.some((record) => record.node === node)) continue;
    const asked = cluster.acts.find(
      (act) =>
        act.kind === 'requested' &&
        act.node === node &&
        act.request.kind === 'snapshot' &&
        act.request.name === snapshot,
    );
    const [marker] = cluster.nodes.flatMap((from) => markerOn(cluster, snapshot, from, node) ?? []);
    const at = asked ?? marker?.act;
    if (at === undefined) continue;
    return {
      sentence: `${node} got ${asked === undefined ? 'a marker of' : 'the request for'} the snapshot '${snapshot}' at #${at.event}, and has not recorded itself`,
      at,
      advice:
        "A branch records itself when it first hears of a snapshot, by a request or by a marker: say output('recorded', { snapshot, balance }). Keep snapshots apart by their names: several may be under way.",
    };
  }
  return undefined;
}

function channelNotRecorded(cluster: Cluster<Bank>, snapshot: string): Cause {
  const channels = cluster.outputs('channel').filter(({ data }) => data.snapshot === snapshot);
  const open = cluster
    .outputs('recorded')
    .filter(({ data }) => data.snapshot === snapshot)
    .flatMap((record) =>
      cluster.nodes
        .filter((to) => to !== record.node)
        .filter(
          (to) => !channels.some(({ node, data }) => node === to && data.from === record.node),
        )
        .map((to) => ({ record, to, marker: markerOn(cluster, snapshot, record.node, to) })),
    );
  // A branch may output all its channels at its last marker, so a missing marker explains more than a missing output.
  const first = open.find(({ marker }) => marker === undefined) ?? open[0];
  if (first === undefined) return undefined;
  const { record, to, marker } = first;
  if (marker === undefined) {
    return {
      sentence: `${record.node} recorded itself for the snapshot '${snapshot}' at #${record.event}, and ${to} has got no marker from it`,
      at: record,
      advice:
        'A branch that records itself transmits a marker to every other branch, also to the one whose marker it has just got. Only that marker ends the recording of the channel.',
    };
  }
  const sentence = `${to} got the marker of ${record.node} for the snapshot '${snapshot}' at #${marker.act.event}, and has not recorded that channel`;
  const other = closedMeanwhile(cluster, snapshot, marker.act);
  if (other !== undefined) {
    return {
      sentence: `${sentence}. While that channel was open, ${to} got the marker of another snapshot, '${other.data.snapshot}', at #${other.event}`,
      at: marker.act,
      advice: `A marker closes one channel of its own snapshot, and a snapshot that is complete takes only its own lists away. See what that other marker removed. ${EACH_MARKER}`,
    };
  }
  return { sentence, at: marker.act, advice: EACH_MARKER };
}

/** The last channel of another snapshot that a branch closed between its record for this snapshot and this marker. */
function closedMeanwhile(
  cluster: Cluster<Bank>,
  snapshot: string,
  { node, event }: Act<Bank>,
): OutputAct<Bank, 'channel'> | undefined {
  const record = cluster
    .outputs('recorded')
    .find((act) => act.node === node && act.data.snapshot === snapshot);
  return cluster
    .outputs('channel')
    .filter((act) => act.node === node && act.data.snapshot !== snapshot)
    .findLast((act) => act.event > (record?.event ?? event) && act.event < event);
}
