// Parts D and F. A writer of keys with punctuation is interrupted at each of its steps.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS, type Step } from '../../given.ts';
import { isolation } from '../history.ts';
import { afterEachSend, answered, isolate, type Run } from '../run.ts';
import type { Part } from './designs.ts';
import { punctuated } from './punctuation.ts';

const PLAIN_KEYS = ['x', 'y'];
const MOST_STEPS = 14;

type Interruption = (cluster: Run) => Promise<void>;

export const shortCut: Interruption = async (cluster) => {
  isolate(cluster, 'c1');
  await cluster.runFor(100);
  cluster.heal();
  await answered(cluster, ...cluster.operations);
};

export const lastingCrash: Interruption = async (cluster) => {
  cluster.crash('c1');
  await cluster.runFor(2 * PATIENCE_MS);
};

export async function interruptWriter(
  subject: Subject<Transactions>,
  { nodes, level }: Part,
  interrupt: Interruption,
): Promise<void> {
  const invariants = [
    isolation(level, 'The writer was interrupted. A reader sees both of its appends, or none.'),
  ];
  for (const keys of [PLAIN_KEYS, PLAIN_KEYS.map(punctuated)]) {
    const ask = (cluster: Run, client: string, kind: Step['kind']) =>
      cluster.request(client, { kind: 'transact', steps: keys.map((key) => ({ kind, key })) });
    const begin = () => subject.cluster({ nodes, invariants, network: { delayMs: 5 } });
    const calm = begin();
    await answered(calm, ask(calm, 'c1', 'append'));
    await answered(calm, ask(calm, 'c2', 'read'));
    for (const atMs of afterEachSend(calm, ['c1'], MOST_STEPS)) {
      const cluster = begin();
      ask(cluster, 'c1', 'append');
      await cluster.runFor(atMs);
      await interrupt(cluster);
      await answered(cluster, ask(cluster, 'c2', 'read'));
    }
  }
}
