// Part B: tells how long a server knew a request before it performed that request again.

import type { Act } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import type { Exchange } from '../exchange.ts';

/** Continues a sentence with the copies that came between two printings. Empty if none came. */
export function copiesBetween(
  cluster: Exchange,
  once: Act<FirstContact> | undefined,
  again: Act<FirstContact> | undefined,
): string {
  if (once === undefined || again === undefined) return '';
  const copies = cluster.delivered(
    ({ node, event }) => node === SERVER && event > once.event && event < again.event,
  );
  const last = copies.at(-1);
  if (last === undefined) return '';
  return `. It had recognized ${copies.length === 1 ? 'one copy' : `${copies.length} copies`}, the last at #${last.event}, and no longer knew the request ${Math.round(again.atMs - once.atMs)} ms after it had printed the line`;
}
