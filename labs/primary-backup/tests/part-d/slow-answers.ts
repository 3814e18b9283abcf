// Part D: each answer arrives after the client has asked again.

import type { LabTest } from '@netsplit/harness';
import { get, put } from '../clients.ts';
import { registers } from '../part-d.ts';
import { stopsBackingOff } from '../several-parts/growing-waits.ts';
import { storeOfD } from '../stores.ts';
import { told } from '../told.ts';
import { retriesAnyKey } from './unusual-keys.ts';
import { example } from '../test-kinds.ts';

/** A round trip stays below the half second at which the handout stops a back-off. */
const DELAY_MS = 120;

/** Leaves a client that counts only its latest try the time to back off. */
const WITHIN_MS = 10_000;

export const slowAnswers: LabTest = example({
  id: 'D29',
  title: 'a client finishes though the answers are slower than its retries, or are lost',
  reading: { work: 'attiya-1995', section: 'the unbounded emulator' },
  guide:
    'First make D1 pass. A retry is the same question, so an answer to an earlier try still counts. If each retry gets a new number, every answer on a slow network comes too late.',
  run: async (subject) => {
    const cluster = registers(subject, { clients: 1, network: { delayMs: DELAY_MS } });
    for (const command of [put('x', 'a'), get('x')]) {
      const asked = cluster.request('c1', command);
      await cluster.runUntil(() => asked.answered, {
        withinMs: WITHIN_MS,
        what: `c1 answers ${told(command)}`,
        cause: () => {
          const answers = cluster.delivered(
            ({ node, atMs }) => node === 'c1' && atMs > asked.invokedAtMs,
          );
          return {
            sentence: `A round trip takes ${2 * DELAY_MS} ms, and nothing is lost. c1 has got ${answers.length} messages since the request`,
            at: asked,
          };
        },
      });
    }
    await retriesAnyKey(subject);
    await stopsBackingOff(storeOfD, subject);
  },
});
