// n1 has work that waits for the absent n2. It still has to bring a key and a hint to n3.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { manyKeysOf } from '../backlog.ts';
import { allIn, eventually, get, kept, stored, storeOf } from '../store.ts';

const WAITING = ['request', 'hint', 'handover'] as const;

export async function workPastAnAbsentKeeper(subject: Subject<ConsistentHashing>): Promise<void> {
  for (const waiting of WAITING) await workWhileWaiting(subject, waiting);
}

async function workWhileWaiting(
  subject: Subject<ConsistentHashing>,
  waiting: (typeof WAITING)[number],
): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, members: 1, copies: 1 });
  const [ofAbsent = ''] = manyKeysOf('n2', store.nodes, 1);
  const [handed = '', hinted = ''] = manyKeysOf('n3', store.nodes, 2);
  if (waiting === 'handover') await stored(store, 'n1', ofAbsent, 'one');
  await stored(store, 'n1', handed, 'one');
  for (const node of ['n2', 'n3']) {
    store.cutOneWay('n1', node);
    store.request(node, { kind: 'join', copies: 1 });
  }
  await store.runFor(200);
  if (waiting === 'request') get(store, 'n1', ofAbsent);
  if (waiting === 'hint') await stored(store, 'n1', ofAbsent, 'one', { sloppy: true });
  await stored(store, 'n1', hinted, 'one', { sloppy: true });
  store.heal();
  for (const from of ['n1', 'n3']) store.cutOneWay(from, 'n2');
  for (const [key, deed] of [
    [handed, `handed ${handed} over to n3`],
    [hinted, `delivered its hint of ${hinted} to n3`],
  ] as const) {
    await eventually(
      store,
      async () =>
        allIn(await kept(store, 'n1', key)).length === 0
          ? undefined
          : `No message reaches n2, so a ${waiting} waits at n1. n1 reaches n3 again, but has not ${deed}`,
      `First make E13 and G2 pass. A ${waiting} may wait for minutes, and must not hold up other work. Each time that your timer fires, send the keys and the hints for every keeper.`,
    );
  }
}
