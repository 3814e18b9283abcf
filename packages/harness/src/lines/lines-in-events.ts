import { readTrace } from '@netsplit/simulator';
import { replay, type Replay } from '../report/recording/replay.ts';
import type { Subject } from '../subject/subject.ts';
import { abandonedFrom, isExhaustion } from './exhaustion.ts';
import type { EventLines } from './line-log.ts';
import { loadProbed, type ProbedCode } from './probed-code.ts';

/** The recorded run and the code of {@link linesInEvents}. */
export interface LinesOptions extends ProbedCode {
  /** The text of a trace. */
  readonly trace: string;
  /** The numbers of the events. */
  readonly events: readonly number[];
  /** The same code, loaded. It runs all clusters of the test but the recorded one. */
  readonly subject: Subject;
  /** The tests and scenarios of the lab. */
  readonly origins: Parameters<typeof replay>[2];
}

/**
 * Runs a recorded run again, and returns the statements that the code's own files ran in some of its events. If the run goes
 * another way, the events after the first difference are not those of the recording.
 *
 * @throws {NotReplayable}
 * @throws {SubjectError}
 */
export async function linesInEvents(
  options: LinesOptions,
): Promise<{ readonly events: readonly EventLines[]; readonly replay: Replay }> {
  const { trace, subject, origins } = options;
  const { probed, log } = await loadProbed(options, options.events);
  const followed: Subject = {
    ...subject,
    cluster: (spec, place) => {
      // Only the recorded cluster has a scheduler that replays.
      if (place?.scheduler?.(place.ordinal) === undefined) return subject.cluster(spec, place);
      const cluster = probed.cluster(spec, place);
      log.clear();
      log.present = () => cluster.eventCount;
      return cluster;
    },
  };
  const outcome = await replay(trace, followed, origins);
  if (outcome.kind === 'different' && isExhaustedAt(outcome.event, outcome)) {
    const plain = await replay(trace, subject, origins);
    if (!isExhaustedAt(outcome.event, plain))
      return { events: abandonedFrom(outcome.event, log.events), replay: plain };
  }
  return { events: log.events, replay: outcome };
}

function isExhaustedAt(n: number, { text }: Replay): boolean {
  return isExhaustion(readTrace(text).trace?.eventAt(n)?.error);
}
