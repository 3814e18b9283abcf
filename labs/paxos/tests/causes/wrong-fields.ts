// Part A: a node answers at the right moment, and puts a wrong field into its answer.

import type { Explainer } from '@netsplit/harness';
import type { Synod } from '../../contract.ts';
import { crashBetween } from './restarts.ts';

export const answersItsWish: Explainer<Synod> = (cluster, { kind, event }) => {
  const answers = cluster.responses();
  const wrong = answers.find((act) => act.event === event);
  if (kind !== 'invariant' || wrong === undefined) return undefined;
  const { value } = wrong.response;
  const asked = cluster.operations.findLast(
    ({ node, request }) => node === wrong.node && request.value === value,
  );
  const first = answers.find(({ node }) => node === wrong.node);
  const proposals = cluster.sent(
    ({ message }) => message.kind === 'Accept' && message.value === value,
  );
  if (asked === undefined || proposals.length > 0) return undefined;
  if (first === undefined || first.response.value === value) return undefined;
  return {
    sentence: `That is the value of ${asked.id === wrong.id ? 'the' : 'another'} request, and ${first.node} had answered '${first.response.value}' at #${first.event}`,
    at: wrong,
    advice:
      'A chosen value stays. Answer each later request with it, whichever value that request brings.',
  };
};

export const answersAnotherValue: Explainer<Synod> = (cluster, { kind, event }) => {
  const at = cluster.responses().find((act) => act.event === event);
  const [last] = cluster.delivered((act) => act.event === event);
  if (kind !== 'invariant' || at === undefined || last?.message.kind !== 'Accepted')
    return undefined;
  const { ballot, value } = last.message;
  if (value === at.response.value) return undefined;
  return {
    sentence: `${at.node} answered when Accepted for ballot ${ballot} arrived, and the value of that ballot is '${value}'`,
    at,
    advice:
      'Answer with the value that you sent in Accept for this ballot. Once Accept is sent, neither a further promise nor a new request may change it.',
  };
};

export const answersAnOldProposal: Explainer<Synod> = (cluster, { kind, event = 0 }) => {
  const at = cluster.responses().find((act) => act.event === event);
  if (kind !== 'invariant' || at === undefined) return undefined;
  const { node, response } = at;
  const crash = crashBetween(cluster, node, 0, event);
  if (crash === undefined || cluster.delivered((act) => act.event === event).length > 0)
    return undefined;
  const proposal = cluster
    .sent((act) => act.node === node && act.event <= crash.event)
    .findLast(({ message }) => message.kind === 'Accept' && message.value === response.value);
  if (proposal === undefined) return undefined;
  return {
    sentence: `${node} proposed that value at #${proposal.event}, and crashed at #${crash.event}. It answered at #${event}, when no message arrived`,
    at,
    advice:
      'A value that you have proposed need not be chosen. Save it as chosen only after a majority has sent Accepted for one ballot. Otherwise begin a higher ballot after a restart.',
  };
};

export const refusalHidesPromise: Explainer<Synod> = (cluster, { kind }) => {
  if (kind !== 'stalled') return undefined;
  const promises = new Map<string, number>();
  for (const act of cluster.acts) {
    if (act.kind === 'crashed') promises.delete(act.node);
    if (act.kind !== 'sent') continue;
    const { node, message, event } = act;
    if (message.kind === 'Promised') promises.set(node, message.ballot);
    const promised = promises.get(node) ?? 0;
    if (message.kind === 'Refused' && message.promised < promised) {
      return {
        sentence: `${node} had promised ballot ${promised}, and its refusal at #${event} names ${message.promised} as its promise`,
        at: act,
        advice:
          'In Refused, the field promised is the highest ballot that the acceptor has promised. The proposer needs it to get above that ballot.',
      };
    }
  }
  return undefined;
};
