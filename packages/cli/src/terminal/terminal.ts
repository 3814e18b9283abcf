import type { Writable } from 'node:stream';
import picocolors from 'picocolors';

type Colours = ReturnType<typeof picocolors.createColors>;

/** The streams of a terminal: the process's own, or a test's. */
export interface Streams {
  readonly stdout: Writable & {
    readonly isTTY?: boolean;
    readonly columns?: number;
    readonly rows?: number;
  };
  readonly stderr: Writable & { readonly isTTY?: boolean };
  readonly stdin: { readonly isTTY?: boolean };
  readonly env: Readonly<Record<string, string | undefined>>;
}

const PROGRESS_EVERY_MS = 60_000;

/**
 * Prints the output of a command. The result goes to stdout: as lines, or with `--json` as one document.
 * Progress and notices go to stderr, so that stdout can be piped.
 */
export class Terminal {
  readonly json: boolean;
  readonly colours: Colours;
  /** Colours for stderr. */
  readonly asideColours: Colours;
  /** Whether there is a user to answer questions. */
  readonly interactive: boolean;
  readonly #streams: Streams;
  #status = '';
  readonly #noticed = new Set<string>();
  #answered = false;
  #closed = false;
  #progressAtMs: number | undefined;
  #broken = false;

  constructor(streams: Streams, options: { json?: boolean; colour?: boolean } = {}) {
    this.json = options.json ?? false;
    this.#streams = streams;
    const allowed = options.colour ?? true;
    this.colours = picocolors.createColors(allowed && showsColour(streams.stdout, streams.env));
    this.asideColours = picocolors.createColors(
      allowed && showsColour(streams.stderr, streams.env),
    );
    this.interactive = !this.json && streams.stdin.isTTY === true && streams.stdout.isTTY === true;
    this.#quietWhenClosed(streams.stdout);
    this.#quietWhenClosed(streams.stderr);
  }

  get columns(): number {
    // Some terminals know no width, and say 0.
    return Math.max(40, Math.min(this.#streams.stdout.columns || 100, 120));
  }

  /** Whether the reader of the output has gone, as with `| head`. Nothing more is written then. */
  get closed(): boolean {
    return this.#closed;
  }

  /**
   * Whether some output could not be written, because of a full disk for example. The command has then
   * failed.
   */
  get broken(): boolean {
    return this.#broken;
  }

  /** Prints a line of the result. With `--json` it prints nothing. */
  say(line = ''): void {
    if (this.json) return;
    this.#clearStatus();
    this.#write(this.#streams.stdout, `${harmless(line)}\n`);
  }

  /** Prints a notice on stderr. */
  aside(line: string): void {
    this.#clearStatus();
    this.#write(this.#streams.stderr, `${harmless(line)}\n`);
  }

  /** Prints a notice on stderr, but only the first time. */
  noticeOnce(line: string): void {
    if (this.#noticed.has(line)) return;
    this.#noticed.add(line);
    this.aside(line);
  }

  /**
   * Shows the progress of a long command in one line, which the next call replaces. Only a terminal shows
   * it.
   */
  status(line: string): void {
    if (this.#streams.stderr.isTTY !== true) return;
    this.#clearStatus();
    this.#status = line.slice(0, this.columns - 1);
    this.#write(this.#streams.stderr, this.asideColours.dim(this.#status));
  }

  /** The same for work that may take an hour. A file or pipe gets a line each minute. */
  progress(line: string): void {
    if (this.#streams.stderr.isTTY === true) return this.status(line);
    const nowMs = performance.now();
    this.#progressAtMs ??= nowMs;
    if (this.json || nowMs - this.#progressAtMs < PROGRESS_EVERY_MS) return;
    this.#progressAtMs = nowMs;
    this.aside(line);
  }

  clearStatus(): void {
    this.#clearStatus();
  }

  /** Clears the screen of a terminal. Files and pipes keep everything. */
  clearScreen(): void {
    if (this.#streams.stdout.isTTY === true)
      this.#write(this.#streams.stdout, '\u001b[2J\u001b[3J\u001b[H');
  }

  /** The size of the screen. */
  get size(): { readonly columns: number; readonly rows: number } {
    const { columns, rows } = this.#streams.stdout;
    return { columns: columns || 80, rows: rows || 24 };
  }

  /**
   * Takes the whole screen, until `close` brings back its earlier content.
   *
   * @returns `draw`, which writes lines from the top. It does not filter them: the caller must keep control codes of foreign text
   *   out.
   */
  takeScreen(): { draw(lines: readonly string[]): void; close(): void } {
    const { stdout } = this.#streams;
    this.#write(stdout, '\u001b[?1049h\u001b[?25l');
    return {
      draw: (lines) => {
        const rows = lines.map((line) => `${line}\u001b[K`).join('\r\n');
        this.#write(stdout, `\u001b[H${rows}\u001b[J`);
      },
      close: () => this.#write(stdout, '\u001b[?25h\u001b[?1049l'),
    };
  }

  /** The one document that `--json` prints. */
  answer(document: unknown): void {
    if (!this.json || this.#answered) return;
    this.#answered = true;
    this.#write(this.#streams.stdout, `${JSON.stringify(document, undefined, 2)}\n`);
  }

  get answered(): boolean {
    return this.#answered;
  }

  /**
   * Resolves when all output is written. On Windows, ending the process earlier would cut off output to a
   * pipe.
   */
  async flush(): Promise<void> {
    this.#clearStatus();
    await Promise.all(
      [this.#streams.stdout, this.#streams.stderr].map(
        (stream) =>
          new Promise<void>((resolve) => {
            if (this.#closed || stream.destroyed) resolve();
            else stream.write('', () => resolve());
          }),
      ),
    );
  }

  #clearStatus(): void {
    if (this.#status === '') return;
    this.#status = '';
    this.#write(this.#streams.stderr, '\r\u001b[K');
  }

  #write(stream: Writable, text: string): void {
    if (!this.#closed) stream.write(text);
  }

  #quietWhenClosed(stream: Writable): void {
    stream.on('error', (error: NodeJS.ErrnoException) => {
      this.#closed = true;
      if (error.code !== 'EPIPE' && error.code !== 'EOF') {
        this.#broken = true;
        if (stream === this.#streams.stdout) {
          this.#streams.stderr.write(
            `The output could not be written (${error.code}): ${error.message}\n`,
          );
        }
      }
    });
  }
}

/**
 * Replaces control codes, except colours. Lines quote students' code and foreign files, which must not move
 * the cursor, clear the screen or rename the window.
 */
function harmless(line: string): string {
  return line.replace(/\p{Cc}/gu, (code, at: number) => {
    const isColour = code === ESCAPE && COLOUR.test(line.slice(at + 1, at + 12));
    return code === '\n' || code === '\t' || isColour ? code : '\ufffd';
  });
}

const ESCAPE = '\u001b';
const COLOUR = /^\[[\d;]*m/;

// https://no-color.org: any value that is not empty. FORCE_COLOR is for pagers and for recorded output.
function showsColour(stream: { readonly isTTY?: boolean }, env: Streams['env']): boolean {
  if (env['NO_COLOR']) return false;
  const forced = env['FORCE_COLOR'];
  if (forced !== undefined && forced !== '') return forced !== '0' && forced !== 'false';
  return stream.isTTY === true && env['TERM'] !== 'dumb';
}
