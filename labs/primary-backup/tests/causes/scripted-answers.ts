// Explains the wrong view, the wrong answer or the wrong time of an answer in a scripted test.

import type { DeliveredAct, RespondedAct, Violation } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { perform } from '../../given.ts';
import type { Finding } from './explained.ts';
import { lineUpsOf } from './line-up.ts';
import type { Service } from '../service-types.ts';
import { told } from '../told.ts';

/** Finds a view whose primary has restarted, and got its part back without the data. */
export function restartedPrimary(cluster: Service, { kind }: Violation): Finding | undefined {
  const view = cluster.outputs('view').at(-1);
  if (kind !== 'expectation' || view === undefined) return undefined;
  const [first, restart] = cluster.acts.filter(
    (act) => act.kind === 'started' && act.node === view.data.primary && act.event < view.event,
  );
  if (first === undefined || restart === undefined) return undefined;
  return {
    sentence: `${restart.node} restarted at #${restart.event}, and is primary at #${view.event}`,
    at: view,
    advice:
      'A server that has restarted has its old name, and none of its data. Let it draw a number in onStart and send it with each ping. The view service takes a server with another number for a new, idle server, and never makes it primary.',
  };
}

/** Finds the first wrong answer of a run in which each command follows the answer to the one before, and nothing fails. */
export function firstWrongAnswer(cluster: Service, { kind }: Violation): Finding | undefined {
  if (kind !== 'expectation') return undefined;
  const store = new Map<string, string>();
  let before: RespondedAct<PrimaryBackup> | undefined;
  for (const { id, node, request, response } of cluster.operations) {
    const [answer] = cluster.responses((act) => act.id === id);
    if (answer === undefined) return undefined;
    const right = perform(store, request);
    if (response?.result !== right) {
      const sentence = `The first wrong answer is that to ${told(request)} at #${answer.event}: '${right}' is due`;
      if (right === '' && typeof response?.result !== 'string') {
        const advice =
          "Respond with { kind: 'done', result }, where the result is always a text. A key that was never written holds the empty text ''.";
        return { sentence, at: answer, advice };
      }
      if (!store.has(request.key) && [...store.values()].includes(response?.result ?? '')) {
        const advice = `Nobody has written ${request.key}, and that answer is the value of another key. A server keeps each key apart, and a client keeps no value or answer from one command to the next.`;
        return { sentence, at: answer, advice };
      }
      const doubled = doubledAppend(cluster, before, right, response?.result);
      if (doubled !== undefined)
        return { ...doubled, sentence: `${sentence}. ${doubled.sentence}`, at: answer };
      const missed = request.kind === 'get' ? missedWrite(cluster, before, answer) : undefined;
      if (missed !== undefined) return { ...missed, sentence: `${sentence}. ${missed.sentence}` };
      const isOld = before?.node === node && before.response.result === response?.result;
      return { sentence, at: answer, advice: adviceOn(cluster, request.kind === 'get', isOld) };
    }
    before = answer;
  }
  return undefined;
}

/** Finds an append that got the right answer, although the next answer shows its value once more. */
function doubledAppend(
  cluster: Service,
  before: RespondedAct<PrimaryBackup> | undefined,
  right: string,
  result: string | undefined,
): Finding | undefined {
  const { request } = cluster.operations.find(({ id }) => id === before?.id) ?? {};
  if (request?.kind !== 'append' || result !== right + request.value) return undefined;
  return {
    sentence: `${told(request)} took effect twice, and its answer at #${before?.event} shows it once`,
    advice:
      'Each call of perform changes the store. Call perform once for a command, and keep its result for the answer and for a retry.',
  };
}

/** Part D. Leads from a read that misses the write before it to the event in which a server should have kept that write. */
function missedWrite(
  cluster: Service,
  write: RespondedAct<PrimaryBackup> | undefined,
  read: RespondedAct<PrimaryBackup>,
): Finding | undefined {
  const writes = cluster.operations.filter(({ request }) => request.kind === 'put');
  const place = writes.findIndex(({ id }) => id === write?.id);
  const older = writes[place - 1]?.response?.result ?? '';
  if (write === undefined || place < 0 || read.response?.result !== older) return undefined;
  if (cluster.nodesOf('server-with-register').length !== 1) return undefined;
  const got = cluster
    .delivered(({ from, event }) => from === write.node && event < write.event)
    .at(-1);
  if (got === undefined) return undefined;
  const sentence = `The last message of the write before it reached ${got.node} at #${got.event}`;
  if (
    cluster
      .outputs('stored')
      .some(({ event, data }) => event === got.event && data.value === write.response.result)
  ) {
    return {
      sentence: `${sentence}, which said that it stored the value`,
      at: read,
      advice: `Check that #${got.event} changes a field of ${got.node}. If so, the read loses the value: the server has to reply with it, and the client has to write back and answer the value with the highest number.`,
    };
  }
  const check =
    place === 0
      ? 'Check that a server keeps the value under its key, and that the first write has a higher number than a key that was never written.'
      : 'The first write worked, so compare the numbers of the two writes. A write takes the highest number that it has heard, plus 1. A server stores and tells the number with the value.';
  return {
    sentence,
    at: got,
    advice: `${check} If #${got.event} does store the value, check that the read answers what the server replies.`,
  };
}

