// Part C: a write is lost in the chain, and the retries of many clients leave the head no quiet moment.

import type { LabTest } from '@netsplit/harness';
import { chainOf } from '../chain.ts';
import { ANSWER_WITHIN_MS, done, put } from '../clients.ts';
import { told } from '../told.ts';
import { stopsBackingOff } from '../several-parts/growing-waits.ts';
import { storeOfC } from '../stores.ts';
import { example } from '../test-kinds.ts';

/** The clients begin one after the other, so their retries do not come together. */
const APART_MS = 15;

export const busyRepair: LabTest = example({
  id: 'C50',
  title:
    'a lost write is sent again while other clients keep the head busy, and a client limits its back-off',
  reading: { work: 'vanrenesse-schneider-2004', section: '3, Chain Replication Protocol' },
  guide:
    'First make C23 pass. setTimer replaces a running timer of the same name. If each write or retry of a client sets the timer for Sent anew, a busy server never sends the lost write again.',
  run: async (subject) => {
    const cluster = await chainOf(subject, { servers: 2, clients: 12 });
    await done(cluster, 'c1', put('x', 'a'));
    cluster.cutOneWay('s1', 's2');
    const asked = cluster.request('c1', put('x', 'b'));
    await cluster.runFor(APART_MS);
    cluster.heal();
    const others = cluster.nodesOf('client-of-chain').filter((client) => client !== 'c1');
    for (const [place, client] of others.entries()) {
      cluster.request(client, put(client, 'c'), { atMs: cluster.nowMs + place * APART_MS });
    }
    await cluster.runUntil(() => asked.answered, {
      withinMs: ANSWER_WITHIN_MS,
      what: `c1 answers ${told(asked.request)}`,
      cause: () => ({
        sentence: `The messages from s1 to s2 were lost for ${APART_MS} ms. Since then nothing has failed, and ${others.length} other clients have begun to write`,
        at: asked,
      }),
    });
    await stopsBackingOff(storeOfC, subject);
  },
});
