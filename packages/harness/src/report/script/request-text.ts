import { brief } from '@netsplit/simulator';

/** In characters: about a line of a report. */
const LONGEST = 110;

/** A request in a few words. Inner records keep their values if they fit: `transact(steps [read(key x)])`. */
export function requestText(request: unknown): string {
  const short = brief(request);
  const deeper = short.includes('(…)') ? brief(request, 3) : short;
  return deeper.length <= LONGEST ? deeper : short;
}
