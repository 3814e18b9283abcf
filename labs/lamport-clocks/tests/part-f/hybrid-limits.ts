// Part F: a physical clock that equals l of a message, one that is a year ahead, and a counter that grows large.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { HybridClocks } from '../../contract.ts';
import { expectHybridStamps, expectReadings, stampText } from '../hybrid.ts';
import { act, ALGORITHM, processes, RESILIENCE, tell, time } from '../part-f.ts';

const A_YEAR_MS = 365 * 24 * 3_600_000;
/** More than three digits or ten bits can count. */
const MANY_EVENTS = 1100;

const theWallEqualsTheMessage = labTest<HybridClocks>({
  id: 'F7',
  title: 'c counts on from the message if the physical clock has only just reached its l',
  reading: ALGORITHM,
  guide: 'c begins at 0 only if the wall is greater than both other times. Equal is not greater.',
  run: async (subject) => {
    // The physical clock of p1 is ahead by as much as a message takes.
    const cluster = processes(subject, {
      faults: [{ kind: 'clock', atMs: 0, node: 'p1', jumpMs: 5 }],
    });
    for (const request of [act('something'), tell('p2', 'hello')]) {
      cluster.request('p1', request, { atMs: 10 });
    }
    await cluster.runFor(50);
    expectHybridStamps(
      cluster,
      'p2',
      [time(15, 2)],
      'its wall showed 15, and it received what p1 had sent at (15, 1)',
    );
  },
});

const aWallIsAYearAhead = labTest<HybridClocks>({
  id: 'F8',
  title:
    'a physical clock that is a year ahead does not break causality, and its process still receives',
  reading: RESILIENCE,
  guide:
    'A receipt is later than its sending, however far ahead that was. A year has more milliseconds than 32 bits ' +
    'can count, so do not use bit operators on times.',
  run: async (subject) => {
    const cluster = processes(subject, {
      faults: [{ kind: 'clock', atMs: 0, node: 'p1', jumpMs: A_YEAR_MS }],
    });
    cluster.request('p1', tell('p2', 'hello'), { atMs: 10 });
    await cluster.runFor(50);
    const sentAt = A_YEAR_MS + 10;
    expectReadings(cluster, 'p1', [sentAt]);
    expectHybridStamps(cluster, 'p1', [time(sentAt, 0)], 'its wall is a year ahead');
    await expectAReceiptFromFarBehind(subject);
    // The paper lets a process refuse a message from too far ahead. Then there is no receipt, and no time for it.
    if (!cluster.outputs('stamped').some(({ node }) => node === 'p2')) return;
    expectHybridStamps(
      cluster,
      'p2',
      [time(sentAt, 1)],
      `it received what p1 had sent at (${sentAt}, 0)`,
    );
  },
});

/** A message from behind cannot pull l away from the wall, so there is no reason to refuse it. */
async function expectAReceiptFromFarBehind(subject: Subject<HybridClocks>): Promise<void> {
  const cluster = processes(subject, {
    faults: [{ kind: 'clock', atMs: 0, node: 'p1', jumpMs: A_YEAR_MS }],
  });
  cluster.request('p1', act('something'), { atMs: 10 });
  cluster.request('p2', tell('p1', 'from behind'), { atMs: 10 });
  await cluster.runFor(50);
  const [receipt] = cluster.delivered(({ node }) => node === 'p1');
  cluster.expect(
    receipt === undefined ||
      cluster.outputs('stamped').some(({ event }) => event === receipt.event),
    'p1 got a message whose time is a year behind its own, and gave the receipt no time',
    receipt,
    "In onMessage, say output('stamped', …) however old the time in the message is: a message may be under way for any time.",
  );
  expectReadings(cluster, 'p1', [A_YEAR_MS + 10, A_YEAR_MS + 15]);
}

const theCounterGrowsLarge = labTest<HybridClocks>({
  id: 'F9',
  title: 'c counts more than a thousand events of one millisecond',
  reading: ALGORITHM,
  guide:
    'While l stays, c grows by 1 at each event. Keep l and c as two numbers: c must neither stop, nor begin again, ' +
    'nor run over into l.',
  run: async (subject) => {
    const cluster = processes(subject, {});
    for (let count = 0; count < MANY_EVENTS; count++) {
      cluster.request('p1', act('something'), { atMs: 10 });
    }
    await cluster.runFor(50);
    const stamps = cluster.outputs('stamped');
    const at = stamps.findIndex(({ data }, count) => data.l !== 10 || data.c !== count);
    const wrong = stamps[at];
    cluster.expect(
      wrong === undefined,
      `${wrong && stampText(wrong)} is event no. ${at + 1} of p1 at 10 ms, and by the algorithm it has the time (10, ${at})`,
      wrong,
    );
    cluster.expect(
      stamps.length === MANY_EVENTS,
      `p1 acted ${MANY_EVENTS} times, and stamped ${stamps.length} events`,
      cluster.operations[0],
      'First make F1 pass.',
    );
  },
});

export const hybridLimits: readonly LabTest[] = [
  theWallEqualsTheMessage,
  aWallIsAYearAhead,
  theCounterGrowsLarge,
];
