// Part C. Explains the failures of a store that mixes up its turns, its clients or its counters.

import type { Explainer } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { valueOf } from '../exchange.ts';

/** Explains a request without any reply by those that had one. For a run without faults, with one request at a time. */
export const turnNeverComes: Explainer<FirstContact> = (cluster, { kind }) => {
  const open = cluster.operations.find(({ answered }) => !answered);
  if (kind !== 'stalled' || open === undefined) return undefined;
  const [at] = cluster.delivered(({ from, atMs }) => from === open.node && atMs > open.invokedAtMs);
  const lastReply = cluster.sent(({ node }) => node === SERVER).at(-1);
  if (at === undefined || (lastReply?.event ?? 0) >= at.event) return undefined;
  const silent = `${SERVER} got a message of ${open.node} at #${at.event}, and sent nothing back`;
  if (lastReply === undefined) {
    return {
      sentence: `${silent}. It has never replied to anybody`,
      at,
      advice: `Let the server perform '${open.request.kind}' (see contract.ts), and reply. If your code does that, compare the number in this message with the one that the server waits for: both ends have to begin with the same number.`,
    };
  }
  const alike = cluster.operations.findLast(
    ({ answered, request }) => answered && request.kind === open.request.kind,
  );
  if (alike === undefined) return undefined;
  if (cluster.sent(({ to }) => to === open.node).length === 0) {
    return {
      sentence: `${silent}. It has replied to ${alike.node}, and never to ${open.node}`,
      at,
      advice:
        'Each client numbers its requests by itself. Let the server keep for each client apart which number is due, and which numbers are old.',
    };
  }
  if (alike.node !== open.node) return undefined;
  return {
    sentence: `${silent}. It has answered ${alike.id}, a request of the same kind and the same client`,
    at,
    advice:
      'Compare the number in this message with the one that the server waits for. After each request that it performs, the server has to add 1 to that number, and store it in its fields.',
  };
};

/** Finds that the first addition to a counter began from the value of another counter. */
export const countersAreMixed: Explainer<FirstContact> = (cluster) => {
  const [first, second] = cluster.outputs('added');
  if (first === undefined || second === undefined) return undefined;
  const { counter, amount, value } = second.data;
  if (counter === first.data.counter || value !== first.data.value + amount) return undefined;
  return {
    sentence: `The counter ${first.data.counter} stood at ${first.data.value}, and ${first.data.value} + ${amount} is ${value}`,
    advice:
      'Each counter has a value of its own. Keep the values in a Map, under the name in request.counter.',
  };
};

/** Finds an addition that the server made in the name of the wrong client. */
export const clientsAreMixed: Explainer<FirstContact> = (cluster) => {
  for (const at of cluster.outputs('added')) {
    const { client, counter, amount } = at.data;
    const askers = cluster.operations
      .filter(
        ({ request }) =>
          request.kind === 'add' && request.counter === counter && request.amount === amount,
      )
      .map(({ node }) => node);
    if (
      askers.length !== 1 ||
      askers.includes(client) ||
      !cluster.nodesOf('client').includes(client)
    )
      continue;
    return {
      sentence: `At #${at.event} ${SERVER} added ${amount} to ${counter} for ${client}, and only ${askers[0]} has asked for that`,
      at,
      advice:
        'Two clients use the same numbers. Keep a request that waits for its turn under its client and its number, and perform it for that client.',
    };
  }
  return undefined;
};

/** Finds that an addition began from 0, though another client had added to its counter. */
export const beganAgain: Explainer<FirstContact> = (cluster, { event }) => {
  const additions = cluster.outputs('added');
  const last = additions.at(-1);
  if (last === undefined || last.event !== event) return undefined;
  const { client, counter, amount, value } = last.data;
  const earlier = additions.find(({ data }) => data.counter === counter && data.client !== client);
  if (earlier === undefined || value !== amount) return undefined;
  // An output with the sum in both fields has a wrong amount, and a right value.
  const request = cluster.operations.at(-1)?.request;
  if (request?.kind !== 'add' || request.amount !== amount) return undefined;
  return {
    sentence: `That value is only the amount, without the addition of ${earlier.data.client} at #${earlier.event}`,
    advice:
      'Two additions of one client in a row do add up. All clients share the counters: keep them in one Map of the server, under the name alone, and not in the state for a client. ' +
      'If your code does that, check that neither a new client nor another counter replaces that Map.',
  };
};

