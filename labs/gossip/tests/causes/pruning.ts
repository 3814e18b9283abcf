// Part C: finds a link that was pruned at one end only, or for a message without texts. For the load of C8.

import type { DeliveredAct, Explainer } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import type { Group } from '../broadcasts.ts';
import { textsIn } from './needless-messages.ts';

/** The first text took a link as a copy, in one direction. The first text of the load took that link again. */
export const unprunedLink: Explainer<TreeBroadcast> = (cluster, { kind }) => {
  const start = cluster.outputs('delivered').find(({ data }) => data.text === 'text 1');
  if (kind !== 'expectation' || start === undefined) return undefined;
  const copies = onlyCopies(cluster);
  // Any message on a link may be a graft that has put it back.
  const used = new Set<string>();
  for (const at of cluster.sent(({ event }) => event >= start.event)) {
    const link = `${at.node} ${at.to}`;
    const copy = copies.get(link);
    const isSuspect = !used.has(link) && textsIn(at.message).has('"text 1"');
    used.add(link).add(`${at.to} ${at.node}`);
    if (copy === undefined || !isSuspect) continue;
    const answers = cluster.sent(({ event, to }) => event === copy.event && to === at.node);
    return {
      sentence: `At #${copy.event} ${at.to} got a copy of "the first" from ${at.node}, and ${answers.length === 0 ? 'did not answer' : 'answered'}. ${at.node} still sent "text 1" along that link`,
      at,
      advice:
        'Prune a link at both ends. The node that gets a copy leaves the link out, and tells the sender. The node that is told leaves it out, too, and sends no batch along it. If both do that, look for a graft that was sent although no text was missing.',
    };
  }
  return undefined;
};

/** `sender receiver` → the copy of the first text, for links that carried this text only once. */
function onlyCopies(cluster: Group): ReadonlyMap<string, DeliveredAct<TreeBroadcast>> {
  const having = new Set(cluster.operations.slice(0, 1).map(({ node }) => node));
  const used = new Set<string>();
  const copies = new Map<string, DeliveredAct<TreeBroadcast>>();
  for (const act of cluster.delivered(({ message }) =>
    JSON.stringify(message).includes('"the first"'),
  )) {
    const [link, back] = [`${act.from} ${act.node}`, `${act.node} ${act.from}`];
    if (used.has(link)) for (const way of [link, back]) copies.delete(way);
    else if (having.has(act.node)) copies.set(link, act);
    used.add(link).add(back);
    having.add(act.node);
  }
  return copies;
}

/** A message differed from one with texts only by its empty list, and its receiver answered it. */
export const emptyBatch: Explainer<TreeBroadcast> = (cluster, { kind }) => {
  const [carrier] = cluster.sent(({ message }) => textsIn(message).size > 0);
  const fields = fieldsOf(carrier?.message);
  const list = [...fields].find(
    ([, value]) => Array.isArray(value) && textsIn(value).size > 0,
  )?.[0];
  if (kind !== 'expectation' || list === undefined) return undefined;
  const answered = new Set(cluster.sent().map(({ event, to }) => `${event} ${to}`));
  const [at] = cluster.delivered(({ event, from, message }) => {
    const own = fieldsOf(message);
    return (
      JSON.stringify(own.get(list)) === '[]' &&
      [...fields].every(([name, value]) => name === list || own.get(name) === value) &&
      answered.has(`${event} ${from}`)
    );
  });
  return (
    at && {
      sentence: `${at.from} sent ${at.node} a message with an empty list of texts, and ${at.node} answered it at #${at.event}`,
      at,
      advice:
        'Send no message without texts: it brings nothing new, so its receiver prunes the link. A batch is empty for a neighbour if all its texts came from there.',
    }
  );
};

function fieldsOf(message: unknown): ReadonlyMap<string, unknown> {
  return new Map(typeof message === 'object' && message !== null ? Object.entries(message) : []);
}
