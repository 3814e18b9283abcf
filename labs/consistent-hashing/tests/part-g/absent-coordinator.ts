// Part G: a member may go on sending a write after its answer, which hides a faulty comparison or handoff.
// So in these scenes the member that took the write is cut off for good.

import { labTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ConsistentHashing } from '../../contract.ts';
import { FOUNDER } from '../../given.ts';
import { eventually, get, kept, listed, type Store, stored, storeOf } from '../store.ts';
import { keyWhoseWalk } from '../walks.ts';
import { keysWithout } from './several-keepers.ts';

export const theCoordinatorIsNotNeeded = labTest<ConsistentHashing>({
  id: 'G13',
  title: 'a write reaches its keepers although the member that took it is cut off',
  reading: {
    work: 'decandia-2007',
    section: '4.7 Handling permanent failures: Replica synchronization',
  },
  guide:
    'First make G4 and G8 pass. After the answer to a put, hints and comparisons have to bring the write to its keepers.',
  run: async (subject) => {
    await expectCompared(
      await writeToEachKeeperAlone(subject),
      'n3 is cut off',
      'Only a comparison of n1 and n2 can mend this. Compare versions and not only keys, and store reconcile([...own, ...arrived]), also for a key that you have already.',
    );
    await compareBesideHints(subject);
    await compareBesideRequests(subject);
    await keepAHintWhenAnotherJoins(subject);
    await handOnTheHintOfALeaver(subject);
    await takeAHintDuringAHandover(subject);
  },
});

/** The first key of which `node` keeps no copy, if three members keep two. */
function keyWithout(node: NodeId): string {
  return keysWithout(node)[0] ?? 'k1';
}

/** n3 brings one write to n1 alone, and another to n2 alone. All three are apart afterwards. */
async function writeToEachKeeperAlone(subject: Subject<ConsistentHashing>): Promise<Store> {
  const store = await storeOf(subject, { nodes: 3, copies: 2 });
  store.partition(['n1', 'n3'], ['n2']);
  await stored(store, 'n3', keyWithout('n3'), 'left');
  // n3 may still send the first write, and then n2 gets both. n1 lacks the second in any case.
  store.heal();
  store.partition(['n1'], ['n2', 'n3']);
  await stored(store, 'n3', keyWithout('n3'), 'right');
  store.heal();
  store.partition(['n1'], ['n2'], ['n3']);
  return store;
}

/** Each keeper holds a hint, so the scene does not depend on whether a comparison fetches versions or brings them. */
async function compareBesideHints(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await writeToEachKeeperAlone(subject);
  for (const node of ['n1', 'n2'])
    await stored(store, node, keyWithout(node), 'hinted', { sloppy: true });
  await expectCompared(
    store,
    'n3 is cut off, and n1 and n2 have stood in for the keepers of other keys',
    'Your members compare while they hold no hint. Let them compare while they hold one, too: it may wait for minutes.',
  );
}

async function compareBesideRequests(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await writeToEachKeeperAlone(subject);
  for (const node of ['n1', 'n2']) get(store, node, keyWithout(node), 2);
  await expectCompared(
    store,
    'n3 is cut off, and at n1 and at n2 a read of another key waits for it',
    'Your members compare while no request waits. Let them compare while one waits, too: it may wait for minutes.',
  );
}

async function expectCompared(store: Store, story: string, advice: string): Promise<void> {
  const key = keyWithout('n3');
  store.heal();
  store.partition(['n1', 'n2'], ['n3']);
  for (const node of ['n1', 'n2']) {
    await eventually(
      store,
      async () => {
        const { values } = await kept(store, node, key);
        return String(values) === 'left,right'
          ? undefined
          : `n3 wrote "left" under ${key} while it reached only the keeper n1, and "right" while it reached only the keeper n2. Now ${story}. The keepers reach each other, but ${node} has ${listed(values)} instead of both values`;
      },
      advice,
    );
  }
}

