// Part C: a node gets what it missed, however long it was away and however much it missed.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { TreeBroadcast } from '../../contract.ts';
import { broadcast, delivered, names, nodes, NODES, reached, type Group } from '../broadcasts.ts';
import { whyMissing } from '../causes/missing-text.ts';
import { PUNCTUATED } from '../several-parts/punctuated.ts';
import { missATextOnABusyLink } from './busy-link.ts';
import { missALateFirstText } from './late-start.ts';
import { missOneTextAfterAnother } from './many-repairs.ts';

const REPAIR = { work: 'leitao-2007', section: 'Fault Tolerance and Tree Repair' };

/** The same time as in C5. */
const CAUGHT_UP_MS = 60_000;
/** Each of up to four neighbours has had its turn twice by then. */
const ALL_TURNS_MS = 10_000;

/** If b1 does not deliver its own text, advice about repairs would mislead. */
function expectDelivered(cluster: Group, text: string): void {
  cluster.expect(
    reached(cluster, text).includes('b1'),
    `b1 was asked to broadcast "${text}", and has not delivered it`,
    cluster.operations.find(({ request }) => 'text' in request && request.text === text),
    "A node delivers each text that it broadcasts, even the empty text: output('delivered', { text }).",
  );
}

const ASK_THE_NEXT =
  'Remember each neighbour that announces a missing text. If a graft brings nothing, send the next graft to another of them.';

const theNextIsAsked = labTest<TreeBroadcast>({
  id: 'C11',
  title: 'if the neighbour that announced a text first is gone, a node asks the next',
  reading: REPAIR,
  guide: ASK_THE_NEXT,
  run: async (subject, { seed }) => {
    const cluster = nodes(subject, 4, { seed });
    cluster.partition(['b1', 'b2', 'b3'], ['b4']);
    broadcast(cluster, 'b1', 'tea');
    await cluster.runFor(ALL_TURNS_MS);
    expectDelivered(cluster, 'tea');
    // b4 hears b1 and nobody else, and its grafts are lost.
    cluster.heal();
    cluster.partition(['b2', 'b3'], ['b4']);
    cluster.cutOneWay('b4', 'b1');
    await cluster.runFor(ALL_TURNS_MS);
    const crashedAtMs = cluster.nowMs;
    cluster.crash('b1');
    cluster.heal();
    const among = ['b2', 'b3', 'b4'];
    await cluster.runUntil(() => among.every((node) => reached(cluster, 'tea').includes(node)), {
      withinMs: CAUGHT_UP_MS,
      what: 'b4 heard only from b1, which has crashed. Now b4 gets "tea" from b2 or b3',
      cause: () => {
        const heard = cluster.delivered(({ node, from }) => node === 'b4' && from !== 'b1');
        if (!heard.some(({ atMs }) => atMs >= crashedAtMs)) {
          return {
            sentence: 'since the crash, b4 has got no message from b2 or b3',
            at: cluster.sent(({ node }) => node === 'b2').at(-1),
            advice:
              'A node can only ask a neighbour that has announced the text. Send your digest to one neighbour each second, even without news, and then move on to the next. The links of the tree have their turn, too.',
          };
        }
        const sent = cluster.sent(({ node, atMs }) => node === 'b4' && atMs >= crashedAtMs);
        const inVain = sent.filter(({ to }) => to === 'b1');
        // Digests in turn send a third of the messages to b1. More than half means that the grafts go there, too.
        if (inVain.length <= sent.length / 2) {
          const cause = whyMissing(cluster, 'tea', { among, withinMs: CAUGHT_UP_MS });
          return { ...cause, advice: `${ASK_THE_NEXT} ${cause.advice}` };
        }
        return {
          sentence: `since the crash, ${inVain.length} of the ${sent.length} messages of b4 went to b1`,
          at: inVain.at(-1),
          advice: ASK_THE_NEXT,
        };
      },
    });
  },
});

const LONG_CUT_MS = 600_000;

