// Part D. A client drops a reply that it needs, or acts on one that is out of date.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { ORACLE, type RowReply, type TimestampReply } from '../../given.ts';
import { mentions } from './mentions.ts';

function callOf(message: unknown): string {
  return (message as RowReply<unknown> | TimestampReply).call;
}

export const stopsAtItsStart: Explainer<Transactions> = (cluster, violation, { id }) => {
  if (id !== 'D1' || violation.kind !== 'stalled') return undefined;
  const [at] = cluster.delivered(({ from }) => from === ORACLE);
  if (at === undefined || cluster.sent(({ to }) => to.startsWith('s')).length > 0) return undefined;
  return {
    sentence: `${at.node} got its start timestamp in #${at.event}, and has called no store`,
    at,
    advice:
      'onRequest keeps the transaction in a field, and onMessage finds it by reply.call. With the timestamp, go on to the next step: send read-row to storeOf(key).',
  };
};

/** D3 first runs without faults. If only its run with copies fails, a second reply that the client acts on is the suspect. */
export const actsOnACopy: Explainer<Transactions> = (cluster, _violation, { id }) => {
  if (id !== 'D3' || !cluster.spec.network?.duplicateProbability) return undefined;
  const replies = cluster.delivered(({ node }) => node.startsWith('c'));
  for (const at of replies) {
    const { node, event } = at;
    const call = callOf(at.message);
    const first = replies.find((one) => one.node === node && callOf(one.message) === call);
    const owner = cluster.operations.find((one) => mentions(call, one.id));
    if (first === undefined || first === at || owner === undefined) continue;
    const calls = cluster.sent(
      (one) => one.node === node && mentions(callOf(one.message), owner.id),
    );
    // One name may stand for several calls. Then each of them has a reply of its own.
    const same = calls.filter((one) => one.event < event && callOf(one.message) === call);
    if (new Set(same.map(({ message }) => JSON.stringify(message))).size > 1) continue;
    const isNew = (sent: (typeof calls)[number]) =>
      calls.find((one) => callOf(one.message) === callOf(sent.message)) === sent;
    const wentOn = (when: number) =>
      calls.some((one) => one.event === when && isNew(one)) ||
      cluster.responses((one) => one.event === when && one.id === owner.id).length > 0;
    if (!wentOn(first.event) || !wentOn(event)) continue;
    return {
      sentence: `Before that, ${node} went on twice with a reply to the call ${JSON.stringify(call)}: in #${first.event}, and again in #${event}`,
      at,
      advice:
        'The same transactions passed without lost and repeated messages. Give each step its own call, and ignore a reply unless its call is still open.',
    };
  }
  return undefined;
};
