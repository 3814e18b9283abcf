// Explains a read of part C that lacks a write, by the copy of the state that its tail took.

import type { Violation } from '@netsplit/harness';
import type { Service } from '../service-types.ts';
import { told } from '../told.ts';
import type { Finding } from './explained.ts';
import { Traffic } from './traffic.ts';

/** For a test that makes one command at a time. Tells a copy that brought too little from one that came too late. */
export function copyOfTheTail(cluster: Service, { kind, event }: Violation): Finding | undefined {
  const read = cluster.operations.at(-1);
  const [answer] = cluster.delivered((act) => act.event === event);
  if (kind !== 'expectation' || read?.request.kind !== 'get' || !answer) return undefined;
  const tail = answer.from;
  const copy = cluster.outputs('joined').find(({ node }) => node === tail);
  const [state] = cluster.delivered((act) => act.event === copy?.event);
  const writes = cluster.operations.filter(
    ({ request }) => request.kind !== 'get' && request.key === read.request.key,
  );
  const [first, second, third] = writes;
  if (!copy || !state || first?.request.kind !== 'put' || third) return undefined;
  if ((first.answeredAtMs ?? Infinity) > copy.atMs) return undefined;
  if (second?.request.kind !== 'append') return undefined;
  if (second.response?.result === second.request.value) {
    return {
      sentence: `${tail} took the state at #${copy.event}, and that copy should have brought ${told(first.request)}`,
      advice: `Look at the message of #${copy.event}, and at the store of ${tail} after it. ${state.from} has to send its whole store, and ${tail} has to put it in place of its own. [...store] lists a Map; Object.entries and JSON.stringify find nothing in one.`,
    };
  }
  const [done] = cluster.responses(({ id }) => id === second.id);
  const [result] = cluster.delivered((act) => act.event === done?.event);
  if (result?.from !== tail || read.response?.result !== first.request.value) return undefined;
  const late = new Traffic(cluster)
    .arrivals(state.from, tail, result.sentBy)
    .find(({ sentBy }) => sentBy < copy.event);
  if (late === undefined) return undefined;
  return {
    sentence: `${tail} answered ${told(second.request)} at #${result.sentBy}. Then it got a message (#${late.event}) that ${state.from} had sent before that write`,
    advice: `If the message of #${late.event} or a later one is a copy of the state, ${tail} has to ignore it. A server takes the state once for each place: a second copy may lack the writes that have come since.`,
  };
}
