import { headline, sentence, type Trace, type TraceEvent } from '@netsplit/simulator/trace';

/** An event's sentence. That of a failure report is taken if it says more, such as the writes that a crash has lost. */
export function eventSentence(event: TraceEvent, trace: Trace): string {
  const own = sentence(event, trace);
  const reported = trace.violations[0]?.reported?.find(({ n }) => n === event.n)?.sentence ?? '';
  return reported.length > own.length && reported.startsWith(headline(event, trace))
    ? reported
    : own;
}
