// Part A. Explains a run in which a client that is cut off sends until the limit of events.

import type { StopExplainer } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { ROUND_TRIP_MS } from '../../given.ts';

/** Finds two timers of c1 that fire at one moment, and that each send as many messages as it has open requests. */
export const eachTimerRepeatsAll: StopExplainer<FirstContact> = (cluster, { kind }) => {
  const open = cluster.operations.filter(({ answered }) => !answered).length;
  if (kind !== 'runaway' || open < 2) return undefined;
  const sentIn = new Map<number, number>();
  for (const { event } of cluster.sent(({ node }) => node === 'c1')) {
    sentIn.set(event, (sentIn.get(event) ?? 0) + 1);
  }
  const [first, at] = cluster.acts.filter(
    (act) => act.kind === 'timer' && sentIn.get(act.event) === open,
  );
  if (first === undefined || at?.atMs !== first.atMs) return undefined;
  return {
    sentence: `c1 had ${open} requests open. One timer sent ${open} messages at #${first.event}, and another timer did the same`,
    at,
    advice:
      'If each request has a timer of its own, let onTimer send only the request that this timer is named for. If onTimer sends all open requests, keep only one timer.',
  };
};

/** Finds that c1 has one request, and that its last two attempts are less than a round trip apart. */
export const retriesAtOnce: StopExplainer<FirstContact> = (cluster, { kind }) => {
  if (kind !== 'runaway' || cluster.operations.length !== 1) return undefined;
  const copies = cluster.sent(({ node }) => node === 'c1');
  const isHasty = (place: number): boolean => {
    const [before, copy] = [copies[place - 1], copies[place]];
    if (before === undefined || copy === undefined || before.event === copy.event) return false;
    return copy.atMs - before.atMs < ROUND_TRIP_MS;
  };
  const at = copies.find((_, place) => isHasty(place));
  if (at === undefined || !isHasty(copies.length - 1)) return undefined;
  return {
    sentence: `c1 sent again less than a round trip of ${ROUND_TRIP_MS} ms after its last message, and it went on like that`,
    at,
    advice:
      'Look at the pause that onTimer gives to setTimer: it has to be longer than ROUND_TRIP_MS, like the first one. Keep one timer for a request.',
  };
};
