import { labTest, type Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { FOUNDER } from '../../given.ts';
import { manyKeysOf, oneUnderEach } from '../backlog.ts';
import { allIn, answered, expectKept, keepersOf, kept, namesUpTo } from '../store.ts';
import { stored, storeOf } from '../store.ts';
import { keyWhoseWalk } from '../walks.ts';
import {
  askAStandInThatLeft,
  deliverToAFormerKeeper,
  inheritAHintBesideACopy,
  joinAgainWithAHint,
  standInForAStranger,
} from './changing-members.ts';
import {
  confirmACopyOrAHint,
  deliverAHintDuringAHandover,
  standInDuringAHandover,
} from './confirmations.ts';
import { reachAStandInAfterLong } from './long-absence.ts';
import { walkOnBesideAnotherWrite } from './open-requests.ts';
import { inheritSeveralHints } from './several-keys.ts';
import { askSilentStandInsAgain } from './silent-stand-ins.ts';
import { completeAQuorumLate } from './two-silent-keepers.ts';

export const anyMemberStandsIn = labTest<ConsistentHashing>({
  id: 'G8',
  title: 'the last member of the walk may stand in, and a hint outlasts joins and leaves',
  reading: { work: 'decandia-2007', section: '4.6 Handling Failures: Hinted Handoff' },
  guide:
    'While stand-ins are silent, go on along the walk, up to its last member. That member may be you.',
  run: async (subject) => {
    await walkToTheEnd(subject);
    await askSilentStandInsAgain(subject, 'put');
    await loseTheKeeperToANewMember(subject);
    await joinAgainWithAHint(subject);
    await askAStandInThatLeft(subject);
    await standInForAStranger(subject);
    // A member may go on sending a write for a while after its answer, which hides a lost value.
    for (const quietMs of [0, 1000]) await inheritAHintBesideACopy(subject, quietMs);
    await reachAStandInAfterLong(subject);
    await deliverToAFormerKeeper(subject);
    await confirmACopyOrAHint(subject);
    await deliverAHintDuringAHandover(subject);
    await standInDuringAHandover(subject);
    await handAHintToAllKeepers(subject);
    await completeAQuorumLate(subject);
    await walkOnBesideAnotherWrite(subject);
    await inheritSeveralHints(subject);
  },
});

async function walkToTheEnd(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 5, copies: 1 });
  const walk = keepersOf(store.nodes, 5, 'k1');
  const last = walk.at(-1) ?? '';
  store.partition([last], walk.slice(0, -1));
  await stored(store, last, 'k1', 'one', { sloppy: true });
}

async function loseTheKeeperToANewMember(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, members: 2, copies: 1 });
  const key =
    manyKeysOf('n3', store.nodes, 30).find((one) => keepersOf(namesUpTo(2), 1, one)[0] === 'n2') ??
    'k1';
  store.partition(['n1', 'n3'], ['n2']);
  await stored(store, 'n1', key, 'one', { sloppy: true });
  await answered(store, store.request('n3', { kind: 'join', copies: 1 }));
  await store.runFor(500);
  store.heal();
  await expectKept(
    store,
    store.nodes,
    1,
    oneUnderEach([key]),
    `n1 held the only copy of ${key}, as a hint for n2. Then n3 joined and became the keeper. Do not drop such a hint: send it to n2, which hands it on, or hand it over yourself.`,
  );
}

/** A keeper leaves while the last member holds a hint for it. No message reaches that keeper, or the member that takes its place. */
async function handAHintToAllKeepers(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 4, copies: 2 });
  const { key, walk } = keyWhoseWalk(store.nodes, ([, second]) => second !== FOUNDER);
  const [owner = '', leaver = '', heir = '', holder = ''] = walk;
  for (const to of [leaver, heir]) for (const from of [owner, holder]) store.cutOneWay(from, to);
  await stored(store, owner, key, 'one', { w: 2, sloppy: true });
  // A timer may tick before the owner has answered itself. A hint for the owner is rightly delivered and deleted.
  if ((await kept(store, holder, key)).hints[leaver] === undefined) return;
  store.request(leaver, { kind: 'leave' });
  await store.runFor(2000);
  store.expect(
    allIn(await kept(store, holder, key)).includes('one'),
    `${holder} held "one" under ${key} as a hint for ${leaver}. Then ${leaver} left, so ${owner} and ${heir} keep the key. ${holder} reaches neither ${leaver} nor ${heir}, but has deleted the value: of two copies only that of ${owner} is left`,
    store.operations.at(-1),
    'If the keeper of a hint leaves, hand the hint over like a key: send it to all keepers, and delete it when each has confirmed it.',
  );
}
