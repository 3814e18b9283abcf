// Explains a server that lacks the state because nobody has sent it, or asked for it.

import type { Violation } from '@netsplit/harness';
import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';
import { holdsWords } from './holds.ts';
import { lineUpsOf, placeWithoutState } from './line-up.ts';
import { Traffic } from './traffic.ts';

/** Part B. Finds a backup that hears from its primary, and was sent none of the values from before its view. */
export function unsentValues(cluster: Service, { kind }: Violation): Finding | undefined {
  const views = lineUpsOf(cluster).filter(({ servers }) => servers.length === 2);
  const view = views.at(-1);
  const [primary, backup] = view?.servers ?? [];
  if (!view || !primary || !backup) return undefined;
  const writes = cluster.operations.filter(({ request }) => request.kind !== 'get');
  const values = [...new Map(writes.map((write) => [write.request.key, write])).values()]
    .filter(({ answeredAtMs = Infinity }) => answeredAtMs <= view.act.atMs)
    .map(({ request, response }) => ({ key: request.key, value: response?.result ?? '' }));
  const [copy] = cluster.outputs('copied').filter(({ data }) => data.view === view.number);
  const messages = cluster
    .sent(
      ({ node, to, event }) =>
        node.startsWith('s') && to === backup && event < (copy?.event ?? Infinity),
    )
    .map(({ message }) => message);
  // The value alone may be the last answer to a client.
  const isSent = values.some(({ key, value }) => holdsWords(messages, `${key} ${value}`));
  const [missing] = values;
  const [first] = new Traffic(cluster).arrivals(primary, backup, view.act.event);
  if (missing === undefined || isSent || first === undefined) return undefined;
  const sentence = `The messages to ${backup} do not show that ${missing.key} holds '${missing.value}'`;
  const [source] = cluster.delivered(({ event }) => event === copy?.event);
  if (kind === 'expectation' && copy !== undefined && source?.from === primary) {
    return {
      sentence: `${sentence}, and yet ${backup} said at #${copy.event} that it has the state`,
      advice: `Look at the store of ${primary} at #${first.sentBy}, and at the message that it makes from it. A primary keeps its store when a view begins, and sends all of it. [...store] lists a Map; Object.entries and JSON.stringify find nothing in one.`,
    };
  }
  if (kind !== 'stalled' || copy !== undefined || views.length < 2) return undefined;
  return {
    sentence: `${sentence}, which is part of the state`,
    advice: `Look at #${first.sentBy}, where ${primary} first sends to ${backup}. Does ${primary} still count the copy of its earlier backup? In each new view, a primary forgets that confirmation, and sends the whole state until the new backup confirms it.`,
  };
}

/** Finds a new server that hears from the one before it, and never gets the whole of a large state. */
export function unfinishedCopy(cluster: Service, { kind }: Violation): Finding | undefined {
  const [from, to] = lineUpsOf(cluster).at(-1)?.servers.slice(-2) ?? [];
  if (kind !== 'stalled' || from === undefined || to === undefined) return undefined;
  const place = placeWithoutState(cluster, to);
  if (place === undefined || new Traffic(cluster).arrivals(from, to, place.act.event).length === 0)
    return undefined;
  return {
    advice: `The copy to ${to} does not end. If the state travels in pieces, check that ${from} sends each piece again until ${to} has that very piece: the confirmation of one says nothing of the others. Cut the pieces once for each copy. Pieces that are cut after a write may differ in number and content.`,
  };
}

/** Part C. Finds a server that has returned to the chain, hears the master, and does not keep asking for the state. */
export function unaskedState(cluster: Service, { kind }: Violation): Finding | undefined {
  if (kind !== 'stalled') return undefined;
  const chains = lineUpsOf(cluster);
  for (const server of chains.at(-1)?.servers ?? []) {
    const place = placeWithoutState(cluster, server);
    const earlier = chains.find(({ servers }) => servers.includes(server));
    if (!place || !earlier || earlier.number >= place.number) continue;
    const traffic = new Traffic(cluster);
    const news = traffic
      .arrivals(place.act.node, server)
      .find(({ sentBy }) => sentBy >= place.act.event);
    const questions = cluster.sent(
      ({ node, to, event }) => node === server && to.startsWith('s') && event > (news?.event ?? 0),
    );
    if (news === undefined || traffic.isRecent(news) || questions.length > 0) continue;
    return {
      sentence: `${server} does not ask for the state: it has sent nothing to a server after it heard from ${news.from} at #${news.event}`,
      advice: `Check that ${server} takes its place in chain ${place.number} for a new one. It had a place in chain ${earlier.number}, and may never have heard that it lost it. Let the chain say since when each server has its place, and let a server ask for the state until it has it for that place.`,
    };
  }
  return undefined;
}

/** Part C. Finds a server that took the state from a server that did not have it yet. */
export function copyOfNoState(cluster: Service): Finding | undefined {
  for (const copy of cluster.outputs('joined')) {
    const [message] = cluster.delivered(({ event }) => event === copy.event);
    if (message === undefined) continue;
    const own = cluster
      .outputs('joined')
      .find(
        ({ node, event, data }) =>
          node === message.from && event > message.sentBy && data.chain <= copy.data.chain,
      );
    // After a restart that nobody has noticed, a server takes the state twice for one place.
    const hadIt = cluster
      .outputs('joined')
      .some(
        ({ node, event, data }) =>
          node === message.from && event <= message.sentBy && data.chain === own?.data.chain,
      );
    if (own === undefined || hadIt) continue;
    return {
      sentence: `${copy.node} took the state at #${copy.event} from ${message.from}, which had sent it at #${message.sentBy}, and got the state for its own place only at #${own.event}`,
      advice:
        'A server gives the state to the next one only when it has the state for its present place itself. Until then, it leaves the request unanswered.',
    };
  }
  return undefined;
}
