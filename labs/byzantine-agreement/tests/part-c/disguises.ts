// False messages that pass a check with a shortcut in it. The rules object if one of them counts.

import { type LabTest, labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Pbft } from '../../contract.ts';
import type { ClientRequest, Reply } from '../../given.ts';
import { CLIENT, NORMAL_CASE } from '../readings.ts';
import { Solo } from '../replicas.ts';
import { A, amended, B, proposal } from '../script.ts';
import { signAs } from '../signatures.ts';

const repliesOfTwoViews = labTest<Pbft>({
  id: 'C18',
  title: 'a replica that replies in two views counts once',
  reading: CLIENT,
  guide:
    'Count the signers of each result. Two replies of one replica may differ in their view, and so in their signature.',
  run: async (subject) => {
    const client = new Solo(subject, 'c1');
    const asked = client.cluster.request('c1', { kind: 'append', text: 'a' });
    await client.gets();
    client.expectSent({ kind: 'request' }, 'it was asked to append', 'First make C1 pass.');
    const request = client.sent({ kind: 'request' })?.message as ClientRequest;
    const reply = (by: NodeId, view: number, result: string): Reply =>
      signAs(by, { kind: 'reply', view, client: 'c1', timestamp: request.timestamp, result });
    await client.gets(reply('s4', 0, 'xa'), reply('s4', 1, 'xa'));
    await client.gets(reply('s1', 0, 'a'), reply('s4', 2, 'ya'), reply('s2', 0, 'a'));
    client.cluster.expect(
      asked.answered,
      'c1 has not answered, although s1 and s2 replied "a"',
      client.cluster.delivered().at(-1),
      'The traitor s4 changed its result between those two replies. A reply of one replica must not erase that of another.',
    );
  },
});

const strippedRequest = labTest<Pbft>({
  id: 'C19',
  title: 'a backup ignores a pre-prepare that has the digest of a request, but null in its place',
  reading: NORMAL_CASE,
  guide:
    'Compare the digest also if the request is null. Else the same votes make you skip a request that the others execute.',
  run: async (subject) => {
    const backup = await new Solo(subject, 's3').gets(proposal(1, A));
    backup.expectSent(
      { kind: 'prepare', sequence: 1 },
      'it has a valid pre-prepare',
      'First make C2 pass.',
    );
    await backup.gets(amended(proposal(2, B), { request: null }));
  },
});

export const partCDisguises: readonly LabTest[] = [repliesOfTwoViews, strippedRequest];
