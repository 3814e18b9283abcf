// Checks of m1's probes that do not need to know where its rounds begin.

import type { NodeId } from '@netsplit/simulator';
import { periodAt, periods, type Group, type GroupAct } from './group.ts';
import { sentSince } from './puppets.ts';

interface Scene {
  /** The delivery after which the probes went wrong. */
  readonly heard: GroupAct;
  readonly story: string;
  readonly advice?: string;
}

/** Fails the test unless m1 has pinged one of these members in each whole period since `heard`. */
export function expectAProbeInEachPeriod(
  cluster: Group,
  members: readonly NodeId[],
  { heard, story, advice }: Scene,
): void {
  const pings = sentSince(cluster, heard, 'ping');
  const whom =
    members.length === 1 ? `${members[0]}, the only other member` : `any of ${members.join(', ')}`;
  for (let period = periodAt(heard.atMs) + 1; period <= periodAt(cluster.nowMs); period++) {
    const sent = pings.filter(({ atMs }) => periodAt(atMs) === period);
    cluster.expect(
      sent.some(({ to }) => members.includes(to)),
      `${story} (#${heard.event}). In the period that began at ${periods(period - 1)} ms it did not probe ${whom}`,
      sent[0] ?? heard,
      advice,
    );
  }
}

/** Round robin probes each member within so many periods. */
export function roundRobinBound(size: number): number {
  return 2 * size - 1;
}

/** Fails the test unless m1 has pinged every other node in the last 2n − 1 periods. */
export function expectRecentTurns(cluster: Group, { heard, story, advice }: Scene): void {
  const size = cluster.nodes.length;
  const bound = roundRobinBound(size);
  const pings = sentSince(cluster, { event: 0 }, 'ping').filter(
    ({ atMs }) => atMs > cluster.nowMs - periods(bound),
  );
  const targets = pings.map(({ to }) => to);
  const missed = cluster.nodes.find((one) => one !== 'm1' && !targets.includes(one));
  cluster.expect(
    missed === undefined,
    `${story}, last at #${heard.event}. m1 has not probed ${missed} for ${bound} periods, in a group of ${size}. Its pings went to ${targets.join(', ') || 'nobody'}`,
    pings.at(-1) ?? heard,
    advice,
  );
}
