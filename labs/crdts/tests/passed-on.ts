// Checks that an update of one replica reaches the only other one, and gives advice for the way in which it did not.

import type { NodeId } from '@netsplit/simulator';
import { SETTLE_MS } from '../given.ts';
import { elementsOf } from './rules.ts';
import { type Replicas, shownBy } from './replicas.ts';
import { told } from './specifications.ts';

interface Expected {
  /** The replica whose update decides the value. */
  readonly writer: NodeId;
  readonly value: readonly string[];
  readonly story: string;
  /** For a replica that shows other elements although the messages of its peer arrive. */
  advice(node: NodeId, shown: readonly string[]): string;
}

/** Gives gossip all its time, and expects the value at both replicas. */
export async function expectPassedOn(cluster: Replicas, expected: Expected): Promise<void> {
  const { writer, value, story } = expected;
  const { eventCount: before, nowMs: beginMs } = cluster;
  const update = cluster.responses((act) => act.node === writer).at(-1);
  await cluster.runFor(SETTLE_MS);
  for (const node of [writer, ...cluster.nodes.filter((other) => other !== writer)]) {
    const output = shownBy(cluster, node);
    if (told(output?.data?.value) === told(value)) continue;
    const sentence = `${node} shows ${told(output?.data?.value)} instead of ${told(value)}: ${story}`;
    const [arrival] = cluster.delivered(
      (act) => act.node === node && act.event > before && act.sentBy >= (update?.event ?? 0),
    );
    cluster.expect(
      node === writer || arrival !== undefined,
      `${sentence}. Since ${Math.round(beginMs)} ms, ${node} has got no message that ${writer} sent after its update`,
      cluster.acts.findLast((act) => act.node === writer && act.event <= before),
      `A message may be lost, so ${writer} has to send its updates in every round, unless its peer has acknowledged them. Set the gossip timer in onStart, also after a restart, and again in onTimer.`,
    );
    // An old output would end the report before the messages that failed to change it.
    const hasChanged = output !== undefined && output.event > before;
    cluster.expect(
      false,
      hasChanged || arrival === undefined
        ? sentence
        : `${sentence}. No message of ${arrival.from} since #${arrival.event} has changed its output`,
      hasChanged ? output : (arrival ?? output),
      expected.advice(node, elementsOf(output?.data?.value)),
    );
  }
}