/** Finds an addition whose answer lacks its own amount. For a run with one request at a time. */
export const answersTheOldValue: Explainer<FirstContact> = (cluster, { advice }) => {
  const operation = cluster.operations.at(-1);
  const made = cluster.outputs('added').at(-1);
  if (advice !== undefined || operation?.request.kind !== 'add' || made === undefined)
    return undefined;
  const { amount, value } = made.data;
  if (made.atMs < operation.invokedAtMs || valueOf(operation) !== value - amount) return undefined;
  return {
    sentence: `${SERVER} output the value ${value} at #${made.event}, and the answer has the value before the addition`,
    advice: 'Let the server add first, and put the same value into the output and the answer.',
  };
};

/** Finds an answer whose value is not that of the last addition to its counter. For a run with one request at a time. */
export const answerDiffersFromOutput: Explainer<FirstContact> = (cluster, { advice }) => {
  const operation = cluster.operations.at(-1);
  if (advice !== undefined || operation === undefined) return undefined;
  const { request } = operation;
  if (!('counter' in request) || valueOf(operation) === undefined) return undefined;
  const made = cluster.outputs('added').findLast(({ data }) => data.counter === request.counter);
  if (made === undefined || made.data.value === valueOf(operation)) return undefined;
  if (request.kind === 'add' && made.atMs < operation.invokedAtMs) return undefined;
  return {
    sentence: `${SERVER} output the value ${made.data.value} at #${made.event}`,
    advice:
      request.kind === 'add'
        ? 'Put the same value into the output and the answer: the counter after the addition, not the amount. If your code does that, this is the answer to another request: part B tests that.'
        : `See what #${made.event} stored. It has to store the sum, not the amount. If it did, the reading has to take its value from the same place, and must not get the answer to another request.`,
  };
};

/** Finds an addition that left its counter as it was. For a run with one request at a time. */
export const addedNothing: Explainer<FirstContact> = (cluster, { event }) => {
  const additions = cluster.outputs('added');
  const last = additions.at(-1);
  if (last === undefined || last.event !== event) return undefined;
  const { counter, amount, value } = last.data;
  const request = cluster.operations.at(-1)?.request;
  if (request?.kind !== 'add' || request.amount !== amount) return undefined;
  const earlier = additions.filter(({ data }) => data.counter === counter).at(-2);
  if (earlier === undefined || earlier.data.value !== value || earlier.data.amount === amount)
    return undefined;
  return {
    sentence: `The addition at #${earlier.event} was right, and this one output the old value`,
    advice:
      'Look at how the server adds to a counter that has a value. `get(name) ?? 0 + amount` adds only to the 0, and so does `||`. Use parentheses: `(get(name) ?? 0) + amount`.',
  };
};

/** Finds an addition that the server did not make, and answered like the request before it. For a run with one request at a time. */
export const takenForACopy: Explainer<FirstContact> = (cluster, { event }) => {
  const operation = cluster.operations.at(-1);
  if (operation?.request.kind !== 'add') return undefined;
  const { id, node, response, invokedAtMs } = operation;
  const before = cluster.operations.filter((one) => one.node === node).at(-2);
  const answer = cluster.responses().find((act) => act.id === id && act.event === event);
  const [reply] = cluster.delivered((act) => act.event === answer?.event);
  const [served] = cluster.delivered((act) => act.event === reply?.sentBy);
  if (before === undefined || served === undefined || served.atMs <= invokedAtMs) return undefined;
  const made = cluster.outputs('added').at(-1);
  if (made === undefined || made.atMs > invokedAtMs) return undefined;
  if (JSON.stringify(before.response) !== JSON.stringify(response)) return undefined;
  return {
    sentence: `That is the answer to ${before.id}. ${SERVER} sent it again at #${served.event}, and output no addition`,
    advice: `${SERVER} took ${id} for a copy. Check that ${node} gives it a new number, and that the server looks for an answer under that number. Then check where the answer to ${before.id} is stored: the server has to store it under its own number, before it adds 1 to the number that is due.`,
  };
};
