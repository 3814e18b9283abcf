// Scenes and checks that follow the hints which a stand-in itself has listed.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ConsistentHashing } from '../../contract.ts';
import { allIn, eventually, firstKeyOf, found, keepersOf, kept, listed } from '../store.ts';
import { answered, namesUpTo, type Store, stored, storeOf } from '../store.ts';

const [FIRST = '', SECOND = '', STAND_IN = '', WRITER = ''] = keepersOf(namesUpTo(4), 4, 'k1');

interface Hint {
  readonly holder: NodeId;
  readonly keeper: NodeId;
  readonly value: string;
}

/** The hints of k1 that these nodes list now. */
export async function hintsAt(store: Store, holders: readonly NodeId[]): Promise<Hint[]> {
  const all: Hint[] = [];
  for (const holder of holders) {
    const { hints } = await kept(store, holder, 'k1');
    for (const [keeper, values] of Object.entries(hints)) {
      all.push(...values.map((value) => ({ holder, keeper, value })));
    }
  }
  return all;
}

/** Fails the test unless each hint reaches its keeper in time. A keeper that no hint names needs repair, which G4 tests. */
export async function expectDelivered(
  store: Store,
  hints: readonly Hint[],
  advice: string,
): Promise<void> {
  await eventually(
    store,
    async () => {
      for (const { holder, keeper, value } of hints) {
        const { values } = await kept(store, keeper, 'k1');
        if (!values.includes(value)) {
          return `${holder} held the value "${value}" of k1 as a hint for ${keeper}. Its messages were lost for a while, and ${keeper} has ${listed(values)}`;
        }
      }
      return undefined;
    },
    advice,
  );
}

/** Each of two keepers misses another write. The stand-in reaches only the writer, so it can deliver neither. */
async function standInForTwo(
  subject: Subject<ConsistentHashing>,
): Promise<{ store: Store; held: readonly Hint[] }> {
  const store = await storeOf(subject, { nodes: 4, copies: 2 });
  const held: Hint[] = [];
  for (const [value, away, present] of [
    ['one', FIRST, SECOND],
    ['two', SECOND, FIRST],
  ] as const) {
    store.heal();
    store.partition([away], [present, STAND_IN, WRITER]);
    store.cutOneWay(STAND_IN, present);
    store.cutOneWay(present, STAND_IN);
    await stored(store, WRITER, 'k1', value, { w: 2, sloppy: true });
    const hints = await hintsAt(store, [STAND_IN]);
    const named = hints.filter((hint) => hint.value === value).map(({ keeper }) => keeper);
    store.expect(
      named.length === 0 || named.includes(away),
      `the keeper ${away} was away when "${value}" was written under k1, and ${present} was not. ${STAND_IN} stood in, but holds that value for ${named.join(' and ')}, and not for ${away}`,
      store.operations.at(-1),
      'One key may have hints for several keepers. Find a hint by its keeper and its key, and store each write for the keeper that its message names.',
    );
    held.push(...hints);
  }
  return { store, held };
}

/** A stand-in has hints of one key for two keepers, and only one of them comes back. */
export async function deliverToOneOfTwoKeepers(subject: Subject<ConsistentHashing>): Promise<void> {
  const { store, held } = await standInForTwo(subject);
  await expectStillHeld(store, held);
  store.heal();
  store.partition([FIRST, STAND_IN], [SECOND], [WRITER]);
  await store.runFor(500);
  await expectStillHeld(
    store,
    held.filter(({ keeper }) => keeper === SECOND),
  );
}

async function expectStillHeld(store: Store, held: readonly Hint[]): Promise<void> {
  const { hints } = await kept(store, STAND_IN, 'k1');
  for (const { keeper, value } of held) {
    const now = hints[keeper] ?? [];
    store.expect(
      now.includes(value),
      `${STAND_IN} held the value "${value}" of k1 as a hint for ${keeper}, and has not reached ${keeper} since. Now it has ${listed(now)} for ${keeper}`,
      store.operations.at(-1),
      'One key may have hints for several keepers. Keep each apart, and delete it only when its own keeper has confirmed it.',
    );
  }
}

/** A stand-in has another value for each of two keepers, and is read alone. */
export async function readDifferentHints(subject: Subject<ConsistentHashing>): Promise<void> {
  const { store } = await standInForTwo(subject);
  store.partition([STAND_IN], [FIRST, SECOND, WRITER]);
  await expectHintsRead(store, STAND_IN, 'k1');
}

/** n1 cannot hand its copy to the new owner n2, and stands in for n2 as well. */
export async function readAHintBesideACopy(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, members: 1, copies: 1 });
  const key = firstKeyOf('n2', store.nodes);
  await stored(store, 'n1', key, 'one');
  store.cutOneWay('n1', 'n2');
  await answered(store, store.request('n2', { kind: 'join', copies: 1 }));
  await store.runFor(50);
  await stored(store, 'n1', key, 'two', { sloppy: true });
  await expectHintsRead(store, 'n1', key);
}

/** The node reaches nobody, so only its own answer can serve the read. */
async function expectHintsRead(store: Store, node: NodeId, key: string): Promise<void> {
  const own = await kept(store, node, key);
  const { values } = await found(store, node, key, 1, true);
  for (const [keeper, hinted] of Object.entries(own.hints)) {
    store.expect(
      hinted.every((value) => values.includes(value)),
      `${node} reaches nobody. It has the values ${listed([...new Set(allIn(own))])} of ${key}, and holds ${listed(hinted)} as a hint for ${keeper}. A sloppy read at ${node} found ${listed(values)}`,
      store.operations.at(-1),
      'A member answers a read with all that it has of the key: its copy, and its hints for every keeper.',
    );
  }
}

export async function hintAnEmptyValue(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const key = firstKeyOf('n2', store.nodes);
  const story = `n1 stood in for n2 when the empty value "" was written under ${key}`;
  const advice =
    'An empty text is false in a condition, but is a value like any other: keep, read and deliver its hint.';
  store.partition(['n1'], ['n2']);
  await stored(store, 'n1', key, '', { sloppy: true });
  const { values } = await found(store, 'n1', key, 1, true);
  store.expect(
    values.includes(''),
    `${story}, and a sloppy read at n1 found ${listed(values)}`,
    store.operations.at(-1),
    advice,
  );
  store.heal();
  await eventually(
    store,
    async () =>
      (await kept(store, 'n2', key)).values.includes('')
        ? undefined
        : `${story}, and n2 still lacks it`,
    advice,
  );
}
