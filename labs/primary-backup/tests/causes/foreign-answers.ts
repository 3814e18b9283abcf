// Explains a result that belongs to another command.

import type { Violation } from '@netsplit/harness';
import type { Service } from '../service-types.ts';
import { told } from '../told.ts';
import type { Finding } from './explained.ts';

/** Parts B and C. Finds a client that has answered two requests on copies of one message. */
export function answerTakenTwice(cluster: Service, { kind }: Violation): Finding | undefined {
  if (kind !== 'expectation') return undefined;
  /** A client and a message → the event in which that message first ended a request. */
  const taken = new Map<string, number>();
  for (const response of cluster.responses()) {
    const { node, event } = response;
    const [answer] = cluster.delivered((act) => act.event === event);
    if (answer === undefined) continue;
    const key = JSON.stringify([node, answer.message]);
    const first = taken.get(key) ?? event;
    taken.set(key, first);
    if (first === event) continue;
    return {
      sentence: `${node} got the same message at #${first} and at #${event}, and answered another request each time`,
      advice:
        'An answer may arrive twice. Let it repeat the number of its command, and let the client take it only if that is the number of the command that waits.',
    };
  }
  return undefined;
}

/** Part D. Finds a write that was answered with the value of another write. */
export function valueOfAnotherWrite(cluster: Service, { kind }: Violation): Finding | undefined {
  if (kind !== 'expectation') return undefined;
  const writes = cluster.operations.flatMap(({ node, request, response }) =>
    request.kind === 'put' ? [{ node, request, result: response?.result }] : [],
  );
  for (const { node, request, result } of writes) {
    const other = writes.find((one) => one.request.value === result);
    if (result === request.value || other === undefined) continue;
    return {
      sentence: `That is the value of ${told(other.request)} of ${other.node}`,
      advice: `A write answers with its own value, even if a later one has replaced it. Once ${node} has begun the second question, no message may change its value or number: neither a late answer to the first question, nor a confirmation.`,
    };
  }
  return undefined;
}
