import type { Fault } from '@netsplit/simulator';
import fc from 'fast-check';
import { essentialRecords } from './essential-list.ts';
import type { FaultArbitrary } from './fault-arbitrary.ts';
import { choice, shuffled } from './pick.ts';

/** Each link takes two events. In a larger cluster, the links of the other nodes stay good. */
const MOST_NODES = 10;
/** The size of the cluster is not known when the fault is drawn, so each pair of places in the largest one gets a number. */
const LINKS = MOST_NODES * MOST_NODES;

/** No usual case delays a message for longer, and a protocol may rely on that. */
const LONGEST_MS = 1000;

interface Admitted {
  readonly loses: boolean;
  readonly duplicates: boolean;
  readonly delays: boolean;
}

/** All links are bad until shortly before the end of a case, so that their messages arrive within it. Shrinks to fewer links. */
export function badLinks({ loses, duplicates, delays }: Admitted): FaultArbitrary {
  const oneOf = (isAdmitted: boolean, ...values: number[]): fc.Arbitrary<number> =>
    fc.constantFrom(0, ...(isAdmitted ? values : []));
  return {
    kind: 'bad links',
    draw: (withinMs) =>
      fc
        .record({
          links: essentialRecords(LINKS, LINKS),
          lossProbability: oneOf(loses, 0, 0.1, 0.3, 0.5),
          duplicateProbability: oneOf(duplicates, 0, 0.1, 0.4),
          medianShare: oneOf(delays, 0.005, 0.015, 0.04, 0.08),
          order: choice(),
        })
        .map(({ links, order, lossProbability, duplicateProbability, medianShare }) => (place) => {
          const maxMs = Math.min(Math.ceil(withinMs / 4), LONGEST_MS);
          const medianMs = Math.ceil(Math.min(withinMs, 2 * LONGEST_MS) * medianShare);
          const conditions = {
            ...(lossProbability > 0 && { lossProbability }),
            ...(duplicateProbability > 0 && { duplicateProbability }),
            ...(medianMs > 0 && {
              delayMs: { kind: 'log-normal', medianMs, sigma: 1, maxMs } as const,
            }),
          };
          const forMs = withinMs - maxMs;
          if (forMs <= 0 || Object.keys(conditions).length === 0) return undefined;
          const nodes = shuffled(place, order);
          return links.flatMap((link): Fault[] => {
            const [from, to] = [nodes[Math.floor(link / MOST_NODES)], nodes[link % MOST_NODES]];
            if (from === undefined || to === undefined || from === to) return [];
            return [{ kind: 'link', atMs: 0, from, to, ...conditions, forMs }];
          });
        }),
  };
}
