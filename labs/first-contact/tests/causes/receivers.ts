// Part A. Explains an error in a client by a message that was meant for the server.

import type { StopExplainer } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';

/** Finds a client that failed in onMessage, when only clients had sent it something. */
export const clientGotARequest: StopExplainer<FirstContact> = (cluster, violation) => {
  if (violation.kind !== 'code' || violation.handler !== 'onMessage') return undefined;
  if (violation.node === SERVER) return undefined;
  const messages = cluster.sent(({ to }) => to === violation.node);
  const [at] = messages;
  if (at === undefined || at.node === SERVER) return undefined;
  // The first message from the server may be the one that failed, if the client has got the earlier ones.
  const got = cluster.delivered(({ node }) => node === violation.node).length;
  if (messages[got]?.node === SERVER) return undefined;
  return {
    sentence: `${at.node} sent a message to the client ${at.to}`,
    at,
    advice:
      'A client sends its requests only to the server: this.send(SERVER, …). this.broadcast reaches the other clients too, and this.id is the client itself.',
  };
};
