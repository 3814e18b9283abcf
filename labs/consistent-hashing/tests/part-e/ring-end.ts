// Few keys stand after the last point of the store's ring, so the keys of other scenes may never get there.

import type { Subject } from '@netsplit/harness';
import type { ConsistentHashing } from '../../contract.ts';
import { placeOf, STORE_POINTS } from '../../given.ts';
import { type Point, pointsOf } from '../definition.ts';
import { eventually, kept, namesUpTo, stored, storeOf } from '../store.ts';

interface Ends {
  readonly nodes: number;
  readonly first: Point;
  readonly last: Point;
}

/** The smallest ring whose first and last points belong to different members. */
function ringWithTwoEnds(): Ends {
  for (let nodes = 2; ; nodes++) {
    const members = namesUpTo(nodes).map((name) => ({ name }));
    const points = pointsOf({ members, points: STORE_POINTS, bits: 53 });
    const [first, last] = [points[0], points.at(-1)];
    if (first && last && first.member !== last.member) return { nodes, first, last };
  }
}

function keyAfter({ place }: Point): string {
  let number = 1;
  while (placeOf(`k${number}`, 53) <= place) number += 1;
  return `k${number}`;
}

export async function writeAfterTheLastPoint(subject: Subject<ConsistentHashing>): Promise<void> {
  const { nodes, first, last } = ringWithTwoEnds();
  const key = keyAfter(last);
  const store = await storeOf(subject, { nodes, copies: 1 });
  await stored(store, last.member, key, 'one');
  await eventually(
    store,
    async () =>
      (await kept(store, first.member, key)).values.includes('one')
        ? undefined
        : `${key} stands after the last point, ${last.name}, so it belongs to the first point, ${first.name}. ${last.member} said stored, but ${first.member} does not have the key`,
    'The store’s ring is closed, like that of part A. If your search finds no point at or after the key, take the first point.',
  );
}
