// The stores of parts B, C and D behind one interface, so that one test of clients serves all three parts.

import type { Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../contract.ts';
import { ANSWER_WITHIN_MS } from './clients.ts';
import { both, type Pair, pairOfB, pairOfC } from './pair.ts';
import { registers } from './part-d.ts';
import type { Asked, Service } from './service.ts';
import { told } from './told.ts';

export interface AnyStore {
  readonly reading: Pair['reading'];
  readonly servers: readonly string[];
  /** Makes a cluster in which all servers serve. */
  begin(subject: Subject<PrimaryBackup>, clients: number): Promise<Service>;
}

const storeOf = (pair: Pair): AnyStore => ({
  reading: pair.reading,
  servers: ['s1', 's2'],
  begin: (subject, clients) => both(pair, subject, clients),
});

export const storeOfB: AnyStore = storeOf(pairOfB);
export const storeOfC: AnyStore = storeOf(pairOfC);
export const storeOfD: AnyStore = {
  reading: { work: 'attiya-1995', section: 'the unbounded emulator' },
  servers: ['s1', 's2', 's3'],
  begin: (subject, clients) => Promise.resolve(registers(subject, { clients })),
};

/** Runs the cluster until a command is answered. If it is not, the report gives `situation` and the advice of the test. */
export async function expectAnswer(
  cluster: Service,
  asked: Asked,
  situation: string,
): Promise<void> {
  await cluster.runUntil(() => asked.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what: `${asked.node} answers ${told(asked.request)}`,
    cause: () => ({ sentence: situation, at: asked }),
  });
}
