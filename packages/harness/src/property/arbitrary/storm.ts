// A few long faults seldom fall into the milliseconds in which a request is under way. A storm has dozens of short ones, and puts them there.
import fc, { type Arbitrary } from 'fast-check';
import { essentialList } from './essential-list.ts';
import type { FaultArbitrary, Place, PlacedFault } from './fault-arbitrary.ts';
import type { DrawnPlan } from './fault-set.ts';
import { moment } from './moment.ts';
import { choice } from './pick.ts';

/** A kind of fault in a storm. */
export interface Ingredient {
  readonly fault: FaultArbitrary;
  /** The share of storms that have it. */
  readonly chance: number;
  /** The most faults of this kind in one storm. */
  readonly most: number;
  /** The longest default duration, as a share of the case, below a half. Every other storm has a tenth of it. Without one, the fault times itself. */
  readonly longest?: number;
  /** Whether some storms spare all nodes but those of one role. */
  readonly isByRole?: boolean;
}

/** Requests and faults begin within `widthMs` of the beginning of a period. */
interface Bursts {
  readonly periodMs: number;
  readonly widthMs: number;
}

/** The number of bursts in a case. With none, requests and faults are spread evenly. */
const BURSTS = [0, 3, 8, 20];
/** The width of a burst, in the longest usual delays of a message. */
const WIDTHS = [2, 4, 8];

/** @param delayMs the longest usual delay of a message; undefined for a scene without requests */
export function storm(
  ingredients: readonly Ingredient[],
  withinMs: number,
  delayMs: number | undefined,
): Arbitrary<DrawnPlan> {
  const shape = fc.tuple(bursts(withinMs, delayMs), ...ingredients.map(portion));
  return fc.noShrink(shape).chain(([timing, ...drawn]) => {
    const portions = drawn.filter(({ count }) => count > 0);
    const rates = Object.fromEntries(portions.map(({ fault, count }) => [fault.kind, count]));
    const mostFaults = portions.reduce((sum, { count }) => sum + count, 0);
    const lists = portions.map((one) =>
      essentialList(
        timed(one, timing, withinMs),
        [0, one.count],
        [Math.ceil(one.count / 2), one.count],
      ),
    );
    return fc.tuple(...lists).map((faults) => ({
      options: { set: 'storm' as const, mostFaults, rates },
      faults: faults.flat(),
      timeOfRequest: timeOfRequest(timing),
    }));
  });
}

/** The faults of another plan, with requests that come in bursts. */
export function withBursts(
  plan: Arbitrary<DrawnPlan>,
  withinMs: number,
  delayMs: number | undefined,
): Arbitrary<DrawnPlan> {
  return fc
    .tuple(plan, fc.noShrink(bursts(withinMs, delayMs)))
    .map(([drawn, timing]) => ({ ...drawn, timeOfRequest: timeOfRequest(timing) }));
}

function bursts(withinMs: number, delayMs: number | undefined): Arbitrary<Bursts> {
  const counts = delayMs === undefined ? [0] : BURSTS;
  return fc.tuple(fc.constantFrom(...counts), fc.constantFrom(...WIDTHS)).map(([count, width]) => ({
    periodMs: Math.max(1, count === 0 ? 1 : Math.floor(withinMs / count)),
    widthMs: width * (delayMs ?? 0),
  }));
}

/** Requests begin in the first half of a burst, so that faults also meet their later steps. */
const timeOfRequest =
  ({ periodMs, widthMs }: Bursts) =>
  (atMs: number): number =>
    intoBurst(atMs, { periodMs, widthMs: widthMs / 2 });

function intoBurst(atMs: number, { periodMs, widthMs }: Bursts): number {
  const sinceMs = atMs % periodMs;
  return atMs - sinceMs + Math.floor(sinceMs * Math.min(1, widthMs / periodMs));
}

/** An ingredient as one storm has it. */
interface Portion extends Ingredient {
  readonly count: number;
  readonly isShort: boolean;
  /** Chooses the role, if the ingredient goes by role. */
  readonly role: number;
}

function portion(ingredient: Ingredient): Arbitrary<Portion> {
  const { chance, most } = ingredient;
  return fc
    .record({ percent: fc.nat(99), isDense: fc.boolean(), isShort: fc.boolean(), role: choice() })
    .map(({ percent, isDense, ...drawn }) => ({
      ...ingredient,
      ...drawn,
      count: percent < chance * 100 ? Math.ceil(isDense ? most : most / 4) : 0,
    }));
}

function timed(one: Portion, timing: Bursts, withinMs: number): Arbitrary<PlacedFault> {
  const { fault, longest, isShort, isByRole = false, role } = one;
  if (longest === undefined) return fault.draw(withinMs);
  const spanMs = Math.ceil((withinMs * longest) / (isShort ? 10 : 1));
  // The fault begins within one span, and by default ends within the next.
  return fc
    .tuple(moment(withinMs - 2 * spanMs), fault.draw(spanMs))
    .map(([fromMs, placed]) => (place) => {
      const records = [placed(isByRole ? narrowed(place, role) : place) ?? []].flat();
      return records.map((record) => ({
        ...record,
        atMs: intoBurst(fromMs + record.atMs, timing),
      }));
    });
}

/** The nodes of one role, or all. Clients that crash all the time would finish no request. */
function narrowed(place: Place, role: number): Place {
  const roles = Object.values(place.byRole);
  return { ...place, nodes: roles[role % (roles.length + 1)] ?? place.nodes };
}
