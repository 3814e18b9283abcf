// Explains a failure of part D by the servers that a client has heard, without looking inside the messages.

import type { Violation } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Finding } from './explained.ts';
import type { Service } from '../service-types.ts';
import { told } from '../told.ts';
import { Traffic } from './traffic.ts';

const COUNT =
  'Go on when more than half of all servers have answered this very question. Keep their names, forget them at each new question, and let each answer repeat the number of its question.';

/** Much longer than a client may wait between two tries. */
const LONG_MS = 2000;

/** Finds the first command that was answered before a majority could have answered each of its questions. */
export function tooFewServers(cluster: Service, { kind }: Violation): Finding | undefined {
  if (kind !== 'expectation') return undefined;
  const servers = cluster.nodesOf('server-with-register').length;
  for (const answer of cluster.responses()) {
    const asked = cluster.acts.find((act) => act.kind === 'requested' && act.id === answer.id);
    if (asked?.kind !== 'requested') continue;
    const { node, event } = answer;
    const [reply] = repliesTo(cluster, node, asked.event, event);
    const heard = (after: number): readonly NodeId[] => [
      ...new Set(repliesTo(cluster, node, after, event).map(({ from }) => from)),
    ];
    const [first, second] = [heard(asked.event), heard(reply?.event ?? event)];
    const answered = `${node} answered ${told(asked.request)} at #${event}`;
    if (2 * first.length <= servers) {
      const sentence = `${answered}, when ${first.length} of ${servers} servers had replied`;
      return { sentence, at: answer, advice: COUNT };
    }
    // A read may leave out its second question, if all answers to the first are the same.
    const asksAgain = cluster.sent(
      (act) => act.node === node && act.event >= (reply?.event ?? event) && act.event < event,
    );
    if (2 * second.length > servers || asked.request.kind === 'get') continue;
    return {
      sentence: `${answered}, when ${second.length} of ${servers} servers had replied to a second question`,
      at: answer,
      advice:
        asksAgain.length > 0
          ? COUNT
          : 'A write has two questions. First ask a majority for the highest number. Then ask all servers to keep the value with a higher one, and answer when a majority has confirmed.',
    };
  }
  return undefined;
}

/** Explains a read that misses a value which an earlier read has answered. */
export function missedRead(cluster: Service, { kind, event }: Violation): Finding | undefined {
  const [earlier, last] = cluster.responses().slice(-2);
  const asked = cluster.acts.find((act) => act.kind === 'requested' && act.id === earlier?.id);
  if (kind !== 'expectation' || earlier === undefined || last?.event !== event) return undefined;
  if (asked?.kind !== 'requested' || asked.request.kind !== 'get') return undefined;
  const { node } = earlier;
  const [reply] = repliesTo(cluster, node, asked.event, earlier.event);
  const second = repliesTo(cluster, node, reply?.event ?? earlier.event, earlier.event);
  const confirmed = new Set(second.map(({ from }) => from)).size;
  const servers = cluster.nodesOf('server-with-register').length;
  const sentence = `${node} answered at #${earlier.event}, when ${confirmed} of ${servers} servers had replied to a second question`;
  if (2 * confirmed > servers) {
    return {
      sentence,
      advice:
        'The first reader has asked a majority twice. Check that it writes the value back with its own number, that a server keeps the later value, and that the next reader takes the highest number among its answers.',
    };
  }
  return {
    sentence,
    at: earlier,
    advice:
      'A writer may have reached few servers so far. A reader has to bring the value to a majority of all servers before it answers. It may leave that out only if a majority of all servers has answered with the same number and the same writer.',
  };
}

