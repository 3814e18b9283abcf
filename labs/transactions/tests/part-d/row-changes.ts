// Part D. The calls to the stores are given, so a test can stop a client at a chosen write.

import type { Act, Subject } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { ORACLE } from '../../given.ts';
import { PERCOLATOR, transact } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { type Asked, type Run, WITHIN_MS } from '../run.ts';

/** Runs until a new act passes `isLast`, or until `asked` is answered. */
export async function untilAct(
  cluster: Run,
  asked: Asked,
  what: string,
  isLast: (act: Act<Transactions>) => boolean,
): Promise<void> {
  let seen = cluster.acts.length;
  await cluster.runUntil(
    () => {
      const fresh = cluster.acts.slice(seen);
      seen = cluster.acts.length;
      return fresh.some(isLast) || asked.answered;
    },
    { withinMs: WITHIN_MS, what: `${asked.node} ${what}, or answers ${asked.id}` },
  );
}

/** The client appends to the keys. Returns as soon as each of their rows has changed. */
export async function untilLocked(
  cluster: Run,
  client: string,
  keys: readonly string[],
): Promise<Asked> {
  const asked = cluster.request(client, transact(keys.map((key) => `append ${key}`).join(', ')));
  const unchanged = new Set(keys);
  await untilAct(
    cluster,
    asked,
    `locks ${keys.join(' and ')}`,
    (act) => act.kind === 'wrote' && unchanged.delete(act.key) && unchanged.size === 0,
  );
  return asked;
}

export function scene(subject: Subject<Transactions>, advice: string): Run {
  const invariants = [isolation('snapshot-isolation', advice)];
  return subject.cluster({ nodes: PERCOLATOR, invariants, network: { delayMs: 0.5 } });
}

export async function untilNextWrite(cluster: Run, asked: Asked): Promise<void> {
  await untilAct(
    cluster,
    asked,
    'changes a row',
    (act) => act.kind === 'wrote' && act.node !== ORACLE,
  );
}
