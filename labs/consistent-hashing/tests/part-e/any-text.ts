import { labTest, type Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { KEEP_KEYS_WHOLE, PUNCTUATED_KEY } from '../punctuated-key.ts';
import { eventually, firstKeyOf, found, joinAll, keepersOf, kept } from '../store.ts';
import { type Store, stored } from '../store.ts';
import { responsesFitTheContract } from '../response-shape.ts';

const EMPTY_IS_FALSE =
  'An empty text is false in a condition. Compare with undefined, or ask the Map with has, to see whether a key or a value is there.';

/** The first node that takes the key from the founder when it joins. */
function takerOf(key: string): string {
  let number = 2;
  while (keepersOf(['n1', `n${number}`], 1, key)[0] === 'n1') number += 1;
  return `n${number}`;
}

export const anyTextIsHandedOver = labTest<ConsistentHashing>({
  id: 'E9',
  title:
    'empty keys and values, and keys with punctuation, are written, handed over and read like any other',
  reading: { work: 'decandia-2007', section: '4.9 Adding/Removing Storage Nodes' },
  guide: EMPTY_IS_FALSE,
  run: async (subject) => {
    const owner = takerOf('');
    const empty = new Map([
      ['', 'one'],
      [firstKeyOf(owner, ['n1', owner]), ''],
    ]);
    await handOver(subject, owner, empty, EMPTY_IS_FALSE);
    const punctuated = new Map([[PUNCTUATED_KEY, 'one']]);
    await handOver(subject, takerOf(PUNCTUATED_KEY), punctuated, KEEP_KEYS_WHOLE);
  },
});

async function handOver(
  subject: Subject<ConsistentHashing>,
  owner: string,
  writes: ReadonlyMap<string, string>,
  advice: string,
): Promise<void> {
  const store = subject.cluster({
    invariants: [responsesFitTheContract],
    nodes: { n1: 'node', [owner]: 'node' },
    network: { delayMs: 5 },
  });
  await joinAll(store, ['n1'], 1);
  for (const [key, value] of writes) await stored(store, 'n1', key, value);
  await joinAll(store, store.nodes, 1);
  for (const write of writes) await expectMoved(store, owner, write, advice);
}

async function expectMoved(
  store: Store,
  owner: string,
  [key, value]: readonly [string, string],
  advice: string,
): Promise<void> {
  const written = `"${value}" was written under "${key}"`;
  const hasNotArrived = async (): Promise<string | undefined> => {
    const { values } = await kept(store, owner, key);
    if (values.includes(value)) return undefined;
    return `${written}. Then ${owner} joined and owns the key, but has ${JSON.stringify(values)}`;
  };
  const hasNotLeft = async (): Promise<string | undefined> => {
    const { values } = await kept(store, 'n1', key);
    if (values.length === 0) return undefined;
    return `${written}. Its new owner ${owner} has it, but n1 has not deleted its copy`;
  };
  await eventually(store, hasNotArrived, advice);
  await eventually(store, hasNotLeft, advice);
  const { values } = await found(store, 'n1', key);
  store.expect(
    values.includes(value),
    `${written}, and a read at n1 gave ${JSON.stringify(values)}`,
    store.operations.at(-1),
    advice,
  );
}