function adviceOn(cluster: Service, isRead: boolean, isOld: boolean): string {
  const isRegister = lineUpsOf(cluster).length === 0;
  if (isRegister && isRead) {
    return 'The writes before it were answered. Check that a write takes a higher number than it has heard of, that a server keeps the value with the higher number for each key, and that a read answers the value with the highest number.';
  }
  if (isRegister) return 'A write answers with the value that it has written.';
  const basic = isRead
    ? 'The server that answers a read has to have performed all earlier writes on its store.'
    : 'Answer a write with the result of perform, and perform it once.';
  if (!isOld) return basic;
  return `The command before it got the same answer. Give each command of a client the next number. A server takes only a number that it has seen for a copy, and a client takes only the answer with its present number. ${basic}`;
}

/** Part C. Follows an answer that came too early or too late back through the messages that caused it. */
export function wayOfTheAnswer(cluster: Service, violation: Violation): Finding | undefined {
  const [answer] = cluster.responses(({ event }) => event === violation.event);
  const asked = cluster.acts.find((act) => act.kind === 'requested' && act.id === answer?.id);
  const chain = lineUpsOf(cluster).at(-1)?.servers;
  if (violation.kind !== 'expectation' || asked?.kind !== 'requested' || !answer || !chain)
    return undefined;
  const hops = hopsTo(cluster, answer.event, asked.event);
  const way = [hops[0]?.from, ...hops.map(({ node }) => node)].join(' → ');
  const due = [asked.node, ...(asked.request.kind === 'get' ? chain.slice(-1) : chain), asked.node];
  const timer = cluster.acts.find(
    (act) => act.kind === 'timer' && act.event === (hops[0]?.sentBy ?? answer.event),
  );
  if (timer !== undefined && (timer.node !== asked.node || hops.length === 0)) {
    return {
      sentence: `The command waited for a timer of ${timer.node}, at #${timer.event}`,
      advice:
        'Pass a write on in the handler that applies it, and answer at once at the tail. A timer only sends again what was lost.',
    };
  }
  const last = hops.at(-1);
  if (timer && last && asked.request.kind !== 'get' && last.from !== chain.at(-1)) {
    const next = chain[chain.indexOf(last.from) + 1];
    const confirmation = cluster
      .delivered((act) => act.from === next && act.node === last.from)
      .findLast(({ event }) => event > asked.event && event <= last.sentBy);
    const heard = confirmation
      ? `after a message that ${next} sent at #${confirmation.sentBy}`
      : `and had not heard from ${next} since the request`;
    return {
      sentence: `${last.from} is not the tail. It answered a retry at #${last.sentBy}, ${heard}`,
      advice:
        'A write is done only when the tail has it. Until then, no other server may answer it or confirm it to the server before, also when the write comes a second time. The tail answers the first attempt at once.',
    };
  }
  if (way !== due.join(' → ')) {
    return {
      sentence: `Its messages went ${way}${timer ? ' after a retry' : ''}, and the way is ${due.join(' → ')}`,
      advice:
        'A client remembers the chain, and sends a write to the head and a read to the tail. Each server passes a write to the next one, also a repeated write, and only the tail answers the client.',
    };
  }
  if (timer === undefined) return undefined;
  const [first] = cluster.delivered((act) => act.sentBy === asked.event);
  const fate = first
    ? `The first message reached ${first.node} at #${first.event}`
    : `${asked.node} sent nothing at the request`;
  return {
    sentence: `The answer is to a retry, at #${timer.event}. ${fate}`,
    advice:
      'Nothing was lost, so the first attempt has to succeed. A client sends at once: a write to the head, and a read to the tail. Follow that message to the server that drops it, or takes it for a copy.',
  };
}

/** The messages since `after` of which each caused the next, and the last one caused the event. */
export function hopsTo(
  cluster: Service,
  event: number,
  after: number,
): readonly DeliveredAct<PrimaryBackup>[] {
  const [hop] = event > after ? cluster.delivered((act) => act.event === event) : [];
  return hop === undefined ? [] : [...hopsTo(cluster, hop.sentBy, after), hop];
}
