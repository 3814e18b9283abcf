// Part B: the answer to an echo is forgotten like any other, or never stored.

import type { Subject } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { ROUND_TRIP_MS, SERVER } from '../../given.ts';
import { ask, exchange } from '../exchange.ts';
import { CONFIRM_WITHIN_MS } from '../kept-answers.ts';
import { isLeaking } from '../leaks.ts';
import { sizeOf } from '../memory.ts';

const ECHOES = 20;
/** The texts are long, which tells a kept answer from a kept number. */
const TEXT_LENGTH = 200;

/** Fails a server that forgets the answers to lines, and keeps those to echoes. */
export async function expectEchoesForgotten(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject);
  const sizeAfterEchoes = async (): Promise<number> => {
    for (let made = 0; made < ECHOES; made++) {
      const text = `text ${cluster.operations.length + 1}`.padEnd(TEXT_LENGTH, '.');
      await ask(cluster, 'c1', { kind: 'echo', text });
    }
    await cluster.runFor(CONFIRM_WITHIN_MS + ROUND_TRIP_MS);
    return sizeOf(cluster.inspect(SERVER));
  };
  const halfway = await sizeAfterEchoes();
  const grownBy = (await sizeAfterEchoes()) - halfway;
  cluster.expect(
    grownBy < ECHOES * TEXT_LENGTH || !(await isLeaking(subject, 'B', SERVER)),
    `the fields of ${SERVER} grew by ${grownBy} characters in the last ${ECHOES} echoes of ${TEXT_LENGTH} characters, though c1 has had each answer: ${SERVER} keeps their texts`,
    cluster.delivered(({ node }) => node === SERVER).at(-1),
    'Forget the answer to an echo like the answer to a line: when its client says that it has it. Or do not store it at all: an echo may be done again.',
  );
}
