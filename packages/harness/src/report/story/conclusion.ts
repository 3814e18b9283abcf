import { brief, nameOf, type NodeId, type Trace, type TraceEvent } from '@netsplit/simulator';
import { hasStates } from '../events/did-nothing.ts';
import { earlierDeliveryOf } from '../events/doubled-message.ts';
import { isLostSend } from '../events/loss.ts';
import { numberedIn } from '../words/named.ts';
import { isSame } from '../words/values.ts';
import { firstAttemptOf, type Forgotten, sameBefore, type Step } from '../events/provenance.ts';

/**
 * Explains in one sentence how the event `end` came to show a wrong value. Undefined if the events do not show it.
 *
 * @param found.first an earlier event in which the node did the same
 * @param found.forgot the state that the node lost between these two events
 * @param found.way the way of the value from `end` back to its origin
 * @param found.named the nodes that the violation's sentence names
 */
export function conclusionOf(
  end: TraceEvent,
  {
    first,
    forgot,
    way,
    named,
  }: {
    readonly first?: TraceEvent;
    readonly forgot?: Forgotten;
    readonly way: readonly Step[];
    readonly named: readonly NodeId[];
  },
  trace: Trace,
): string | undefined {
  if (first === undefined) return anothersAnswer(end, way, named);
  const again = doneAgain(first, end, trace);
  if (forgot === undefined) return again;
  const { event, what } = forgot;
  const how = event.kind === 'start' ? 'lost its memory in a restart' : `removed ${what}`;
  return `${again}. In between, at #${event.n}, ${end.node} had ${how}`;
}

/**
 * The earlier event that `end` repeats. If the sentence cites `end` and not that event, the test has named another mistake, and
 * the repetition is harmless.
 */
export function repeatedBy(end: TraceEvent, said: string, trace: Trace): TraceEvent | undefined {
  const first = sameBefore(end, trace);
  const cited = numberedIn(said, trace);
  return first && cited.includes(end) && !cited.includes(first) ? undefined : first;
}

/** Explains why a node did something again: the network duplicated or delayed a message, or the sender retried. */
function doneAgain(first: TraceEvent, end: TraceEvent, trace: Trace): string {
  const again = `At #${end.n} ${end.node} did again what it had done at #${first.n}`;
  if (earlierDeliveryOf(end, trace) === first)
    return `${again}: the network delivered the message twice`;
  if (first.cause[0] === end.cause[0] && end.kind === 'message')
    return `${again}: ${end.from} sent both messages in one handler, at #${end.cause[0]}`;
  if (end.cause[0] < first.cause[0]) {
    return `${again}: an older message (sent at #${end.cause[0]}) arrived late`;
  }
  const retry = trace.eventAt(end.cause[0]);
  if (retry?.kind !== 'timer') return again;
  const name = end.kind === 'message' ? nameOf(end.message) : 'message';
  const resent = `${retry.node} sent its ${name} again`;
  // A timer that has run since the start of its node sends whether a reply comes or not.
  if (trace.eventAt(firstAttemptOf(end, trace) ?? 0)?.kind === 'start') {
    const isOther = 'message' in first && 'message' in end && !isSame(first.message, end.message);
    if (isOther) return `${again}: ${retry.node} sent another ${name}`;
    // The sender is right to repeat its message, so the words lead to the receiver.
    const isIdle = hasStates(end, trace) && (end.state ?? []).length === 0;
    const effect = isIdle ? `, and this one changed no field of ${end.node}` : '';
    return `${again}. ${retry.node} sends its ${name} periodically${effect}`;
  }
  const lost = trace.events.find(
    ({ n, kind, cause, node }) =>
      kind === 'drop' && cause[0] === first.n && node === retry.node && n < retry.n,
  );
  const isLost = first.effects.some((effect) => isLostSend(effect) && effect.to === retry.node);
  if (lost === undefined && !isLost) return `${again}: ${resent}`;
  const where = lost === undefined ? '' : ` (#${lost.n})`;
  return `${again}: its reply was lost${where}, so ${resent}`;
}

/** Explains a client that got another client's answer. */
function anothersAnswer(
  end: TraceEvent,
  way: readonly Step[],
  named: readonly NodeId[],
): string | undefined {
  const answer = end.effects.findLast((effect) => effect.do === 'respond');
  if (answer === undefined || typeof answer.response !== 'object') return undefined;
  const step = way.find(({ written }) => written !== undefined);
  const { written } = step ?? {};
  if (step === undefined || written?.kind !== 'message' || !isSame(step.value, answer.response)) {
    return undefined;
  }
  if (written.node === end.node || written.from === end.node) return undefined;
  // Two clients may get equal answers by right. Only a violation that names the other client is about a mix-up.
  if (!named.includes(written.from)) return undefined;
  return `At #${step.event.n} ${written.node} gave ${end.node} the answer ${brief(answer.response)}, which it had made for ${written.from} at #${written.n}`;
}
