// Part A: the total order among more than nine processes, and with any names, times and lists.

import { labTest, type Subject } from '@netsplit/harness';
import type { LamportClocks } from '../../contract.ts';
import type { Stamp } from '../../given.ts';
import { agreedOrder } from '../agreement.ts';
import { clockCondition, listed } from '../clock-condition.ts';
import { expectEmptyTextsStamped } from '../empty-texts.ts';
import { lettered, namedAlike, numbered, talkWithEveryPeer } from '../many-peers.ts';

/** The times on both sides of each step to one more digit, as far as an integer of 32 bits goes. */
const LARGE_TIMES = Array.from({ length: 9 }, (_, at) => [
  10 ** (at + 1) - 1,
  10 ** (at + 1),
]).flat();

/** Without a separator, the name and the time of both make the text p111. */
const ALIKE_AS_TEXTS: readonly Stamp[] = [
  { time: 1, process: 'p11' },
  { time: 11, process: 'p1' },
];

export const twelveProcessesAgree = labTest<LamportClocks>({
  id: 'A9',
  title: 'twelve processes reach each other and agree on one order, and a time may have any size',
  reading: { work: 'lamport-1978', section: 'Ordering the Events Totally' },
  guide:
    'Compare the times first, and the whole names only if the times are equal. A name may have more than one ' +
    'digit, so do not pack a time and a name into one number.',
  run: async (subject) => {
    const nodes = numbered(12, 'process');
    const cluster = subject.cluster({ nodes });
    const stamps = [1, 2].flatMap((time) =>
      cluster.nodes.map((process): Stamp => ({ time, process })),
    );
    const order = await agreedOrder(cluster, stamps);
    const late = order.findIndex(({ time }, at) => time < (order[at - 1]?.time ?? 0));
    cluster.expect(
      late === -1,
      `the order has an event of time 2 before one of time 1: ${listed(order.slice(late - 1, late + 1))}`,
      cluster.operations[0],
    );
    await expectLargeTimesInOrder(subject);
    await agreedOrder(
      subject.cluster({ nodes: { p1: 'process', p11: 'process' } }),
      ALIKE_AS_TEXTS,
    );
    await talkWithEveryPeer(subject.cluster({ nodes, invariants: [clockCondition] }));
    await expectAnyNamesInOrder(subject);
    await expectShortListsAnswered(subject);
    await expectEmptyTextsStamped(subject, 'process');
  },
});

async function expectAnyNamesInOrder(subject: Subject<LamportClocks>): Promise<void> {
  for (const nodes of [
    lettered('process'),
    { P: 'process', p: 'process' },
    namedAlike('process'),
  ]) {
    const cluster = subject.cluster({ nodes });
    await agreedOrder(
      cluster,
      cluster.nodes.map((process) => ({ time: 1, process })),
    );
  }
}

async function expectShortListsAnswered(subject: Subject<LamportClocks>): Promise<void> {
  const cluster = subject.cluster({ nodes: numbered(2, 'process') });
  for (const stamps of [[{ time: 1, process: 'p2' }], []]) {
    const asked = cluster.request('p1', { kind: 'arrange', stamps });
    await cluster.runFor(1000);
    cluster.expect(
      asked.answered && Array.isArray(asked.response) && listed(asked.response) === listed(stamps),
      `p1 was asked for the order of ${stamps.length === 0 ? 'no events' : 'one event'}, and has not answered with that list`,
      asked,
      "Respond to every 'arrange', also if there is nothing to sort.",
    );
  }
}

async function expectLargeTimesInOrder(subject: Subject<LamportClocks>): Promise<void> {
  const cluster = subject.cluster({ nodes: numbered(2, 'process') });
  const order = await agreedOrder(
    cluster,
    LARGE_TIMES.map((time) => ({ time, process: 'p1' })),
  );
  const late = order.findIndex(({ time }, at) => time < (order[at - 1]?.time ?? 0));
  cluster.expect(
    late === -1,
    `the order has an event of time ${order[late - 1]?.time} before one of time ${order[late]?.time}`,
    cluster.operations[0],
    'A time may have any size. Compare times as numbers: not as padded texts, and not with bit operators.',
  );
}
