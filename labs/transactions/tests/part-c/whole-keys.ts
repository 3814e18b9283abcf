// Part C. Keys that begin alike, or have punctuation, are keys like any other.

import { explainedTest, labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { transact } from '../../scenarios/clusters.ts';
import { answered, ends } from '../run.ts';
import { punctuated, splitText } from '../several-parts/punctuation.ts';
import { type Design, LOCKS, type Planned, play, SNAPSHOTS, specOf } from './schedules.ts';
import { nameAsPrefix, similarNames } from './similar-names.ts';

/** Two transactions that commit unless the database takes their keys `one` and `other` for the same. */
type Pair = (one: string, other: string) => readonly Planned[];

async function similarKeys(
  subject: Subject<Transactions>,
  design: Design,
  pair: Pair,
): Promise<void> {
  for (const [one, other] of [
    ['x1', 'x2'],
    ['x1', 'x10'],
    ['x10', 'x1'],
  ] as const) {
    const { cluster, asked } = await play(subject, design, ...pair(one, other));
    for (const each of asked)
      await ends(
        cluster,
        each,
        'committed',
        `${one} and ${other} are different keys`,
        other === 'x2'
          ? undefined
          : "The same scene has passed with x1 and x2. Compare whole keys: 'x10' begins with 'x1'.",
      );
  }
}

/** Two writers overlap, and a reader follows. The level of isolation judges their answers. */
async function rivalsForAKey(subject: Subject<Transactions>, design: Design): Promise<void> {
  for (const key of ['x', punctuated('x')]) {
    const cluster = subject.cluster(specOf(design));
    const ask = (client: string, text: string, atMs: number) => {
      const request = transact(text, { thinkMs: 100 });
      const steps = request.steps.map((step) => ({ ...step, key }));
      return cluster.request(client, { ...request, steps }, { atMs });
    };
    await answered(cluster, ask('c1', 'read x, append x', 0), ask('c2', 'read x, append x', 20));
    await answered(cluster, ask('c1', 'read x', cluster.nowMs + 1));
  }
}

function wholeKeysOf(id: string, design: Design, guide: string, pair: Pair): LabTest {
  const test = labTest<Transactions>({
    id,
    title: `${design.name}: keys and names may begin alike, and keys may have punctuation`,
    reading: design.reading,
    guide,
    run: async (subject) => {
      await similarKeys(subject, design, pair);
      await rivalsForAKey(subject, design);
      await similarNames(subject, design);
    },
  });
  return explainedTest<Transactions>(test, splitText, nameAsPrefix);
}

export const wholeKeys: readonly LabTest[] = [
  wholeKeysOf('C25', LOCKS, 'First make C1 to C4 pass.', (one, other) => [
    [`append ${one}, append y`, 0, 100],
    [`append y, append ${other}`, 20, 100],
  ]),
  wholeKeysOf('C26', SNAPSHOTS, 'First make C7 and C8 pass.', (one, other) => [
    [`append ${one}`, 0, 100],
    [`append ${other}`, 20, 0],
  ]),
];
