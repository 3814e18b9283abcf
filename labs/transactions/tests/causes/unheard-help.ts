// Part B. A participant in doubt keeps sending to one that knows the outcome. Either no reply comes, or the reply changes nothing.

import type { Act } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { type Run, WITHIN_MS } from '../run.ts';
import { mentions } from './mentions.ts';

interface UnheardHelp {
  readonly sentence: string;
  readonly at: Act<Transactions>;
  readonly advice: string;
}

export function unheardHelp(
  cluster: Run,
  asker: string,
  helper: string,
  transaction: string,
): UnheardHelp | undefined {
  const sinceMs = cluster.nowMs - WITHIN_MS / 2;
  const last = (from: string, to: string) =>
    cluster
      .delivered((act) => act.from === from && act.node === to && act.atMs > sinceMs)
      .findLast(({ message }) => mentions(message, transaction));
  const question = last(asker, helper);
  if (question === undefined) return undefined;
  const reply = last(helper, asker);
  if (reply !== undefined)
    return {
      sentence: `${asker} still gets messages about ${transaction} from ${helper}, last in #${reply.event}, and stays in doubt`,
      at: reply,
      advice: `If this message tells the outcome, ${asker} has to record it and output 'decided': another participant may tell a commit or an abort, like the coordinator. Otherwise look at #${reply.sentBy}: ${helper} has to tell the outcome there.`,
    };
  const hasRestarted = cluster.acts.some(({ kind, node }) => kind === 'crashed' && node === helper);
  return {
    sentence: `${helper} got a message about ${transaction} from ${asker} in #${question.event}, and has sent it nothing about ${transaction} in the last ${WITHIN_MS / 2} ms`,
    at: question,
    advice: `A participant that knows the outcome tells it on every question, because an earlier reply may be lost.${hasRestarted ? ` ${helper} has restarted, so it needs that outcome from its journal.` : ''}`,
  };
}
