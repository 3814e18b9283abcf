// Part A. Explains an example in which the coordinator never gives up, or a participant never learns the outcome.

import type { Explainer, Finding } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR, PATIENCE_MS } from '../../given.ts';
import { whyUndecided } from './missing-decision.ts';
import { owedDecisions } from '../owed-decisions.ts';
import { allAnswered, type Run, WITHIN_MS } from '../run.ts';

type Found = Finding<Transactions> | undefined;

function recentActs({ acts, nowMs }: Run) {
  return acts.filter(({ atMs }) => atMs > nowMs - WITHIN_MS / 2);
}

function neverGivesUp(cluster: Run): Found {
  const recent = recentActs(cluster);
  const lost = recent.findLast((act) => act.kind === 'dropped' && act.from === COORDINATOR);
  const timer = recent.findLast(({ kind, node }) => kind === 'timer' && node === COORDINATOR);
  if (lost === undefined || timer === undefined) return undefined;
  return {
    sentence: `${lost.node} cannot be reached, and ${COORDINATOR} still sends to it at ${Math.round(lost.atMs)} ms. The answer was due by ${2 * PATIENCE_MS} ms`,
    at: timer,
    advice:
      "Set the deadline once, when the request comes. A retry or a question must not move it: setTimer replaces a timer of the same name. At the deadline, answer 'aborted' without waiting for the silent participant.",
  };
}

function asksInVain(cluster: Run): Found {
  const [owed] = owedDecisions(cluster);
  if (owed?.hasVoted !== true) return undefined;
  const { node, transaction } = owed;
  const messages = recentActs(cluster).filter((act) => act.kind === 'delivered');
  const question = messages.findLast((act) => act.from === node && act.node === COORDINATOR);
  const reply = messages.findLast((act) => act.from === COORDINATOR && act.node === node);
  if (reply !== undefined) {
    return {
      sentence: `${node} still gets messages from ${COORDINATOR}, last in #${reply.event}, and stays in doubt about ${transaction}`,
      at: reply,
      advice: `If this message tells the outcome, the participant has to record it and output 'decided'. Otherwise look at #${reply.sentBy}: the coordinator has to tell the outcome there.`,
    };
  }
  if (question === undefined) return asksOnlyOthers(cluster, node, transaction);
  return {
    sentence: `${node} is in doubt about ${transaction} and keeps asking. ${COORDINATOR} got its message in #${question.event}, and sends it nothing`,
    at: question,
    advice:
      'The coordinator replies to each question with the decision from its journal, also after a restart. Without a record and without an open voting, it records an abort and tells that.',
  };
}

function asksOnlyOthers(cluster: Run, node: string, transaction: string): Found {
  const sent = recentActs(cluster).filter((act) => act.kind === 'sent');
  const own = sent.filter((act) => act.node === node);
  const at = own.at(-1);
  if (at === undefined || own.some(({ to }) => to === COORDINATOR)) return undefined;
  return {
    sentence: `${node} is in doubt about ${transaction}. It still sends to other participants in #${at.event}, but has sent ${COORDINATOR} nothing in the last ${WITHIN_MS / 2} ms`,
    at,
    advice:
      'If all participants are in doubt, only the coordinator can tell the outcome, and it may come back at any time. Keep asking it too.',
  };
}

export const stalledCommit: Explainer<Transactions> = (cluster, violation, { id }) => {
  if (!id.startsWith('A') || violation.kind !== 'stalled' || violation.advice !== undefined)
    return undefined;
  if (!allAnswered(cluster)) return neverGivesUp(cluster);
  const cause = whyUndecided(cluster);
  if (cause?.advice === undefined) return asksInVain(cluster);
  const at = cluster.acts.find((act) => act === cause.at);
  return { sentence: cause.sentence, at, advice: cause.advice };
};
