import { MessageChannel, receiveMessageOnPort, Worker } from 'node:worker_threads';
import { emptyRow } from '../../space/row.ts';
import type { Found, LookAhead, RowQueue } from '../../space/space.ts';
import type { Behaviour } from '../behaviour.ts';
import type { Rules } from '../rules.ts';
import { Successors } from '../successors.ts';
import { type Batch, LEFT_OUT, type ThreadData } from './batch.ts';
import { answerOf, CopiedBehaviour, type Fact } from './copied-behaviour.ts';
import { WordReader } from './words.ts';

/** The rows of a batch. Batch `n` has the states from `n * ROWS` on. */
const ROWS = 256;
/** A batch is sent this many batches ahead of the search, so that it is rarely late. */
const [NEAREST, FURTHEST] = [6, 12];
const MOST_UNANSWERED = 4;
/** An estimate for both copies of a fact. */
const FACT_BYTES = 150;

/**
 * Lets a second thread expand batches of rows ahead of a breadth-first search.
 *
 * That thread runs no code of the nodes, and has only a copy of the facts that the search has learned. The search expands a row
 * itself if a fact is missing or the batch is late. So it never waits, and numbers all values and states as it would alone.
 */
export class SecondThread implements LookAhead {
  /** The number of states whose successors came from the thread. */
  expanded = 0;
  readonly #queue: RowQueue;
  /** Expands rows in this thread, and notes each fact that the other does not have. */
  readonly #here: Successors;
  #newFacts: Fact[] = [];
  #facts = 0;
  readonly #channel = new MessageChannel();
  readonly #worker: Worker;
  /** The numbers of batches, in the order in which they were sent. */
  readonly #unanswered: number[] = [];
  readonly #answers = new Map<number, Int32Array>();
  #lastSent = 0;
  /** The answer to the batch that the search is in. */
  #answer: WordReader | undefined;
  readonly #row = emptyRow();

  constructor(queue: RowQueue, rules: Rules, behaviour: Behaviour) {
    this.#queue = queue;
    const copy = new CopiedBehaviour((question) => {
      const answer = answerOf(behaviour, question);
      this.#newFacts.push([question, answer]);
      this.#facts++;
      return answer;
    });
    this.#here = new Successors(rules, copy);
    this.#worker = start({ rules, port: this.#channel.port2 });
  }

  get bytes(): number {
    return this.#facts * FACT_BYTES;
  }

  /** Whether the limit on messages omitted a successor. */
  get isCutShort(): boolean {
    return this.#here.isCutShort;
  }

  successors(state: number, found: Found): void {
    if (state % ROWS === 0) this.#enter(state / ROWS);
    if (this.#answer !== undefined && this.#report(this.#answer, found)) return;
    this.#queue.read(state, this.#row);
    this.#here.of(this.#row, found);
  }

  close(): void {
    this.#channel.port1.close();
    void this.#worker.terminate();
  }

  /** Returns false if the thread could not expand the row. */
  #report(answer: WordReader, found: Found): boolean {
    let word = answer.word();
    for (; word >= 0; word = answer.word()) {
      answer.row(this.#row);
      found(word, this.#row);
    }
    if (word === LEFT_OUT) return false;
    this.expanded++;
    return true;
  }

  #enter(batch: number): void {
    this.#receive(batch);
    const words = this.#answers.get(batch);
    this.#answers.delete(batch);
    this.#answer = words && new WordReader(words);
    const last = Math.min(batch + FURTHEST, Math.floor(this.#queue.size / ROWS) - 1);
    let next = Math.max(batch + NEAREST, this.#lastSent + 1);
    while (next <= last && this.#unanswered.length < MOST_UNANSWERED) this.#send(next++);
  }

  /** Keeps the answers that are not late. */
  #receive(current: number): void {
    for (;;) {
      const received = receiveMessageOnPort(this.#channel.port1);
      if (received === undefined) return;
      const batch = this.#unanswered.shift() as number;
      if (batch >= current) this.#answers.set(batch, received.message as Int32Array);
    }
  }

  #send(batch: number): void {
    const rows = this.#queue.packed(batch * ROWS, (batch + 1) * ROWS - 1);
    this.#channel.port1.postMessage({ facts: this.#newFacts, rows } satisfies Batch, [rows.buffer]);
    this.#newFacts = [];
    this.#unanswered.push(batch);
    this.#lastSent = batch;
  }
}

function start(workerData: ThreadData): Worker {
  const worker = new Worker(new URL('./expand-batches.ts', import.meta.url), {
    workerData,
    transferList: [workerData.port],
    execArgv: [],
  });
  // A thread that cannot start, for example in a bundle that lacks its file, is a thread whose batches are all late.
  worker.on('error', () => {});
  worker.unref();
  return worker;
}
