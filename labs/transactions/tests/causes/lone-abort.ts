// Part B. With three phases, a participant aborts on a timer after its yes, and has asked or told no other one before.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR } from '../../given.ts';

export const loneAbort: Explainer<Transactions> = (cluster, { kind, sentence }) => {
  if (kind !== 'invariant' || !/ (committed|aborted) .*, but \w+ had /.test(sentence))
    return undefined;
  const abort = cluster.outputs('decided').find(({ data }) => data.outcome === 'aborted');
  if (abort === undefined) return undefined;
  const { node, event, data } = abort;
  const yes = cluster
    .outputs('prepared')
    .find((act) => act.node === node && act.data.transaction === data.transaction);
  const isOnATimer = cluster.acts.some((act) => act.kind === 'timer' && act.event === event);
  const toOthers = cluster.sent(
    (act) => act.node === node && act.to !== COORDINATOR && act.event < event,
  );
  if (yes === undefined || !isOnATimer || toOthers.length > 0) return undefined;
  // A participant that committed before it, and had sent it nothing, made the first mistake.
  const first = /, but (p\d+) had committed/.exec(sentence)?.[1];
  const told = cluster.sent((act) => act.node === first && act.to === node);
  if (first !== undefined && told.length === 0) return undefined;
  return {
    sentence: `${node} had voted yes in #${yes.event}, and aborted on a timer in #${event}, before any message to another participant`,
    advice: `Look at the timer of #${event}. If ${node} set it when the work came, the yes has to end it. After its yes, a participant decides only in a turn of its own as the new coordinator, and first brings the others to its state.`,
  };
};
