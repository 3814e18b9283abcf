// Part C: broadcasts with the same words travel together, in a batch or in the answer to a graft.

import { labTest, type Subject } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import {
  broadcast,
  CLASSES,
  nodes,
  reached,
  readsTellWhatWasDelivered,
  type Role,
} from '../broadcasts.ts';
import { FIRST_TEXT_AT_MS } from './first-text.ts';
import { broadcastUnusualTexts } from './unusual-texts.ts';

const GROUP = 3;
const TIMES = 3;
/** The same time as in C6. */
const CAUGHT_UP_MS = 60_000;
/** Each batch has left by then. */
const CUT_MS = 5000;

export const equalTexts = labTest<TreeBroadcast>({
  id: 'C21',
  title: 'broadcasts with the same words stay apart, also if they travel together',
  reading: { work: 'leitao-2007', section: 'Gossip and Tree Construction' },
  guide:
    'First make C1, C4 and C8 pass. Tell texts apart by source and number, never by their words: in a batch, in the answer to a graft, and when you deliver.',
  run: async (subject, { seed }) => {
    for (const role of ['broadcaster', 'thrifty'] as const) {
      for (const isCut of [false, true]) await repeatWords(subject, { seed, role, isCut });
      await broadcastUnusualTexts(subject, seed, role);
    }
  },
});

async function repeatWords(
  subject: Subject<TreeBroadcast>,
  { seed, role, isCut }: { seed: number; role: Role; isCut: boolean },
): Promise<void> {
  const cluster = nodes(subject, GROUP, { seed, role, invariants: [readsTellWhatWasDelivered] });
  await cluster.runFor(FIRST_TEXT_AT_MS);
  if (isCut) cluster.partition(['b1'], ['b2', 'b3']);
  for (let time = 0; time < TIMES; time++) broadcast(cluster, 'b1', 'tea');
  if (isCut) {
    await cluster.runFor(CUT_MS);
    cluster.heal();
  }
  const timesAt = (node: string): number =>
    reached(cluster, 'tea').filter((one) => one === node).length;
  await cluster.runUntil(() => cluster.nodes.every((node) => timesAt(node) >= TIMES), {
    withinMs: CAUGHT_UP_MS,
    what: `each ${CLASSES[role]} delivers "tea" ${TIMES} times, as often as b1 broadcast it${isCut ? ' during a partition' : ''}`,
    cause: () => {
      const node = cluster.nodes.find((one) => timesAt(one) < TIMES);
      const at = cluster.outputs('delivered').findLast((act) => act.node === node);
      if (node === undefined || at === undefined) return undefined;
      return {
        sentence: `${node} has delivered only ${timesAt(node)} of the ${TIMES}`,
        at,
        advice:
          'Texts with the same words may share a message. Tell them apart by source and number: when you collect a batch, when you answer a graft, and when you deliver. A Set of the words, or a Map with the words as keys, keeps only one of them.',
      };
    },
  });
  for (const node of cluster.nodes) cluster.request(node, { kind: 'read' });
  await cluster.runFor(CUT_MS);
}
