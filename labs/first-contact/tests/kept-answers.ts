// Tells answers that the server keeps for ever from answers whose confirmation is late or lost.

import type { OutputAct } from '@netsplit/harness';
import type { FirstContact, Request } from '../contract.ts';
import { ask, type Exchange } from './exchange.ts';

/** A network that loses three messages in ten loses this many in a row less than once in a million times. */
const CHANCES = 12;
/** A client may confirm on a timer. */
export const CONFIRM_WITHIN_MS = 1000;

/**
 * While the server remembers more than `most` answers, gives each client further chances to confirm: a request and a pause.
 * Returns the output since which the count has been too high, or undefined if the count has come down.
 */
export async function lastingExcess(
  cluster: Exchange,
  most: number,
  requestOf: (chance: number) => Request,
): Promise<OutputAct<FirstContact, 'remembers'> | undefined> {
  const excess = () => {
    const gauge = cluster.outputs('remembers');
    return gauge[gauge.findLastIndex(({ data }) => data.answers <= most) + 1];
  };
  for (let chance = 1; chance <= CHANCES && excess() !== undefined; chance++) {
    for (const client of cluster.nodesOf('client')) await ask(cluster, client, requestOf(chance));
    await cluster.runFor(CONFIRM_WITHIN_MS);
  }
  return excess();
}

/** The outputs in which the count of remembered answers fell. */
export function deletionsOf(cluster: Exchange): readonly OutputAct<FirstContact, 'remembers'>[] {
  const gauge = cluster.outputs('remembers');
  return gauge.filter(({ data }, at) => data.answers < (gauge[at - 1]?.data.answers ?? 0));
}

export function furtherLine(chance: number): Request {
  return { kind: 'print', line: `further line ${chance}` };
}
