// The program of the second thread.

import { workerData } from 'node:worker_threads';
import { emptyRow, type Row } from '../../space/row.ts';
import { Successors } from '../successors.ts';
import { type Batch, COMPLETE, LEFT_OUT, type ThreadData } from './batch.ts';
import { CopiedBehaviour } from './copied-behaviour.ts';
import { WordReader, WordWriter } from './words.ts';

/** Made once, because a stack trace costs more than a row. */
const MISSING = new Error('a fact is missing');

const { rules, port } = workerData as ThreadData;
const behaviour = new CopiedBehaviour(() => {
  throw MISSING;
});
const successors = new Successors(rules, behaviour);
const answer = new WordWriter();
const source = emptyRow();

port.on('message', ({ facts, rows }: Batch) => {
  for (const fact of facts) behaviour.add(fact);
  for (const reader = new WordReader(rows); !reader.isDone;) {
    reader.row(source);
    answer.word(expand(source));
  }
  const words = answer.take();
  port.postMessage(words, [words.buffer]);
});

/** Writes the successors of a row, and returns the word that ends them. */
function expand(row: Row): number {
  const before = answer.length;
  successors.isCutShort = false;
  try {
    successors.of(row, write);
    if (!successors.isCutShort) return COMPLETE;
  } catch (error) {
    if (error !== MISSING) throw error;
  }
  answer.length = before;
  return LEFT_OUT;
}

function write(action: number, row: Row): void {
  answer.word(action);
  answer.row(row);
}
