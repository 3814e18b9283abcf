// Part E. A node may collect several changes, and sync them together on a timer.

import { explainedTest, labTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR, PATIENCE_MS } from '../../given.ts';
import { SAGA } from '../../scenarios/clusters.ts';
import { answered, spread } from '../run.ts';
import { sagaOrder } from './saga-rules.ts';
import { BACKWARD_RECOVERY as reading, saga } from './sagas.ts';

const EVERY_MS = 4;
const guide = 'First make E1, E2 and E7 pass.';

const copyAndCrash = labTest<Transactions>({
  id: 'E18',
  title: 'a service may crash right after a command and its copy',
  reading,
  guide,
  run: async (subject) => {
    const network = { delayMs: 5, duplicateProbability: 1 };
    const spec = { nodes: SAGA, invariants: [sagaOrder], network };
    for (const request of [saga(), saga('s2')]) {
      const calm = subject.cluster(spec);
      await answered(calm, calm.request(COORDINATOR, request));
      const arrivals = calm.delivered(({ node }) => node === 's1').map(({ atMs }) => atMs);
      for (const atMs of spread([...new Set(arrivals)], 6)) {
        const cluster = subject.cluster(spec);
        cluster.inject({ kind: 'crash', atMs: atMs + 0.1, node: 's1', forMs: 1 });
        await answered(cluster, cluster.request(COORDINATOR, request));
      }
    }
  },
});

export const copyBeforeTheSync = explainedTest<Transactions>(copyAndCrash, (cluster) => {
  const crash = cluster.acts.find(({ kind }) => kind === 'crashed');
  if (crash === undefined) return undefined;
  const copy = cluster.delivered(({ node, event }) => node === 's1' && event < crash.event).at(-1);
  return (
    copy && {
      sentence: `s1 got a copy of a message in #${copy.event}, and crashed in #${crash.event}`,
      advice: `${guide} If a service syncs on a timer, its output and each reply wait for that sync. So does the reply to a copy, which finds a record that is not synced yet.`,
    }
  );
});

export const busyService = labTest<Transactions>({
  id: 'E19',
  title: 'a saga commits while further sagas keep its service busy',
  reading,
  guide: 'First make E1 pass.',
  run: async (subject) => {
    const cluster = subject.cluster({ nodes: SAGA, network: { delayMs: 1 } });
    const request = saga(undefined, ['s1']);
    const asked = cluster.request(COORDINATOR, request);
    while (!asked.answered && cluster.nowMs < 2.2 * PATIENCE_MS) {
      await cluster.runFor(EVERY_MS);
      cluster.request(COORDINATOR, request);
    }
    await answered(cluster, asked);
    const outcome = asked.response?.kind;
    cluster.expect(
      outcome === 'committed',
      `c1 answered ${asked.id} with '${outcome}', although its step was possible and nothing failed. A further saga began every ${EVERY_MS} ms`,
      // The second command is the first that can put off a timer.
      cluster.delivered(({ node }) => node === 's1')[1] ?? asked,
      'First make E1 pass. If a node syncs or sends on a timer, a further saga must not put that off: setTimer starts a running timer of the same name anew.',
    );
  },
});
