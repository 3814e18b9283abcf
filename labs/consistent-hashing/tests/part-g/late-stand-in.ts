import { labTest } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { deed } from '../causes/unanswered.ts';
import { answered, get, keepersOf, kept, listed, put, type Store, storeOf } from '../store.ts';
import { countStandInsForEachWrite } from './open-requests.ts';
import { replaceAPromotedStandIn } from './promoted-stand-in.ts';

const COPIES = 3;
/** Long enough for retries to ask the same stand-in for several keepers. */
const PAUSE_MS = 2000;

export const aLateStandInCountsOnce = labTest<ConsistentHashing>({
  id: 'G11',
  title: 'a stand-in that answers late, and for several keepers, counts once',
  reading: { work: 'decandia-2007', section: '4.6 Handling Failures: Hinted Handoff' },
  guide:
    'First make G3 pass. While a stand-in is silent, retries may ask it for one keeper and then for another. Later it answers both questions. ' +
    'Count the different members that have answered, not the keepers for which they answered. And wait for the whole `w` or `r`, however long that takes.',
  run: async (subject) => {
    // With two stand-ins for two silent keepers, retries might always pair them alike. So there are three.
    const store = await storeOf(subject, { nodes: 6, copies: COPIES });
    const walk = keepersOf(store.nodes, store.nodes.length, 'k1');
    const asked = walk[0] ?? '';
    const standIn = walk[COPIES] ?? '';
    const side = [asked, standIn];
    store.partition(
      side,
      store.nodes.filter((node) => !side.includes(node)),
    );
    store.inject({ kind: 'pause', atMs: store.nowMs, node: standIn, forMs: PAUSE_MS });
    const operations = [
      put(store, asked, 'k1', 'one', { w: COPIES, sloppy: true }),
      get(store, asked, 'k1', COPIES, true),
    ];
    await store.runFor(PAUSE_MS + 200);
    for (const operation of operations) {
      store.expect(
        !operation.answered,
        `${asked} reaches only ${standIn}, which was paused for ${PAUSE_MS} ms. Two members are no quorum of three, but ${asked} was asked to ${deed(operation)}, and said ${operation.response?.kind}`,
        operation,
      );
    }
    await confirmForOneKeeper(store, standIn, walk.slice(1, COPIES));
    store.heal();
    await answered(store, ...operations);
    await countStandInsForEachWrite(subject);
    await replaceAPromotedStandIn(subject);
  },
});

/** The stand-in may hold the same write for both silent keepers. Only one of them comes back. */
async function confirmForOneKeeper(
  store: Store,
  standIn: string,
  [back = '', away = '']: readonly string[],
): Promise<void> {
  if ((await kept(store, standIn, 'k1')).hints[away]?.includes('one') !== true) return;
  const side = [standIn, back];
  store.heal();
  store.partition(
    side,
    store.nodes.filter((node) => !side.includes(node)),
  );
  await store.runFor(500);
  const held = (await kept(store, standIn, 'k1')).hints[away] ?? [];
  store.expect(
    held.includes('one'),
    `${standIn} held "one" under k1 as a hint for ${away}. Since then it has reached only the keeper ${back}, and now it has ${listed(held)} for ${away}`,
    store.operations.at(-1),
    'One write may be a hint for several keepers. A confirmation deletes only the hint for the keeper that sent it.',
  );
}
