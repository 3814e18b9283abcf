import { labTest, nameOf } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG } from '../../given.ts';
import { ask, join, query, store } from '../store.ts';

export const quietLog = labTest<ShardedStore>({
  id: 'A12',
  title: 'a master stops appending a request when it has answered it',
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
  },
});
