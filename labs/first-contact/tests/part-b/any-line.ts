// Part B: a line is printed as its client gave it.

import type { Subject } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { ask, exchange } from '../exchange.ts';
import { expectPrintedOnce } from '../paper.ts';

/** Fails code that trims a line, cuts it off, or joins it with other values and splits it at the wrong place. */
export async function expectAnyLine(subject: Subject<FirstContact>): Promise<void> {
  for (const line of [' To-do: a, b; c|d #1 ', 'a long line'.padEnd(300, '.')]) {
    const cluster = exchange(subject);
    const operation = await ask(cluster, 'c1', { kind: 'print', line });
    const [output] = cluster.outputs('printed');
    const printed = output?.data.line;
    cluster.expect(
      typeof printed !== 'string' || printed === line,
      `c1 asked for a line of ${line.length} characters, and the line on paper is another one, of ${printed?.length}`,
      output,
      'A line may be long, and may have spaces and punctuation. Give it a field of its own in each message, and do not trim, shorten or split it.',
    );
    expectPrintedOnce(cluster, operation);
  }
}
