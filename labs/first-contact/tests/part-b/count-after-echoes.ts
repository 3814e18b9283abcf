// Part B: an echo may confirm the answers to lines, and the output 'remembers' is due then, too.

import type { Subject } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { answeredInTurn, ask, exchange } from '../exchange.ts';
import { CONFIRM_WITHIN_MS } from '../kept-answers.ts';
import { sizeOf } from '../memory.ts';

const LINES = 40;

/**
 * Fails a server that deletes answers for an echo without an output. A server may also keep them until the next line, so the
 * test fails only if its fields have shrunk, and have less than one character left for each answer that it says it keeps.
 */
export async function expectCountAfterEchoes(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject);
  const size = (): number => sizeOf(cluster.inspect(SERVER));
  await ask(cluster, 'c1', { kind: 'print', line: 'first' });
  const withOne = size();
  for (let number = 1; number <= LINES; number++)
    cluster.request('c1', { kind: 'print', line: `line ${number}` });
  await answeredInTurn(cluster, 'each line is answered');
  const withAll = size();
  const echo = await ask(cluster, 'c1', { kind: 'echo', text: 'hi' });
  await cluster.runFor(CONFIRM_WITHIN_MS);
  const left = size();
  const told = cluster.outputs('remembers').at(-1)?.data.answers ?? 0;
  const hasDeleted = withAll - left >= LINES && left - withOne < LINES;
  cluster.expect(
    !hasDeleted || told < LINES,
    `after ${LINES} lines, c1 asked for an echo, and ${SERVER} deleted answers: its fields shrank from ${withAll} to ${left} characters. ` +
      `Its last output('remembers', { answers }) still says ${told}`,
    cluster.delivered(({ node, atMs }) => node === SERVER && atMs >= echo.invokedAtMs)[0],
    "Say output('remembers', { answers }) whenever the count changes, not only for a line. A request of any kind may confirm earlier answers.",
  );
}
