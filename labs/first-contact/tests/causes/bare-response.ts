// Explains a request without an answer by a reply that does not say which request it answers.

import type { Explainer } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';

/** The fields of each response of the contract, sorted. */
const RESPONSES = new Set(['kind text', 'kind page', 'counter kind value']);

/** Finds that a waiting client got a response with no message around it, and has responded to nothing since. */
export const bareResponse: Explainer<FirstContact> = (cluster) => {
  const open = cluster.operations.find(({ answered }) => !answered);
  if (open === undefined) return undefined;
  const responded = cluster.acts.findLast(
    ({ kind, node }) => kind === 'responded' && node === open.node,
  );
  const [bare] = cluster.delivered(
    ({ node, event, atMs, message }) =>
      node === open.node &&
      atMs > open.invokedAtMs &&
      event > (responded?.event ?? 0) &&
      RESPONSES.has(
        Object.keys(message ?? {})
          .toSorted()
          .join(' '),
      ),
  );
  if (bare === undefined) return undefined;
  return {
    sentence: `At #${bare.sentBy} ${SERVER} sent the response alone, without the number of its request`,
    at: bare,
    advice:
      "The client finds a request by the number in the reply. Put each response into a message with that number, a remembered response too: this.send(from, { kind: 'reply', number, response }).",
  };
};
