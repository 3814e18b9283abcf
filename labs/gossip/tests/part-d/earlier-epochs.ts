// Part D: transfers of an earlier epoch come again and again, or after later ones with their numbers.

import { labTest, type Subject } from '@netsplit/harness';
import type { Aggregation } from '../../contract.ts';
import { aggregators } from '../aggregators.ts';
import { cycles } from '../sites.ts';

export const earlierEpochs = labTest<Aggregation>({
  id: 'D20',
  title: 'a node answers each transfer of an earlier epoch with outdated, and with no receipt',
  reading: { work: 'jelasity-2005', section: 'Epochs' },
  guide:
    "Look at the epoch of a transfer before you look at its number. If it is below yours, by however much, answer { kind: 'outdated', epoch } each time: the last answer may be lost.",
  run: async (subject) => {
    await loseEachAnswer(subject);
    await meetAKnownNumber(subject);
  },
});

/** n2 restarts twice, and n1 never hears of it. */
async function loseEachAnswer(subject: Subject<Aggregation>): Promise<void> {
  const restartedMs = cycles(1.7);
  const cluster = aggregators(subject, 2, {
    faults: [
      { kind: 'rule', atMs: cycles(1.5), from: 'n2', verdict: 'drop' },
      { kind: 'crash', atMs: restartedMs - 100, node: 'n2', forMs: 100 },
      { kind: 'crash', atMs: cycles(5.6), node: 'n2', forMs: 100 },
    ],
  });
  await cluster.runFor(cycles(9.5));
  const old = cluster.delivered(
    ({ node, atMs, message }) => node === 'n2' && atMs > restartedMs && message.kind === 'transfer',
  );
  cluster.expect(
    old.length > 0,
    'from round 2 to round 9, n1 has sent no transfer',
    undefined,
    'First make D1 and D3 pass.',
  );
  const answered = new Set(
    cluster.sent(({ message }) => message.kind === 'outdated').map(({ event }) => event),
  );
  const ignored = old.find(({ event }) => !answered.has(event));
  const held = cluster
    .outputs('holds')
    .findLast(({ node, event }) => node === 'n2' && event < (ignored?.event ?? 0));
  const before = old.findLast(({ event }) => event < (ignored?.event ?? 0));
  const earlier =
    before === undefined
      ? ''
      : `. It had answered the one before, ${before.event > (held?.event ?? 0) ? 'in the same' : 'in its last'} epoch (#${before.event})`;
  cluster.expect(
    ignored === undefined,
    `n2 was in epoch ${held?.data.epoch}, got a transfer of epoch ${ignored?.message.epoch}, and did not answer with outdated${earlier}`,
    ignored,
  );
}

/**
 * The first transfer of n1 arrives when n2 has added the first one of the next epoch. The invariants object to a receipt.
 * n1 gets no receipts by then, so a copy of its last transfer follows, which n2 must still know.
 */
async function meetAKnownNumber(subject: Subject<Aggregation>): Promise<void> {
  const byMs = cycles(6.5);
  const cluster = aggregators(subject, 2, {
    faults: [
      { kind: 'rule', atMs: 0, from: 'n1', message: 'transfer', nth: 1, verdict: 'delay', byMs },
      { kind: 'crash', atMs: cycles(1.6), node: 'n2', forMs: 100 },
      { kind: 'rule', atMs: byMs, from: 'n2', message: 'receipt', verdict: 'drop' },
    ],
  });
  await cluster.runFor(byMs + cycles(3));
}
