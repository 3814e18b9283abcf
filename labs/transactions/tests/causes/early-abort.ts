// Part A. The coordinator aborts because a participant gave up too soon, or asked the others too soon.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR, PATIENCE_MS } from '../../given.ts';

export const earlyAbort: Explainer<Transactions> = (cluster, { sentence }) => {
  const [abort] = cluster.outputs('decided');
  if (!sentence.includes("with 'aborted', although") || abort === undefined) return undefined;
  const { node, event, atMs } = abort;
  const [question] = cluster.delivered((act) => act.event === event && act.from !== COORDINATOR);
  const yes = cluster.outputs('prepared').find((act) => act.node === question?.from);
  if (question !== undefined && yes !== undefined && atMs - yes.atMs < PATIENCE_MS) {
    return {
      sentence: `${node} aborted in #${event} on a message of ${question.from}, which had been in doubt for only ${Math.round(atMs - yes.atMs)} ms`,
      advice:
        'A question makes a participant abort if it has not voted yet. So ask only the coordinator at first, and the other participants after PATIENCE_MS in doubt.',
    };
  }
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
