// Part E. A restarted coordinator goes on from its journal, and passes over the step whose reply it never got. Advice on syncs would mislead.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR } from '../../given.ts';
import { mentions } from './mentions.ts';

export const skippedStep: Explainer<Transactions> = (cluster, { kind, sentence }) => {
  if (kind !== 'stalled' || !sentence.includes('every saga ends')) return undefined;
  const own = cluster.acts.filter(({ node }) => node === COORDINATOR);
  const crash = own.findLast((act) => act.kind === 'crashed');
  const step = cluster.outputs('performed').at(-1);
  if (crash === undefined || step === undefined || cluster.operations.length > 1) return undefined;
  const { node: service, data } = step;
  const isKnown = own.some(
    (act) =>
      (act.kind === 'delivered' && act.from === service && act.event < crash.event) ||
      (act.kind === 'sent' && act.to === service && act.event > crash.event),
  );
  const goesOn = own.find(
    (act) =>
      act.event > crash.event &&
      (act.kind === 'wrote' || (act.kind === 'sent' && mentions(act.message, data.saga))),
  );
  if (isKnown || goesOn === undefined) return undefined;
  return {
    sentence: `${service} performed its step of ${data.saga} in #${step.event}, and ${COORDINATOR} crashed in #${crash.event} without its reply. ${COORDINATOR} went on in #${goesOn.event}, and has sent ${service} nothing since`,
    at: goesOn.event > step.event ? goesOn : step,
    advice:
      'The last step that the coordinator asked for may be in effect, although the journal has no reply to it. After a restart, ask for that step again, or begin the compensations with it.',
  };
};
