import { NONE, type Columns } from './columns.ts';

/**
 * How the axis maps virtual time to space.
 *
 * `even`: events keep a distance and idle time is shortened, so that each event can be seen; the labels of
 * the axis show the true time. `true`: space is proportional to time.
 */
export type AxisMode = 'even' | 'true';

/** The place of each event along the time axis, in units. One unit is the space of an ordinary event. */
export interface Axis {
  readonly mode: AxisMode;
  /** The virtual time of one unit: usually the median time between two events. */
  readonly ordinaryUs: number;
  /** The place of each event, by its position. It never decreases. */
  readonly at: Float64Array;
  /** The length of the axis, with the space after the last event. */
  readonly total: number;
  /** The virtual time at a place, interpolated between events. */
  timeAt(place: number): number;
  /** The place of a virtual time. */
  placeOf(timeUs: number): number;
  /** The last event at or before a place; NONE before the first. */
  lastAt(place: number): number;
}

/** The space before the first event and after the last one. */
const MARGIN = { before: 0.8, after: 2.4 };
/** The least and the most space between two events. */
const CLOSEST = 0.7;
const FARTHEST = 3.2;

/** @param ordinaryUs the value of another run's axis, so that the events that both runs share have the same places */
export function axisOf(
  columns: Columns,
  mode: AxisMode,
  ordinaryUs: number = medianGap(columns.timeUs, columns.count),
): Axis {
  const at = mode === 'even' ? evenPlaces(columns, ordinaryUs) : truePlaces(columns, ordinaryUs);
  const { timeUs, count } = columns;
  const lastPlace = at[count - 1] ?? 0;
  const total = lastPlace + MARGIN.after;
  const lastAt = (place: number): number => lastNotAfter(at, count, place);
  return {
    mode,
    ordinaryUs,
    at,
    total,
    lastAt,
    timeAt: (place) => between(at, timeUs, lastAt(place), place),
    placeOf: (time) => between(timeUs, at, lastNotAfter(timeUs, count, time), time),
  };
}

/**
 * Events at the same time share a place, unless one caused another or they are on one lane. Events above
 * each other therefore happened at the same time.
 */
function evenPlaces(
  { count, timeUs, lane, cause, previous }: Columns,
  ordinary: number,
): Float64Array {
  const at = new Float64Array(count);
  let place = MARGIN.before;
  let columnStart = 0;
  for (let event = 0; event < count; event++) {
    const gapUs = event === 0 ? 0 : (timeUs[event] ?? 0) - (timeUs[event - 1] ?? 0);
    // An event of the whole cluster has its place for itself.
    const isApart =
      (previous[event] ?? NONE) >= columnStart ||
      lane[event] === NONE ||
      lane[columnStart] === NONE;
    const followsHere = (cause[event] ?? NONE) >= columnStart;
    if (event > 0 && (gapUs > 0 || isApart || followsHere)) {
      place += gapUs === 0 ? CLOSEST : roomFor(gapUs / ordinary);
      columnStart = event;
    }
    at[event] = place;
  }
  return at;
}

/**
 * The space grows with the logarithm of the time: a timeout looks longer than a message, and still fits on
 * the page.
 */
function roomFor(gap: number): number {
  return Math.min(FARTHEST, CLOSEST + 0.45 * Math.log2(1 + gap));
}

function truePlaces({ timeUs }: Columns, ordinary: number): Float64Array {
  return Float64Array.from(timeUs, (time) => MARGIN.before + (time - (timeUs[0] ?? 0)) / ordinary);
}

function medianGap(timeUs: Float64Array, count: number): number {
  const gaps: number[] = [];
  // A sample is enough. Sorting a hundred thousand numbers would cause a visible delay.
  const stride = Math.max(1, Math.floor(count / 4096));
  for (let event = 1; event < count; event += stride) {
    const gap = (timeUs[event] ?? 0) - (timeUs[event - 1] ?? 0);
    if (gap > 0) gaps.push(gap);
  }
  gaps.sort((a, b) => a - b);
  return gaps[gaps.length >> 1] ?? 1000;
}

function lastNotAfter(values: Float64Array, count: number, value: number): number {
  let low = 0;
  let high = count;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((values[middle] ?? Infinity) <= value) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/**
 * Interpolates `value` from the scale `from` to the scale `to`. `index` is the last entry of `from` that is
 * not after it.
 */
function between(from: Float64Array, to: Float64Array, index: number, value: number): number {
  if (index < 0) return to[0] ?? 0;
  const left = from[index] ?? 0;
  const right = from[index + 1];
  const start = to[index] ?? 0;
  if (right === undefined || right <= left) return start;
  return start + ((value - left) / (right - left)) * ((to[index + 1] ?? start) - start);
}
