// Explains a failure of part C by a write that was done twice, answered too early, or lost with a server.

import type { Violation } from '@netsplit/harness';
import type { Service } from '../service-types.ts';
import { told } from '../told.ts';
import type { Finding } from './explained.ts';
import { lineUpsOf, placeWithoutState } from './line-up.ts';
import { Traffic } from './traffic.ts';

/** Finds an answer that has an appended letter more often than all writes together. */
export function repeatedAppend(cluster: Service, { kind }: Violation): Finding | undefined {
  if (kind !== 'expectation') return undefined;
  const written = cluster.operations
    .map(({ request }) => (request.kind === 'get' ? '' : request.value))
    .join('');
  for (const { event, response } of cluster.responses()) {
    const { result } = response;
    if (result.split('').some((letter) => !written.includes(letter))) return undefined;
    const write = cluster.operations.find(
      ({ request }) =>
        request.kind === 'append' &&
        request.value.length === 1 &&
        result.split(request.value).length > written.split(request.value).length,
    );
    if (write === undefined) continue;
    return {
      sentence: `The answer '${result}' at #${event} shows that ${told(write.request)} took effect more than once`,
      advice:
        'A client repeats a write with the same number. Each server remembers the last number and result of each client, gets them with a copy of the state, and performs only a write with a higher number. It also leaves out a write that its neighbour sends again.',
    };
  }
  return undefined;
}

/** Finds a write that another server answered, although the tail had heard from no server since the request. */
export function answerBeforeTheTail(cluster: Service, { kind }: Violation): Finding | undefined {
  if (kind !== 'expectation') return undefined;
  for (const asked of cluster.acts) {
    if (asked.kind !== 'requested' || asked.request.kind === 'get') continue;
    const [response] = cluster.responses(({ id }) => id === asked.id);
    const [answer] = cluster.delivered(({ event }) => event === response?.event);
    const chain = lineUpsOf(cluster).findLast(({ act }) => act.event < (answer?.sentBy ?? 0));
    const tail = chain?.servers.at(-1);
    if (!answer || !chain || !tail || answer.sentBy < asked.event) continue;
    // A former tail may answer until it has given the state to the new one.
    if (
      !chain.servers.slice(0, -1).includes(answer.from) ||
      placeWithoutState(cluster, tail, answer.sentBy)
    )
      continue;
    const heard = cluster.delivered(
      ({ node, from, sentBy, event }) =>
        node === tail && from.startsWith('s') && sentBy > asked.event && event < answer.sentBy,
    );
    if (heard.length > 0) continue;
    return {
      sentence: `${answer.from} answered ${told(asked.request)} at #${answer.sentBy}, before that write had reached the tail ${tail}`,
      advice: `A write is done only when the tail has it. Until then, no other server may answer it, also when it comes a second time. If the message of #${answer.sentBy} is about another command, ${asked.node} must not take it for this one.`,
    };
  }
  return undefined;
}

/** Finds a tail that missed a message of a server which then lost its place, if no command was answered since. */
export function lostWithTheMiddle(
  cluster: Service,
  { kind, sentence }: Violation,
): Finding | undefined {
  const [earlier, latest] = lineUpsOf(cluster).slice(-2);
  const [before, gone, tail] = earlier?.servers.slice(-3) ?? [];
  if (
    kind !== 'stalled' ||
    !latest ||
    !before ||
    !tail ||
    !/gets the messages of|still sends to/.test(sentence)
  )
    return undefined;
  if (latest.servers.at(-2) !== before || latest.servers.at(-1) !== tail) return undefined;
  const lost = cluster.acts.find(
    (act) => act.kind === 'dropped' && act.from === gone && act.node === tail,
  );
  const news = new Traffic(cluster)
    .arrivals(latest.act.node, before)
    .find(({ sentBy }) => sentBy >= latest.act.event);
  if (!lost || !news || cluster.responses(({ event }) => event > lost.event).length > 0)
    return undefined;
  const reply = new Traffic(cluster).arrivals(gone ?? '', before, lost.event - 1).at(-1);
  const confirmation = reply
    ? ` If the message of ${gone} at #${reply.event} took it out, ${gone} confirmed it too early.`
    : '';
  return {
    sentence: `A message from ${gone} to ${tail} was lost at #${lost.event}, and ${gone} is gone. ${before} heard of chain ${latest.number} at #${news.event}`,
    advice: `Now ${before} has to send ${tail} that write, as a message of the new chain. Check that its list Sent still has the write after #${news.event}: it stays there until the tail has it, also when the chain changes. The new neighbour gets the whole list, not only its first or last write.${confirmation}`,
  };
}
