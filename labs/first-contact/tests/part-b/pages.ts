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

/** Lines that a server may treat in a special way, and their names in a sentence. */
const UNUSUAL_LINES = [
  ['', 'an empty line'],
  [' ', 'a line of one space'],
  ['a long line'.padEnd(300, '.'), 'a line of 300 characters'],
] as const;

/** Fails a server that gives a line no page of its own, or several pages, because of its text. */
export async function expectOnePageForAnyLine(subject: Subject<FirstContact>): Promise<void> {
  for (const [line, name] of UNUSUAL_LINES) {
    const cluster = exchange(subject);
    const before = await ask(cluster, 'c1', { kind: 'print', line: 'before' });
    const unusual = await ask(cluster, 'c1', { kind: 'print', line });
    const after = await ask(cluster, 'c1', { kind: 'print', line: 'after' });
    const first = pageOf(before) ?? 0;
    const wrong = [unusual, after].find((one, at) => pageOf(one) !== first + at + 1);
    cluster.expect(
      wrong === undefined,
      `a line was answered ${shown(before)}, then ${name} ${shown(unusual)}, and the next line ${shown(after)}`,
      wrong,
      "Each line takes exactly one page, whatever its text. Add 1 to the page number without a condition: a check like `if (line)` takes '' for a missing value.",
    );
    expectPrintedOnce(cluster, before, unusual, after);
  }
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
