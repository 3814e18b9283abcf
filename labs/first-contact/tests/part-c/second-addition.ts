// Part C: an addition begins from the sum of the earlier ones.

import type { Subject } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { ROUND_TRIP_MS, SERVER } from '../../given.ts';
import { exchange } from '../exchange.ts';
import { add } from './counters.ts';

/** Fails a server that loses a sum with only one client. If that works, a sum that another client loses has another cause. */
export async function expectSumKept(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject);
  for (const amount of [3, 2]) {
    cluster.request('c1', add('apples', amount));
    await cluster.runFor(ROUND_TRIP_MS);
  }
  const [first, second] = cluster.outputs('added');
  cluster.expect(
    first?.data.value !== 3 || second?.data.value !== 2,
    `c1 added 3 and then 2 to apples, and ${SERVER} output the value 2: that is only the amount, and the sum is 5`,
    second,
    `In the events, look at #${first?.event}. If ${SERVER} did not store the counter's new value there, store it: \`counters.set(name, value)\`. ` +
      'If it did, the next addition has to read it from the same place, and add to it: `=` and `=+` replace it. If the counter is right, output that value, and not the amount.',
  );
}
