// Part G. A scene of G2. One message or entry of a transaction is lost, and no shard moves.

import type { Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { groups, transact } from '../../scenarios/clusters.ts';
import { afterEachSend, answered } from '../run.ts';
import { answeredIn } from '../stalls.ts';
import { store } from './groups.ts';

const LOSS_MS = 100;

interface Loss {
  readonly steps: string;
  readonly from: string;
  readonly to: string;
}

/** Either group may coordinate. A lost message goes to the group whose key is only read. */
const LOSSES: readonly Loss[] = [
  { steps: 'append x, read y', from: 's1', to: 's2' },
  { steps: 'read x, append y', from: 's2', to: 's1' },
  { steps: 'read x, read y', from: 's1', to: 's2' },
  { steps: 'read x, read y', from: 's2', to: 's1' },
  { steps: 'append x, append y', from: 's1', to: 'l1' },
  { steps: 'append x, append y', from: 's2', to: 'l1' },
];

function adviceOn({ to }: Loss): string {
  return to === 'l1'
    ? 'An append may be lost. Acknowledge a decision only when it has come out of the log, so that the sender repeats it until then. An acknowledgement counts only for the keys that it is about: keep repeating the decision for all others.'
    : 'Repeat a decision until each group has acknowledged it. A group whose keys were only read needs it too, because it holds their locks.';
}

export async function losesADecision(subject: Subject<Transactions>): Promise<void> {
  const begin = () => store(subject, { nodes: groups(1), network: { delayMs: 5 } });
  for (const loss of LOSSES) {
    const { steps, from, to } = loss;
    const calm = begin();
    await answered(calm, calm.request('c1', transact(steps)));
    await calm.runFor(20);
    for (const atMs of afterEachSend(calm, [from], 8).slice(-5)) {
      const cluster = begin();
      cluster.inject({ kind: 'cut', atMs, links: [[from, to]], forMs: LOSS_MS });
      await answered(cluster, cluster.request('c1', transact(steps)));
      await answeredIn(
        cluster,
        cluster.request('c2', transact('append x, append y')),
        `r1 (${steps}) has its answer, and may still hold a lock. The messages from ${from} to ${to} were lost for ${LOSS_MS} ms`,
        adviceOn(loss),
      );
    }
  }
}
