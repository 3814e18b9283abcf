import type { TraceAbout } from '@netsplit/simulator';
import type { Subject } from './subject.ts';

/** Describes the code and its lab for the header of a trace. `origin` names the test or scenario that repeats the run. */
export function traceAbout(subject: Subject, origin?: unknown): TraceAbout {
  const { lab, name, codeHash, picture, withoutAnswer } = subject;
  return { lab, subject: name, codeHash, origin, picture, withoutAnswer };
}
