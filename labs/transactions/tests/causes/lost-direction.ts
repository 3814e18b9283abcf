// Part E. A saga ends half done after a compensation and a restart. Either the journal or a late reply turned it forward.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR } from '../../given.ts';
import { mentions } from './mentions.ts';

function isSame(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

export const lostDirection: Explainer<Transactions> = (cluster, { kind, sentence }) => {
  if (kind !== 'stalled' && !sentence.includes("with 'committed'")) return undefined;
  const [undone] = cluster.outputs('compensated');
  if (undone === undefined || cluster.operations.length !== 1) return undefined;
  const { node: service, data } = undone;
  const done = cluster.outputs('performed').find(({ node }) => node === service);
  const [step, compensation] = [done, undone].map(
    (output) => cluster.delivered(({ event }) => event === output?.event)[0]?.message,
  );
  const own = cluster.acts.filter(
    ({ node, event }) => node === COORDINATOR && event > undone.event,
  );
  const restart = own.findLast((act) => act.kind === 'started');
  if (restart === undefined || step === undefined || compensation === undefined) return undefined;
  const sent = cluster.sent(
    ({ node, event, message }) =>
      node === COORDINATOR && event >= restart.event && mentions(message, data.saga),
  );
  const first = sent.find(({ to }) => to === service);
  if (first === undefined) return undefined;
  const restarted = `${service} had compensated its step in #${undone.event}. After the restart, ${COORDINATOR}`;
  if (isSame(first.message, step)) {
    return {
      sentence: `${restarted} asked ${service} for the step again in #${first.event}`,
      at: first,
      advice:
        'The restart lost the direction of the saga. Sync the turn to the journal before you send a compensation, also after a timeout. In onStart, go on in that direction.',
    };
  }
  const lastWrite = own.findLast((act) => act.kind === 'synced')?.event ?? 0;
  const [late] = cluster.delivered(
    ({ event, from, sentBy }) => event === lastWrite && from === service && sentBy < undone.event,
  );
  if (!isSame(first.message, compensation) || late === undefined) return undefined;
  if (late.event < first.event || sent.some(({ event }) => event > late.event)) return undefined;
  return {
    sentence: `${restarted} repeated the compensation in #${first.event}. In #${late.event} it got a reply that ${service} had sent before it compensated, changed its journal, and sent nothing later`,
    at: late,
    advice:
      'The journal kept the direction, so look at onMessage. A saga that has turned back never goes forward again: ignore a late reply to a step, and wait for the reply to the compensation.',
  };
};
