import { isOfTransport, type TraceEvent } from '@netsplit/simulator';

/** Whether an event is a request that only read the node's state: the node answered it, changed nothing and sent nothing. */
export function isQuestion(event: TraceEvent): boolean {
  return (
    event.kind === 'request' &&
    (event.state ?? []).length === 0 &&
    event.effects.length > 0 &&
    event.effects.every((effect) => effect.do === 'respond')
  );
}

/** Whether an event tells nothing about the protocol: it is a question, or an acknowledgement of the transport. */
export function isBeside(event: TraceEvent): boolean {
  return isQuestion(event) || (event.kind === 'message' && isOfTransport(event.message));
}
