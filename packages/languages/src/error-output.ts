import {
  closeSync,
  fstatSync,
  ftruncateSync,
  mkdtempSync,
  openSync,
  readSync,
  rmSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { ownFrames, withoutRustFrames } from './own-frames.ts';

/** Of a longer output, only the end is read. */
const MOST_READ_BYTES = 64 * 1024;
/** The file is emptied at this size, so that a program that prints in every event does not fill the disk. */
const MOST_KEPT_BYTES = 1024 * 1024;
const MOST_LAST_LINES = 12;

const ONE_BYTE = Buffer.alloc(1);

/** The error output of a program. It is a file, because a full pipe would block the program while Netsplit waits for its answer. */
export class ErrorOutput {
  readonly fd = openUnnamed();
  #taken = 0;

  /** The lines that the program has written since the last call. */
  takeLines(): readonly string[] {
    // Most events print nothing, and this read costs less than asking for the size.
    if (readSync(this.fd, ONE_BYTE, 0, 1, this.#taken) === 0) return [];
    const { text, size } = this.#readFrom(this.#taken);
    const lines = withoutRustFrames(text.replace(/\r?\n$/, '').split(/\r?\n/));
    const leftOut = size - this.#taken - MOST_READ_BYTES;
    this.#taken = size;
    if (size > MOST_KEPT_BYTES) {
      ftruncateSync(this.fd);
      this.#taken = 0;
    }
    return leftOut > 0 ? [`(${leftOut} bytes are left out)`, ...lines] : lines;
  }

  /** The lines that say where the program was at its end. */
  lastWords(): string {
    const lines = this.#readFrom(0).text.trimEnd().split('\n');
    return (ownFrames(lines)?.slice(0, MOST_LAST_LINES) ?? lines.slice(-MOST_LAST_LINES)).join(
      '\n',
    );
  }

  close(): void {
    closeSync(this.fd);
  }

  #readFrom(position: number): { readonly text: string; readonly size: number } {
    const { size } = fstatSync(this.fd);
    const end = Buffer.alloc(Math.max(0, Math.min(size - position, MOST_READ_BYTES)));
    readSync(this.fd, end, 0, end.length, size - end.length);
    return { text: stripVTControlCharacters(end.toString('utf8')), size };
  }
}

/** Opens a temporary file and deletes its name: the file goes when it is closed, however this process ends. */
function openUnnamed(): number {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-program-'));
  try {
    // Appending lets the program go on at the start of an emptied file.
    return openSync(join(folder, 'stderr'), 'a+', 0o600);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
