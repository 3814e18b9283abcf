import {
  clusterProperty,
  linkFaults,
  oneWayCuts,
  partitions,
  requests,
  scene,
} from '@netsplit/harness';
import fc from 'fast-check';
import type { FirstContact } from '../../contract.ts';
import { EVENTUALLY_MS } from '../exchange.ts';
import {
  aClientNeverGoesBack,
  additionsKeepTheirOrder,
  anAdditionAdds,
  anAdditionIsMadeOnce,
  anAnswerShowsWhatWasAcknowledged,
} from '../invariants.ts';
import {
  aClientHadSeveralRequestsOpen,
  aMessageOvertookAnother,
  aPartitionCutAClientOff,
  aReplyWasLostAfterTheEffect,
} from '../needs.ts';
import { COUNTERS, expectTotals, totalsOf } from './counters.ts';
import { anAnswerNamesItsCounter, anOutputRepeatsItsRequest } from './fields.ts';

// Part C on random networks.

export const theStoreIsNeverBroken = clusterProperty<FirstContact>({
  id: 'C6',
  title: 'no acknowledged addition is lost, none is made twice, and no reading goes back',
  reading: { work: 'waldo-1994', section: 'Partial Failure and Concurrency' },
  guide:
    'An addition whose reply was lost has taken effect: its retry gets the remembered answer. Compare the outputs ' +
    "'added' with the requests: which addition is missing, or was made twice?",
  violates: 'a partition may stall the store, and never breaks it',
  scene: scene({
    nodes: { client: [1, 3], server: 1 },
    network: { lossProbability: [0, 0.3], duplicateProbability: [0, 0.3], delayMs: [1, 40] },
    workload: requests<FirstContact>({
      to: 'client',
      request: fc.oneof(
        fc.record({
          kind: fc.constant('add' as const),
          counter: fc.constantFrom(...COUNTERS),
          amount: fc.integer({ min: 1, max: 9 }),
        }),
        fc.record({ kind: fc.constant('read' as const), counter: fc.constantFrom(...COUNTERS) }),
      ),
    }),
    operations: [1, 24],
    withinMs: 600,
    faults: [
      partitions({ forMs: [100, 600] }),
      oneWayCuts(),
      linkFaults({ lossProbability: [0.5, 1], delayMs: [50, 500], forMs: [10, 300] }),
    ],
  }),
  invariants: [
    anOutputRepeatsItsRequest,
    anAnswerNamesItsCounter,
    anAdditionAdds,
    anAdditionIsMadeOnce,
    additionsKeepTheirOrder,
    anAnswerShowsWhatWasAcknowledged,
    aClientNeverGoesBack,
  ],
  liveness: {
    goal: ({ operations }) => operations.every((operation) => operation.answered),
    withinMs: EVENTUALLY_MS,
    what: 'every request is answered',
  },
  check: async (cluster) => {
    const totals = totalsOf(cluster);
    for (const client of cluster.nodesOf('client')) await expectTotals(cluster, client, totals);
  },
  needs: [
    aReplyWasLostAfterTheEffect,
    aPartitionCutAClientOff,
    aMessageOvertookAnother,
    aClientHadSeveralRequestsOpen,
  ],
});
