// Checks that each event of a process with a clock has one output, and that the output names the right kind of event.

import type { Act, Cluster, OutputAct } from '@netsplit/harness';
import type { HybridClocks, LamportClocks, VectorClocks } from '../contract.ts';

export type Clocks = LamportClocks | VectorClocks | HybridClocks;
type EventKind = Clocks['outputs']['stamped']['event'];

const ONE_STAMP_EACH =
  "Each act, each sending and each receipt is one event, with one output('stamped', …). A second copy of a message is received a second time, and a message that was overtaken is received too: drop neither. Nor drop a message of the process itself.";
const A_MESSAGE_TO_ITSELF =
  "A process may be asked to tell itself something. Treat that like any other 'tell': move the clock, send the message to request.to, and say output('stamped', …) once.";
const SEND_THE_MESSAGE =
  "In onRequest, for 'tell': move the clock, and then send its time to request.to with this.send.";
const KINDS_OF_EVENT =
  "In output('stamped', …), `event` is 'act' for the request 'act', 'send' for the request 'tell', and 'receive' in onMessage.";
const DEEDS = { act: 'acted', send: 'sent a message', receive: 'received a message' };

/** Expects exactly one output for each act, each sending and each receipt, and a message for each sending. */
export function expectEveryEventStamped<P extends Clocks>(cluster: Cluster<P>): void {
  const acts = cluster.acts as readonly Act<Clocks>[];
  const outputs = new Map<number, string[]>();
  const stamped = cluster.outputs('stamped') as readonly OutputAct<Clocks, 'stamped'>[];
  for (const { event, data } of stamped) {
    outputs.set(event, [...(outputs.get(event) ?? []), data.event]);
  }
  for (const act of acts) {
    const kind = kindOfEvent(act);
    if (kind === undefined) continue;
    const told = outputs.get(act.event) ?? [];
    const isToItself =
      act.kind === 'requested' && act.request.kind === 'tell' && act.request.to === act.node;
    const isFromItself = act.kind === 'delivered' && act.from === act.node;
    const deed = isFromItself ? 'got a message of its own' : DEEDS[kind];
    const did = `${act.node} ${isToItself ? 'was asked to tell itself something' : deed}`;
    cluster.expect(
      told.length === 1,
      `${did}, and that event has ${told.length === 0 ? 'no output' : `${told.length} outputs`} 'stamped': each event has one`,
      act.event,
      isToItself && told.length === 0 ? A_MESSAGE_TO_ITSELF : ONE_STAMP_EACH,
    );
    cluster.expect(
      told[0] === kind,
      `${did}, and its output calls that event '${told[0]}' instead of '${kind}'`,
      act.event,
      KINDS_OF_EVENT,
    );
  }
  expectEveryTellSent(cluster);
}

/** A message that is never sent has no receipt, so all times are right without it. */
function expectEveryTellSent<P extends Clocks>(cluster: Cluster<P>): void {
  const sent = new Set(cluster.sent().map(({ event, to }) => `${event} ${to}`));
  for (const act of cluster.acts as readonly Act<Clocks>[]) {
    if (act.kind !== 'requested' || act.request.kind !== 'tell') continue;
    const { node, event } = act;
    const { to } = act.request;
    cluster.expect(
      sent.has(`${event} ${to}`),
      to === node
        ? `${node} was asked to tell itself something, and sent itself no message`
        : `${node} was asked to tell ${to} something, and sent it no message`,
      event,
      to === node ? A_MESSAGE_TO_ITSELF : SEND_THE_MESSAGE,
    );
  }
}

/** The kind of event that an act begins. Undefined for a question, and for an act that begins no event. */
export function kindOfEvent(act: Act<Clocks>): EventKind | undefined {
  if (act.kind === 'delivered') return 'receive';
  if (act.kind !== 'requested') return undefined;
  if (act.request.kind === 'act') return 'act';
  return act.request.kind === 'tell' ? 'send' : undefined;
}
