import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { stored, storeOf } from '../store.ts';
import { expectReached, KEYS } from './unusual-keys.ts';

/** Both members are keepers, so no hint helps n2. */
export async function repairAnyKey(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 2 });
  store.partition(['n1'], ['n2']);
  for (const key of KEYS.keys()) await stored(store, 'n1', key, 'one');
  await store.runFor(500);
  store.heal();
  for (const [key, advice] of KEYS) {
    const compare = 'Only a comparison can bring this key, so first make G4 pass.';
    await expectReached(store, 'n2', key, `${compare} ${advice}`);
  }
}
