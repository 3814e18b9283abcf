// Part D: the second question of a reader changes neither the order of the writes nor the result of the read.

import type { LabTest } from '@netsplit/harness';
import { ROUND_TRIP_MS } from '../../given.ts';
import { answerTo, done, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { reachOnly, registers } from '../part-d.ts';
import { cutOff } from '../service.ts';
import { example } from '../test-kinds.ts';

const reading = { work: 'attiya-1995', section: 'the unbounded emulator' };

/** By this time, the first question of a client has arrived, and its answers have not. */
const ASKED_MS = 7;

const sameWriterAfterwards = example({
  id: 'D30',
  title: 'a value that a reader writes back keeps its writer',
  reading,
  guide:
    'First make D13 pass. A server stores a value with the number and the writer that it came with. If it stores the name of the sender, a reader can turn the earlier of two writes into the later one.',
  run: async (subject) => {
    // Between equal numbers, the higher name may win, or the lower one.
    for (const [first, reader] of [
      ['c1', 'c3'],
      ['c3', 'c1'],
    ] as const) {
      const cluster = registers(subject, { clients: 3 });
      cluster.request(first, put('x', 'a'));
      cluster.request('c2', put('x', 'b'));
      await cluster.runFor(ASKED_MS);
      for (const server of ['s2', 's3']) cluster.cutOneWay(first, server);
      for (const server of ['s1', 's3']) cluster.cutOneWay('c2', server);
      await cluster.runFor(ROUND_TRIP_MS);
      const results: string[] = [];
      for (const away of ['s2', 's3', 's1']) {
        cluster.heal();
        for (const node of [first, 'c2', away]) cutOff(cluster, node);
        results.push(await done(cluster, reader, get('x')));
      }
      const toS3 = cluster.delivered(({ from, node }) => from === reader && node === 's3');
      const firstRead = cluster.responses(({ node }) => node === reader)[0]?.event ?? 0;
      const writtenBack = toS3.findLast(({ event }) => event < firstRead);
      cluster.expect(
        results.join() !== 'a,b,a',
        `${reader} reads 'a' from s1 and s3, then 'b' from s1 and s2, and then 'a' again from s2 and s3. ${first} wrote a only once, and reached only s1 with it` +
          (writtenBack === undefined
            ? ''
            : `. The first read last reached s3 at #${writtenBack.event}`),
      );
      expectLinearizable(cluster);
    }
  },
});

const writeBetweenTheQuestions = example({
  id: 'D31',
  title: 'a reader answers the value that it has written back',
  reading,
  guide:
    'First make D5 pass. A server may get a later value between the two questions of a reader. If its confirmation names that value, the reader must not answer with it: it has brought only the earlier one to a majority.',
  run: async (subject) => {
    const cluster = registers(subject, { clients: 3 });
    // s2 misses this write, so that no reader can leave out its second question.
    reachOnly(cluster, 's1', 's3');
    await done(cluster, 'c1', put('x', 'old'));
    cluster.heal();
    cluster.cutOneWay('c1', 's2');
    cluster.cutOneWay('c2', 's3');
    cluster.cutOneWay('c3', 's1');
    cluster.request('c1', put('x', 'new'));
    await cluster.runFor(ASKED_MS);
    cluster.cutOneWay('c1', 's3');
    const read = cluster.request('c2', get('x'));
    const first = await answerTo(cluster, read);
    const second = await done(cluster, 'c3', get('x'));
    cluster.expect(
      first !== 'new' || second !== 'old',
      "c2 reads 'new' from x, which c1 brought only to s1 during that read. Later c3 reads 'old' from s2 and s3",
      read,
    );
    expectLinearizable(cluster);
  },
});

export const writingBack: readonly LabTest[] = [sameWriterAfterwards, writeBetweenTheQuestions];
