// Explains a failure by the attempts of a client: its messages to servers for one request.

import type { SentAct, Violation } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';
import type { Asked, Service } from '../service-types.ts';
import { told } from '../told.ts';
import type { Finding } from './explained.ts';
import { hopsTo } from './scripted-answers.ts';

/** The attempts for a request of a client that has no other request open. */
function attemptsOf(cluster: Service, { id, node }: Asked): readonly SentAct<PrimaryBackup>[] {
  const asked = cluster.acts.find((act) => act.kind === 'requested' && act.id === id);
  const [answer] = cluster.responses((act) => act.id === id);
  const [begin, end] = [asked?.event ?? Infinity, answer?.event ?? Infinity];
  return cluster.sent(
    (act) => act.node === node && act.to.startsWith('s') && act.event >= begin && act.event < end,
  );
}

/** Finds a primary that answers only a retry, in a run without faults. The client is then right to ask for the view. */
export function answerOnlyToARetry(cluster: Service, { kind }: Violation): Finding | undefined {
  const asked = cluster.operations.at(-1);
  const answer = cluster.responses().at(-1);
  if (kind !== 'expectation' || asked === undefined || answer?.id !== asked.id) return undefined;
  const [first, ...retries] = attemptsOf(cluster, asked);
  if (first === undefined) return undefined;
  const { node: client, to: server } = first;
  const [arrival] = cluster.delivered((act) => act.sentBy === first.event && act.node === server);
  const [cause] = hopsTo(cluster, answer.event, first.event);
  const retry = retries.find(({ event }) => event === cause?.sentBy);
  if (arrival === undefined || retry === undefined) return undefined;
  const [reply] = cluster.sent(
    ({ node, to, event }) => node === server && to === client && event >= arrival.event,
  );
  const isImpatient = retry.atMs - first.atMs < 2 * ROUND_TRIP_MS;
  if (isImpatient || reply === undefined || reply.event < retry.event) return undefined;
  return {
    sentence: `The last command reached ${server} at #${arrival.event}, and ${server} sent nothing to ${client} until ${client} had repeated it at #${retry.event}`,
    at: answer,
    advice: `${client} may ask for the view when no answer comes, so look at ${server} first. It has to answer the first attempt as soon as the backup has confirmed it. The answer goes to the client of the command, not to the sender of the confirmation.`,
  };
}

/** Finds a client that sends the id of its request, and waits since that id has got another digit. */
export function requestIdAsNumber(cluster: Service, { kind }: Violation): Finding | undefined {
  const open = cluster.operations.find(({ answered }) => !answered);
  const before = cluster.operations.findLast(({ answered }) => answered);
  if (kind !== 'stalled' || open === undefined || before?.node !== open.node) return undefined;
  const attempt = attemptsOf(cluster, open).at(-1);
  if (open.id > before.id || !JSON.stringify(attempt?.message ?? '').includes(`"${open.id}"`))
    return undefined;
  return {
    sentence: `${open.node} puts the id of its request into the command, and ${before.id} was the last one that got an answer`,
    advice: `The id of a request is a text, and '${open.id}' comes before '${before.id}'. A server that compares these ids takes the new command for an old one. Let the client count its commands with a number of its own.`,
  };
}

/** Finds an append that the last read shows twice, and whose attempts at one server were different messages. */
export function changingAttempts(
  cluster: Service,
  { kind, advice }: Violation,
): Finding | undefined {
  const read = cluster.operations.at(-1)?.response?.result ?? '';
  const repeated = cluster.operations.find(
    ({ request }) => request.kind === 'append' && read.split(request.value).length > 2,
  );
  if (kind !== 'expectation' || advice === undefined || repeated === undefined) return undefined;
  const [first, second] = attemptsOf(cluster, repeated);
  if (first === undefined || second?.to !== first.to) return undefined;
  if (JSON.stringify(first.message) === JSON.stringify(second.message)) return undefined;
  const [one, other] = [first, second].map(({ event, to }) =>
    cluster.delivered(({ sentBy, node }) => sentBy === event && node === to).at(0),
  );
  if (one === undefined || other === undefined) return undefined;
  return {
    sentence: `The attempts of ${repeated.node} for ${told(repeated.request)} differ: compare #${one.event} with #${other.event}`,
    advice: `If they differ in the number of the command, that is the cause: a client takes the next number only when it has the answer. If not, look at the servers. ${advice}`,
  };
}