const aLongCutIsMadeUp = labTest<TreeBroadcast>({
  id: 'C12',
  title: 'a node gets a text that it missed ten minutes ago',
  reading: REPAIR,
  guide:
    'A partition may last for any time. Never stop the digests in turn, and never drop an old text or a silent neighbour.',
  run: async (subject, { seed }) => {
    const cluster = nodes(subject, 2, { seed });
    cluster.partition(['b1'], ['b2']);
    broadcast(cluster, 'b1', 'tea');
    await cluster.runFor(LONG_CUT_MS);
    expectDelivered(cluster, 'tea');
    cluster.heal();
    await cluster.runUntil(() => reached(cluster, 'tea').includes('b2'), {
      withinMs: CAUGHT_UP_MS,
      what: 'a partition of ten minutes has healed, and b2 delivers "tea"',
      cause: () => {
        const among = cluster.nodes;
        const { sentence, at } = whyMissing(cluster, 'tea', { among, withinMs: CAUGHT_UP_MS });
        return { sentence, at };
      },
    });
    await loseEveryGraft(subject, seed);
    for (const texts of [['tea'], ['tea', 'milk', 'bread']])
      await passOnFetched(subject, seed, texts);
    for (const away of ['b1', `b${NODES}`]) await comeBackToMany(subject, seed, away);
    await missATextOnABusyLink(subject, seed);
    await missOneTextAfterAnother(subject, seed);
    await missALateFirstText(subject, seed);
  },
});

/** The first node is the first neighbour of each of its neighbours, and the last node is the last. */
async function comeBackToMany(
  subject: Subject<TreeBroadcast>,
  seed: number,
  away: NodeId,
): Promise<void> {
  const cluster = nodes(subject, NODES, { seed });
  cluster.partition(
    [away],
    names(NODES).filter((node) => node !== away),
  );
  broadcast(cluster, 'b13', 'tea');
  await cluster.runFor(ALL_TURNS_MS);
  const healedAtMs = cluster.nowMs;
  cluster.heal();
  await cluster.runUntil(() => reached(cluster, 'tea').includes(away), {
    withinMs: CAUGHT_UP_MS,
    what: `${away} was cut off from the ${NODES - 1} others, and gets the "tea" that it missed`,
    cause: () =>
      cluster.delivered(({ node, atMs }) => node === away && atMs > healedAtMs + ALL_TURNS_MS)
        .length > 0
        ? whyMissing(cluster, 'tea', { among: cluster.nodes, withinMs: CAUGHT_UP_MS })
        : {
            sentence: `No neighbour keeps sending messages to ${away}`,
            at: cluster.sent().at(-1),
            advice:
              'Send your digest to every neighbour in turn, the first and the last too, however many you have. Count the turns up to the length of that list.',
          },
  });
}

async function loseEveryGraft(subject: Subject<TreeBroadcast>, seed: number): Promise<void> {
  const cluster = nodes(subject, 2, { seed });
  cluster.partition(['b1'], ['b2']);
  broadcast(cluster, 'b1', 'tea');
  await cluster.runFor(ALL_TURNS_MS);
  cluster.heal();
  cluster.cutOneWay('b2', 'b1');
  await cluster.runFor(LONG_CUT_MS);
  cluster.heal();
  await cluster.runUntil(() => reached(cluster, 'tea').includes('b2'), {
    // A node that doubles its wait after each graft may need as long as the cut has lasted.
    withinMs: LONG_CUT_MS + CAUGHT_UP_MS,
    what: 'the link from b2 to b1 works again, and b2 delivers "tea"',
    cause: () => ({
      sentence: 'For ten minutes b2 could hear b1, and all its own messages were lost',
      at: cluster.delivered(({ node }) => node === 'b2').at(-1),
      advice:
        'Never give up on a text or on a neighbour. A digest with a missing text must lead to a graft, however many grafts were lost before.',
    }),
  });
}

