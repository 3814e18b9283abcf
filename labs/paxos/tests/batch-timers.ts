// Parts B and D: a scene by hand fires no timer by itself, so it would never see the proposals of a leader that collects commands.

import type { Cluster, LabTest, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import { replicasOf, ROUND_TRIP_MS } from '../given.ts';

/** The timers that the replica has set for at most a round trip. A heartbeat would change the order of the scene's messages. */
function shortTimers(cluster: Cluster, replica: NodeId): ReturnType<Cluster['pending']> {
  const setAtMs = (cause: number): number =>
    cluster.acts.findLast(({ event }) => event <= cause)?.atMs ?? 0;
  return cluster
    .pending()
    .filter(({ kind, node }) => kind === 'timer' && node === replica)
    .filter(({ atMs, cause }) => atMs - setAtMs(cause) <= ROUND_TRIP_MS);
}

function fireAfterEachCommand(cluster: Cluster): void {
  const take = cluster.take.bind(cluster);
  const clients = cluster.nodesOf('client');
  const replicas = replicasOf(cluster.nodes);
  cluster.take = (name) => {
    const before = cluster.acts.length;
    const isTaken = take(name);
    const acts = cluster.acts.slice(before);
    const request = acts.find((act) => act.kind === 'delivered' && clients.includes(act.from));
    if (request === undefined || !replicas.includes(request.node)) return isTaken;
    const isSilent = (): boolean => cluster.acts.slice(before).every(({ kind }) => kind !== 'sent');
    for (const timer of isSilent() ? shortTimers(cluster, request.node) : []) {
      if (isSilent()) take(timer);
    }
    return isTaken;
  };
}

/** In the scenes by hand of this test, a replica that gets a command and sends nothing fires its short timers at once. */
export function withBatchTimers(test: LabTest): LabTest {
  const run: LabTest['run'] = (subject, options) => {
    const cluster: Subject['cluster'] = (spec, place) => {
      const made = subject.cluster(spec, place);
      if (spec.isByHand === true) fireAfterEachCommand(made);
      return made;
    };
    return test.run({ ...subject, cluster }, options);
  };
  return { ...test, run };
}
