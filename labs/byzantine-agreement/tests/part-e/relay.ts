import { labTest, type Subject } from '@netsplit/harness';
import type { Mining } from '../../contract.ts';
import {
  ANNOUNCE_MS,
  type Block,
  digestOf,
  GENESIS,
  type MinerMessage,
  solve,
} from '../../given.ts';
import { miners } from './miners.ts';
import { NETWORK } from '../readings.ts';
import { tell } from './tell.ts';

const byM3 = (parent: string, work: number): Block =>
  solve({ parent, miner: 'm3', work, payment: null });

const ROOT = byM3(GENESIS, 1);
const LIGHT = byM3(digestOf(ROOT), 1);
const HEAVY = byM3(digestOf(ROOT), 2);

/** A traitor's gap stays open for ever. */
async function expectSecondQuestion(subject: Subject<Mining>): Promise<void> {
  const cluster = miners(subject, 3, ['m2', 'm3']);
  const orphan = byM3(digestOf(byM3(GENESIS, 3)), 3);
  for (const [sender, block] of [
    ['m3', orphan],
    ['m2', LIGHT],
  ] as const) {
    cluster.request(sender, { kind: 'send', to: ['m1'], message: { kind: 'block', block } });
    await cluster.runFor(2 * ANNOUNCE_MS);
  }
  cluster.expect(
    cluster
      .sent()
      .some(
        ({ to, message }) =>
          to === 'm2' && message.kind === 'get-block' && message.hash === LIGHT.parent,
      ),
    'm2 sent a block whose parent is missing, and m1 has not asked m2 for it. The parent of an earlier block from m3 is missing, too',
    cluster.delivered(({ node }) => node === 'm1').at(-1),
    'Ask for the gap in the chain of the block that has just come. Another gap may never close, because a traitor can withhold a block.',
  );
}

/** The work of one block says nothing about the work of its missing ancestors. */
async function expectQuestionAfterLightBlock(subject: Subject<Mining>): Promise<void> {
  const cluster = miners(subject, 3, ['m2', 'm3']);
  const missing = digestOf(byM3(GENESIS, 5));
  await tell(cluster, { kind: 'block', block: byM3(GENESIS, 3) });
  await tell(cluster, { kind: 'block', block: byM3(missing, 1) });
  await cluster.runFor(2 * ANNOUNCE_MS);
  cluster.expect(
    cluster.sent().some(({ message }) => message.kind === 'get-block' && message.hash === missing),
    'm2 sent a block whose parent is missing, and m1 has not asked for it. That block has the work 1, and the tip of m1 has 3',
    cluster.delivered(({ node }) => node === 'm1').at(-1),
    'Ask for every gap, however little work the block has. You know the work of a chain only when you have all its blocks.',
  );
}

/** Blocks are not signed, so anybody can put any name into one. */
async function expectQuestionAfterOwnName(subject: Subject<Mining>): Promise<void> {
  const cluster = miners(subject, 2, ['m2']);
  const missing = digestOf(ROOT);
  const block = solve({ parent: missing, miner: 'm1', work: 1, payment: null });
  await tell(cluster, { kind: 'block', block });
  await cluster.runFor(2 * ANNOUNCE_MS);
  cluster.expect(
    cluster.sent().some(({ message }) => message.kind === 'get-block' && message.hash === missing),
    'm2 sent a block whose parent is missing, and m1 has not asked for it. That block names m1 as its miner, but m2 made it',
    cluster.delivered(({ node }) => node === 'm1').at(-1),
    'Anybody can put your name into a block. Treat it like any other: check it, keep it, and ask its sender for the gap in its chain.',
  );
}

export const relay = labTest<Mining>({
  id: 'E9',
  title: 'blocks spread although their miner has fallen silent',
  reading: NETWORK,
  guide:
    'Ask `from` for a missing block, not the block’s miner. Announce your tip and answer get-block, whoever has mined the block.',
  run: async (subject) => {
    // Both children wait for their parent. The rule checks that the heavy one wins.
    for (const children of [
      [LIGHT, HEAVY],
      [HEAVY, LIGHT],
    ]) {
      const cluster = miners(subject, 3, ['m2', 'm3']);
      const exchange = async (
        messages: MinerMessage[],
        due: MinerMessage,
        sentence: string,
        advice?: string,
      ) => {
        const fromMs = cluster.nowMs;
        for (const message of messages) {
          cluster.request('m2', { kind: 'send', to: ['m1'], message });
          await cluster.runFor(2);
        }
        await cluster.runFor(2 * ANNOUNCE_MS);
        const answers = cluster.sent(({ to, atMs }) => to === 'm2' && atMs >= fromMs);
        cluster.expect(
          answers.some(({ message }) => digestOf(message) === digestOf(due)),
          sentence,
          cluster.delivered(({ node }) => node === 'm1').at(-1),
          advice,
        );
      };
      const question = { kind: 'get-block', hash: digestOf(ROOT) } as const;
      const answer = { kind: 'block', block: ROOT } as const;
      await exchange(
        children.map((block) => ({ kind: 'block', block })),
        question,
        'm2 sent two blocks whose parent is missing, and m1 has not asked m2 for it',
      );
      await exchange(
        [answer],
        { kind: 'block', block: HEAVY },
        'm1 has not sent m2 its tip, a block of m3, within twice ANNOUNCE_MS',
        'Broadcast your tip every ANNOUNCE_MS, whoever has mined it. Set the timer again each time, also while your tip is GENESIS.',
      );
      await exchange([question], answer, 'm2 asked for the parent of m1’s tip, and has not got it');
    }
    await expectSecondQuestion(subject);
    await expectQuestionAfterLightBlock(subject);
    await expectQuestionAfterOwnName(subject);
  },
});
