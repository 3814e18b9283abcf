// Part G. A server answers a transaction that cannot have come out of its log.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { MASTER } from '../../given.ts';

export const unloggedAnswer: Explainer<Transactions> = (cluster, { kind, event }) => {
  const [answer] = cluster.responses((act) => act.event === event);
  const [reply] = cluster.delivered((act) => act.event === event);
  const asked = cluster.acts.find((act) => act.kind === 'requested' && act.id === answer?.id);
  if (kind !== 'invariant' || answer?.response.kind !== 'committed' || !reply || !asked)
    return undefined;
  const heard = cluster.delivered(
    (act) => act.node === reply.from && act.event > asked.event && act.event <= reply.sentBy,
  );
  const isAtOnce = heard.some((act) => act.event === reply.sentBy && act.from === asked.node);
  // Messages about earlier transactions may still be under way.
  const hasNews = heard.some(
    ({ from, sentBy }) =>
      from !== asked.node && from !== MASTER && cluster.happenedBefore(asked.event, sentBy),
  );
  if (!isAtOnce || hasNews) return undefined;
  return {
    sentence: `${reply.from} answered in #${reply.sentBy}, and had heard neither its log nor another server speak of ${answer.id}`,
    advice:
      'A server may be behind its log. Append every new transaction, also a single read, and answer it from onEntry.',
  };
};
