import type { z } from 'zod';
import type { Contract } from '@netsplit/harness';
import { LineReader, writeLine } from './lines.ts';
import { type Answer, answers, type AnswerType, type Line, PROTOCOL_VERSION } from './protocol.ts';
import { ProgramFailed } from './program-failed.ts';

/** The process of a program: on the user's machine, or in the grader's jail. */
export interface ProgramProcess {
  /** Descriptors of the pipes to its standard input and from its standard output. */
  readonly input: number;
  readonly output: number;
  readonly mostLineBytes?: number;
  /** Starts the time limit for an answer. Past the limit, the process must be ended from another thread. */
  beginWait(): void;
  endWait(): void;
  /** The lines of its error output since the last call. Absent in the jail, whose batches mix the events of several clusters. */
  takePrinted?(): readonly string[];
  /** Explains why the process closed a pipe instead of answering this line. */
  whyEnded(asked: string): ProgramFailed;
  close(): void;
}

/** A line with its answer. */
export interface Exchange<Type extends AnswerType = AnswerType> {
  readonly type: Type;
  readonly text: string;
  /** Undefined until the program has answered. */
  answer: Answer<Type> | undefined;
  answerLength: number;
  /** The program's error output during this line's batch, if this line was its last. */
  printed?: readonly string[] | undefined;
}

/**
 * A batch must fit into the smallest pipe. Otherwise both sides could block in a write: this one with lines, the program with
 * answers.
 */
const BATCH_BYTES = 4096;

/** Deeper answers would overflow the stack of code that reads them. */
const MOST_DEPTH = 500;

interface ProgramOptions {
  readonly onAnswer?: ((exchange: Exchange) => void) | undefined;
  /**
   * Whether a failure gives the numbers of its line and of the node's life. They depend on the earlier work of the process,
   * so with them the second run of a test would seem to fail in another way.
   */
  readonly isNumbered?: boolean;
}

/** The conversation with a running program. Lines wait in a queue, and go out in batches when an answer is needed. */
export class Program {
  readonly hello: Answer<'hello'>;
  readonly #process: ProgramProcess;
  readonly #reader: LineReader;
  readonly #onAnswer: ((exchange: Exchange) => void) | undefined;
  readonly #isNumbered: boolean;
  readonly #queue: Exchange[] = [];
  #answered = 0;
  #ended: ProgramFailed | undefined;

  /** Greets the program. @throws {ProgramFailed} */
  constructor(
    process: ProgramProcess,
    { lab, roles }: Contract,
    { onAnswer, isNumbered = false }: ProgramOptions = {},
  ) {
    this.#isNumbered = isNumbered;
    this.#process = process;
    this.#reader = new LineReader(process.output, process.mostLineBytes);
    this.hello = this.ask('hello', {
      type: 'hello',
      protocol: PROTOCOL_VERSION,
      lab,
      roles: Object.keys(roles),
    });
    this.#onAnswer = onAnswer;
  }

  get ended(): ProgramFailed | undefined {
    return this.#ended;
  }

  /** Sends a line, and blocks until it is answered. @throws {ProgramFailed} */
  ask<Type extends AnswerType>(type: Type, line: Line): Answer<Type> {
    return this.answerOf(this.queue(type, line));
  }

  /** Adds a line to the next batch. */
  queue<Type extends AnswerType>(type: Type, line: Line): Exchange<Type> {
    const exchange = { type, text: JSON.stringify(line), answer: undefined, answerLength: 0 };
    this.#queue.push(exchange);
    return exchange;
  }

  /** Blocks until a queued line is answered. @throws {ProgramFailed} */
  answerOf<Type extends AnswerType>(exchange: Exchange<Type>): Answer<Type> {
    while (exchange.answer === undefined) {
      if (this.#ended !== undefined) throw this.#ended;
      this.#exchangeBatch();
    }
    return exchange.answer;
  }

  /** Ends the process. Returns the first reason that was given. */
  close(why = new ProgramFailed('The program was ended.')): ProgramFailed {
    if (this.#ended === undefined) {
      this.#ended = why;
      this.#process.close();
    }
    return this.#ended;
  }

  #exchangeBatch(): void {
    let bytes = 0;
    const over = this.#queue.findIndex(
      ({ text }) => (bytes += Buffer.byteLength(text) + 1) > BATCH_BYTES,
    );
    const batch = this.#queue.splice(0, over === -1 ? Infinity : Math.max(1, over));
    this.#process.beginWait();
    // If the program no longer reads, the missing answer shows it.
    writeLine(this.#process.input, batch.map(({ text }) => text).join('\n'));
    try {
      for (const exchange of batch) this.#receive(exchange);
      this.#process.endWait();
      const last = batch.at(-1);
      if (last !== undefined) last.printed = this.#process.takePrinted?.();
    } catch (error) {
      if (!(error instanceof ProgramFailed)) throw error;
      this.close(error);
    }
  }

  #receive(exchange: Exchange): void {
    const text = this.#read(exchange);
    this.#answered += 1;
    const refusal = (why: string): ProgramFailed =>
      new ProgramFailed(
        `The program answered ${this.#isNumbered ? `line ${this.#answered}, ` : ''}${this.#quoted(exchange.text)}\nwith ${shortened(text)}\nwhich the protocol does not allow${why}`,
      );
    const value = parsed(text);
    if (value === undefined)
      throw refusal(': it is no JSON, and its standard output is for answers alone');
    if (text.length > MOST_DEPTH && isDeeper(value, MOST_DEPTH)) {
      throw refusal(`: it is nested more than ${MOST_DEPTH} levels deep`);
    }
    const schema: z.ZodType<Answer<AnswerType>> = answers[exchange.type];
    const checked = schema.safeParse(value);
    if (!checked.success) {
      const { path = [], message = 'it is no answer' } = checked.error.issues[0] ?? {};
      throw refusal(shortened(`${path.length === 0 ? '' : ` at ${path.join('.')}`}: ${message}`));
    }
    exchange.answer = checked.data;
    exchange.answerLength = text.length;
    this.#onAnswer?.(exchange);
  }

  #read({ text: asked }: Exchange): string {
    try {
      const text = this.#reader.read();
      if (text !== undefined) return text;
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      throw new ProgramFailed(`The program answered ${this.#quoted(asked)} with ${error.message}.`);
    }
    throw this.#process.whyEnded(this.#quoted(asked));
  }

  #quoted(line: string): string {
    if (this.#isNumbered) return shortened(line);
    return shown({
      ...(JSON.parse(line) as Line),
      node: undefined,
      of: undefined,
      forget: undefined,
    });
  }
}

function parsed(line: string): unknown {
  try {
    return JSON.parse(line) as unknown;
  } catch {
    return undefined;
  }
}

function isDeeper(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return levels === 0 || Object.values(value).some((item) => isDeeper(item, levels - 1));
}

const MOST_SHOWN = 200;

/** A text, or the JSON of another value, short enough for a report. */
export function shown(value: unknown): string {
  return shortened(typeof value === 'string' ? value : JSON.stringify(value));
}

function shortened(line: string): string {
  return line.length <= MOST_SHOWN ? line : `${line.slice(0, MOST_SHOWN)}…`;
}
