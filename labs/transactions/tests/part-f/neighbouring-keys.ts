// Part F. One message may name several keys of a store. A reader and a writer share only one of them.

import { explainedTest, labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { skew, SPANNER, transact } from '../../scenarios/clusters.ts';
import { answered } from '../run.ts';
import { IN_F } from '../several-parts/designs.ts';
import { interruptWriter, shortCut } from '../several-parts/punctuated-keys.ts';
import { splitText } from '../several-parts/punctuation.ts';
import { externalConsistency } from './timestamp-rules.ts';

const guide = 'First make F1 to F3, F5 and F7 pass.';

const test = labTest<Transactions>({
  id: 'F28',
  title:
    'a writer commits above a reader, whichever key of a store they share, and keys may have punctuation',
  reading: IN_F.reading,
  guide,
  run: async (subject) => {
    for (const [reader, writer] of [
      ['read x, read x2', 'append x'],
      ['read x, read x2', 'append x2'],
      ['read x', 'append x, append x2'],
      ['read x2', 'append x, append x2'],
    ] as const) {
      const cluster = subject.cluster({
        nodes: SPANNER,
        invariants: [externalConsistency],
        network: { delayMs: 1 },
        faults: [skew('c1', 1), skew('c2', -1), skew('s1', -1)],
      });
      await answered(
        cluster,
        cluster.request('c1', transact(reader), { atMs: 100 }),
        cluster.request('c2', transact(writer), { atMs: 130 }),
      );
    }
    await interruptWriter(subject, IN_F, shortCut);
  },
});

export const neighbouringKeys = explainedTest<Transactions>(
  test,
  splitText,
  ({ operations }, { sentence }) =>
    sentence.includes('without the append') &&
    operations.some(({ request }) => JSON.stringify(request).includes('x2'))
      ? {
          advice: `${guide} x and x2 are both at s1. A read marks each of its keys as used at its timestamp, and a proposal is above the marks of all keys of the writer.`,
        }
      : undefined,
);
