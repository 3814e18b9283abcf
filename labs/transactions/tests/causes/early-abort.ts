// Part A. The coordinator aborts because a participant gave up too soon.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { PATIENCE_MS } from '../../given.ts';

export const earlyAbort: Explainer<Transactions> = (cluster, { sentence }) => {
  const [abort] = cluster.outputs('decided');
  if (!sentence.includes("with 'aborted', although") || abort === undefined) return undefined;
  const { node, event, atMs } = abort;
  const own = cluster.acts.filter((act) => act.node === node && act.event <= event);
  const work = own.find(({ kind }) => kind === 'requested');
  const onTimer = own.some((act) => act.kind === 'timer' && act.event === event);
  if (work === undefined || !onTimer || own.some(({ kind }) => kind === 'delivered'))
    return undefined;
  const waitedMs = Math.round(atMs - work.atMs);
  if (waitedMs >= PATIENCE_MS) return undefined;
  return {
    sentence: `${node} gave up on a timer in #${event}, only ${waitedMs} ms after its work`,
    advice: 'A participant waits at least PATIENCE_MS for the request to vote.',
  };
};
