// One of three keepers stays away. The other two still have to repair each other.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ConsistentHashing } from '../../contract.ts';
import { eventually, keepersOf, kept, namesUpTo, put, stored, storeOf } from '../store.ts';
import type { Store } from '../store.ts';

const KEEPERS = keepersOf(namesUpTo(3), 3, 'k1');

export async function compareWithoutOneKeeper(subject: Subject<ConsistentHashing>): Promise<void> {
  for (const away of KEEPERS) {
    await expectRepaired(
      await missEachOthersWrite(subject, away),
      away,
      `The keepers of k1 are ${KEEPERS.join(', ')}, and ${away} stays away`,
      'Any two keepers of a key compare it, also if neither is its owner. Go on to the next member when one does not answer: it may stay away for long.',
    );
  }
  const store = await missEachOthersWrite(subject, 'n3');
  for (const node of without('n3')) put(store, node, 'k1', 'waiting', { w: 3 });
  await expectRepaired(
    store,
    'n3',
    'n3 stays away, so a later write of k1 (w = 3) waits at n1, and another at n2',
    'Your members compare while no request waits. Let them compare while one waits, too: it may wait for minutes.',
  );
}

function without(away: NodeId): readonly NodeId[] {
  return namesUpTo(3).filter((node) => node !== away);
}

/** Each of the other two keepers is alone, and takes a write. Then they reach each other again. */
async function missEachOthersWrite(
  subject: Subject<ConsistentHashing>,
  away: NodeId,
): Promise<Store> {
  const store = await storeOf(subject, { nodes: 3, copies: 3 });
  store.partition(['n1'], ['n2'], ['n3']);
  for (const node of without(away)) await stored(store, node, 'k1', `from ${node}`);
  // A member may go on sending a write for a while after its answer.
  await store.runFor(500);
  store.heal();
  store.partition(without(away), [away]);
  return store;
}

async function expectRepaired(
  store: Store,
  away: NodeId,
  story: string,
  advice: string,
): Promise<void> {
  for (const node of without(away)) {
    const [writer] = without(away).filter((other) => other !== node);
    await eventually(
      store,
      async () =>
        (await kept(store, node, 'k1')).values.includes(`from ${writer}`)
          ? undefined
          : `${story}. ${node} missed a write of k1 at ${writer}. It reaches ${writer} again, but still lacks the value`,
      advice,
    );
  }
}
