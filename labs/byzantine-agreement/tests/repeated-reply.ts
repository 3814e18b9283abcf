import type { ClientRequest } from '../given.ts';
import type { Solo } from './replicas.ts';

/** The client sends a request again, which is the last one that the replica has executed for it. */
export async function expectRepeatedReply(
  replica: Solo,
  request: ClientRequest,
  advice: string,
): Promise<void> {
  const reply = { kind: 'reply', timestamp: request.timestamp } as const;
  const earlier = replica.sent(reply);
  await replica.gets(request);
  replica.cluster.expect(
    replica.sent(reply)?.event !== earlier?.event,
    `${earlier?.node} replied to "${request.text}" at #${earlier?.event}, and has not repeated that reply when ${request.signer} asked again`,
    replica.cluster.delivered(({ node }) => node === earlier?.node).at(-1),
    advice,
  );
}
