// Parts D and E: many broadcasts that wait, and broadcasts whose texts are equal, empty or punctuated.

import {
  explained,
  labTest,
  type Cluster,
  type Finding,
  type LabTest,
  type Subject,
} from '@netsplit/harness';
import type { CausalBroadcast, TotalOrderBroadcast } from '../../contract.ts';
import { textsDelivered, undeliveredBroadcasts, type Broadcasting } from '../broadcast.ts';
import { whyHeldBack } from '../causes/not-delivered.ts';
import { handedOver, transmitted } from '../causes/payloads.ts';
import { numbered } from '../many-peers.ts';
import { CAUSAL_BROADCAST, CAUSAL_THREE, causalOrder } from '../part-d.ts';
import { everythingIsDelivered as everythingIsFreed } from '../part-d.ts';
import { everythingIsDelivered, processes, TOTAL_ORDER } from '../part-e.ts';
import { aboutSimilarNames, expectEntriesKeptApart } from './similar-names.ts';

/** More than a buffer of 64 holds. */
const MANY = Array.from({ length: 70 }, (_, index) => `no. ${index + 1}`);
const A_MINUTE_MS = 60_000;
const ANY_TEXT =
  'Two broadcasts may have the same text, and a text may be empty. Never tell broadcasts apart by their texts, and ' +
  'do not ask `if (text)`. The links hand over each message once, so there are no copies to drop.';
const PUNCTUATED = ' at 9:30, a-b|c/d_e#f;g.h ';
/** Each case has a run of its own, so that a lost text is the last one and does not show as a wrong order. */
const TEXTS = [['yes', 'yes'], [''], [PUNCTUATED]];

const manyAnswersWait = labTest<CausalBroadcast>({
  id: 'D10',
  title: 'seventy answers wait for the tenth question, and an answer waits for a minute',
  reading: CAUSAL_BROADCAST,
  guide:
    'Keep every broadcast until its causes are delivered, however many wait and however long. Compare the entries of vectors as ' +
    'numbers: as texts, 10 is smaller than 9.',
  run: async (subject) => {
    await everythingIsFreed(await answersOvertake(subject, 10, MANY), 2000);
    await expectAnAnswerOutlastsACut(subject);
    await expectSimilarNamesApart(subject);
    await expectEntriesKeptApart(subject);
  },
});

async function expectAnAnswerOutlastsACut(subject: Subject<CausalBroadcast>): Promise<void> {
  const cluster = await answersOvertake(subject, 1, ['answer'], A_MINUTE_MS);
  await cluster.runFor(A_MINUTE_MS + 2000);
  if (undeliveredBroadcasts(cluster) === 0) return;
  const cause = whyHeldBack(cluster);
  cluster.expect(
    false,
    `${cause?.sentence ?? 'a broadcast is not delivered'}. The cut lasted a minute`,
    cause?.at,
    'Keep a broadcast until its causes are delivered, however long that takes. The links do not hand it over a second time.',
  );
}

/** Broadcast 11 of p1 and broadcast 1 of p11 wait at p3. Without a separator, both are named p111. */
async function expectSimilarNamesApart(subject: Subject<CausalBroadcast>): Promise<void> {
  const cluster = subject.cluster({
    nodes: numbered(11, 'causal'),
    network: { delayMs: 5 },
    invariants: [causalOrder],
    faults: [{ kind: 'cut', atMs: 0, links: [['p2', 'p3']], forMs: 80 }],
  });
  cluster.request('p2', { kind: 'broadcast', text: 'question' });
  await cluster.runFor(20);
  for (const text of MANY.slice(0, 11)) cluster.request('p1', { kind: 'broadcast', text });
  cluster.request('p11', { kind: 'broadcast', text: 'of p11' });
  await cluster.runFor(2000);
  if (undeliveredBroadcasts(cluster) === 0) return;
  const cause = whyHeldBack(cluster);
  cluster.expect(
    false,
    `${cause?.sentence ?? 'a broadcast is not delivered'}. Broadcasts of p1 and p11 waited together`,
    cause?.at,
    "Look at how you tell waiting broadcasts apart. 'p1' + 11 is the same text as 'p11' + 1: put a separator between the sender and the number, and compare whole names.",
  );
}

const anyTextIsHeldBack = labTest<CausalBroadcast>({
  id: 'D11',
  title: 'broadcasts with equal, empty or punctuated texts wait, and are delivered like any other',
  reading: CAUSAL_BROADCAST,
  guide: ANY_TEXT,
  run: async (subject) => {
    for (const answers of TEXTS) {
      await expectEveryText(await answersOvertake(subject, 1, answers));
    }
  },
});

