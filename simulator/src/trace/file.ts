import { closeSync, mkdirSync, openSync, readSync, writeSync } from 'node:fs';
import { dirname } from 'node:path';
import { StringDecoder } from 'node:string_decoder';
import type { TraceSink } from './writer.ts';

/** A trace could not be written to its file. The part already written can still be read. */
export class TraceFileError extends Error {
  override readonly name = 'TraceFileError';
  readonly path: string;

  constructor(path: string, cause: unknown) {
    const code = (cause as { code?: unknown }).code;
    const reason =
      code === 'ENOSPC'
        ? 'the disk is full: free some space'
        : code === 'EACCES' || code === 'EROFS' || code === 'EPERM'
          ? 'it may not be written here: choose another folder'
          : String((cause as Error).message);
    super(`the trace ${path} could not be written: ${reason}`, { cause });
    this.path = path;
  }
}

/** Writes a trace to a file, replacing an existing one. Node.js only. */
export class TraceFile implements TraceSink {
  readonly path: string;
  readonly #descriptor: number;
  #isClosed = false;

  /** @throws {TraceFileError} */
  constructor(path: string) {
    this.path = path;
    try {
      mkdirSync(dirname(path), { recursive: true });
      this.#descriptor = openSync(path, 'w');
    } catch (error) {
      throw new TraceFileError(path, error);
    }
  }

  /** @throws {TraceFileError} */
  write(chunk: string): void {
    this.#append(Buffer.from(chunk, 'utf8'));
  }

  /** @throws {TraceFileError} */
  writeBytes(bytes: Uint8Array): void {
    // A subclass that overrides `write` expects all lines there.
    if (this.write === TraceFile.prototype.write) this.#append(bytes);
    else this.write(new TextDecoder().decode(bytes));
  }

  #append(bytes: Uint8Array): void {
    try {
      let written = 0;
      while (written < bytes.length) written += writeSync(this.#descriptor, bytes, written);
    } catch (error) {
      throw new TraceFileError(this.path, error);
    }
  }

  /**
   * Closes the file. Further calls do nothing, because a simulation also closes its trace at its end.
   */
  close(): void {
    // By now, another file may have the same descriptor.
    if (this.#isClosed) return;
    this.#isClosed = true;
    closeSync(this.#descriptor);
  }
}

/** A trace file could not be read. The message says why, and `hint` what to do. */
export class TraceUnreadable extends Error {
  override readonly name = 'TraceUnreadable';
  readonly path: string;
  readonly hint: string;

  constructor(path: string, reason: string, hint: string, cause?: unknown) {
    super(`${path}: ${reason}.`, { cause });
    this.path = path;
    this.hint = hint;
  }
}

const PIECE = 1024 * 1024;
/**
 * The maximum length of a line. Events are far shorter, but a file without line breaks would exceed the
 * longest possible string.
 */
const LONGEST_LINE = 64 * 1024 * 1024;

/**
 * Reads the lines of a trace file piece by piece, so the file can be longer than the longest string.
 * Node.js only.
 *
 * @throws {TraceUnreadable} at the first line if the file cannot be read, or at a line that is too long
 *
 * @example
 * const { trace, problems } = readTrace(traceLines('run.trace'));
 */
export function* traceLines(path: string): Generator<string, void, void> {
  const descriptor = openToRead(path);
  try {
    const decoder = new StringDecoder('utf8');
    const piece = Buffer.allocUnsafe(PIECE);
    let rest = '';
    let line = 1;
    for (;;) {
      const length = readPiece(path, descriptor, piece);
      if (length === 0) break;
      const lines = (rest + decoder.write(piece.subarray(0, length))).split('\n');
      rest = lines.pop() ?? '';
      line += lines.length;
      yield* lines;
      if (rest.length > LONGEST_LINE) {
        throw new TraceUnreadable(
          path,
          `line ${line} is longer than ${LONGEST_LINE / PIECE} MB`,
          'A trace has a line for each event: is this one? A failing test prints the path of its trace.',
        );
      }
    }
    rest += decoder.end();
    if (rest !== '') yield rest;
  } finally {
    closeSync(descriptor);
  }
}

function openToRead(path: string): number {
  try {
    return openSync(path, 'r');
  } catch (error) {
    throw unreadable(path, error);
  }
}

function readPiece(path: string, descriptor: number, piece: Buffer): number {
  try {
    return readSync(descriptor, piece);
  } catch (error) {
    throw unreadable(path, error);
  }
}

function unreadable(path: string, cause: unknown): TraceUnreadable {
  const prints = 'A failing test writes its trace and prints the path.';
  switch ((cause as { code?: unknown }).code) {
    case 'ENOENT':
      return new TraceUnreadable(path, 'there is no such file', prints, cause);
    case 'EISDIR':
      return new TraceUnreadable(
        path,
        'this is a folder, not a trace',
        'Name a file in it.',
        cause,
      );
    case 'EACCES':
    case 'EPERM':
      return new TraceUnreadable(
        path,
        'it may not be read',
        'Give yourself the right to it.',
        cause,
      );
    default:
      return new TraceUnreadable(path, String((cause as Error).message), prints, cause);
  }
}
