// The stores of parts B, C and D behind one interface, so that one test of clients serves all three parts.

import type { Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../contract.ts';
import { ANSWER_WITHIN_MS } from './clients.ts';
import { both, type Pair, pairOfB, pairOfC } from './pair.ts';
import { registers } from './part-d.ts';
import type { Asked, Service } from './service.ts';
import { whyUnanswered } from './causes/stall.ts';
import { told } from './told.ts';

export interface AnyStore {
  readonly reading: Pair['reading'];
  readonly servers: readonly string[];
  /** Makes a cluster in which all servers serve. */
  begin(subject: Subject<PrimaryBackup>, clients: number, maxEvents?: number): Promise<Service>;
}

const storeOf = (pair: Pair): AnyStore => ({
  reading: pair.reading,
  servers: ['s1', 's2'],
  begin: (subject, clients, maxEvents) => both(pair, subject, clients, maxEvents),
});

export const storeOfB: AnyStore = storeOf(pairOfB);
export const storeOfC: AnyStore = storeOf(pairOfC);
export const storeOfD: AnyStore = {
  reading: { work: 'attiya-1995', section: 'the unbounded emulator' },
  servers: ['s1', 's2', 's3'],
  begin: (subject, clients, maxEvents) =>
    Promise.resolve(registers(subject, { clients, maxEvents })),
};

/** Runs the cluster until a command is answered. If it is not, the report gives `situation`, and where the command is stuck. */
export async function expectAnswer(
  cluster: Service,
  asked: Asked,
  situation: string,
): Promise<void> {
  await cluster.runUntil(() => asked.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what: `${asked.node} answers ${told(asked.request)}`,
    cause: () => {
      const found = whyUnanswered(cluster, asked);
      if (found !== undefined) return { ...found, sentence: `${situation}. ${found.sentence}` };
      // The last attempt shows whom the client asks, and when it stopped.
      const attempt = cluster
        .sent(({ node, atMs }) => node === asked.node && atMs >= asked.invokedAtMs)
        .at(-1);
      if (attempt === undefined) return { sentence: situation, at: asked };
      const silentMs = Math.round(cluster.nowMs - attempt.atMs);
      return {
        sentence: `${situation}. ${asked.node} sent its last message ${silentMs} ms ago`,
        at: attempt,
      };
    },
  });
}
