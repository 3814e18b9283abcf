import { labTest, type Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { COPIES, FIVE, others, STAND_INS } from '../five.ts';
import { repairWhileAKeeperIsAway } from '../part-f/one-current-keeper.ts';
import { expectReaderRepaired } from '../part-f/stale-reader.ts';
import {
  allIn,
  answered,
  expectKept,
  firstKeyOf,
  found,
  keepersOf,
  kept,
  listed,
} from '../store.ts';
import { stored, storeOf, type Store } from '../store.ts';
import { keyWhoseWalk } from '../walks.ts';
import { replaceACopyByAHint } from './hinted-versions.ts';
import { readBesideALongerKey } from './longer-key.ts';
import { readHintsOfSeveralKeys } from './several-keys.ts';
import { askNoKeeperToStandIn } from './small-quorum.ts';
import { repairAKeeperFromAHint, repairTwoKeepersByARead } from './stale-keepers.ts';

const [AWAY = '', ASKED = '', , NEXT = ''] = keepersOf(FIVE, FIVE.length, 'k1');

export const aStandInHoldsOnlyHints = labTest<ConsistentHashing>({
  id: 'G7',
  title: 'the next member of the walk stands in, holds only hints, and does not leave with one',
  reading: { work: 'decandia-2007', section: '4.6 Handling Failures: Hinted Handoff' },
  guide:
    'Ask stand-ins in the order of the walk from the key. Begin with the first member after the keepers.',
  run: async (subject) => {
    const store = await storeOf(subject, { nodes: 5, copies: COPIES });
    await stored(store, ASKED, 'k1', 'one', { w: COPIES });
    store.partition([AWAY], others(AWAY));
    await found(store, NEXT, 'k1', COPIES, true);
    await store.runFor(50);
    for (const node of STAND_INS) {
      const { values } = await kept(store, node, 'k1');
      store.expect(
        values.length === 0,
        `${node} is no keeper of k1, and after a sloppy read its own copy holds ${JSON.stringify(values)}`,
        store.operations.at(-1),
        'A read repairs the copies of keepers. A stand-in that answered with less is not stale: it has no copy.',
      );
    }
    await expectNoEmptyHint(store, 'k1');
    await stored(store, ASKED, 'k1', 'two', { w: COPIES, sloppy: true });
    const { hints } = await kept(store, NEXT, 'k1');
    store.expect(
      hints[AWAY]?.includes('two') === true,
      `${AWAY} was out of reach when "two" was written under k1. ${NEXT} is the next member of the walk and can be reached, but has ${listed(hints[AWAY] ?? [])} for ${AWAY}`,
      store.operations.at(-1),
    );
    await expectNoEmptyHint(store, 'k2');
    await leaveWithOneHint(subject);
    await writeToTheNextMember(subject);
    await readFromTheNextMember(subject);
    await expectReaderRepaired(
      subject,
      { r: COPIES, sloppy: true },
      'A sloppy get repairs stale keepers as a strict one does. Leave out only the stand-ins. The member that asked may be a stale keeper itself.',
    );
    await readBesideALongerKey(subject);
    await readHintsOfSeveralKeys(subject);
    await replaceACopyByAHint(subject);
    await repairTwoKeepersByARead(subject);
    await repairWhileAKeeperIsAway(
      subject,
      { r: COPIES, sloppy: true },
      'A get repairs the stale keepers that have answered, also if a stand-in has answered for another keeper. Do not wait for the silent keeper.',
    );
    await repairAKeeperFromAHint(subject);
    await askNoKeeperToStandIn(subject);
  },
});

async function expectNoEmptyHint(store: Store, key: string): Promise<void> {
  const { hints } = await kept(store, NEXT, key);
  const keeper = Object.keys(hints).find((one) => hints[one]?.length === 0);
  store.expect(
    keeper === undefined,
    `${NEXT} lists a hint of ${key} for ${keeper} that has no value`,
    store.operations.at(-1),
    'A read makes no hint. In `hints`, list only the keepers for which you hold a value of this key.',
  );
}

async function leaveWithOneHint(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const key = firstKeyOf('n1', store.nodes);
  store.partition(['n1'], ['n2']);
  await stored(store, 'n2', key, 'one', { sloppy: true });
  const leave = store.request('n2', { kind: 'leave' });
  await store.runFor(500);
  store.expect(
    !leave.answered,
    `n2 is cut off, and its hint for n1 is the only copy of ${key}. It was asked to leave, and said ${leave.response?.kind}`,
    leave,
    'Answer a leave only when you have no key and no hint any more.',
  );
  store.heal();
  await answered(store, leave);
  await expectKept(store, ['n1'], 1, new Map([[key, ['one']]]));
}

/** A key of two copies. Of the three members that may stand in, the next has neither the first name nor the last. */
function keyWithAMiddleName(): ReturnType<typeof keyWhoseWalk> {
  return keyWhoseWalk(FIVE, (walk) => walk.slice(2).toSorted()[1] === walk[2]);
}

async function writeToTheNextMember(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 5, copies: 2 });
  const { key, walk } = keyWithAMiddleName();
  const [away = '', asked = '', next = ''] = walk;
  store.partition([away], others(away));
  await stored(store, asked, key, 'one', { w: 2, sloppy: true });
  store.expect(
    allIn(await kept(store, next, key)).includes('one'),
    `the walk from ${key} is ${walk.join(', ')}. The keeper ${away} was out of reach when "one" was written (w = 2, sloppy). ${next} is the next member after the keepers and can be reached, but does not have the value`,
    store.operations.at(-1),
    'Ask stand-ins in the order of the walk from the key, not in the order of membersNow(). Begin with the first member after the keepers: a sloppy read looks there.',
  );
}

/** Only the next member has the value. */
async function readFromTheNextMember(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 5, copies: 2 });
  const { key, walk } = keyWithAMiddleName();
  const [away = '', asked = '', next = '', ...later] = walk;
  store.partition([next], others(next));
  await stored(store, next, key, 'one', { sloppy: true });
  // The cut has to drop the copies of the write that are under way.
  await store.runFor(330);
  // A hint for the other keeper may be delivered and deleted during the read.
  if ((await kept(store, next, key)).hints[away] === undefined) return;
  store.heal();
  store.partition([away], others(away));
  // So a member that asks all stand-ins at once hears the next one first.
  for (const from of later)
    store.inject({ kind: 'link', atMs: store.nowMs, from, to: asked, delayMs: 8 });
  const { values } = await found(store, asked, key, 2, true);
  store.expect(
    values.includes('one'),
    `the walk from ${key} is ${walk.join(', ')}. The keeper ${away} is out of reach, and ${next} holds "one" as a hint for it. The keeper ${asked} was asked to read ${key} (r = 2, sloppy), and found ${listed(values)}`,
    store.operations.at(-1),
    'A get asks stand-ins in the same order as a put: along the walk from the key, beginning with the first member after the keepers. That is where the hints are. Reconcile the answers of stand-ins with those of keepers.',
  );
}
