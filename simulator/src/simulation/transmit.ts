// A message's way from its sender into the network, and on to the scheduler.

import type { PendingEvent } from '../event/pending-event.ts';
import type { Link } from '../network/link.ts';
import { PURPOSE } from '../network/network.ts';
import { PlainSend } from '../trace/event-line.ts';
import type { ClusterNode } from './cluster-node.ts';
import { sentAct } from './effect-acts.ts';
import { EFFECT_CODE } from './fingerprint.ts';
import type { Kernel } from './kernel.ts';

/** A message has one receiver, or this is the first or a later receiver of a broadcast. */
export type Turn = 'alone' | 'first' | 'later';

/** Sends `body`, which must be the value that the kernel's codec took last. */
export function transmit(
  kernel: Kernel,
  sender: ClusterNode,
  receiver: ClusterNode,
  body: unknown,
  turn: Turn,
): void {
  const { network, codec } = kernel;
  const from = sender.index;
  const to = receiver.index;
  const count = network.nextCount(from, to);
  const link = network.link(from, to);
  kernel.fingerprint.mixPair(EFFECT_CODE.send ^ codec.hashA, codec.hashB + to);
  // The rare cases have a function of their own, so that V8 can inline the calls of the common one.
  if (!network.isPlain(link, from, to, count)) {
    return transmitWithFate(kernel, sender, receiver, body, turn, link, count);
  }
  const dueUs = network.dueUs(link, from, to, PURPOSE.delay, count, kernel.nowUs);
  const event = delivery(kernel, from, to, dueUs, body, turn !== 'alone');
  kernel.scheduler.add(event);
  kernel.recording?.effect(
    turn === 'later'
      ? { do: 'send', to: receiver.id, same: true, i: event.index }
      : new PlainSend(receiver.id, body, event.index),
  );
  kernel.acts?.push(sentAct(kernel, sender.id, receiver.id, body, false));
}

/** Sends a message that may be lost, doubled, changed or held up. */
function transmitWithFate(
  kernel: Kernel,
  sender: ClusterNode,
  receiver: ClusterNode,
  body: unknown,
  turn: Turn,
  link: Link,
  count: number,
): void {
  const { network } = kernel;
  const from = sender.index;
  const to = receiver.index;
  const fate = network.pass(link, from, to, count, body, kernel.nowUs);
  const { lost, isDoubled, departUs, rule } = fate;
  const arrives = fate.corrupted === undefined ? body : harmed(kernel, fate.corrupted);
  const isShared = isDoubled || turn !== 'alone';
  let i: number | undefined;
  if (lost === undefined) {
    const dueUs = network.dueUs(link, from, to, PURPOSE.delay, count, departUs);
    i = enqueue(kernel, link, delivery(kernel, from, to, dueUs, arrives, isShared));
  }
  let copy: number | undefined;
  // A full queue or a rule drops both copies; random loss drops one.
  if (isDoubled && (lost === undefined || lost === 'loss') && network.hasRoom(link, from, to)) {
    const dueUs = network.dueUs(link, from, to, PURPOSE.copyDelay, count, departUs);
    copy = enqueue(kernel, link, delivery(kernel, from, to, dueUs, arrives, true));
  }
  kernel.recording?.effect({
    do: 'send',
    to: receiver.id,
    message: turn === 'later' ? undefined : body,
    same: turn === 'later' ? true : undefined,
    i,
    lost: lost === undefined ? undefined : true,
    why: lost === 'loss' ? undefined : lost,
    copy,
    corrupted: arrives === body ? undefined : arrives,
    rule,
  });
  const isLost = i === undefined && copy === undefined;
  kernel.acts?.push(sentAct(kernel, sender.id, receiver.id, body, isLost));
}

/** Copies a corrupted message, and mixes it into the fingerprint. */
function harmed({ codec, fingerprint }: Kernel, message: unknown): unknown {
  const body = codec.take(message, 'message');
  fingerprint.mixPair(EFFECT_CODE.corrupt ^ codec.hashA, codec.hashB);
  return body;
}

function delivery(
  kernel: Kernel,
  from: number,
  to: number,
  dueUs: number,
  body: unknown,
  isShared: boolean,
): PendingEvent {
  const event = kernel.consequence('message', dueUs, to);
  event.from = from;
  event.body = body;
  event.shared = isShared;
  return event;
}

/** Schedules a delivery on a link that may have a queue. @returns its index among the event's consequences */
function enqueue(kernel: Kernel, link: Link, event: PendingEvent): number {
  if (link.maxQueued !== undefined) {
    event.isQueued = true;
    kernel.network.enqueue(event.from, event.node);
  }
  kernel.scheduler.add(event);
  return event.index;
}
