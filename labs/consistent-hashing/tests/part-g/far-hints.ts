import { labTest, type Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { manyKeysOf, oneUnderEach } from '../backlog.ts';
import { answered, expectKept, keepersOf, namesUpTo, stored, storeOf } from '../store.ts';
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
import { askSilentStandInsAgain } from './silent-stand-ins.ts';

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
    await inheritAHintBesideACopy(subject);
    await reachAStandInAfterLong(subject);
    await deliverToAFormerKeeper(subject);
    await confirmACopyOrAHint(subject);
    await deliverAHintDuringAHandover(subject);
    await standInDuringAHandover(subject);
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
