import fc from 'fast-check';
import { essentialRecords } from './essential-list.ts';
import type { FaultArbitrary } from './fault-arbitrary.ts';
import { duration, moment } from './moment.ts';
import { choice, shuffled } from './pick.ts';

/** In a larger cluster, the other nodes stay up. */
const MOST_NODES = 16;

/** The nodes crash at the same moment, as in a power failure: no replica can make up for another. Shrinks to fewer nodes. */
export function outages(): FaultArbitrary {
  return {
    kind: 'outage',
    draw: (withinMs) =>
      fc
        .record({
          places: essentialRecords(MOST_NODES, MOST_NODES),
          atMs: moment(withinMs),
          forMs: duration(undefined, withinMs),
          order: choice(),
        })
        .map(
          ({ places, order, ...when }) =>
            (place) =>
              shuffled(place, order)
                .filter((_, at) => places.includes(at))
                .map((node) => ({ kind: 'crash', node, ...when })),
        ),
  };
}
