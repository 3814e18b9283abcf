// Part A. A participant owes a decision, and its last write has no output.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { mentions } from './mentions.ts';
import { owedDecisions } from '../owed-decisions.ts';
import { allAnswered } from '../run.ts';

export const silentRecord: Explainer<Transactions> = (cluster, { kind, sentence }) => {
  const [owed] = owedDecisions(cluster);
  if (kind !== 'stalled' || owed === undefined || !allAnswered(cluster)) return undefined;
  const { node, transaction, since, hasVoted } = owed;
  if (!sentence.includes(`${node} learns the outcome`)) return undefined;
  const later = cluster.acts.filter((act) => act.node === node && act.event > since.event);
  const write = later.findLast((act) => act.kind === 'wrote');
  const handler = later.filter(({ event }) => event === write?.event);
  const message = handler.find((act) => act.kind === 'delivered');
  if (message === undefined || !mentions(message.message, transaction)) return undefined;
  const rest = later.filter(({ event }) => event >= message.event);
  // A participant that still talks about the transaction may only have noted the message.
  if (rest.some((act) => act.kind === 'sent' && mentions(act.message, transaction)))
    return undefined;
  const kinds = handler.map((act) => act.kind);
  if (kinds.includes('output')) return undefined;
  const cause = `in #${message.event}, on a message about ${transaction}`;
  if (!hasVoted) {
    return {
      sentence: `${node} wrote to its disk ${cause}, and made no output`,
      at: message,
      advice:
        "If that record is an abort, output 'decided' with it, also if the participant has not voted. If it is a yes, output 'prepared' and vote.",
    };
  }
  const restart = rest.find((act) => act.kind === 'started');
  const isSynced = kinds.lastIndexOf('synced') > kinds.lastIndexOf('wrote');
  if (restart === undefined || !isSynced || !kinds.includes('crashed')) return undefined;
  return {
    sentence: `It had synced a later write ${cause}, and crashed before any output`,
    at: restart,
    advice:
      "If that record holds the outcome, onStart has to output 'decided' for it: for an abort as well as for a commit. A crash may fall between the sync and the output. If it does not, onStart has to ask for the outcome.",
  };
};
