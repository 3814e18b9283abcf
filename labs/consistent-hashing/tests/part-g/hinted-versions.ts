// A hint holds a whole version: its value, even an empty one, and its past.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { allIn, eventually, firstKeyOf, found, kept, listed, stored, storeOf } from '../store.ts';

/** The only keeper has a value. A write that replaces it with the empty value reaches the keeper as a hint. */
export async function replaceACopyByAHint(subject: Subject<ConsistentHashing>): Promise<void> {
  const store = await storeOf(subject, { nodes: 2, copies: 1 });
  const key = firstKeyOf('n2', store.nodes);
  await stored(store, 'n1', key, 'one');
  const { context } = await found(store, 'n1', key);
  store.partition(['n1'], ['n2']);
  await stored(store, 'n1', key, '', { sloppy: true, context });
  const story = `n1 stood in for n2 when a client replaced "one" under ${key} with the empty value ""`;
  store.expect(
    allIn(await kept(store, 'n1', key)).includes(''),
    `${story}, and a look at n1 does not show that value`,
    store.operations.at(-1),
    'An empty text is false in a condition, but is a value like any other: keep its hint, and list it in the answer to a look.',
  );
  // A member may go on sending a write for a while after its answer.
  await store.runFor(500);
  store.heal();
  await eventually(store, async () => {
    const { values } = await kept(store, 'n2', key);
    if (values.length === 1 && values[0] === '') return undefined;
    return {
      sentence: `${story}. n2 is back, and has ${listed(values)}`,
      look: store.operations.at(-1),
      advice: values.includes('')
        ? 'The hint has arrived, but has replaced nothing. Keep and send a hint with its past, and let the keeper reconcile it with its copy.'
        : 'Send a hint again until its keeper has confirmed it (G1), also if the keeper has an older value of the key.',
    };
  });
}