/** p1 asks questions, and p2 answers. The answers reach p3 before the last question does. */
async function answersOvertake(
  subject: Subject<CausalBroadcast>,
  questions: number,
  answers: readonly string[],
  cutMs = 80,
): Promise<Cluster<CausalBroadcast>> {
  const cluster = subject.cluster({
    nodes: CAUSAL_THREE,
    network: { delayMs: 5 },
    invariants: [causalOrder],
    faults: [{ kind: 'cut', atMs: 20, links: [['p1', 'p3']], forMs: cutMs }],
  });
  for (let count = 1; count <= questions; count++) {
    const atMs = count < questions ? 0 : 30;
    cluster.request('p1', { kind: 'broadcast', text: `question ${count}` }, { atMs });
  }
  await cluster.runFor(50);
  for (const text of answers) cluster.request('p2', { kind: 'broadcast', text });
  return cluster;
}

const manyBroadcastsWait = labTest<TotalOrderBroadcast>({
  id: 'E7',
  title: 'seventy broadcasts wait for the end of a cut, and one message may settle them all',
  reading: TOTAL_ORDER,
  guide: 'Keep every broadcast in the queue until it is settled, however many wait.',
  run: async (subject) => {
    await everythingIsDelivered(broadcastsInACut(subject, MANY), 2000);
    await expectOneWordSettlesMany(subject);
  },
});

/** p3 gets no broadcast of p1, but the acknowledgements of p2 move its clock. So its own broadcast is later than all. */
async function expectOneWordSettlesMany(subject: Subject<TotalOrderBroadcast>): Promise<void> {
  const cluster = processes(subject, {});
  cluster.cutOneWay('p1', 'p3');
  for (const text of MANY) cluster.request('p1', { kind: 'broadcast', text });
  await cluster.runFor(30);
  cluster.request('p3', { kind: 'broadcast', text: 'later' });
  await cluster.runFor(30);
  const heard = Math.min(
    ...['p2', 'p3'].map((peer) => handedOver(cluster.acts, peer, 'p1').at(-1)?.payload.time ?? 0),
  );
  const settled = transmitted(cluster.acts, 'p1', 'p2').filter(
    ({ payload }) => payload.kind === 'broadcast' && payload.time < heard,
  ).length;
  const delivered = (): number =>
    cluster.outputs('delivered').filter(({ node }) => node === 'p1').length;
  // A process may wait for an acknowledgement of p3 before it begins. It may also deliver the rest from a timer.
  for (let before = 0; before < delivered() && delivered() < settled;) {
    before = delivered();
    await cluster.runFor(300);
  }
  cluster.expect(
    delivered() === 0 || delivered() >= settled,
    `${settled} broadcasts of p1 are settled: p1 has heard the time ${heard} or a later one from p2 and p3. It delivered ${delivered()}, and stopped`,
    cluster.outputs('delivered').findLast(({ node }) => node === 'p1'),
    'One message may settle any number of broadcasts. Deliver from the front of the queue in a loop, until its first is not settled. A delivery keeps what you have heard.',
  );
}

const anyTextIsOrdered = labTest<TotalOrderBroadcast>({
  id: 'E8',
  title: 'broadcasts with equal, empty or punctuated texts are delivered like any other',
  reading: TOTAL_ORDER,
  guide: `${ANY_TEXT} Only its kind tells a broadcast from an acknowledgement.`,
  run: async (subject) => {
    for (const texts of TEXTS) await expectEveryText(broadcastsInACut(subject, texts));
  },
});

/** p1 broadcasts these texts while nobody can hear from p3. */
function broadcastsInACut(
  subject: Subject<TotalOrderBroadcast>,
  texts: readonly string[],
): Cluster<TotalOrderBroadcast> {
  const cluster = processes(subject, {
    faults: [{ kind: 'partition', atMs: 0, groups: [['p1', 'p2'], ['p3']], forMs: 30 }],
  });
  for (const text of texts) cluster.request('p1', { kind: 'broadcast', text });
  return cluster;
}

/** Expects that every process delivers every broadcast, and tells what each has delivered if not. */
async function expectEveryText<P extends Broadcasting>(cluster: Cluster<P>): Promise<void> {
  await cluster.runFor(2000);
  const made = cluster.operations.map(({ request }) => `'${request.text}'`).join(', ');
  const delivered = cluster.nodes.map(
    (node) => `${node} delivered ${textsDelivered(cluster, node)}`,
  );
  cluster.expect(
    undeliveredBroadcasts(cluster) === 0,
    `the broadcasts were ${made}, and ${delivered.join('; ')}`,
    cluster.operations.at(-1),
  );
}

/** The runs with plain texts come first. So the text is the cause if its run fails. */
function aboutPunctuation<P extends Broadcasting>({
  operations,
}: Cluster<P>): Finding<P> | undefined {
  if (!operations.some(({ request }) => request.text === PUNCTUATED)) return undefined;
  return {
    advice:
      'A text may have any characters. Send and keep it in a field of its own, and neither split nor trim it.',
  };
}

export const waitingForCauses: readonly LabTest[] = [
  ...explained<CausalBroadcast>([manyAnswersWait], (cluster) => aboutSimilarNames(cluster, 'D8')),
  ...explained<CausalBroadcast>([anyTextIsHeldBack], aboutPunctuation),
];
export const waitingForTheirTurn: readonly LabTest[] = [
  manyBroadcastsWait,
  ...explained<TotalOrderBroadcast>([anyTextIsOrdered], aboutPunctuation),
];
