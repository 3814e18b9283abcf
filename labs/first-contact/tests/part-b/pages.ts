// Parts B and C: only a line takes a page.

import type { Subject } from '@netsplit/harness';
import type { FirstContact, Request } from '../../contract.ts';
import { ask, exchange, pageOf, shown, told, valueOf } from '../exchange.ts';
import { expectPrintedOnce } from '../paper.ts';

/** Fails a server that skips a page for `between`, a request that is no line. */
export async function expectNoPageFor(
  subject: Subject<FirstContact>,
  between: Request,
): Promise<void> {
  const cluster = exchange(subject);
  const before = await ask(cluster, 'c1', { kind: 'print', line: 'before' });
  await ask(cluster, 'c1', between);
  const after = await ask(cluster, 'c1', { kind: 'print', line: 'after' });
  expectPrintedOnce(cluster, before, after);
  cluster.expect(
    pageOf(after) === (pageOf(before) ?? 0) + 1,
    `a line was answered ${shown(before)}, and the next line ${shown(after)}. Between the two, c1 made a request of the kind '${between.kind}'`,
    cluster.outputs('printed').at(-1),
    'Only a line takes a page. Count the pages in a field of their own, and add 1 to it only for a line. The number of a request is no page.',
  );
}

/** Fails a server that keeps its page number among the counters of its clients. */
export async function expectPagesAreNoCounter(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject);
  await ask(cluster, 'c1', { kind: 'print', line: 'one' });
  for (const counter of ['page', 'pages']) {
    const reading = await ask(cluster, 'c1', { kind: 'read', counter });
    cluster.expect(
      valueOf(reading) === 0,
      `${told(reading)}, and nobody has added to that counter`,
      reading,
      'Any text may name a counter. Count the pages in a field of their own, not among the counters.',
    );
  }
}
