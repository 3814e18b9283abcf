import fc, { type Arbitrary } from 'fast-check';
import { essentialList } from './essential-list.ts';
import type { FaultArbitrary, PlacedFault, Range } from './fault-arbitrary.ts';

/** Ranges from which each case draws its own options for faults. */
export interface FaultSet {
  /** How many of the admitted kinds of fault a case has; no more than there are. */
  readonly kinds: Range;
  /** The weight of a kind among the others of the case. */
  readonly rate: Range;
  /** The number of faults in a case, as a share of the scene's maximum. */
  readonly faults: Range;
  /** Severity and duration, as shares of the worst. Ignored for faults that a scene lists itself. */
  readonly harm: Range;
  /** Whether every other case has only one or two of the simplest kinds. */
  readonly isOftenSimple?: boolean;
}

const OFTEN_SIMPLE = {
  kinds: [1, Infinity],
  rate: [1, 10],
  faults: [0, 1],
  harm: [0, 1],
  isOftenSimple: true,
} as const;

/**
 * - `lite`: few faults, and gentle.
 * - `swarm`: each case has a random subset of the kinds at random rates, because a plan of all kinds at
 *   once hides what a plan of few would show. The default.
 * - `simple`: as `swarm`, but every other case has only one or two of the simplest kinds, which is what most
 *   mistakes need. The default of properties without an id.
 * - `storm`: requests come in bursts, and dozens of short faults meet them. A scene with `maxFaults` gets the bursts, and
 *   the faults of `simple`. Outside of labs, storms follow the usual cases unless a set is named.
 * - `harsh`: everything at once. All of it ends at healing.
 *
 * @see Groce et al. 2012, Swarm Testing
 */
export const faultSets = {
  lite: { kinds: [1, 2], rate: [1, 3], faults: [0, 0.34], harm: [0, 0.25] },
  swarm: { kinds: [1, Infinity], rate: [1, 10], faults: [0, 1], harm: [0, 1] },
  simple: OFTEN_SIMPLE,
  storm: OFTEN_SIMPLE,
  harsh: { kinds: [Infinity, Infinity], rate: [10, 10], faults: [1, 2], harm: [0.5, 1] },
} as const satisfies Readonly<Record<string, FaultSet>>;

/** `lite`, `swarm`, `simple`, `storm` or `harsh`: see {@link faultSets}. */
export type FaultSetName = keyof typeof faultSets;

/** The kinds of fault that a case drew, with their weights. */
export interface FaultOptions {
  readonly set: FaultSetName;
  readonly mostFaults: number;
  /** Kind → its weight among the others. */
  readonly rates: Readonly<Record<string, number>>;
}

/** A plan, and the options that it was drawn under. */
export interface DrawnPlan {
  readonly options: FaultOptions;
  readonly faults: readonly PlacedFault[];
  /** Moves a request from its drawn time. Default: it stays. */
  readonly timeOfRequest?: (atMs: number) => number;
}

/** Draws options by the rules of a set, and a plan under them that shrinks to its essential faults. */
export function plan(
  kinds: readonly FaultArbitrary[],
  set: FaultSetName,
  { maxFaults, withinMs }: { readonly maxFaults: number; readonly withinMs: number },
): Arbitrary<DrawnPlan> {
  const [least, most] = faultSets[set].faults.map((share) => Math.round(share * maxFaults));
  // A share of a small maximum must not round to no faults at all.
  const mostFaults = kinds.length === 0 || maxFaults === 0 ? 0 : Math.max(1, most ?? 0);
  const named = byName(kinds);
  if (mostFaults === 0) return fc.constant({ options: { set, mostFaults, rates: {} }, faults: [] });
  return rates([...named.keys()], faultSets[set]).chain((rates) => {
    const fault = fc.oneof(
      ...Object.entries(rates).flatMap(([name, weight]) => {
        const kind = named.get(name);
        return kind === undefined ? [] : [{ weight, arbitrary: kind.draw(withinMs) }];
      }),
    );
    return fc.record({
      options: fc.constant({ set, mostFaults, rates }),
      faults: essentialList(fault, [0, mostFaults], [least ?? 0, mostFaults]),
    });
  });
}

/** Most mistakes show with one or two of these faults. */
const SIMPLE: readonly string[] = [
  'partition',
  'one-way cut',
  'crash',
  'loss',
  'duplication',
  'delay',
];

/** Draws the weights of the kinds. They do not shrink: removing faults is enough. */
function rates(
  names: readonly string[],
  { kinds, rate, isOftenSimple = false }: FaultSet,
): Arbitrary<Readonly<Record<string, number>>> {
  const all = names.length;
  const [fewest, most] = kinds.map((count) => Math.min(count, all));
  const drawn = fc.record({
    count: fc.integer({ min: fewest, max: most }),
    order: fc.shuffledSubarray([...names], { minLength: all, maxLength: all }),
    rates: fc.array(fc.integer({ min: rate[0], max: rate[1] }), { minLength: all, maxLength: all }),
  });
  // A constant draws no random number, so that existing seeds give the same cases.
  const few: Arbitrary<number> = isOftenSimple ? fc.constantFrom(0, 0, 1, 2) : fc.constant(0);
  const chosenFrom = fc.noShrink(fc.noBias(fc.tuple(drawn, few)));
  return chosenFrom.map(([{ count, order, rates }, simplest]) => {
    const simple = order.filter((name) => SIMPLE.includes(name)).slice(0, simplest);
    const chosen = new Set(simple.length > 0 ? simple : order.slice(0, count));
    return Object.fromEntries(
      names.flatMap((name, index) => (chosen.has(name) ? [[name, rates[index] ?? rate[0]]] : [])),
    );
  });
}

/** Gives each kind a unique name: a scene may list link faults twice. */
function byName(kinds: readonly FaultArbitrary[]): Map<string, FaultArbitrary> {
  const named = new Map<string, FaultArbitrary>();
  for (const kind of kinds) {
    let name = kind.kind;
    for (let count = 2; named.has(name); count++) name = `${kind.kind} ${count}`;
    named.set(name, kind);
  }
  return named;
}
