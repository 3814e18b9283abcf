import type { Act, Cluster } from '@netsplit/harness';
import type { Pbft } from '../contract.ts';

/** Each reply among one replica's messages must go to its client. Copies to other nodes do no harm. */
export function expectRepliesReachClients(
  cluster: Cluster<Pbft>,
  sent: readonly Extract<Act<Pbft>, { kind: 'sent' }>[],
): void {
  for (const act of sent) {
    if (act.message.kind !== 'reply') continue;
    const { client } = act.message;
    cluster.expect(
      sent.some(({ to, message }) => to === client && message.kind === 'reply'),
      `${act.node} sent its reply for ${client} to ${act.to}, and not to ${client}`,
      act,
      'Send a reply to the signer of the request, whichever node sent the message that you are handling.',
    );
  }
}
