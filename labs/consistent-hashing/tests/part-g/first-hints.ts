// Checks which members hold hints of k1 after one sloppy write.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { failWithoutHint } from '../causes/missing-value.ts';
import { COPIES, FIVE, KEEPERS, STAND_INS } from '../five.ts';
import { kept, listed, type Store, storeOf } from '../store.ts';
import { hintsAt } from './held-hints.ts';

/**
 * A timer that serves all requests may tick just after a write, when every keeper is still silent. The hints that it
 * makes do no harm. A write at one of these moments gets its answers between two ticks.
 */
const FIRST_AT_MS = 1001;
const LAST_AT_MS = 1026;
const STEP_MS = 5;

/**
 * Fails the test unless, after `write`, a stand-in holds a hint of the value `one` for the keeper `absent`, and no member
 * holds hints for another keeper. Without `absent`, no member may hold hints. Returns the store in which that was so.
 */
export async function expectHintsAfter(
  subject: Subject<ConsistentHashing>,
  write: (store: Store) => Promise<void>,
  absent?: string,
): Promise<Store> {
  for (let atMs = FIRST_AT_MS; ; atMs += STEP_MS) {
    const store = await storeOf(subject, { nodes: 5, copies: COPIES });
    await store.runFor(Math.max(0, atMs - store.nowMs));
    await write(store);
    await expectNoCopyAtStandIns(store);
    const hints = await hintsAt(store, FIVE);
    const needless = hints.find(({ keeper }) => keeper !== absent);
    const isHeld = hints.some(({ holder, value }) => STAND_INS.includes(holder) && value === 'one');
    if (needless === undefined && (absent === undefined || isHeld)) return store;
    if (atMs < LAST_AT_MS) continue;
    const isMisnamed = absent !== undefined && hints.every(({ keeper }) => keeper !== absent);
    const instead = isMisnamed ? `, and nobody has it for ${absent}, which could not` : '';
    store.expect(
      needless === undefined,
      `${needless?.holder} has k1 for ${needless?.keeper}, which could be reached${instead}: a member stands in only for a keeper that is silent`,
      store.operations.findLast(({ node }) => node === needless?.holder),
      'Give the keepers a round trip (ROUND_TRIP_MS) to answer. Then ask a stand-in for each silent one, and name that keeper. The stand-in lists the hint under the name of that keeper in its answer to a look, not under the key or the sender.',
    );
    const doubled = hints.find(({ holder }) => KEEPERS.includes(holder));
    store.expect(
      doubled === undefined,
      `${doubled?.holder} keeps k1 itself, and stands in for ${absent} as well: two copies at one member are lost together`,
    );
    failWithoutHint(store, absent ?? '', 'one');
  }
}

async function expectNoCopyAtStandIns(store: Store): Promise<void> {
  for (const node of STAND_INS) {
    const { values } = await kept(store, node, 'k1');
    store.expect(
      values.length === 0,
      `${node} is no keeper of k1, and has ${listed(values)} as if it were one: what a stand-in has for a keeper stands apart, as a hint`,
    );
  }
}
