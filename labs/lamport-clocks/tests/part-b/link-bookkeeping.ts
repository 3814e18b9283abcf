// Part B: what an endpoint has to remember of many texts, of equal texts, of two senders, and after a late acknowledgement or a pause.

import {
  explained,
  labTest,
  type Cluster,
  type Finding,
  type LabTest,
  type Subject,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { FifoLinks } from '../../contract.ts';
import { PAUSE_TOO_LONG } from '../causes/retries.ts';
import {
  AN_EMPTY_TEXT,
  deliveredTexts,
  expectRest,
  fifoOrder,
  undelivered,
  whyUndelivered,
} from '../fifo.ts';
import { numbered } from '../many-peers.ts';
import { ACKNOWLEDGEMENTS, CALM, endpoints, IN_ORDER, transmit } from '../part-b.ts';

/** More than one byte can number. */
const TEXTS = Array.from({ length: 260 }, (_, index) => `text ${index + 1}`);
/** More than a buffer of 128 holds. */
const BUFFERFUL = 140;
/** Long enough for many attempts. */
const PATIENCE_MS = 2000;
/** Numbers that begin again after a power of two, up to this one, give the next text the number of the first. */
const FULL_CIRCLE = 256;
/** Enough for that many texts, one at a time. */
const LATE_MS = 8000;
const A_MINUTE_MS = 60_000;
const KEEP_THE_NUMBERS =
  'Both ends keep their numbers for good, also while the link is idle. The other end counts on, and an old copy may still arrive.';

const manyTextsWait = labTest<FifoLinks>({
  id: 'B9',
  title: 'no text is lost, however many wait',
  reading: ACKNOWLEDGEMENTS,
  guide:
    'The sender keeps every text until it is confirmed, however many there are. Compare numbers as numbers: as ' +
    'texts, 10 is smaller than 9. A receiver that has no room for an early text must not confirm it.',
  run: async (subject) => {
    // The first nine texts arrive and are confirmed. All others are lost.
    const tail = endpoints(subject, {
      network: CALM,
      faults: [{ kind: 'link', atMs: 1, from: 'p1', to: 'p2', lossProbability: 1, forMs: 2 }],
    });
    transmit(tail, 'p1', 'p2', ...TEXTS.slice(0, 9));
    await tail.runFor(2);
    transmit(tail, 'p1', 'p2', ...TEXTS.slice(9, BUFFERFUL));
    await expectAllDelivered(tail);
    // Only the first text is lost, so all others come too early.
    const head = endpoints(subject, {
      network: CALM,
      faults: [{ kind: 'link', atMs: 0, from: 'p1', to: 'p2', lossProbability: 1, forMs: 1 }],
    });
    transmit(head, 'p1', 'p2', ...TEXTS.slice(0, 1));
    await head.runFor(2);
    transmit(head, 'p1', 'p2', ...TEXTS.slice(1));
    await expectAllDelivered(head);
    // A sender that repeats many texts for ever would reach the limit of events, so few texts come first.
    for (const count of [3, BUFFERFUL]) await expectAnOldTextConfirmed(subject, count);
    await expectNoNumberUsedAgain(subject);
  },
});

/** Only the first acknowledgement is lost. If the first text comes again, the receiver has delivered all of them. */
async function expectAnOldTextConfirmed(subject: Subject<FifoLinks>, count: number): Promise<void> {
  const cluster = endpoints(subject, {
    network: CALM,
    faults: [{ kind: 'rule', atMs: 0, from: 'p2', to: 'p1', nth: 1, verdict: 'drop' }],
  });
  transmit(cluster, 'p1', 'p2', ...TEXTS.slice(0, count));
  await expectAllDelivered(cluster);
  await expectRest(cluster);
}

/** The first text, or its acknowledgement, arrives many texts later. */
async function expectNoNumberUsedAgain(subject: Subject<FifoLinks>): Promise<void> {
  for (const from of ['p1', 'p2']) {
    const cluster = endpoints(subject, {
      network: CALM,
      faults: [{ kind: 'rule', atMs: 0, from, nth: 1, verdict: 'delay', byMs: LATE_MS }],
    });
    transmit(cluster, 'p1', 'p2', ...TEXTS.slice(0, 1));
    await cluster.runFor(PATIENCE_MS);
    transmit(cluster, 'p1', 'p2', ...TEXTS.slice(1, FULL_CIRCLE));
    await cluster.runFor(LATE_MS - PATIENCE_MS);
    const atMs = cluster.nowMs;
    cluster.inject({ kind: 'link', atMs, from: 'p1', to: 'p2', lossProbability: 1, forMs: 100 });
    transmit(cluster, 'p1', 'p2', ...TEXTS.slice(FULL_CIRCLE, FULL_CIRCLE + 1));
    await expectAllDelivered(
      cluster,
      `First make B2 pass. The first message of ${from} arrived ${LATE_MS} ms late, when text no. ${FULL_CIRCLE + 1} was just lost. Neither that message nor an answer to it may count for that text. An acknowledgement of an earlier text confirms no later one: check which way round you compare. Compare whole numbers, and never use one twice on a link.`,
    );
  }
}

/** Finds a text that was delivered in place of one that is a power of two before or after it. */
function numbersWrapAround(cluster: Cluster<FifoLinks>): Finding<FifoLinks> | undefined {
  const texts = deliveredTexts(cluster, 'p1', 'p2');
  const index = TEXTS.indexOf(texts.at(-1) ?? '');
  const apart = Math.abs(index - (texts.length - 1));
  if (index < 0 || apart < 16 || !Number.isInteger(Math.log2(apart))) return undefined;
  return {
    sentence: `The two texts are ${apart} apart`,
    advice: `See whether the numbers, or the places of a buffer, begin again after ${apart} or sooner. Any number of texts may wait, and a copy may be late by any time, so never use a number twice on one link.`,
  };
}

const sendersAreKeptApart = labTest<FifoLinks>({
  id: 'B10',
  title:
    'texts of two senders that come too early are not mixed up, nor are the links to eleven peers',
  reading: IN_ORDER,
  guide:
    'Each sender numbers its texts from 1, so the receiver keeps the number that is due for each sender apart. If you keep texts that came too early, keep them by sender and number.',
  run: async (subject) => {
    const senders = ['p1', 'p2'];
    const cluster = endpoints(subject, {
      network: CALM,
      faults: senders.map((from) => ({
        kind: 'link',
        atMs: 0,
        from,
        to: 'p3',
        delayMs: 15,
        forMs: 1,
      })),
    });
    for (const from of senders) transmit(cluster, from, 'p3', `first of ${from}`);
    await cluster.runFor(2);
    for (const from of senders) transmit(cluster, from, 'p3', `second of ${from}`);
    await expectAllDelivered(cluster);
    await expectALinkToEveryPeer(subject);
    await expectARetryBesideACut(subject, 'p2', 'p3');
    await expectARetryBesideACut(subject, 'p3', 'p2');
  },
});

/** The text for one peer waits for ever. A later text, for the other peer, is lost once. */
async function expectARetryBesideACut(
  subject: Subject<FifoLinks>,
  cutOff: NodeId,
  to: NodeId,
): Promise<void> {
  const cluster = endpoints(subject, {
    network: CALM,
    faults: [{ kind: 'link', atMs: 0, from: 'p1', to, lossProbability: 1, forMs: 1 }],
  });
  cluster.cutOneWay('p1', cutOff);
  transmit(cluster, 'p1', cutOff, 'never arrives');
  const [lost] = transmit(cluster, 'p1', to, 'lost once');
  await cluster.runFor(PATIENCE_MS);
  cluster.expect(
    deliveredTexts(cluster, 'p1', to).length > 0,
    `the text of p1 to ${to} was lost once, and ${to} has not delivered it in ${PATIENCE_MS} ms. Meanwhile an earlier text waits for ${cutOff}, which is cut off`,
    lost,
    'First make B2 pass. A link that is cut must not hold up another. Give each receiver a timer of its own. If all share one timer, go through every link when it fires: do not stop at the first that has a text.',
  );
}

/** p1 exchanges two texts with each of eleven peers. The first attempts for the first texts are lost. */
async function expectALinkToEveryPeer(subject: Subject<FifoLinks>): Promise<void> {
  const advice =
    'An endpoint may have any number of peers. Keep the numbers, the waiting texts and a timer for each, under its whole name. First make B2 pass.';
  const cluster = subject.cluster({
    nodes: numbered(12, 'endpoint'),
    network: CALM,
    invariants: [fifoOrder],
  });
  const peers = cluster.nodes.filter((node) => node !== 'p1');
  const exchange = (which: string): void => {
    for (const peer of peers) {
      transmit(cluster, 'p1', peer, `${which} to ${peer}`);
      transmit(cluster, peer, 'p1', `${which} of ${peer}`);
    }
  };
  cluster.partition(['p1'], peers);
  exchange('first');
  await cluster.runFor(2 * CALM.delayMs);
  cluster.heal();
  await expectAllDelivered(cluster, advice);
  exchange('second');
  await expectAllDelivered(cluster, advice);
}

const aLateAcknowledgementDoesNoHarm = labTest<FifoLinks>({
  id: 'B11',
  title: 'an acknowledgement that arrives after a newer one does no harm, nor does an idle minute',
  reading: ACKNOWLEDGEMENTS,
  guide:
    'Acknowledgements may overtake each other too. One that confirms nothing new must change nothing: neither how ' +
    `far the texts are confirmed, nor the number that the next text gets. ${KEEP_THE_NUMBERS}`,
  run: async (subject) => {
    const cluster = endpoints(subject, {
      network: CALM,
      faults: [{ kind: 'link', atMs: 0, from: 'p2', to: 'p1', delayMs: 300, forMs: 20 }],
    });
    transmit(cluster, 'p1', 'p2', 'a');
    await cluster.runFor(20);
    transmit(cluster, 'p1', 'p2', 'b');
    await cluster.runFor(400);
    transmit(cluster, 'p1', 'p2', 'c');
    await expectAllDelivered(cluster);
    await expectNumbersOutlastAPause(subject);
  },
});

/** A retry delivers the first text. Its first attempt arrives a minute later, and then a second text follows. */
async function expectNumbersOutlastAPause(subject: Subject<FifoLinks>): Promise<void> {
  const cluster = endpoints(subject, {
    network: CALM,
    faults: [{ kind: 'link', atMs: 0, from: 'p1', to: 'p2', delayMs: A_MINUTE_MS, forMs: 1 }],
  });
  transmit(cluster, 'p1', 'p2', 'before the pause');
  await cluster.runFor(A_MINUTE_MS + PATIENCE_MS);
  transmit(cluster, 'p1', 'p2', 'after the pause');
  await expectAllDelivered(cluster, KEEP_THE_NUMBERS);
}

const equalTextsAreKeptApart = labTest<FifoLinks>({
  id: 'B12',
  title:
    'of two equal texts, the one that is lost is sent again, and a text may have any characters',
  reading: ACKNOWLEDGEMENTS,
  guide:
    'Two requests may have the same text, and each is delivered. Keep, confirm and forget a text by its number, ' +
    'never by what it says. Send it unchanged, in a field of its own. First make B2 pass.',
  run: async (subject) => {
    // The second text is lost, and in the next run the first.
    for (const atMs of [2, 0]) {
      const cluster = endpoints(subject, {
        network: CALM,
        faults: [{ kind: 'link', atMs, from: 'p1', to: 'p2', lossProbability: 1, forMs: 1 }],
      });
      transmit(cluster, 'p1', 'p2', 'yes');
      await cluster.runFor(2.5);
      transmit(cluster, 'p1', 'p2', 'yes');
      await expectAllDelivered(cluster);
    }
    await expectATextUnchanged(subject);
    await expectAnEmptyTextSentAgain(subject);
  },
});

/** Fails a sender that takes an empty text for a missing one, in a retry or at its acknowledgement. */
async function expectAnEmptyTextSentAgain(subject: Subject<FifoLinks>): Promise<void> {
  const cluster = endpoints(subject, {
    network: CALM,
    faults: [{ kind: 'link', atMs: 0, from: 'p1', to: 'p2', lossProbability: 1, forMs: 1 }],
  });
  transmit(cluster, 'p1', 'p2', '');
  await expectAllDelivered(cluster, `${AN_EMPTY_TEXT} First make B2 pass.`);
  await expectRest(cluster, `${AN_EMPTY_TEXT} First make B5 and B6 pass.`);
}

async function expectATextUnchanged(subject: Subject<FifoLinks>): Promise<void> {
  // This run leaves the rule of order out: its advice is about numbers.
  const cluster = subject.cluster({ nodes: { p1: 'endpoint', p2: 'endpoint' }, network: CALM });
  const text = ' Ack: 1, 2; a|b #3 "c/d" ';
  transmit(cluster, 'p1', 'p2', text);
  await cluster.runFor(PATIENCE_MS);
  const [first] = cluster.outputs('delivered');
  const delivered = first === undefined ? 'nothing' : `'${first.data.text}'`;
  cluster.expect(
    first?.data.text === text,
    `p1 was asked to send '${text}', and p2 delivered ${delivered}`,
    first ?? cluster.operations[0],
    'A text may have any characters. Send it in a field of its own, and neither split nor trim it.',
  );
}

/** Waits for as long as texts are delivered. A sender may send only one text again each time its timer fires. */
export async function expectAllDelivered(
  cluster: Cluster<FifoLinks>,
  advice?: string,
): Promise<void> {
  for (let before = Infinity; undelivered(cluster) < before;) {
    before = undelivered(cluster);
    await cluster.runFor(PATIENCE_MS);
    if (undelivered(cluster) === 0) return;
  }
  const cause = whyUndelivered(cluster);
  cluster.expect(
    false,
    cause?.sentence ??
      `${undelivered(cluster)} texts are not delivered, and their sender sent nothing`,
    cause?.at,
    // A retry that is still to come explains the failure, whatever the scene is about.
    cause?.advice === PAUSE_TOO_LONG ? PAUSE_TOO_LONG : advice,
  );
}

export const linkBookkeeping: readonly LabTest[] = [
  ...explained([manyTextsWait], numbersWrapAround),
  sendersAreKeptApart,
  aLateAcknowledgementDoesNoHarm,
  equalTextsAreKeptApart,
];
