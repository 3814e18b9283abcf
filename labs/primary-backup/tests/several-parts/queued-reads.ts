// Parts B to D: a read arrives while its client waits for the answer to an earlier command.

import { labTest, type LabTest } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS } from '../../given.ts';
import { answerTo, done, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { type AnyStore, storeOfB, storeOfC, storeOfD } from '../stores.ts';

/** How long the answers to c1 take. */
const SLOW_MS = 200;

const queuedRead = (id: string, store: AnyStore): LabTest =>
  labTest<PrimaryBackup>({
    id,
    title: 'a read does not get the result of the command before it in the queue',
    reading: store.reading,
    guide:
      'Ask the servers anew for each read. The result of a command that was under way when the read came may be older than a write of another client.',
    run: async (subject) => {
      for (const earlier of [get('x'), put('x', 'a')]) {
        const cluster = await store.begin(subject, 2);
        await done(cluster, 'c1', put('x', 'old'));
        const link = { kind: 'link', atMs: cluster.nowMs, to: 'c1', delayMs: SLOW_MS } as const;
        for (const from of store.servers) cluster.inject({ ...link, from });
        const first = cluster.request('c1', earlier);
        // A write of part D reaches the servers only after their first answers have come.
        const isSecondQuestion = store === storeOfD && earlier.kind === 'put';
        await cluster.runFor(PING_EVERY_MS + (isSecondQuestion ? SLOW_MS : 0));
        await done(cluster, 'c2', get('x'));
        await done(cluster, 'c2', put('x', 'new'));
        const second = cluster.request('c1', get('x'));
        await cluster.runFor(SLOW_MS);
        cluster.heal();
        for (const asked of [first, second]) await answerTo(cluster, asked);
        expectLinearizable(cluster);
      }
    },
  });

export const queuedReads = {
  B: queuedRead('B37', storeOfB),
  C: queuedRead('C38', storeOfC),
  D: queuedRead('D21', storeOfD),
};
