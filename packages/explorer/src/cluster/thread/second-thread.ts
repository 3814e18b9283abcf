import { Worker } from 'node:worker_threads';
import { emptyRow } from '../../space/row.ts';
import type { Found, LookAhead, RowQueue } from '../../space/space.ts';
import type { Behaviour } from '../behaviour.ts';
import type { Rules } from '../rules.ts';
import { Successors } from '../successors.ts';
import { type Batch, COMPLETE, FULL, ROWS, type ThreadData } from './batch.ts';
import { answerOf, CopiedBehaviour, type Fact } from './copied-behaviour.ts';
import { WordReader } from './words.ts';

/** A batch is sent this many batches ahead of the search, so that it is rarely late. */
const [NEAREST, FURTHEST] = [4, 8];
/** Later batches reuse the memory of earlier ones. New memory for each would cost page faults and garbage collections. */
const KEPT = FURTHEST + 1;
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
  readonly #worker: Worker;
  readonly #answered = sharedWords(1);
  /** The latest batches, each at its number modulo `KEPT`. */
  readonly #sent: (Batch | undefined)[] = [];
  /** The words of a batch with its answer. It doubles when an answer does not fit. */
  #size = 0;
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
    this.#worker = start({ rules, answered: this.#answered });
  }

  get bytes(): number {
    const shared = this.#sent.reduce((sum, batch) => sum + (batch?.words.byteLength ?? 0), 0);
    return this.#facts * FACT_BYTES + shared;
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
    void this.#worker.terminate();
  }

  /** Returns false if the thread could not expand the row. */
  #report(answer: WordReader, found: Found): boolean {
    let word = answer.word();
    for (; word >= 0; word = answer.word()) {
      answer.row(this.#row);
      found(word, this.#row);
    }
    if (word === FULL) this.#answer = undefined;
    if (word !== COMPLETE) return false;
    this.expanded++;
    return true;
  }

  #enter(number: number): void {
    const answered = Atomics.load(this.#answered, 0);
    const batch = this.#sent[number % KEPT];
    this.#answer = batch?.number === number && number <= answered ? this.#open(batch) : undefined;
    const last = Math.min(number + FURTHEST, Math.floor(this.#queue.size / ROWS) - 1);
    for (let next = Math.max(number + NEAREST, this.#lastSent + 1); next <= last; next++) {
      // The thread may still write into the memory of that earlier batch.
      if ((this.#sent[next % KEPT]?.number ?? 0) > answered) break;
      this.#send(next);
    }
  }

  /** Announces the successors in an answer to the queue, and returns a reader at its start. */
  #open({ words, answerAt }: Batch): WordReader {
    const answer = new WordReader(words, answerAt);
    for (let rows = 0; rows < ROWS;) {
      const word = answer.word();
      if (word === FULL) {
        this.#size = Math.max(this.#size, 2 * words.length);
        break;
      }
      if (word < 0) rows++;
      else this.#queue.prefetch(answer.hash());
    }
    answer.at = answerAt;
    return answer;
  }

  #send(number: number): void {
    const pieces = this.#queue.pieces(number * ROWS, (number + 1) * ROWS - 1);
    const length = pieces.reduce((sum, piece) => sum + piece.length, 0);
    if (this.#size < 2 * length) this.#size = 4 * length;
    let words = this.#sent[number % KEPT]?.words;
    if (words === undefined || words.length < this.#size) words = sharedWords(this.#size);
    let answerAt = 0;
    for (const piece of pieces) {
      words.set(piece, answerAt);
      answerAt += piece.length;
    }
    const batch: Batch = { number, facts: this.#newFacts, words, answerAt };
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a worker is no window
    this.#worker.postMessage(batch);
    this.#sent[number % KEPT] = batch;
    this.#newFacts = [];
    this.#lastSent = number;
  }
}

function sharedWords(length: number): Int32Array {
  return new Int32Array(new SharedArrayBuffer(length * Int32Array.BYTES_PER_ELEMENT));
}

function start(workerData: ThreadData): Worker {
  const worker = new Worker(new URL('./expand-batches.ts', import.meta.url), {
    workerData,
    execArgv: [],
  });
  // A thread that cannot start, for example in a bundle that lacks its file, is a thread whose batches are all late.
  worker.on('error', () => {});
  worker.unref();
  return worker;
}
