// Reads a trace in chunks, from the network or from a file that may exceed the longest string.

import { readTraceStream, type ReadTrace } from '@netsplit/simulator/trace';

/** The longest trace that a page opens. Events take several times as much memory as their lines. */
const MOST_BYTES = 512 * 1024 * 1024;
/** Longest line of a trace. A file with a longer line is not a trace. */
const LONGEST_LINE = 64 * 1024 * 1024;
const MEGABYTE = 1024 * 1024;

export interface StreamOptions {
  /** Called from time to time with the number of bytes read. */
  readonly onProgress?: (bytes: number) => void;
  /** Most bytes to read. The rest is left out and reported as a problem. Default: 512 MB. */
  readonly mostBytes?: number;
}

/** Reads a trace in chunks, up to the limit of a page. Reports the line at which it stopped as a problem. */
export async function readTraceFrom(
  stream: ReadableStream<Uint8Array>,
  options: StreamOptions = {},
): Promise<ReadTrace> {
  const lines = new StreamedLines(stream, options);
  return readTraceStream(lines.each(), () => lines.whyEnded);
}

class StreamedLines {
  /** Why the reading stopped before the end, if it did. */
  whyEnded: string | undefined;
  readonly #stream: ReadableStream<Uint8Array>;
  readonly #options: StreamOptions;

  constructor(stream: ReadableStream<Uint8Array>, options: StreamOptions) {
    this.#stream = stream;
    this.#options = options;
  }

  async *each(): AsyncGenerator<readonly string[], void, void> {
    const { mostBytes = MOST_BYTES, onProgress } = this.#options;
    const reader = this.#stream.getReader();
    const decoder = new TextDecoder();
    let rest = '';
    let bytes = 0;
    try {
      for (;;) {
        const { done, value } = await reader.read();
        if (done) break;
        bytes += value.byteLength;
        onProgress?.(bytes);
        const lines = decoder.decode(value, { stream: true }).split('\n');
        // Joining the rest to the whole chunk would copy the chunk.
        lines[0] = rest + (lines[0] ?? '');
        rest = lines.pop() ?? '';
        yield lines;
        if (rest.length > LONGEST_LINE) {
          this.whyEnded = `the next line is longer than ${LONGEST_LINE / MEGABYTE} MB: is this a trace?`;
          return;
        }
        if (bytes >= mostBytes) {
          this.whyEnded = `the trace is longer than the ${Math.round(mostBytes / MEGABYTE)} MB that a page can hold: what comes after this line is not shown`;
          return;
        }
      }
      yield [rest + decoder.decode()];
    } finally {
      await reader.cancel().catch(() => {});
    }
  }
}
