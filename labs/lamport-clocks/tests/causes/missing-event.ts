// Explains why a process with a clock has stamped more or fewer events than a test expects.

import type { Act, Cluster } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import { type Clocks, kindOfEvent } from '../event-outputs.ts';

const CAUSES = { act: 'was asked to act', send: 'was asked to send', receive: 'got a message' };
const PLACES = {
  act: "In onRequest, for 'act'",
  send: "In onRequest, for 'tell'",
  receive: 'In onMessage',
};

/**
 * Fails at the first event of a process that has not exactly one output, or at a message for it that was never sent.
 * Also fails at a message that it was sent though the request named another process.
 * Code that stamps nothing at all is left to the guide of the test.
 */
export function blameMissingEvent<P extends Clocks>(cluster: Cluster<P>, node: NodeId): void {
  const acts = cluster.acts as readonly Act<Clocks>[];
  const stamps = acts.filter(({ kind }) => kind === 'output');
  if (stamps.length === 0) return;
  for (const act of acts) {
    const { event } = act;
    if (act.kind === 'requested' && act.request.kind === 'tell' && act.request.to === node) {
      const count = cluster.sent((sent) => sent.event === event && sent.to === node).length;
      cluster.expect(
        count === 1,
        `${act.node} was asked to tell ${node} something, and sent it ${count} messages`,
        event,
        "In onRequest, for 'tell': move the clock, and then send one message to request.to with this.send.",
      );
    }
    if (act.kind === 'requested' && act.request.kind === 'tell' && act.request.to !== node) {
      cluster.expect(
        cluster.sent((sent) => sent.event === event && sent.to === node).length === 0,
        `${act.node} was asked to tell ${act.request.to} something, and sent a message to ${node}`,
        event,
        "In onRequest, for 'tell': send one message, with this.send(request.to, …). this.broadcast sends to every peer, and each receipt is an event.",
      );
    }
    const kind = kindOfEvent(act);
    if (kind === undefined || act.node !== node) continue;
    const count = stamps.filter((stamp) => stamp.event === event).length;
    cluster.expect(
      count === 1,
      `${node} ${CAUSES[kind]}, and that event has ${count} outputs 'stamped' instead of 1`,
      event,
      `${PLACES[kind]}: move the clock once, and say output('stamped', …) once, with the event '${kind}'.${whereToLook(kind, count)}`,
    );
  }
}

function whereToLook(kind: keyof typeof CAUSES, outputs: number): string {
  if (outputs > 1) return ' Check that the code does not go on into the next case.';
  return kind === 'receive'
    ? ' If your code has that output, a condition has skipped it. Do not refuse a message because its time is behind yours, or seconds ahead of it.'
    : '';
}
