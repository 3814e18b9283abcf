import type { z } from 'zod';
import {
  endSchema,
  eventSchema,
  headerSchema,
  keyframeSchema,
  TRACE_VERSION,
  violationLineSchema,
  type Keyframe,
  type RecordedEvent,
  type TraceEnd,
  type TraceHeader,
  type TraceViolation,
} from './schema.ts';
import { MessageBodies } from './message-bodies.ts';
import { isRecord, isUsualEvent, isUsualKeyframe } from './quick-check.ts';
import { Trace, type TraceEvent } from './trace.ts';
import { isTooDeep, mayBeTagged, misencoded } from './well-formed.ts';

/** A problem in a trace, with its line, counted from 1. */
export interface TraceProblem {
  readonly line: number;
  readonly message: string;
}

/** The readable part of a trace, and its problems. */
export interface ReadTrace {
  /** Undefined if the text is no trace, or one of another version. */
  readonly trace: Trace | undefined;
  /** Empty for a complete trace. */
  readonly problems: readonly TraceProblem[];
}

/** The maximum number of problems reported. A file of another kind would have one per line. */
const MOST_PROBLEMS = 20;

/**
 * Reads a trace from its text or its lines. It never throws: it reports problems with their lines, and
 * keeps the readable part.
 *
 * @example
 * const { trace, problems } = readTrace(readFileSync('run.trace', 'utf8'));
 * for (const { line, message } of problems) console.warn(`line ${line}: ${message}`);
 * trace?.stateAt(41).get('s1');
 */
export function readTrace(source: string | Iterable<string>): ReadTrace {
  const reading = new Reading();
  const lines = typeof source === 'string' ? source.split('\n') : source;
  for (const line of lines) {
    if (!reading.take(line)) break;
  }
  return reading.finish();
}

/**
 * Reads a trace from a stream of lines, such as a download or a very long file.
 *
 * @param lines single lines, or lists of them, which save a promise for each line
 * @param whyEnded called after the last line. If the stream was interrupted, return the reason; it is
 * then reported instead of a missing end.
 *
 * @example
 * const { trace, problems } = await readTraceStream(linesOf(response.body));
 */
export async function readTraceStream(
  lines: AsyncIterable<string | readonly string[]>,
  whyEnded: () => string | undefined = () => undefined,
): Promise<ReadTrace> {
  const reading = new Reading();
  for await (const some of lines) {
    if (!(typeof some === 'string' ? [some] : some).every((line) => reading.take(line))) break;
  }
  return reading.finish(whyEnded());
}

class Reading {
  readonly #problems: TraceProblem[] = [];
  #unreported = 0;
  #line = 0;
  /** The last line that is not empty. */
  #lastLine = 0;
  #header: TraceHeader | undefined;
  #nodes: ReadonlySet<string> = new Set();
  readonly #events: TraceEvent[] = [];
  readonly #keyframes: Keyframe[] = [];
  readonly #violations: TraceViolation[] = [];
  #end: TraceEnd | undefined;
  readonly #bodies = new MessageBodies(this.#events);
  /** Whether the present line may contain an encoded Map, Set or similar value. */
  #mayBeTagged = false;
  /** The last non-empty line, if it is not JSON. The recording may have been cut off there. */
  #broken: number | undefined;

