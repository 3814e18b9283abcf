// Explains why a request has no answer, where the outputs of the server show it.

import type { Cluster, StallCause } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';

type Cause = StallCause<FirstContact> | undefined;

/** Finds the first event after which the server keeps fewer answers than its clients still lack. */
export function forgotTooEarly(cluster: Cluster<FirstContact>): Cause {
  const withEffect = new Set(
    cluster.operations
      .filter(({ request }) => request.kind === 'print' || request.kind === 'add')
      .map(({ id }) => id),
  );
  const lastOfEvent = new Map(cluster.outputs('remembers').map((act) => [act.event, act]));
  let owed = 0;
  let kept = 0;
  for (const act of cluster.acts) {
    if (act.kind === 'responded' && withEffect.has(act.id)) owed -= 1;
    if (act.kind !== 'output') continue;
    if (act.output !== 'remembers') {
      owed += 1;
      continue;
    }
    if (lastOfEvent.get(act.event) !== act) continue;
    const { answers } = act.data;
    if (answers < kept && answers < owed) {
      return {
        sentence: `${SERVER} forgot an answer too early: after #${act.event} it keeps ${answers}, and its clients still lack ${owed}`,
        at: act,
        advice:
          'The server may delete an answer only when its client has it. Sending an answer, even again, does not show that: the reply may be lost. ' +
          'Check the number that the client reports (its smallest open one), and which answers the server deletes (only those below that number).',
      };
    }
    kept = answers;
  }
  return undefined;
}

/** Finds that a line is on paper and has no answer, while the server has said in each output that it keeps none. */
export function keptNothing(cluster: Cluster<FirstContact>): Cause {
  const effect = cluster
    .outputs('printed')
    .find(({ data }) =>
      cluster.operations.some(
        ({ node, request, answered }) =>
          !answered &&
          node === data.client &&
          request.kind === 'print' &&
          request.line === data.line,
      ),
    );
  const told = cluster.outputs('remembers');
  if (effect === undefined || told.some(({ data }) => data.answers !== 0)) return undefined;
  if (!told.some(({ event }) => event >= effect.event)) return undefined;
  return {
    sentence: `${SERVER} printed '${effect.data.line}' at #${effect.event}, and says that it keeps 0 answers`,
    at: effect,
    advice:
      'A reply may be lost. Store the answer in the event in which the server prints, and send it again for each copy of the request.',
  };
}

/** Finds a line that the server never printed, though all requests before it are answered. */
export function droppedAmongMany(cluster: Cluster<FirstContact>): Cause {
  const before = cluster.operations.findIndex(({ answered }) => !answered);
  const operation = cluster.operations[before];
  if (before < 2 || operation?.request.kind !== 'print') return undefined;
  const { line } = operation.request;
  if (cluster.outputs('printed').some(({ data }) => data.line === line)) return undefined;
  return {
    sentence: `${operation.node} has answered the ${before} requests before ${operation.id}, and ${SERVER} never printed '${line}'`,
    at: operation,
    advice:
      'A client may have any number of requests open. Look for a limit in the client or the server: a list that drops ' +
      'an entry when it is full, or a number that begins again.',
  };
}

/** Finds that the first line is on paper and has no answer. The test knows what it did to the server, so it gives the advice. */
export function firstAnswerIsGone(cluster: Cluster<FirstContact>, advice: string): Cause {
  const [effect] = cluster.outputs('printed');
  if (effect === undefined || cluster.operations[0]?.answered) return undefined;
  const { client, line } = effect.data;
  return {
    sentence: `${SERVER} printed '${line}' at #${effect.event}, the reply was lost, and ${client} never got that answer again`,
    at: effect,
    advice,
  };
}
