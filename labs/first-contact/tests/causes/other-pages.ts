// Part B. Explains a failure by an answer that names the page of another line. For a run without equal lines.

import type { Explainer } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { pageOf } from '../exchange.ts';

/** Finds that the first line got the latest page, which is not that of another client's first line. So equal numbers are not the cause. */
export const answersTheLatestPage: Explainer<FirstContact> = (cluster, { kind, sentence }) => {
  const [first] = cluster.operations;
  const printed = cluster.outputs('printed');
  const latest = printed.at(-1);
  if (kind === 'stalled' || first === undefined || latest === undefined) return undefined;
  const { client, page } = latest.data;
  if (client === first.node || pageOf(first) !== page) return undefined;
  if (!sentence.endsWith(`was answered page ${page}`)) return undefined;
  if (printed.filter(({ data }) => data.client === client).length < 2) return undefined;
  return {
    sentence: `That is the latest page, which ${SERVER} took at #${latest.event}`,
    advice:
      'A copy gets the answer that the server stored for its client and its number, not the present page or the latest answer. ' +
      'If your code does that, make a new object for each answer: if the server changes an object later, the stored answer changes too.',
  };
};

/** Finds that the page of a line without an answer went to another request of its client. */
export const answerWentToAnotherLine: Explainer<FirstContact> = (cluster, { kind }) => {
  const open = cluster.operations.find(({ answered }) => !answered);
  if (kind !== 'stalled' || open?.request.kind !== 'print') return undefined;
  const { line } = open.request;
  const page = cluster.outputs('printed').find(({ data }) => data.line === line)?.data.page;
  const other = cluster.operations.find((each) => each.node === open.node && pageOf(each) === page);
  if (page === undefined || other === undefined) return undefined;
  if (cluster.outputs('printed').filter(({ data }) => data.page === page).length > 1)
    return undefined;
  const [at] = cluster.responses(({ id }) => id === other.id);
  const [reply] = cluster.delivered(({ event }) => event === at?.event);
  if (reply === undefined) return undefined;
  return {
    sentence: `The line of ${open.id} is on page ${page}, and ${open.node} gave that answer to ${other.id}`,
    at,
    advice: `Compare the number in the reply at #${reply.sentBy} with the one that ${SERVER} got there. A reply repeats the number of the request that it answers, also for a copy. If the two are equal, let the client respond only to the request with that number.`,
  };
};
