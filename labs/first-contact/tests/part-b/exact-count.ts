// Part B: the output 'remembers' says how many answers the server keeps at that moment.

import type { Subject } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { exchange, silence } from '../exchange.ts';

/** Fails a server that counts before it stores an answer, or does not add up the counts of its clients. No reply arrives here, so the server has to keep each answer. */
export async function expectStoredAnswersTold(subject: Subject<FirstContact>): Promise<void> {
  const faults = [silence(SERVER, 'c1', 1000), silence(SERVER, 'c2', 1000)];
  const cluster = exchange(subject, { clients: 2, faults });
  for (const line of ['one', 'two']) {
    cluster.request('c1', { kind: 'print', line });
    await cluster.runFor(8);
    const printed = cluster.outputs('printed');
    const told = cluster.outputs('remembers').at(-1)?.data.answers ?? 0;
    cluster.expect(
      told >= printed.length,
      `${SERVER} has printed '${printed.at(-1)?.data.line}', and c1 has no answer yet. By its outputs 'remembers', ${SERVER} keeps ${told}, not ${printed.length}`,
      printed.at(-1),
      "Say output('remembers', { answers }) after the server has stored an answer, in the same event. A count from before that is too small.",
    );
  }
  cluster.request('c2', { kind: 'print', line: 'three' });
  await cluster.runFor(8);
  const printed = cluster.outputs('printed');
  const told = cluster.outputs('remembers').at(-1)?.data.answers ?? 0;
  cluster.expect(
    told >= printed.length,
    `${SERVER} has printed ${printed.length} lines of c1 and c2, and neither has an answer yet. By its outputs 'remembers', ${SERVER} keeps ${told}`,
    printed.at(-1),
    "Add up the answers of all clients, and say that number with output('remembers', { answers }).",
  );
}
