// Part A: the total order among more than nine processes.

import { labTest } from '@netsplit/harness';
import type { LamportClocks } from '../../contract.ts';
import type { Stamp } from '../../given.ts';
import { agreedOrder } from '../agreement.ts';
import { listed } from '../clock-condition.ts';

const PROCESSES = Array.from({ length: 12 }, (_, index) => `p${index + 1}`);

export const twelveProcessesAgree = labTest<LamportClocks>({
  id: 'A9',
  title: 'twelve processes agree on one order too',
  reading: { work: 'lamport-1978', section: 'Ordering the Events Totally' },
  guide:
    'Compare the times first, and the whole names only if the times are equal. A name may have more than one ' +
    'digit, so do not pack a time and a name into one number.',
  run: async (subject) => {
    const nodes = Object.fromEntries(PROCESSES.map((process) => [process, 'process']));
    const cluster = subject.cluster({ nodes });
    const stamps = [1, 2].flatMap((time) => PROCESSES.map((process): Stamp => ({ time, process })));
    const order = await agreedOrder(cluster, stamps);
    const late = order.findIndex(({ time }, at) => time < (order[at - 1]?.time ?? 0));
    cluster.expect(
      late === -1,
      `the order has an event of time 2 before one of time 1: ${listed(order.slice(late - 1, late + 1))}`,
      cluster.operations[0],
    );
  },
});
