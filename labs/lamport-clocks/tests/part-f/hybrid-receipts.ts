// Part F: receipts at which c alone, or l against c, decides which time is later.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { HybridClocks } from '../../contract.ts';
import { expectReadings, stampText } from '../hybrid.ts';
import { act, ALGORITHM, processes, tell } from '../part-f.ts';

interface Meeting {
  /** The receiver's c before the first message. */
  readonly own: number;
  /** The c of each message. */
  readonly sent: readonly number[];
  /** The sender's l minus the receiver's. */
  readonly aheadMs: number;
  /** The c of the last receipt. */
  readonly due: number;
}

const MEETINGS: readonly Meeting[] = [
  { own: 0, sent: [0, 4], aheadMs: 1, due: 5 },
  { own: 3, sent: [0], aheadMs: 1, due: 1 },
  { own: 0, sent: [3], aheadMs: -1, due: 1 },
  { own: 0, sent: [3], aheadMs: 0, due: 4 },
  { own: 9, sent: [10], aheadMs: 0, due: 11 },
  { own: 10, sent: [9], aheadMs: 0, due: 11 },
  { own: 1100, sent: [300], aheadMs: 1, due: 301 },
];

const AT_MS = 100;
const SET_BACK_MS = 20;

async function meet(
  subject: Subject<HybridClocks>,
  { own, sent, aheadMs, due }: Meeting,
): Promise<void> {
  // The receiver's wall is set back, so that it does not decide.
  const cluster = processes(subject, {
    faults: [{ kind: 'clock', atMs: AT_MS + 2, node: 'p2', jumpMs: -SET_BACK_MS }],
  });
  const sentAtMs = AT_MS + aheadMs;
  for (let c = 0; c <= own; c++) cluster.request('p2', act('something'), { atMs: AT_MS });
  for (let c = 0; c <= Math.max(...sent); c++) {
    const request = sent.includes(c) ? tell('p2', 'hello') : act('something');
    cluster.request('p1', request, { atMs: sentAtMs });
  }
  await cluster.runFor(AT_MS + 50);
  const stamps = cluster.outputs('stamped').filter(({ node }) => node === 'p2');
  const events = own + 1 + sent.length;
  const receipt = stamps.at(-1);
  cluster.expect(
    stamps.length === events,
    `p2 stamped ${stamps.length} events instead of ${events}: its acts, and each message of p1`,
    cluster.delivered().at(-1),
    'First make F1 and F2 pass. Each receipt is an event, also if an earlier message had the same l or the same text.',
  );
  const l = Math.max(AT_MS, sentAtMs);
  const messages = sent.map((c) => `(${sentAtMs}, ${c})`).join(' and ');
  cluster.expect(
    receipt?.data.l === l && receipt.data.c === due,
    `${receipt && stampText(receipt)} must have the time (${l}, ${due}). By the algorithm, p2 was at (${AT_MS}, ${own}), and p1 sent ${messages}. The wall of p2 is behind both`,
    receipt,
  );
  const readings = stamps.map(({ atMs }) => (atMs > AT_MS ? atMs - SET_BACK_MS : atMs));
  expectReadings(cluster, 'p2', readings);
}

export const hybridReceipts: LabTest = labTest<HybridClocks>({
  id: 'F10',
  title: 'each receipt compares l first and then c, however large the counters are',
  reading: ALGORITHM,
  guide:
    'First make F2, F3, F5 and F9 pass. Then apply the rule to every message, also to a second one with the same l. Send and compare l and c as two numbers: a sum or a text has another order.',
  run: async (subject) => {
    for (const meeting of MEETINGS) await meet(subject, meeting);
  },
});
