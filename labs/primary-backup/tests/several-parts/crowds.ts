// Parts B to D: many clients, and many requests to one client.

import { labTest, type LabTest } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS } from '../../given.ts';
import { answerTo, done, expectValue, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { reachOnly, registers } from '../part-d.ts';
import { type AnyStore, expectAnswer, storeOfB, storeOfC, storeOfD } from '../stores.ts';

/** More than 64, a likely limit of a list. */
const MANY = 70;

const crowd = (id: string, store: AnyStore): LabTest =>
  labTest<PrimaryBackup>({
    id,
    title: `${MANY} writes of one client all count, and so do those of ${MANY} clients`,
    reading: store.reading,
    guide:
      'Drop nothing from a queue or a list because it is long. Keep the name of a client and the number of its command apart: joined, c1 with 11 is c11 with 1.',
    run: async (subject) => {
      const cluster = await store.begin(subject, MANY);
      const numbers = Array.from({ length: MANY }, (_, index) => index + 1);
      const queued = numbers.map((at) => cluster.request('c1', put(`x${at}`, `a${at}`)));
      for (const write of queued)
        await expectAnswer(cluster, write, `c1 got ${MANY} requests at once, and one still waits`);
      cluster.partition(['s1'], ['s2']);
      const writes = numbers.map((at) => cluster.request(`c${at}`, put(`y${at}`, `b${at}`)));
      await cluster.runFor(3 * PING_EVERY_MS);
      cluster.heal();
      for (const write of writes)
        await expectAnswer(cluster, write, `${MANY} clients wrote at once, and one still waits`);
      for (const { node, request } of writes.slice(9, 12))
        await expectValue(cluster, 'c2', request.key, `b${node.slice(1)}`, `${node} wrote it`);
      expectLinearizable(cluster);
    },
  });

const longNames = labTest<PrimaryBackup>({
  id: 'D23',
  title: 'the writes of c1 and c11 have one order',
  reading: storeOfD.reading,
  guide:
    'Compare the numbers first, and the whole names of the writers only if the numbers are equal. A name may have more than one digit.',
  run: async (subject) => {
    for (const [one, other] of [
      ['c1', 'c11'],
      ['c11', 'c1'],
    ] as const) {
      const cluster = registers(subject, { clients: 11 });
      await done(cluster, one, put('x', 'a'));
      await done(cluster, other, put('x', 'b'));
      await expectValue(cluster, 'c2', 'x', 'b', `${other} wrote it after the write of ${one}`);
      cluster.cutOneWay(one, 's1');
      cluster.cutOneWay(other, 's3');
      const writes = [cluster.request(one, put('y', 'a')), cluster.request(other, put('y', 'b'))];
      for (const write of writes) await answerTo(cluster, write);
      for (const server of ['s3', 's1']) {
        reachOnly(cluster, 's2', server);
        await done(cluster, 'c2', get('y'));
      }
      expectLinearizable(cluster);
    }
  },
});

export const crowds = {
  B: [crowd('B38', storeOfB)],
  C: [crowd('C39', storeOfC)],
  D: [crowd('D22', storeOfD), longNames],
};
