import {
  clusterProperty,
  invariant,
  linkFaults,
  oneWayCuts,
  partitions,
  requests,
  scene,
} from '@netsplit/harness';
import fc from 'fast-check';
import type { FirstContact } from '../../contract.ts';
import { ROUND_TRIP_MS, SERVER } from '../../given.ts';
import { EVENTS_OF_RETRIES, EVENTUALLY_MS } from '../exchange.ts';
import { aPartitionCutAClientOff, aReplyWasLost, aRequestWasLost } from '../needs.ts';
import { anAnswerIsItsRequestsOwn } from './own-answers.ts';

// Part A on random networks.

const retriesArePatient = invariant<FirstContact>(
  'a client asks again no sooner than an answer can have come',
  (report, cluster) => {
    const sent = new Map<string, number>();
    return (act) => {
      if (act.kind !== 'sent' || act.node === SERVER) return;
      const { node } = act;
      const count = (sent.get(node) ?? 0) + 1;
      sent.set(node, count);
      const own = cluster.operations.filter(
        (operation) => operation.node === node && operation.invokedAtMs <= act.atMs,
      );
      const waits = own.map(({ invokedAtMs }) => (act.atMs - invokedAtMs) / ROUND_TRIP_MS);
      // For each request: the first message, a message that confirms the answer, and a retry of either in each round trip.
      const patient = waits.reduce((sum, roundTrips) => sum + 2 + Math.floor(roundTrips), 0);
      if (count <= patient) return;
      report(
        `${node} has sent ${count} messages for ${own.length} of its requests: asked again once in each round ` +
          `trip of ${ROUND_TRIP_MS} ms, they take ${patient} at most`,
        act,
        own.every((operation) => operation.answered)
          ? `${node} has all its answers, and still sends. An answer ends the retries of its request: forget the request and cancel its timer when the answer comes.`
          : undefined,
      );
    };
  },
  {
    advice:
      'Send a request again only when its own timer fires, and let that timer last for longer than ROUND_TRIP_MS. A timer ' +
      'that fires resends one request, not all of them, and none that is answered.',
  },
);

export const everyRequestIsAnswered = clusterProperty<FirstContact>({
  id: 'A6',
  title: 'every request is answered in the end, whatever was lost',
  reading: { work: 'fallacies', section: '1, the network is reliable' },
  guide:
    'Ask again for each open request until its answer comes, however often that takes. Give each request a number and a ' +
    'timer of its own: several may be open at once.',
  violates: 'a request is answered with its own answer, once the network is whole again',
  scene: scene({
    nodes: { client: [1, 3], server: 1 },
    network: { lossProbability: [0, 0.4] },
    workload: requests<FirstContact>({
      to: 'client',
      request: fc.noShrink(fc.nat(999)).map((number) => ({ kind: 'echo', text: `text ${number}` })),
    }),
    operations: [1, 16],
    withinMs: 1000,
    faults: [
      partitions({ forMs: [100, 1000] }),
      oneWayCuts(),
      linkFaults({ lossProbability: [0.5, 1] }),
    ],
  }),
  maxEvents: EVENTS_OF_RETRIES,
  invariants: [anAnswerIsItsRequestsOwn, retriesArePatient],
  liveness: {
    goal: ({ operations }) => operations.every((operation) => operation.answered),
    withinMs: EVENTUALLY_MS,
    what: 'every request is answered',
  },
  check: async (cluster) => {
    await cluster.runFor(5000);
    const recent = () => {
      const sent = cluster.sent(({ atMs }) => atMs > cluster.nowMs - 1000);
      // A server that replies to a client's copies is not the cause.
      return sent.find(({ node }) => cluster.nodesOf('client').includes(node)) ?? sent[0];
    };
    // The network still loses messages, so a confirmation may need many attempts.
    if (recent() !== undefined) await cluster.runFor(EVENTUALLY_MS / 2);
    const late = recent();
    cluster.expect(
      late === undefined,
      `${late?.node} is still sending half a minute after every request was answered`,
      late,
      'An answer ends the retries of its request: forget the request and cancel its timer when the answer comes.',
    );
  },
  needs: [aRequestWasLost, aReplyWasLost, aPartitionCutAClientOff],
});
