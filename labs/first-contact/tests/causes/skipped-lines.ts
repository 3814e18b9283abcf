// Part B. Explains a line that the server never prints.

import type { Explainer } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';

/** Finds an open line that is on no page, though the next line is. For a run with one client and without equal lines. */
export const overtakenLineIsDropped: Explainer<FirstContact> = (cluster, { kind }) => {
  if (kind !== 'stalled' || cluster.nodesOf('client').length !== 1) return undefined;
  const printed = new Map(cluster.outputs('printed').map((act) => [act.data.line, act]));
  const place = cluster.operations.findIndex(({ answered }) => !answered);
  const [open, next] = [place, place + 1].map((index) => cluster.operations[index]?.request);
  if (open?.kind !== 'print' || next?.kind !== 'print' || printed.has(open.line)) return undefined;
  const later = printed.get(next.line);
  if (later === undefined) return undefined;
  // A client that has stopped asking has another mistake.
  const at = cluster.delivered(({ node }) => node === SERVER).at(-1);
  if (at === undefined || at.atMs < cluster.nowMs - 2000) return undefined;
  return {
    sentence: `${SERVER} never printed '${open.line}'. It printed the next line, '${next.line}', at #${later.event}`,
    advice:
      'A request may arrive after a later one, so a number below the greatest one so far is not always a copy. The server may drop only numbers that the client has confirmed. If it does that, check that the client confirms only the numbers below its smallest open one.',
  };
};