/** Explains a command without an answer by the last message of its client to each server. */
export function stuckRound(cluster: Service, violation: Violation): Finding | undefined {
  if (violation.kind !== 'stalled') return undefined;
  const [named = ''] = violation.goal.split(' ');
  // A property waits for every client.
  const client = cluster.nodes.includes(named)
    ? named
    : (cluster.operations.find(({ answered }) => !answered)?.node ?? '');
  const asked = cluster.operations.find(({ node, answered }) => node === client && !answered);
  const servers = cluster.nodesOf('server-with-register');
  const traffic = new Traffic(cluster);
  const questions = servers
    .flatMap((server) => traffic.lastSent(client, server) ?? [])
    .filter(({ atMs }) => atMs >= (asked?.invokedAtMs ?? Infinity));
  const [last] = questions.toSorted((one, other) => other.event - one.event);
  if (last === undefined) return undefined;
  const triedMs = Math.round(last.atMs - (asked?.invokedAtMs ?? last.atMs));
  const restedMs = Math.round(cluster.nowMs - last.atMs);
  if (triedMs > LONG_MS && restedMs > LONG_MS) {
    return {
      sentence: `${client} tried for ${triedMs} ms, and has sent nothing in the ${restedMs} ms since #${last.event}`,
      at: last,
      advice:
        'A client repeats each question until a majority has answered, however long that takes. If it backs off, it stops at about half a second.',
    };
  }
  const silent = servers.flatMap((server) => {
    const unanswered = traffic.arrivals(client, server, traffic.lastSent(server, client)?.event);
    return unanswered.filter(({ atMs }) => atMs < cluster.nowMs - PATIENCE_MS).slice(0, 1);
  });
  const [ignored] = silent;
  if (ignored !== undefined) {
    return {
      sentence: `${ignored.node} got a message from ${client} at #${ignored.event}, and has not replied since`,
      at: ignored,
      advice:
        'A server answers every question, also a repeated one, and also if it keeps its own value because that is the later one.',
    };
  }
  if (traffic.isRecent(last)) {
    const answered = questions.filter(
      (question) =>
        !traffic.isRecent(question) &&
        repliesTo(cluster, client, question.event, Infinity).some(
          ({ from }) => from === question.to,
        ),
    );
    if (2 * answered.length <= servers.length) return undefined;
    return {
      sentence: `${answered.length} of ${servers.length} servers replied to the last message that ${client} sent them. That is a majority, and ${client} now asks only ${questions
        .filter((question) => traffic.isRecent(question))
        .map(({ to }) => to)
        .join(' and ')}`,
      advice:
        'A client must not depend on a minority. If it counts a server for the second question without asking it, that server must hold this very number and writer, and the client has to check at once whether it has a majority. Otherwise ask each server that has not answered the present question.',
    };
  }
  const replied = questions.filter(({ to, event }) =>
    repliesTo(cluster, client, event, Infinity).some(({ from }) => from === to),
  );
  if (2 * replied.length <= servers.length) {
    return {
      sentence: `${replied.length} of ${servers.length} servers replied to the last message that ${client} sent them, and it has sent nothing since #${last.event}`,
      at: last,
      advice:
        'Send each question to all servers. Messages may be lost, so set a timer, and repeat the question until a majority has answered: the second question as well as the first.',
    };
  }
  const reply = cluster.delivered(({ node }) => node === client).at(-1);
  return {
    sentence: `${replied.length} of ${servers.length} servers replied to the last message that ${client} sent them. That is a majority, and ${client} has not gone on (#${reply?.event})`,
    at: reply,
    advice:
      'Follow the last reply through RegisterClient.onMessage. It has to count for the present question. A majority is more than half of the servers: this.peers has the other clients, too. A majority for the first question begins the second, with no replies counted yet. A majority for the second answers the request and begins the next one.',
  };
}

/** Finds a client that has answered a command, and asks no server about the next one. */
export function unaskedServers(cluster: Service, { kind }: Violation): Finding | undefined {
  const open = cluster.operations.find(({ answered }) => !answered);
  const asked = cluster.acts.find((act) => act.kind === 'requested' && act.id === open?.id);
  if (kind !== 'stalled' || asked === undefined) return undefined;
  const answer = cluster.responses(({ node }) => node === asked.node).at(-1);
  const sent = cluster.sent(({ node, event }) => node === asked.node && event >= asked.event);
  if (answer === undefined || answer.event > asked.event || sent.length > 0) return undefined;
  return {
    sentence: `${asked.node} answered its last command at #${answer.event}. It got the next one at #${asked.event}, and has sent nothing since`,
    at: asked,
    advice:
      'Look for a field that is left over from the last command. A client takes a finished command out of its queue, and forgets which servers have answered whenever it begins a question.',
  };
}

/** A server that replies at all has done so after this time. */
const PATIENCE_MS = 500;

/** The messages that reached a client up to `until` from servers that had got what it sent from `since` on. */
function repliesTo(cluster: Service, client: NodeId, since: number, until: number) {
  const questions = cluster.delivered(({ from, sentBy }) => from === client && sentBy >= since);
  return cluster.delivered(
    ({ node, from, event, sentBy }) =>
      node === client &&
      event <= until &&
      questions.some((question) => question.node === from && question.event <= sentBy),
  );
}