/** No text comes along the tree in this run. So only b2's own word of a text that it has fetched can bring it to b3. */
async function passOnFetched(
  subject: Subject<TreeBroadcast>,
  seed: number,
  texts: readonly string[],
): Promise<void> {
  const cluster = nodes(subject, 3, { seed });
  const missingAt = (node: string): string | undefined =>
    texts.find((text) => !reached(cluster, text).includes(node));
  const listed = texts.map((text) => `"${text}"`).join(', ');
  cluster.partition(['b1'], ['b2'], ['b3']);
  for (const text of texts) broadcast(cluster, 'b1', text);
  await cluster.runFor(ALL_TURNS_MS);
  cluster.heal();
  cluster.partition(['b1', 'b2'], ['b3']);
  await cluster.runUntil(() => missingAt('b2') === undefined, {
    withinMs: CAUGHT_UP_MS,
    what: `b1 and b2 reach each other again, and b2 delivers ${listed}`,
    cause: () =>
      whyMissing(cluster, missingAt('b2') ?? '', { among: ['b1', 'b2'], withinMs: CAUGHT_UP_MS }),
  });
  cluster.crash('b1');
  await cluster.runFor(ALL_TURNS_MS);
  const healedAtMs = cluster.nowMs;
  cluster.heal();
  await cluster.runUntil(() => missingAt('b3') === undefined, {
    withinMs: CAUGHT_UP_MS,
    what: `b1 has crashed, and b3 gets ${listed} from b2`,
    cause: () => {
      const text = missingAt('b3');
      const fetched = cluster
        .outputs('delivered')
        .find(({ node, data }) => node === 'b2' && data.text === text);
      return {
        sentence: `b2 had missed "${text}", and got it by a repair at #${fetched?.event}, while b3 was cut off`,
        at: cluster.delivered(({ node, atMs }) => node === 'b3' && atMs > healedAtMs)[0] ?? fetched,
        advice:
          'A text that a graft brings counts like any other: your digests must show it, and you must send it when a neighbour asks. If you keep a digest in a field, renew it for each new text, whichever message brings it.',
      };
    },
  });
}

const MANY = [
  'constructor',
  '',
  PUNCTUATED,
  ...Array.from({ length: 1100 }, (_, index) => `text ${index}`),
];

const everyTextIsKept = labTest<TreeBroadcast>({
  id: 'C13',
  title: 'a node that missed a thousand texts gets all of them, the empty text too',
  reading: REPAIR,
  guide:
    'Keep every text: a neighbour may ask for it at any time. The empty text is a text like any other, and so is a text with punctuation.',
  run: async (subject, { seed }) => {
    const cluster = nodes(subject, 2, { seed });
    cluster.partition(['b1'], ['b2']);
    for (const text of MANY) broadcast(cluster, 'b1', text);
    await cluster.runFor(ALL_TURNS_MS);
    for (const text of MANY.filter((one) => reached(cluster, one).length === 0)) {
      expectDelivered(cluster, text);
    }
    cluster.heal();
    await cluster.runUntil(() => delivered(cluster) >= 2 * MANY.length, {
      withinMs: CAUGHT_UP_MS,
      what: `a partition has healed, and b2 delivers the ${MANY.length} texts of b1`,
      cause: () => {
        const missing = MANY.filter((text) => !reached(cluster, text).includes('b2'));
        if (missing.length === MANY.length) {
          return whyMissing(cluster, 'text 0', { among: cluster.nodes, withinMs: CAUGHT_UP_MS });
        }
        const at = cluster.outputs('delivered').at(-1);
        const sentence = `b2 lacks ${missing.length} of them, first "${missing[0]}"`;
        if (at === undefined || at.atMs < cluster.nowMs - ALL_TURNS_MS) return { sentence, at };
        return {
          sentence: `${sentence}. Texts still come, the last at ${at.atMs} ms`,
          at,
          advice:
            'The repair works, but each graft brings too few texts. Answer a graft with all texts that the neighbour lacks: unknownTo(texts, digest).',
        };
      },
    });
    const missing = MANY.find((text) => !reached(cluster, text).includes('b2'));
    cluster.expect(
      missing === undefined,
      `b2 delivered a text twice, and has not delivered "${missing}"`,
      cluster.outputs('delivered').at(-1),
    );
    await readAll(cluster);
  },
});

async function readAll(cluster: Group): Promise<void> {
  const read = cluster.request('b2', { kind: 'read' });
  await cluster.runFor(1);
  const told = new Set(read.response?.kind === 'texts' ? read.response.texts : []);
  const missing = MANY.find((text) => !told.has(text));
  cluster.expect(
    missing === undefined,
    `b2 has delivered ${MANY.length} texts, and its answer to a read lacks "${missing}"`,
    read,
    'Answer a read with all texts that you have delivered, however many they are, and with the empty text too.',
  );
}

export const catchingUp: readonly LabTest[] = [theNextIsAsked, aLongCutIsMadeUp, everyTextIsKept];
