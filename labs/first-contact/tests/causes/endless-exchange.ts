// Part A. Explains messages that never end by a client and a server that each reply to the other.

import type { StallCause } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import type { Exchange } from '../exchange.ts';

/** No request needs so many messages of which each causes the next. */
const LONG_CHAIN = 20;

/** Finds that the last message to the server ends a long chain between it and one client, with no timer in it. */
export function endlessExchange(cluster: Exchange): StallCause<FirstContact> | undefined {
  const arrivals = new Map(cluster.delivered().map((act) => [act.event, act]));
  const last = cluster.delivered(({ node }) => node === SERVER).at(-1);
  if (last === undefined || last.from === SERVER) return undefined;
  const chain = [];
  for (let act = arrivals.get(last.event); act; act = arrivals.get(act.sentBy)) chain.push(act);
  const takeTurns = chain.every(({ node }, at) => node === (at % 2 === 0 ? SERVER : last.from));
  // The request and its reply come first. The reply after those is the first that had to end the exchange.
  const at = chain.at(-4);
  if (chain.length < LONG_CHAIN || !takeTurns || at === undefined) return undefined;
  return {
    sentence: `each reply of ${SERVER} causes a message of ${last.from}, and each message a reply`,
    at,
    advice: `One of the two has to stay silent. Let ${last.from} send nothing for a reply whose request is answered already. If its message confirms an answer, ${SERVER} need not reply to it: check the kind of a message first.`,
  };
}
