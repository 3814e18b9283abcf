// Part B: a key that is made of a name and a number has to tell text 11 of p1 from text 1 of p11.

import {
  explained,
  labTest,
  type Cluster,
  type Finding,
  type LabTest,
  type Subject,
} from '@netsplit/harness';
import type { FifoLinks } from '../../contract.ts';
import { deliveredTexts, fifoOrder } from '../fifo.ts';
import { CALM, IN_ORDER, transmit } from '../part-b.ts';
import { expectAllDelivered } from './link-bookkeeping.ts';

const NODES = { p1: 'endpoint', p2: 'endpoint', p11: 'endpoint' };
const TEXTS = {
  p1: Array.from({ length: 12 }, (_, index) => `text ${index + 1}`),
  p11: ['a', 'b'],
};
type Peer = keyof typeof TEXTS;
/** Long enough for many attempts. */
const PATIENCE_MS = 3000;
const WHOLE_NAMES =
  "First make B4 and B10 pass. If a key or a timer's name is made of a name and a number, put a separator between them: " +
  "'p1' + 11 and 'p11' + 1 are both 'p111'. Compare whole names: startsWith('p1') also finds p11.";

const linksAreKeptApart = labTest<FifoLinks>({
  id: 'B15',
  title: 'the texts of p1 and p11 are not mixed up, though one name begins with the other',
  reading: IN_ORDER,
  guide: WHOLE_NAMES,
  run: async (subject) => {
    await expectLostTextsKeptApart(subject, 'p11', 'p1');
    await expectLostTextsKeptApart(subject, 'p1', 'p11');
    await expectEarlyTextsKeptApart(subject);
  },
});

/** All first attempts of p2 are lost, so it keeps texts for both peers at once. The link to one works again first. */
async function expectLostTextsKeptApart(
  subject: Subject<FifoLinks>,
  first: Peer,
  second: Peer,
): Promise<void> {
  const cluster = subject.cluster({ nodes: NODES, network: CALM, invariants: [fifoOrder] });
  cluster.partition(['p2'], ['p1', 'p11']);
  for (const [to, texts] of Object.entries(TEXTS)) transmit(cluster, 'p2', to, ...texts);
  await cluster.runFor(2 * CALM.delayMs);
  cluster.heal();
  cluster.partition(['p2', first], [second]);
  await cluster.runUntil(
    () => deliveredTexts(cluster, 'p2', first).length === TEXTS[first].length,
    {
      withinMs: TEXTS[first].length * PATIENCE_MS,
      what: `${first} delivers the texts of p2, while only ${second} is still cut off`,
    },
  );
  // p2 gets the last acknowledgement while the texts for the other peer still wait.
  await cluster.runFor(2 * CALM.delayMs);
  cluster.heal();
  await expectAllDelivered(cluster);
}

/** The first text of each peer is lost, so all others reach p2 too early. */
async function expectEarlyTextsKeptApart(subject: Subject<FifoLinks>): Promise<void> {
  const cluster = subject.cluster({
    nodes: NODES,
    network: CALM,
    invariants: [fifoOrder],
    faults: [
      { kind: 'link', atMs: 0, from: 'p1', to: 'p2', lossProbability: 1, forMs: 1 },
      { kind: 'link', atMs: 0, from: 'p11', to: 'p2', lossProbability: 1, forMs: 1 },
    ],
  });
  const senders = Object.entries(TEXTS);
  for (const [from, texts] of senders) transmit(cluster, from, 'p2', ...texts.slice(0, 1));
  await cluster.runFor(2);
  for (const [from, texts] of senders) transmit(cluster, from, 'p2', ...texts.slice(1));
  await expectAllDelivered(cluster);
}

/** The rule of order would advise to keep texts by sender and number, which code with an ambiguous key seems to do. */
function textOfTheOtherLink(cluster: Cluster<FifoLinks>): Finding<FifoLinks> | undefined {
  for (const { node, data } of cluster.outputs('delivered')) {
    for (const [peer, texts] of Object.entries(TEXTS)) {
      if (peer === data.from || peer === node || !texts.includes(data.text)) continue;
      const sentence = `'${data.text}' is text no. ${texts.indexOf(data.text) + 1} between ${peer} and p2`;
      return { sentence, advice: WHOLE_NAMES };
    }
  }
  return undefined;
}

export const similarLinks: readonly LabTest[] = explained([linksAreKeptApart], textOfTheOtherLink);
