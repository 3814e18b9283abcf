import { labTest } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { NORMAL_CASE } from '../readings.ts';
import { replicas } from '../replicas.ts';
import { A, phases, proposal, request } from '../script.ts';

export const lyingClient = labTest<Pbft>({
  id: 'C23',
  title:
    'a backup executes the proposed request, although its client has signed another with that timestamp',
  reading: NORMAL_CASE,
  guide:
    'First make C1 pass. Execute the request inside the pre-prepare. A client may be a traitor, too, so only the digest identifies the text of a request.',
  run: async (subject) => {
    for (const place of [0, 1]) {
      // The rules would object first, with advice about the order of execution.
      const cluster = replicas(subject, {
        puppets: ['s1', 's2', 's4', 'c1', 'c2'],
        invariants: [],
      });
      for (const message of phases(proposal(1, A)).toSpliced(place, 0, request('z'))) {
        cluster.request(message.signer, { kind: 'send', to: ['s3'], message });
        await cluster.runFor(10);
      }
      await cluster.runFor(30);
      const [reply] = cluster.sent(({ message }) => message.kind === 'reply');
      const result = reply?.message.kind === 'reply' ? reply.message.result : undefined;
      cluster.expect(
        result === A.text,
        `s3 ${reply ? `replied "${result}"` : 'has not replied'}, although "a" has committed as number 1. c1 has sent s3 "z" with the same timestamp`,
        reply ?? cluster.delivered(({ node }) => node === 's3').at(-1),
      );
    }
  },
});
