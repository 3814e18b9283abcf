import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { keyWithWalk } from '../backlog.ts';
import { kept, put, type Store, stored, storeOf } from '../store.ts';
import { expectStillLeaving } from './early-leave.ts';

/** These writes and their retries reach n2 between any handover and its confirmation. */
const WRITES = 20;
const WRITE_EVERY_MS = 3;

/** n2 gets the confirmation of one key just after a write of another key, whose new keeper it cannot reach. */
export async function leaveWhileWritesArrive(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 1 });
  const handed = keyWithWalk(['n2', 'n1', 'n3']);
  const written = keyWithWalk(['n2', 'n3', 'n1']);
  await stored(store, 'n2', handed, 'one');
  cutAllToN3(store);
  store.cutOneWay('n2', 'n1');
  const leave = store.request('n2', { kind: 'leave' });
  for (let number = 1; number <= WRITES; number++) {
    put(store, 'n3', written, `v${number}`);
    await store.runFor(WRITE_EVERY_MS);
  }
  // A former keeper need not take the writes.
  if ((await kept(store, 'n2', written)).values.length === 0) return;
  store.heal();
  cutAllToN3(store);
  await expectStillLeaving(store, leave, 500, {
    key: written,
    story: `n2 was asked to leave, and then took writes of ${written}. It has not reached the new keeper n3 since, and`,
    ifKept:
      'Answer a leave only when you keep no key at all. One confirmed key is not enough, and neither is that no handover is open: a key may have arrived whose handover has not begun yet.',
  });
}

function cutAllToN3(store: Store): void {
  for (const from of ['n1', 'n2']) store.cutOneWay(from, 'n3');
}
