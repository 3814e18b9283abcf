// Finds a reply that has outlived a restart of its receiver, which has sent the peer nothing but replies since.

import type { Explainer } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { shownBy } from '../replicas.ts';
import { elementsOf } from '../rules.ts';

export const lateReply: Explainer<Crdts> = (cluster, { kind }) => {
  const restart = cluster.acts.findLast((act) => act.kind === 'started' && act.incarnation > 0);
  if (kind !== 'expectation' || restart === undefined) return undefined;
  const { node, event } = restart;
  const arrivals = new Map(cluster.delivered(() => true).map((act) => [act.event, act]));
  const reply = [...arrivals.values()].findLast((act) => {
    const cause = arrivals.get(act.sentBy);
    return act.node === node && act.event > event && cause?.from === node && cause.sentBy < event;
  });
  if (reply === undefined) return undefined;
  const peer = reply.from;
  const theirs = elementsOf(shownBy(cluster, peer)?.data.value);
  const isAhead = elementsOf(shownBy(cluster, node)?.data.value).some(
    (one) => !theirs.includes(one),
  );
  const sent = cluster.sent(
    (act) => act.node === node && act.to === peer && act.event > reply.event,
  );
  const hasTimer = cluster.acts.some(
    (act) => act.kind === 'timer' && act.node === node && act.event > reply.event,
  );
  if (!isAhead || !hasTimer || sent.some((act) => arrivals.get(act.event)?.from !== peer))
    return undefined;
  return {
    sentence: `In #${reply.event}, ${node} got a reply of ${peer} to a message from before its restart in #${event}. Since then, it has sent ${peer} at most replies`,
    advice:
      'An old acknowledgement must not stand for a new delta. Record the number that it carries, and save your own number after every delta, also a received one or a remove: the context does not count removes. If you number the starts instead, save a new number at every start, and ignore acknowledgements with another one. Repeat every message until it is acknowledged, also one with the whole state.',
  };
};
