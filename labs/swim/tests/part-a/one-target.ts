// Finds periods that are too short. `probesOf` misses their pings.

import { PERIOD_MS } from '../../given.ts';
import { periodAt, probesOf, type Group } from '../group.ts';

/** For groups without faults: fails if a timer pings a second member in the middle of a period. */
export function expectOneTarget(cluster: Group): void {
  const timers = new Set(
    cluster.acts.filter(({ kind }) => kind === 'timer').map(({ event }) => event),
  );
  const probes = cluster.nodes.flatMap((node) => probesOf(cluster, node));
  const pings = cluster.sent(
    ({ event, message, atMs }) =>
      message.kind === 'ping' && timers.has(event) && atMs % PERIOD_MS !== 0,
  );
  for (const ping of pings) {
    const probe = probes.find(
      ({ node, atMs }) => node === ping.node && periodAt(atMs) === periodAt(ping.atMs),
    );
    if (probe === undefined) continue;
    cluster.expect(
      ping.to === probe.to,
      `${ping.node} probed ${probe.to} at ${probe.atMs} ms (#${probe.event}), and a timer made it ping ${ping.to} at ${ping.atMs} ms: a period lasts ${PERIOD_MS} ms, and has one target`,
      ping,
      "Delays are in milliseconds: call setTimer('period', PERIOD_MS). Only that timer begins a probe, so look at the timer's name in onTimer.",
    );
  }
}