  /** Takes the next line. Returns false if reading further lines is pointless. */
  take(line: string): boolean {
    this.#line += 1;
    if (line.trim() === '') return true;
    this.#lastLine = this.#line;
    this.#reportBroken();
    if (isTooDeep(line)) {
      this.#report(this.#line, 'this line is nested too deeply; it is ignored');
      return this.#header !== undefined;
    }
    this.#mayBeTagged = mayBeTagged(line);
    const record = parse(this.#header === undefined ? line.replace(/^\uFEFF/, '') : line);
    if (this.#header === undefined) return this.#takeHeader(record);
    if (record === undefined) this.#broken = this.#line;
    else this.#takeRecord(record);
    return true;
  }

  finish(whyEnded?: string): ReadTrace {
    const header = this.#header;
    if (header === undefined) {
      if (this.#problems.length === 0)
        this.#report(1, whyEnded ?? 'the trace is empty: record the run again');
      return { trace: undefined, problems: this.#problems };
    }
    // This problem is always reported, even beyond the maximum: readers must know that the trace is
    // incomplete.
    if (whyEnded !== undefined) this.#problems.push({ line: this.#lastLine, message: whyEnded });
    else if (this.#broken !== undefined) {
      this.#report(this.#broken, 'this line is cut off: the recording stopped here');
    } else if (this.#end === undefined) {
      this.#report(
        this.#lastLine,
        'there is no end line: the recording stopped before the run was over',
      );
    }
    if (this.#unreported > 0)
      this.#problems.push({ line: this.#line, message: `… and ${this.#unreported} more` });
    const trace = new Trace({
      header,
      events: this.#events,
      keyframes: this.#keyframes,
      violations: this.#violations,
      end: this.#end,
    });
    return { trace, problems: this.#problems };
  }

  #takeHeader(record: unknown): boolean {
    const version = isRecord(record) ? record['netsplitTrace'] : undefined;
    if (version === undefined) {
      this.#report(
        this.#line,
        'this is not a netsplit trace: its first line should be a header, {"netsplitTrace":1,…}',
      );
      return false;
    }
    if (version !== TRACE_VERSION) {
      const cure =
        typeof version === 'number' && version < TRACE_VERSION
          ? 'record the run again'
          : 'update netsplit';
      this.#report(
        this.#line,
        `this trace is version ${JSON.stringify(version)}; this netsplit reads version ${TRACE_VERSION}: ${cure}`,
      );
      return false;
    }
    this.#header = this.#check(headerSchema, record, 'the header is invalid');
    this.#nodes = new Set(this.#header?.nodes.map(({ id }) => id));
    return this.#header !== undefined;
  }

  #takeRecord(record: unknown): void {
    if (!isRecord(record)) this.#report(this.#line, 'this line is not part of a trace');
    else if ('n' in record) this.#takeEvent(record);
    else if ('keyframe' in record) {
      const problem = 'this keyframe is invalid';
      const keyframe = isUsualKeyframe(record)
        ? (record as unknown as Keyframe)
        : this.#check(keyframeSchema, record, problem);
      if (keyframe !== undefined && this.#isWellEncoded(keyframe.state, problem)) {
        this.#keyframes.push(keyframe);
      }
    } else if ('violation' in record) {
      const line = this.#check(violationLineSchema, record, 'this violation is invalid');
      if (line !== undefined) this.#violations.push(line.violation);
    } else if ('end' in record) {
      this.#end = this.#check(endSchema, record, 'the end line is invalid');
    } else this.#report(this.#line, 'this line is not part of a trace');
  }

  #takeEvent(record: Record<string, unknown>): void {
    const problem = 'this event is invalid';
    const event = isUsualEvent(record)
      ? (record as unknown as RecordedEvent)
      : this.#check(eventSchema, record, problem);
    if (event === undefined || !this.#isInOrder(event)) return;
    if (!this.#isWellEncoded(event.state, problem)) return;
    this.#events.push(this.#bodies.resolve(event));
  }

  #isInOrder(event: RecordedEvent): boolean {
    const last = this.#events.at(-1);
    const stranger =
      this.#stranger(event.node) ?? this.#stranger('from' in event ? event.from : '');
    if (stranger !== undefined) {
      this.#report(
        this.#line,
        `event #${event.n} names ${stranger}, which is no node of the cluster`,
      );
      return false;
    }
    const expected = (last?.n ?? 0) + 1;
    if (event.n < expected || event.t < (last?.t ?? 0)) {
      this.#report(this.#line, `event #${event.n} is out of order: it comes after #${last?.n}`);
      return false;
    }
    if (event.n > expected) {
      const missing =
        event.n - 1 === expected ? `#${expected} is` : `#${expected} to #${event.n - 1} are`;
      this.#report(this.#line, `event ${missing} missing before #${event.n}`);
    }
    return true;
  }

  /** Returns a name that belongs to no node of the cluster. */
  #stranger(name: string | undefined): string | undefined {
    const given = name ?? '';
    return given === '' || this.#nodes.has(given) ? undefined : given;
  }

  #isWellEncoded(state: unknown, problem: string): boolean {
    const found = this.#mayBeTagged ? misencoded(state) : undefined;
    if (found !== undefined) this.#report(this.#line, `${problem}: state${found}`);
    return found === undefined;
  }

  /**
   * Returns the record itself, not the schema's output. This keeps unknown fields and avoids a copy.
   */
  #check<Schema extends z.ZodType>(
    schema: Schema,
    record: unknown,
    problem: string,
  ): z.infer<Schema> | undefined {
    const { error } = schema.safeParse(record);
    if (error === undefined) return record as z.infer<Schema>;
    const [issue] = error.issues;
    const where =
      issue === undefined || issue.path.length === 0 ? '' : ` at ${issue.path.join('.')}`;
    this.#report(this.#line, `${problem}${where}: ${issue?.message ?? 'unreadable'}`);
    return undefined;
  }

  /** A broken line before the last one was not caused by the end of the recording. */
  #reportBroken(): void {
    if (this.#broken === undefined) return;
    this.#report(this.#broken, 'this line is not JSON; it is ignored');
    this.#broken = undefined;
  }

  #report(line: number, message: string): void {
    if (this.#problems.length < MOST_PROBLEMS) this.#problems.push({ line, message });
    else this.#unreported += 1;
  }
}

function parse(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}
