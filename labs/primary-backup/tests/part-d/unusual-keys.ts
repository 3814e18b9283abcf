// Part D: a client has to repeat a question about a key that is empty, or has separators in it.

import type { Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS } from '../../given.ts';
import { ANSWER_WITHIN_MS, get, put } from '../clients.ts';
import { registers } from '../part-d.ts';
import { cutOff } from '../service.ts';

const DELAY_MS = 5;

/** The plain key comes first, so a later failure is due to its key. */
const KEYS = [
  ['x', 'Send each question again until a majority has answered it.'],
  [
    'a:b c/d|e,f;g#h=i.j-k_l',
    'The same scene has passed with the key x. A key may be any text: if it is a part of the name of a timer, split() cuts it apart.',
  ],
  [
    '',
    "The same scene has passed with the key x. The empty text is a key too, but `if (key)` takes '' for none.",
  ],
] as const;

export async function retriesAnyKey(subject: Subject<PrimaryBackup>): Promise<void> {
  for (const [key, advice] of KEYS) {
    const cluster = registers(subject, { clients: 1, network: { delayMs: DELAY_MS } });
    // The cut strikes the first question of a command, or its second one.
    for (const afterMs of [1, 2 * DELAY_MS + 1]) {
      for (const command of [put(key, 'a'), get(key)]) {
        const asked = cluster.request('c1', command);
        await cluster.runFor(afterMs);
        cutOff(cluster, 'c1');
        await cluster.runFor(PING_EVERY_MS);
        cluster.heal();
        await cluster.runUntil(() => asked.answered, {
          withinMs: ANSWER_WITHIN_MS,
          what: `c1 answers its ${command.kind} of the key '${key}'`,
          cause: () => ({
            sentence: `c1 was cut off for ${PING_EVERY_MS} ms during that command`,
            at: asked,
            advice,
          }),
        });
      }
    }
  }
}
