// Part D: a node joins an epoch, and crashes right after its first message in it.

import type { Subject } from '@netsplit/harness';
import type { Aggregation } from '../../contract.ts';
import { aggregators, type Aggregators, held } from '../aggregators.ts';
import { cycles } from '../sites.ts';

const EFFECTS: ReadonlySet<string> = new Set(['wrote', 'synced', 'sent', 'output']);

/** A run without that crash finds the message. An output before the sync does no harm, so no crash comes earlier. */
export async function crashAfterFirstReceipt(
  subject: Subject<Aggregation>,
  seed: number,
): Promise<void> {
  const begin = (): Aggregators =>
    aggregators(subject, 2, {
      seed,
      // The books would object first, and not name the message.
      invariants: [],
      faults: [
        { kind: 'crash', atMs: 200, node: 'n2', forMs: 100 },
        { kind: 'rule', atMs: 0, from: 'n1', message: 'transfer', verdict: 'drop' },
      ],
    });
  const calm = begin();
  await calm.runFor(cycles(3));
  const epoch = held(calm, 'n2')?.epoch ?? 0;
  const isOfEpoch: Parameters<Aggregators['sent']>[0] = ({ node, message }) =>
    node === 'n1' && message.epoch === epoch;
  const first = calm.need(
    calm.sent(isOfEpoch)[0],
    `n2 began epoch ${epoch}, and n1 has sent no message in it`,
  );
  const effects = calm.acts.filter(({ kind, event }) => event === first.event && EFFECTS.has(kind));
  const cluster = begin();
  await cluster.runFor(Math.max(0, first.atMs - 1));
  cluster.crash('n1', { afterEffects: effects.indexOf(first) + 1, ignoreTimers: true });
  await cluster.runFor(2);
  const [sent] = cluster.sent(isOfEpoch);
  if (sent === undefined || cluster.isUp('n1')) return;
  cluster.restart('n1');
  await cluster.runFor(1);
  const next = held(cluster, 'n1')?.epoch ?? 0;
  cluster.expect(
    next > epoch,
    `n1 sent a ${sent.message.kind} of epoch ${epoch} at #${sent.event}, and crashed. It came back in epoch ${next}, so no new epoch replaces the mass that it lost`,
    cluster.outputs('holds').findLast(({ node }) => node === 'n1'),
    'A crash may strike between any two calls of a handler. When you join an epoch, write and sync it before you send a message in it.',
  );
}
