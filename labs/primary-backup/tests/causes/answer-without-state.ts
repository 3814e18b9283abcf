// Explains a wrong answer of part C by a new tail that did not wait for the state.

import type { Violation } from '@netsplit/harness';
import { MASTER } from '../../given.ts';
import type { Service } from '../service-types.ts';
import { told } from '../told.ts';
import type { Finding } from './explained.ts';
import { lineUpsOf } from './line-up.ts';

/** Finds a write that a server answered before it had ever taken the state. Only the first server of all may do that. */
export function writeBeforeTheState(cluster: Service, { kind }: Violation): Finding | undefined {
  if (kind !== 'expectation') return undefined;
  const first = lineUpsOf(cluster)[0]?.servers[0];
  const requests = new Map(cluster.operations.map(({ id, request }) => [id, request]));
  const arrivals = new Map(cluster.delivered().map((act) => [act.event, act]));
  const copies = new Map(
    cluster
      .outputs('joined')
      .toReversed()
      .map(({ node, event }) => [node, event]),
  );
  for (const { id, event } of cluster.responses()) {
    const [request, answer] = [requests.get(id), arrivals.get(event)];
    if (!request || request.kind === 'get' || !answer || [first, MASTER].includes(answer.from))
      continue;
    if ((copies.get(answer.from) ?? Infinity) <= answer.sentBy) continue;
    return {
      sentence: `${answer.from} answered ${told(request)} at #${answer.sentBy}, and had not output 'joined' yet`,
      advice:
        'A new server applies and answers no write until it has the state, also if the write has the next number. The copy may be older than that write, and would undo it.',
    };
  }
  return undefined;
}
