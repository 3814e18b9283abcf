// Part B. A participant stays in doubt, although another one could end that.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { participantsOf } from '../../given.ts';
import { owedDecisions } from '../owed-decisions.ts';

/** B1 has one transaction, and no fault between participants. */
export const missingHelp: Explainer<Transactions> = (cluster, violation, { id }) => {
  if (id !== 'B1' || violation.kind !== 'stalled' || violation.advice !== undefined)
    return undefined;
  const has = (node: string, kind: 'prepared' | 'decided') =>
    cluster.outputs(kind).some((act) => act.node === node);
  const owed = owedDecisions(cluster).find(
    ({ node, hasVoted }) => hasVoted && violation.sentence.includes(`${node} learns`),
  );
  const helper = participantsOf(cluster.nodes).find(
    (node) => has(node, 'decided') || !has(node, 'prepared'),
  );
  if (owed === undefined || helper === undefined) return undefined;
  const state = `${helper} ${has(helper, 'decided') ? 'knows the outcome' : 'has not voted'}`;
  const hasSent = (from: string, to: string) =>
    cluster.sent((act) => act.node === from && act.to === to).length > 0;
  if (!hasSent(owed.node, helper)) {
    return {
      sentence: `${state}, but ${owed.node} never sent it a message`,
      at: owed.since,
      advice: 'After PATIENCE_MS in doubt, a participant keeps asking all other participants.',
    };
  }
  const question = cluster
    .delivered(({ from, node }) => from === owed.node && node === helper)
    .at(-1);
  if (question === undefined || hasSent(helper, owed.node)) return undefined;
  return {
    sentence: `${state}. It got a message from ${owed.node} in #${question.event}, and never replied`,
    at: question,
    advice:
      'A participant tells an asker its outcome, whether that is a commit or an abort. One that has not voted aborts first, even without work. The asker keeps asking until it knows.',
  };
};
