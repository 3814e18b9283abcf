// Part B: checks that a sender does not grow with each text that is confirmed.

import type { Subject } from '@netsplit/harness';
import type { FifoLinks } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import { undelivered } from '../fifo.ts';

/** A sender may leave texts in a ring until it overwrites them. These fill a ring of 256. */
const EARLIER_TEXTS = 260;
const MEASURED_TEXTS = 40;
const TEXT_LENGTH = 60;
/** A sender may clear up when its timer fires. */
const CLEARED_WITHIN_MS = 2000;

export async function expectConfirmedTextsForgotten(subject: Subject<FifoLinks>): Promise<void> {
  const cluster = subject.cluster({
    nodes: { p1: 'endpoint', p2: 'endpoint' },
    network: { delayMs: 1 },
  });
  const sizeAfter = async (texts: number): Promise<number> => {
    for (let made = 0; made < texts; made++) {
      const text = `text ${cluster.operations.length + 1}`.padEnd(TEXT_LENGTH, '.');
      cluster.request('p1', { kind: 'transmit', to: 'p2', text });
      await cluster.runFor(ROUND_TRIP_MS);
    }
    await cluster.runFor(CLEARED_WITHIN_MS);
    return charactersIn(cluster.inspect('p1'));
  };
  const before = await sizeAfter(EARLIER_TEXTS);
  // A sender has to keep texts that are not delivered. Other tests say why they are not.
  if (undelivered(cluster) > 0) return;
  const grownBy = (await sizeAfter(MEASURED_TEXTS)) - before;
  cluster.expect(
    undelivered(cluster) > 0 || grownBy < MEASURED_TEXTS * TEXT_LENGTH,
    `the fields of p1 grew by ${grownBy} characters while p2 delivered the last ${MEASURED_TEXTS} texts of ${TEXT_LENGTH} characters, and nothing was lost: p1 keeps the texts`,
    cluster.delivered(({ node }) => node === 'p1').at(-1),
    'When a text is confirmed, delete it from every field of the sender. A mark, or an index that moves past it, is not enough: the sender would grow for ever.',
  );
}

/** The length of all strings in a value. It depends on no particular field, so it can measure any solution. */
function charactersIn(value: unknown): number {
  if (typeof value === 'string') return value.length;
  if (value === null || typeof value !== 'object') return 0;
  const parts: unknown[] =
    Symbol.iterator in value ? [...(value as Iterable<unknown>)] : Object.values(value);
  return parts.reduce<number>((sum, part) => sum + charactersIn(part), 0);
}
