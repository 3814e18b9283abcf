// Part B. A participant stays in doubt, although another one could end that.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { participantsOf } from '../../given.ts';
import { owedDecisions } from '../owed-decisions.ts';
import { unheardHelp } from './unheard-help.ts';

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
  const hasSent = (from: string, to: string, since = 0) =>
    cluster.sent((act) => act.node === from && act.to === to && act.event >= since).length > 0;
  if (!hasSent(owed.node, helper)) {
    return {
      sentence: `${state}, but ${owed.node} never sent it a message`,
      at: owed.since,
      advice: 'After PATIENCE_MS in doubt, a participant keeps asking all other participants.',
    };
  }
  // Before its decision, the helper may have sent questions of its own.
  const decidedAt = cluster.outputs('decided').find(({ node }) => node === helper)?.event ?? 0;
  const question = cluster
    .delivered(
      ({ from, node, event }) => from === owed.node && node === helper && event >= decidedAt,
    )
    .at(-1);
  if (question === undefined) return undefined;
  if (hasSent(helper, owed.node, decidedAt)) {
    if (!has(helper, 'decided')) return undefined;
    const help = unheardHelp(cluster, owed.node, helper, owed.transaction);
    return help && { ...help, sentence: `${state}. ${help.sentence}` };
  }
  return {
    sentence: `${state}. It got a message from ${owed.node} in #${question.event}, and never replied`,
    at: question,
    advice:
      'A participant tells an asker its outcome, whether that is a commit or an abort. One that has not voted aborts first, even without work. The asker keeps asking until it knows.',
  };
};
