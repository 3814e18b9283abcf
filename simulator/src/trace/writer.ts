import type { EventLine } from './event-line.ts';
import { JsonBytes } from './json-bytes.ts';
import type { Picture } from './picture.ts';

/**
 * Receives the text of a trace in chunks. It is synchronous, because a stream could not drain during a
 * run.
 */
export interface TraceSink {
  /** Receives whole lines. If it throws, the run ends. */
  write(chunk: string): void;
  /** Receives the same lines in UTF-8, in place of `write`. The bytes are valid only during the call. */
  writeBytes?(chunk: Uint8Array): void;
  /** The trace is complete. */
  close?(): void;
}

/** A sink that keeps the text in memory. */
export class TraceText implements TraceSink {
  readonly #chunks: string[] = [];

  write(chunk: string): void {
    this.#chunks.push(chunk);
  }

  /** The text so far. */
  toString(): string {
    return this.#chunks.join('');
  }
}

/** Details for the trace's header that the simulation itself does not know. */
export interface TraceAbout {
  readonly lab?: string;
  /** The code that ran: `src`, `solution`, `mutant:…`. */
  readonly subject?: string;
  readonly codeHash?: string;
  /** The test or scenario to repeat for the same run. */
  readonly origin?: unknown;
  /** What a viewer draws of the nodes. */
  readonly picture?: Picture | undefined;
  /** The kinds of request that expect no answer. A viewer does not draw them as waiting. */
  readonly withoutAnswer?: readonly string[] | undefined;
}

const CHUNK = 64 * 1024;

/** Writes a trace as JSON lines, in chunks of 64 KB. */
export class TraceWriter {
  readonly about: TraceAbout;
  /**
   * Whether to record the nodes' states. The viewer needs them, but recording them makes a run several
   * times slower.
   */
  readonly withState: boolean;
  readonly #sink: TraceSink;
  readonly #buffer = new JsonBytes();
  #isClosed = false;

  /** @param options.withState whether to record the nodes' states too; default true */
  constructor(sink: TraceSink, about: TraceAbout = {}, options: { withState?: boolean } = {}) {
    this.#sink = sink;
    this.about = about;
    this.withState = options.withState ?? true;
  }

  /** Writes one line. The simulation calls this; for violations, use {@link violation}. */
  line(record: unknown): void {
    this.#buffer.text(`${JSON.stringify(record)}\n`);
    if (this.#buffer.length >= CHUNK) this.flush();
  }

  /** @internal Writes the line of a simulation's event. */
  event(line: EventLine): void {
    line.writeTo(this.#buffer);
    if (this.#buffer.length >= CHUNK) this.flush();
  }

  /** Marks the event that violated a property. Viewers open the trace there. */
  violation(violation: {
    readonly n: number;
    readonly rule: string;
    readonly message: string;
    readonly reading?: { readonly work: string; readonly section: string };
    readonly isLimit?: true;
    readonly isStall?: true;
    readonly isTitle?: true;
    readonly conclusion?: string;
    readonly advice?: string;
    readonly steering?: readonly string[];
    readonly reported?: readonly { readonly n: number; readonly sentence: string }[];
  }): void {
    this.line({ violation });
  }

  /** Writes the remaining text and closes the sink. Further calls do nothing. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.flush();
    this.#sink.close?.();
  }

  /** Writes the text so far, for readers during a run. */
  flush(): void {
    if (this.#buffer.length === 0) return;
    const chunk = this.#buffer.take();
    if (this.#sink.writeBytes === undefined) this.#sink.write(new TextDecoder().decode(chunk));
    else this.#sink.writeBytes(chunk);
  }
}
