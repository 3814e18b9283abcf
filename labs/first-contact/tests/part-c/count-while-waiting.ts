// Part C: a request that has to wait may confirm answers, and the output 'remembers' is due then, too.

import type { Subject } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { answeredInTurn, ask, exchange, silence } from '../exchange.ts';
import { sizeOf } from '../memory.ts';
import { print } from './counters.ts';

/** More than the characters of one request that waits. */
const LINES = 100;

/**
 * Fails a server that deletes answers for an early request without an output. A server may also keep them until that request's turn,
 * so the test fails only if its fields have shrunk, and have less than one character left for each answer that it says it keeps.
 */
export async function expectCountWhileARequestWaits(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject);
  const size = (): number => sizeOf(cluster.inspect(SERVER));
  await ask(cluster, 'c1', print('first'));
  const withOne = size();
  for (let number = 1; number <= LINES; number++) cluster.request('c1', print(`line ${number}`));
  await answeredInTurn(cluster, 'each line is answered');
  const withAll = size();
  cluster.inject({ ...silence('c1', SERVER, 1), atMs: cluster.nowMs });
  cluster.request('c1', print('lost'));
  await cluster.runFor(2);
  cluster.request('c1', print('early'));
  // The early request has arrived by then, and no retry of the lost one has left.
  await cluster.runFor(10);
  const left = size();
  const told = cluster.outputs('remembers').at(-1)?.data.answers ?? 0;
  const hasDeleted = withAll - left >= LINES && left - withOne < LINES;
  cluster.expect(
    !hasDeleted || told < LINES,
    `a request came before its turn, and ${SERVER} deleted answers: its fields shrank from ${withAll} to ${left} characters. ` +
      `Its last output('remembers', { answers }) still says ${told}`,
    cluster.delivered(({ node }) => node === SERVER).at(-1),
    "A request that has to wait may confirm earlier answers. Say output('remembers', { answers }) after the server deletes them, before it returns. Say it also if no answer is left: a check like `if (answers)` skips the 0.",
  );
}
