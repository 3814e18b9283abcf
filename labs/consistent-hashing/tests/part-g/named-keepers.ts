// A stand-in's hints show for which keeper it was asked, and whether it was asked at all.

import { labTest, type Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { COPIES, FIVE, others } from '../five.ts';
import { keepersOf, kept, put, stored, storeOf } from '../store.ts';

const WALK = keepersOf(FIVE, FIVE.length, 'k1');
const [ASKED = '', ...SILENT] = WALK.slice(0, COPIES);
const STAND_INS = WALK.slice(COPIES);
/** Enough for many rounds of retries. */
const WAIT_MS = 1000;

export const eachSilentKeeperGetsAHint = labTest<ConsistentHashing>({
  id: 'G14',
  title: 'a sloppy write leaves a hint for each silent keeper, and a strict write leaves none',
  reading: { work: 'decandia-2007', section: '4.6 Handling Failures: Hinted Handoff' },
  guide:
    'First make G1 pass. If the request is sloppy, ask a stand-in for each silent keeper, and name that keeper in the message.',
  run: async (subject) => {
    await standInForTwo(subject);
    await standInForNoStrictWrite(subject);
  },
});

/** The quorum needs both stand-ins, so the write cannot end before the second one is asked. */
async function standInForTwo(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 5, copies: COPIES });
  store.partition(SILENT, others(...SILENT));
  await stored(store, ASKED, 'k1', 'one', { w: COPIES, sloppy: true });
  await store.runFor(WAIT_MS);
  const named = new Set<string>();
  for (const node of others(...SILENT)) {
    for (const keeper of Object.keys((await kept(store, node, 'k1')).hints)) named.add(keeper);
  }
  const forgotten = SILENT.filter((keeper) => !named.has(keeper));
  store.expect(
    forgotten.length === 0,
    `the keepers ${SILENT.join(' and ')} were silent, and ${STAND_INS.join(' and ')} could stand in. ${ASKED} said stored to a write of k1 (w = ${COPIES}), but no member has a hint for ${forgotten.join(' or ')}`,
    store.operations.find(({ request }) => request.kind === 'put'),
    'Pair each silent keeper with a stand-in, and name that keeper in the message. A keeper that has a stand-in already is still silent: do not name it to the next stand-in while another keeper has none.',
  );
}

async function standInForNoStrictWrite(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 5, copies: COPIES });
  store.partition(SILENT, others(...SILENT));
  const write = put(store, ASKED, 'k1', 'one', { w: 2 });
  await store.runFor(WAIT_MS);
  for (const node of STAND_INS) {
    const keepers = Object.keys((await kept(store, node, 'k1')).hints);
    store.expect(
      keepers.length === 0,
      `${ASKED} was asked for a write of k1 that is not sloppy, and ${node} stands in: it has a hint for ${keepers.join(' and ')}`,
      write,
      'Look at `sloppy` before you ask a stand-in, and not only when you count the answers. A strict request asks only keepers.',
    );
  }
}
