// A server that catches up with its log meets the entries of earlier gets, while a new get waits.

import { labTest } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG } from '../../given.ts';
import { KEY, storeWithShard } from '../one-shard.ts';
import { answerTo, done, get, put } from '../store.ts';

/** Several, because the counters of two servers need not be level. */
const EARLIER_GETS = 4;

/** A client that retries after half a second has asked both servers by then. */
const RETRIES_MS = 600;

export const earlierGets = labTest<ShardedStore>({
  id: 'B22',
  title: 'a server that catches up does not answer a get from the entry of an earlier one',
  reading: { work: 'herlihy-wing-1990', section: '2.2' },
  guide:
    'First make B5 pass. Match an entry with a waiting get by the client and the number of its command. A counter of the server is not enough: the other server counts, too, and a restart sets it back.',
  run: async (subject) => {
    for (const restarts of [false, true]) {
      const cluster = await storeWithShard(subject, ['g1']);
      cluster.cutOneWay('c1', restarts ? 's2' : 's1');
      if (!restarts) cluster.cutOneWay(LOG, 's1');
      for (let count = 0; count < EARLIER_GETS; count++) await done(cluster, get(KEY));
      await done(cluster, put(KEY, 'new'));
      cluster.heal();
      cluster.cutOneWay(LOG, 's1');
      cluster.partition(['c1'], ['s2']);
      if (restarts) {
        cluster.crash('s1');
        cluster.restart('s1');
      }
      const asked = cluster.request('c1', get(KEY));
      await cluster.runFor(RETRIES_MS);
      cluster.heal();
      cluster.partition(['c1'], ['s2']);
      const result = await answerTo(cluster, asked, ': s1 hears its log again');
      cluster.expect(
        result === 'new',
        `c1 read ${KEY} ${EARLIER_GETS} times, and wrote new to it. Now it answers '${result}' to get ${KEY}. It could ask only s1, which had ` +
          `${restarts ? 'restarted' : 'been cut off from the log'} and had yet to read the entries of those commands`,
        asked,
      );
    }
  },
});
