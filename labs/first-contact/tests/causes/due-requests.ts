// Part C. Explains a stall in which the server does not perform the request whose turn it is.

import type { Explainer } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';

/** Finds an addition without an effect, though all earlier requests are answered and c1 still asks. For a run with one client. */
export const dueAdditionWaits: Explainer<FirstContact> = (cluster, { kind, advice }) => {
  const due = cluster.operations.find(({ answered }) => !answered);
  const request = due?.request;
  if (kind !== 'stalled' || advice !== undefined || request?.kind !== 'add') return undefined;
  if (cluster.outputs('added').some(({ data }) => data.amount === request.amount)) return undefined;
  const last = cluster.delivered(({ node }) => node === SERVER).at(-1);
  if (last === undefined || last.atMs < cluster.nowMs - 2000) return undefined;
  const later = cluster.operations.find(
    ({ answered, invokedAtMs }) => answered && invokedAtMs > (due?.invokedAtMs ?? Infinity),
  );
  if (later !== undefined && later.request.kind !== 'echo' && cluster.operations[0] === due) {
    return {
      sentence: `c1 has answered the later ${later.id}, so ${SERVER} skipped ${due?.id}, the first request of c1`,
      advice:
        'The first request of a client may be overtaken, too. Let the number that is due begin with the first number of a client, not with the first one that arrives. ' +
        'A greater number waits for its turn, and does not change the one that is due. If the server does that, check that the client confirms only the answers below its smallest open number.',
    };
  }
  return {
    sentence: `No earlier request is open, so ${due?.id} is due, and ${SERVER} has not performed it`,
    advice:
      'First make C1 pass, and check that c1 sends this request again. Then compare its number with the one that the server waits for: the server never skips a number. If they are equal, check how it finds the waiting request. Look it up by that number: a Map lists its entries in their order of arrival, and sort() without a function puts 10 before 2.',
  };
};
