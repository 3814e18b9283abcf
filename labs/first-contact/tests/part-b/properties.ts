import {
  clusterExploration,
  clusterProperty,
  type Exploration,
  linkFaults,
  oneWayCuts,
  partitions,
  requests,
  scene,
} from '@netsplit/harness';
import fc from 'fast-check';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { forgotTooEarly } from '../causes/stalls.ts';
import { answered, ask, EVENTS_OF_RETRIES, EVENTUALLY_MS, exchange } from '../exchange.ts';
import { aLineIsPrintedOnce, anAnswerNamesItsPage } from '../invariants.ts';
import { furtherLine, lastingExcess } from '../kept-answers.ts';
import {
  aPartitionCutAClientOff,
  aReplyWasLostAfterTheEffect,
  aRequestArrivedTwice,
} from '../needs.ts';

// Part B on random networks, and in every run of a small cluster.

export const eachRequestTakesEffectOnce = clusterProperty<FirstContact>({
  id: 'B8',
  title: 'each request takes effect exactly once, whatever the network does',
  reading: {
    work: 'birrell-nelson-1984',
    section: 'Packet-Level Transport Protocol: Simple Calls',
  },
  guide:
    'Three things name an effect for good: the client, the number, and that the number is given once, ' +
    'before the first attempt. Look for a place where one of them is lost.',
  violates: 'a request takes effect exactly once, and its answer tells of that effect',
  scene: scene({
    nodes: { client: [1, 3], server: 1 },
    network: { lossProbability: [0, 0.3], duplicateProbability: [0, 0.3], delayMs: [1, 40] },
    workload: requests<FirstContact>({
      to: 'client',
      request: fc
        .noShrink(fc.nat(999))
        .map((number) => ({ kind: 'print', line: `line ${number}` })),
    }),
    operations: [1, 16],
    withinMs: 1000,
    faults: [
      partitions({ forMs: [100, 1000] }),
      oneWayCuts(),
      linkFaults({ lossProbability: [0.5, 1], delayMs: [50, 500], forMs: [10, 400] }),
    ],
  }),
  maxEvents: EVENTS_OF_RETRIES,
  invariants: [aLineIsPrintedOnce, anAnswerNamesItsPage],
  liveness: {
    goal: ({ operations }) => operations.every((operation) => operation.answered),
    withinMs: EVENTUALLY_MS,
    what: 'every line is answered with its page',
  },
  check: (cluster) => {
    const pages = cluster.outputs('printed').length;
    cluster.expect(
      pages === cluster.operations.length,
      `${cluster.operations.length} lines were answered and ${pages} were printed`,
    );
  },
  needs: [aReplyWasLostAfterTheEffect, aRequestArrivedTwice, aPartitionCutAClientOff],
});

export const allIsForgottenInTheEnd = clusterProperty<FirstContact>({
  id: 'B9',
  title: 'whatever was lost, the server forgets in the end what its clients have had',
  reading: { work: 'lee-2015', section: 'Garbage collection' },
  guide:
    'First make B8 pass: this test counts the answers that the server keeps only after every line has been answered.',
  violates: 'the server remembers only answers that a client may still ask for',
  scene: scene({
    nodes: { client: [1, 3], server: 1 },
    network: { lossProbability: [0, 0.3], duplicateProbability: [0, 0.3] },
    workload: requests<FirstContact>({
      to: 'client',
      request: fc
        .noShrink(fc.nat(999))
        .map((number) => ({ kind: 'print', line: `line ${number}` })),
    }),
    operations: [6, 24],
    withinMs: 1000,
    faults: [partitions({ forMs: [100, 1000] }), oneWayCuts()],
  }),
  maxEvents: EVENTS_OF_RETRIES,
  invariants: [aLineIsPrintedOnce, anAnswerNamesItsPage],
  liveness: {
    goal: ({ operations }) => operations.every((operation) => operation.answered),
    withinMs: EVENTUALLY_MS,
    what: 'every line is answered with its page',
    cause: forgotTooEarly,
  },
  check: async (cluster) => {
    const clients = cluster.nodesOf('client');
    for (const client of clients) {
      const last = cluster.request(client, { kind: 'print', line: 'the last line' });
      await answered(cluster, 'a last line is answered', last);
    }
    await cluster.runFor(1000);
    const left = cluster.outputs('remembers').at(-1);
    cluster.expect(
      left !== undefined,
      `${SERVER} never told how many answers it remembers: output('remembers', { answers }) whenever that changes`,
      undefined,
      "Count the answers that the server keeps, of all clients together, and say that number with output('remembers', { answers }).",
    );
    // The last answer of each client may stay unconfirmed, if only its next request would confirm it.
    const most = 2 * clients.length;
    cluster.expect(
      (await lastingExcess(cluster, most, furtherLine)) === undefined,
      `${SERVER} still remembers ${left?.data.answers} answers in the end, though its clients ` +
        `(${clients.join(', ')}) have had all of theirs: no more than ${most} can be in doubt`,
      left,
      "Follow the last request of a client to the server. It has to say below which number all of the client's requests are " +
        'answered, because an earlier confirmation may be lost: check that this number rises with the answers. The server ' +
        "has to delete all answers below it, and output('remembers', { answers }) after it deletes, too.",
    );
  },
  needs: [aReplyWasLostAfterTheEffect, aPartitionCutAClientOff],
});

export const inEveryRun = clusterExploration<FirstContact>({
  id: 'B10',
  title: 'in every run with one retry, one loss and one copy, a line is printed once',
  reading: {
    work: 'birrell-nelson-1984',
    section: 'Packet-Level Transport Protocol: Simple Calls',
  },
  guide:
    'First make B1 pass: a retry keeps its number. Let the server note that it has performed a request, by client and number, in the same event as the effect. Then it ' +
    'does not matter in which order the retry, the copy and the cut come: this test tries every order. ' +
    'A copy may come later than any timer, so the end of a time limit is no reason to forget an answer or a number.',
  violates: 'a request takes effect at most once',
  explore: everyRun(['c1']),
  inTime: async (subject) => {
    await ask(exchange(subject), 'c1', { kind: 'print', line: 'once' });
  },
  sized: (nodes) =>
    nodes < 2
      ? undefined
      : everyRun(Array.from({ length: nodes - 1 }, (_, client) => `c${client + 1}`)),
});

/** All runs in which each client asks once for the same line to be printed. */
function everyRun(clients: readonly string[]): Exploration<FirstContact> {
  return {
    nodes: { ...Object.fromEntries(clients.map((id) => [id, 'client'])), [SERVER]: 'server' },
    requests: clients.map((node) => ({ node, request: { kind: 'print', line: 'once' } })),
    faults: { drops: 1, duplicates: 1, partitions: [[clients, [SERVER]]] },
    timers: 1,
    draws: [0.5],
    outputs: ['printed'],
    properties: [
      {
        kind: 'always',
        name: 'a line is printed at most once',
        holds: ({ histories }) => {
          const asked = clients.filter((id) => (histories[id] ?? []).length > 0).length;
          const prints = (histories[SERVER] ?? []).length;
          return (
            prints <= asked || `'once' was asked for ${times(asked)}, and printed ${times(prints)}`
          );
        },
      },
      {
        kind: 'sometimes',
        name: 'the line is printed, and its client is told the page',
        advice:
          'First make B1 pass: this test judges only a server that prints a line and answers it.',
        holds: ({ histories }) => (histories['c1'] ?? []).some(({ kind }) => kind === 'end'),
      },
    ],
  };
}

function times(count: number): string {
  return count === 1 ? 'once' : `${count} times`;
}
