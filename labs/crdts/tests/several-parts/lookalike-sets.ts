// Parts B and C: a replica shows a new set, even if its elements give the same text as before when they are joined.

import { ask, type Replicas } from '../replicas.ts';
import { add, remove, told } from '../specifications.ts';
import { expectSoon } from './shown-soon.ts';

const SETS = [[''], ['jam', 'tea'], ['jam,tea'], ['jam', 'tea'], ['jamtea']];

export const ONE_TEXT_FOR_TWO_SETS =
  'If the state has the right elements, only the output is missing. Compare the old and the new value element by element, or with JSON.stringify: join() and String() give one text for [] and [""], and for ["jam", "tea"] and ["jam,tea"].';

export async function expectLookalikesShown(cluster: Replicas): Promise<void> {
  const [writer = '', reader = ''] = cluster.nodes;
  let before: readonly string[] = [];
  for (const elements of SETS) {
    cluster.partition([writer], [reader]);
    for (const update of [...before.map(remove), ...elements.map(add)])
      await ask(cluster, writer, update);
    cluster.heal();
    const story = `${writer} changed its set from ${told(before)} during a short partition`;
    await expectSoon(cluster, reader, elements, story, ONE_TEXT_FOR_TWO_SETS);
    before = elements;
  }
}