async function keepAHintWhenAnotherJoins(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 4, members: 3, copies: 1 });
  const { key, walk } = keyWhoseWalk(store.nodes, (one) => one[0] === 'n4' && one[2] === FOUNDER);
  const [, keeper = '', , asked = ''] = walk;
  if (!(await leaveAHint(store, key, keeper, asked))) return;
  store.request('n4', { kind: 'join', copies: 1 });
  await store.runFor(500);
  store.heal();
  store.partition([FOUNDER, keeper, 'n4'], [asked]);
  await expectInherited(
    store,
    key,
    'n4',
    `${asked} took a write, ${FOUNDER} held it as a hint for ${keeper}, and ${asked} is cut off since. Then n4 joined and became the keeper`,
    `Keep a hint also if its keeper is no longer on the preference list. Send it to ${keeper}, which hands it on, or hand it over yourself.`,
  );
}

async function handOnTheHintOfALeaver(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 3, copies: 1 });
  const { key, walk } = keyWhoseWalk(store.nodes, (one) => one[1] === FOUNDER);
  const [keeper = '', , asked = ''] = walk;
  if (!(await leaveAHint(store, key, keeper, asked))) return;
  store.request(keeper, { kind: 'leave' });
  await expectInherited(
    store,
    key,
    FOUNDER,
    `${asked} took a write, ${FOUNDER} held it as a hint for ${keeper}, and ${asked} is cut off since. Then ${keeper} left, and no message reaches it. So ${FOUNDER} is the keeper`,
    'If the keeper of a hint leaves, make the hint a key of your own: keep it or hand it over. Do not drop it, and do not wait for that node, which may be switched off.',
  );
}

/** The confirmation of a handover is under way for this long. */
const SLOW_MS = 4000;

async function takeAHintDuringAHandover(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 4, members: 3, copies: 1 });
  const { key, walk } = keyWhoseWalk(store.nodes, (one) => one[0] === 'n4' && one[1] === FOUNDER);
  const [, , standIn = '', asked = ''] = walk;
  await stored(store, FOUNDER, key, 'old');
  if (!(await leaveAHint(store, key, FOUNDER, asked, standIn))) return;
  store.heal();
  store.partition([FOUNDER, 'n4'], [standIn], [asked]);
  store.request('n4', { kind: 'join', copies: 1 });
  store.inject({ kind: 'link', atMs: store.nowMs, from: 'n4', to: FOUNDER, delayMs: SLOW_MS });
  await eventually(store, async () =>
    (await kept(store, 'n4', key)).values.includes('old')
      ? undefined
      : `n4 has joined, and its messages take ${SLOW_MS} ms. It has not got ${key} from ${FOUNDER}`,
  );
  store.heal();
  store.partition([standIn, FOUNDER, 'n4'], [asked]);
  for (const from of [FOUNDER, standIn]) store.cutOneWay(from, 'n4');
  await store.runFor(2 * SLOW_MS);
  store.heal();
  store.partition([standIn, FOUNDER, 'n4'], [asked]);
  await expectInherited(
    store,
    key,
    'n4',
    `${standIn} held a write as a hint for ${FOUNDER}. ${FOUNDER} sent an older value to n4, got that hint, and then the confirmation of n4. So n4 is the keeper`,
    'A hint that arrives during a handover is like any other write: a confirmation does not cover it. Begin that handover anew, or compare the confirmed versions with yours before you delete the key.',
  );
}

/** `asked` writes while no message reaches the keeper, and is cut off then. Returns whether `standIn` has the hint. */
async function leaveAHint(
  store: Store,
  key: string,
  keeper: NodeId,
  asked: NodeId,
  standIn: NodeId = FOUNDER,
): Promise<boolean> {
  for (const from of store.nodes) if (from !== keeper) store.cutOneWay(from, keeper);
  await stored(store, asked, key, 'one', { sloppy: true });
  for (const to of store.nodes) if (to !== asked) store.cutOneWay(asked, to);
  return (await kept(store, standIn, key)).hints[keeper] !== undefined;
}

async function expectInherited(
  store: Store,
  key: string,
  heir: NodeId,
  story: string,
  advice: string,
): Promise<void> {
  await eventually(
    store,
    async () =>
      (await kept(store, heir, key)).values.includes('one')
        ? undefined
        : `${story} of ${key}, but its own copy lacks the value`,
    advice,
  );
}
