// Part A. A participant that has aborted counts as a yes. Advice on the output 'prepared' would mislead.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';

export const yesAfterAnAbort: Explainer<Transactions> = (cluster, { sentence }) => {
  const [, transaction, voter] =
    /^\w+ committed (\w+), but (p\d) had aborted it/.exec(sentence) ?? [];
  const [abort, yes] = (['decided', 'prepared'] as const).map((kind) =>
    cluster
      .outputs(kind)
      .find(({ node, data }) => node === voter && data?.transaction === transaction),
  );
  if (abort === undefined || yes === undefined || yes.event < abort.event) return undefined;
  const between = cluster.acts.filter(
    ({ node, event }) => node === voter && event >= abort.event && event < yes.event,
  );
  // After a crash, the journal is the suspect, and the rule itself names that crash.
  if (between.some(({ kind }) => kind === 'crashed')) return undefined;
  const work = between.find(
    (act) =>
      act.kind === 'requested' &&
      act.request.kind === 'work' &&
      act.request.transaction === transaction,
  );
  const isFromJournal = between.some(({ kind }) => kind === 'started');
  return {
    sentence: `${work === undefined ? '' : `Its work came in #${work.event}. `}${voter} then voted yes in #${yes.event}`,
    at: yes,
    advice: `A participant that has aborted keeps to that, and votes no on every later request for its vote. Work that comes after the abort changes nothing.${isFromJournal ? ` If you have that check: ${voter} found the abort in its journal, and onStart has to bring that record back into the fields too.` : ''}`,
  };
};

export const changedNo: Explainer<Transactions> = (cluster, { sentence }) => {
  const [, transaction, voter] =
    /^\w+ committed (\w+) after a message of (\w+) in #\d+, but/.exec(sentence) ?? [];
  const abort = cluster
    .outputs('decided')
    .find(
      ({ node, data }) =>
        node === voter && data?.transaction === transaction && data?.outcome === 'aborted',
    );
  return (
    abort && {
      sentence: `${voter} had aborted ${transaction} in #${abort.event}`,
      advice:
        'A participant that has aborted votes no, also on each copy of the request for its vote. The coordinator counts only a yes.',
    }
  );
};
