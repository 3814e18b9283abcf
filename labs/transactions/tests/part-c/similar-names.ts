// Part C. A scene of C25 and C26: the name r10 begins with r1, and is another transaction.

import type { Explainer, Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { type Design, type Planned, play } from './schedules.ts';

const BETWEEN = 8;
const UNRELATED: Planned = ['read w', 0, 0];
const SLOW: Planned = ['read x, read y, append y, read x', 0, 200];

/** One transaction ends while the slow one is open, or wants its key. Then a writer comes for the key that it has read. */
const OTHERS: readonly Planned[] = [
  ['read w', 250, 0],
  ['read y, append y', 450, 0],
];
const WRITER: Planned = ['append x', 500, 0];

export async function similarNames(subject: Subject<Transactions>, design: Design): Promise<void> {
  for (const length of [0, BETWEEN]) {
    const between = Array.from({ length }, () => UNRELATED);
    for (const other of OTHERS) {
      await play(subject, design, SLOW, ...between, other, WRITER);
      await play(subject, design, other, ...between, SLOW, WRITER);
    }
  }
}

export const nameAsPrefix: Explainer<Transactions> = ({ operations }) =>
  operations.filter(({ invokedAtMs }) => invokedAtMs === 0).length > BETWEEN
    ? {
        sentence: 'Your code has passed the same scene with r2 in the place of r10',
        advice: "Compare the whole names of transactions: 'r10' begins with 'r1'.",
      }
    : undefined;
