import { labTest, nameOf, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG } from '../../given.ts';
import { ask, configurationFrom, join, query, store } from '../store.ts';

const CUT_MS = 200;

/** The first appends of the query are lost, so only a repeated one reaches the log. */
async function repeatsAQuery(subject: Subject<ShardedStore>, number: number): Promise<void> {
  const cluster = store(subject);
  for (const group of ['g1', 'g2']) await ask(cluster, join(group));
  cluster.cutOneWay('m1', LOG);
  const asked = cluster.request('m1', query(number));
  await cluster.runFor(CUT_MS);
  cluster.heal();
  const answer = await configurationFrom(cluster, asked, ', after it was cut off from the log');
  cluster.expect(
    answer.number === number,
    `m1 answers a query for configuration ${number} with configuration ${answer.number}. It could not reach the log for the first ${CUT_MS} ms`,
    asked,
    'A query keeps its number, also when it is appended again. Only null means the latest: `number || null` takes 0 for none.',
  );
}

export const quietLog = labTest<ShardedStore>({
  id: 'A12',
  title: 'a master repeats a request unchanged, and stops when it has answered it',
  reading: { work: 'schneider-1990', section: '1, State Machines; 3.1, Agreement' },
  guide:
    'Remove a request from the open ones when it comes out of the log. Otherwise the log grows for ever, and each restart has to read all of it.',
  run: async (subject) => {
    const cluster = store(subject);
    for (const request of [join('g1'), join('g1'), query()]) await ask(cluster, request);
    const answeredAtMs = cluster.nowMs;
    await cluster.runFor(2000);
    for (const act of cluster.sent(({ to, atMs }) => to === LOG && atMs > answeredAtMs + 1000)) {
      cluster.expect(
        nameOf(act.message) !== 'append-to-log',
        `${act.node} still appends to the log ${Math.round(act.atMs - answeredAtMs)} ms after the last request was answered`,
        act,
      );
    }
    for (const number of [1, 0]) await repeatsAQuery(subject, number);
  },
});
