import { labTest } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { RETRY_MS } from '../../given.ts';
import { CLIENT } from '../readings.ts';
import { replicas, Solo } from '../replicas.ts';
import { A, B } from '../script.ts';
import { signAs } from '../signatures.ts';

export const repliesAndRetries = labTest<Pbft>({
  id: 'C13',
  title: 'a retry changes neither the result nor the replies that count',
  reading: CLIENT,
  guide:
    'A client keeps the replies to its request until it responds. A retry is the same request, so they still count.',
  run: async (subject) => {
    const client = new Solo(subject, 'c1');
    const asked = client.cluster.request('c1', { kind: 'append', text: 'a' });
    await client.gets();
    client.expectSent({ kind: 'request' }, 'it was asked to append', 'First make C1 pass.');
    const sent = client.sent({ kind: 'request' })?.message;
    const timestamp = sent?.kind === 'request' ? sent.timestamp : 0;
    const reply = { kind: 'reply', view: 0, client: 'c1', timestamp, result: 'a' } as const;
    await client.gets(signAs('s1', reply));
    await client.cluster.runFor(2 * RETRY_MS);
    await client.gets(signAs('s2', reply));
    client.cluster.expect(
      asked.answered,
      'c1 has not answered, although s1 replied "a" before its retry and s2 after it',
      client.cluster.delivered().at(-1),
    );

    // The rules would object first, with advice about the order of execution.
    const cluster = replicas(subject, { puppets: ['c1', 'c2'], invariants: [] });
    for (const message of [A, B, A]) {
      cluster.request(message.signer, { kind: 'send', to: ['s1'], message });
      await cluster.runFor(RETRY_MS);
    }
    for (const act of cluster.sent()) {
      if (act.message.kind !== 'reply' || act.message.client !== 'c1') continue;
      cluster.expect(
        act.message.result === 'a',
        `${act.node} replied "${act.message.result}" to c1, but the result of its request is "a"`,
        act,
        'Answer a repeated request with its client’s entry in the service’s `last`. Do not execute it again, and do not send the present text.',
      );
    }
  },
});
