import { labTest } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { eventually, firstKeyOf, found, joinAll, keepersOf, kept } from '../store.ts';
import { type Store, stored } from '../store.ts';
import { responsesFitTheContract } from '../response-shape.ts';

/** The first node that takes the empty key from the founder when it joins. */
function takerOfTheEmptyKey(): string {
  let number = 2;
  while (keepersOf(['n1', `n${number}`], 1, '')[0] === 'n1') number += 1;
  return `n${number}`;
}

export const emptyTextsAreTexts = labTest<ConsistentHashing>({
  id: 'E9',
  title: 'an empty key and an empty value are written, handed over and read like any other',
  reading: { work: 'decandia-2007', section: '4.9 Adding/Removing Storage Nodes' },
  guide:
    'An empty text is false in a condition. Compare with undefined, or ask the Map with has, to see whether a key or a value is there.',
  run: async (subject) => {
    const owner = takerOfTheEmptyKey();
    const nodes = ['n1', owner];
    const writes = new Map([
      ['', 'one'],
      [firstKeyOf(owner, nodes), ''],
    ]);
    const store = subject.cluster({
      invariants: [responsesFitTheContract],
      nodes: { n1: 'node', [owner]: 'node' },
      network: { delayMs: 5 },
    });
    await joinAll(store, ['n1'], 1);
    for (const [key, value] of writes) await stored(store, 'n1', key, value);
    await joinAll(store, nodes, 1);
    for (const [key, value] of writes) await expectMoved(store, owner, key, value);
  },
});

async function expectMoved(store: Store, owner: string, key: string, value: string): Promise<void> {
  const written = `"${value}" was written under "${key}"`;
  await eventually(store, async () => {
    const { values } = await kept(store, owner, key);
    if (values.includes(value)) return undefined;
    return `${written}. Then ${owner} joined and owns the key, but has ${JSON.stringify(values)}`;
  });
  await eventually(store, async () => {
    const { values } = await kept(store, 'n1', key);
    if (values.length === 0) return undefined;
    return `${written}. Its new owner ${owner} has it, but n1 has not deleted its copy`;
  });
  const { values } = await found(store, 'n1', key);
  store.expect(
    values.includes(value),
    `${written}, and a read at n1 gave ${JSON.stringify(values)}`,
    store.operations.at(-1),
  );
}
