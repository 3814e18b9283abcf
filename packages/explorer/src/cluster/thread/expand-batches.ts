// The program of the second thread.

import { parentPort, workerData } from 'node:worker_threads';
import { emptyRow, type Row } from '../../space/row.ts';
import { Successors } from '../successors.ts';
import { type Batch, COMPLETE, FULL, LEFT_OUT, ROWS, type ThreadData } from './batch.ts';
import { CopiedBehaviour } from './copied-behaviour.ts';
import { WordReader, WordWriter } from './words.ts';

/** Made once, because a stack trace costs more than a row. */
const MISSING = new Error('a fact is missing');
const NO_ROOM = new Error('the answer is full');

const { rules, answered } = workerData as ThreadData;
const behaviour = new CopiedBehaviour(() => {
  throw MISSING;
});
const successors = new Successors(rules, behaviour);
const source = emptyRow();
let answer: WordWriter;

parentPort?.on('message', ({ number, facts, words, answerAt }: Batch) => {
  for (const fact of facts) behaviour.add(fact);
  answer = new WordWriter(words, answerAt);
  const rows = new WordReader(words, 0);
  for (let end = COMPLETE; rows.at < answerAt && end !== FULL;) {
    rows.row(source);
    end = expand(source);
    answer.word(end);
  }
  Atomics.store(answered, 0, number);
});

/** Writes the successors of a row, and returns the word that ends them. */
function expand(row: Row): number {
  const before = answer.at;
  let end = LEFT_OUT;
  successors.isCutShort = false;
  try {
    successors.of(row, write);
    if (!successors.isCutShort) return COMPLETE;
  } catch (error) {
    if (error === NO_ROOM) end = FULL;
    else if (error !== MISSING) throw error;
  }
  answer.at = before;
  return end;
}

function write(action: number, row: Row): void {
  // The action takes a word, and each row of the batch needs one for its end.
  if (!answer.fits(row, 1 + ROWS)) throw NO_ROOM;
  answer.word(action);
  answer.row(row);
}
