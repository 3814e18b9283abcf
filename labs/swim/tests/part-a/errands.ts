import { labTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Swim } from '../../contract.ts';
import { ACK_WITHIN_MS } from '../../given.ts';
import { names, periods, type GroupAct } from '../group.ts';
import { amongPuppets, deliver, numberOf, sentSince } from '../puppets.ts';
import { withOtherAck } from './lost-errand.ts';

interface Errand {
  readonly asker: NodeId;
  readonly number: number;
  readonly target: NodeId;
}

interface Scene {
  readonly errands: readonly Errand[];
  /** The size of the group. Default 5. */
  readonly size?: number;
  /** How long the ack of a target takes to reach m1. */
  readonly delayMs: number;
  readonly story: string;
  readonly advice: string;
}

const FIRST: Errand = { asker: 'm2', number: 70, target: 'm4' };

const KEEP_EACH =
  'Keep one entry for each ping-req, in a Map under the number of your own ping. Several members may ask at once, for the same target and under the same number.';

const SCENES: readonly Scene[] = [
  {
    errands: [FIRST],
    delayMs: 50,
    story: 'Nobody else asked',
    advice:
      'Ping the target under a number of your own. When its ack comes, send the asker an ack with the number of the ping-req and the name of the target in `member`.',
  },
  {
    errands: [FIRST, { asker: 'm3', number: 70, target: 'm5' }],
    delayMs: 50,
    story: 'm2 and m3 asked at the same time, for different targets',
    advice: KEEP_EACH,
  },
  {
    errands: [FIRST, { asker: 'm3', number: 80, target: 'm4' }],
    delayMs: 50,
    story: 'm2 and m3 asked at the same time, for the same target',
    advice: KEEP_EACH,
  },
  {
    errands: names(24)
      .slice(4)
      .map((asker) => ({ ...FIRST, asker })),
    size: 24,
    delayMs: 200,
    story: 'Twenty members asked at the same time',
    advice: `${KEEP_EACH} Their number has no limit: forget an errand only when its ack has come or its time is over.`,
  },
  {
    errands: [
      { ...FIRST, number: 170 },
      { ...FIRST, asker: 'm21' },
    ],
    size: 24,
    delayMs: 50,
    story: 'm2 asked under number 170, and m21 under number 70',
    advice: `Do not join the asker and its number into one key: both errands would have the key 'm2170'. ${KEEP_EACH}`,
  },
  {
    errands: [FIRST],
    delayMs: 2 * ACK_WITHIN_MS,
    story: 'The period of the asker was not over',
    advice:
      'The asker waits until its period ends, which is longer than ACK_WITHIN_MS. Keep each errand for a whole period from its ping-req. If you drop this ack, the asker suspects a member that answered in time.',
  },
];

export const errands = labTest<Swim>({
  id: 'A8',
  title: 'a proxy forwards the ack to each member that asked, as long as that member waits',
  reading: { work: 'das-2002', section: '§3.1, SWIM Failure Detector' },
  guide: KEEP_EACH,
  run: async (subject) => {
    for (const scene of SCENES) await runErrands(subject, scene);
  },
});

/** The puppets ask m1 at the moment of a period at which a member would. */
async function runErrands(subject: Subject<Swim>, scene: Scene): Promise<void> {
  const { size = 5, delayMs, story, advice } = scene;
  const cluster = await amongPuppets(subject, size);
  await cluster.runFor(periods(1) + ACK_WITHIN_MS - cluster.nowMs);
  for (const from of new Set(scene.errands.map(({ target }) => target))) {
    cluster.inject({ kind: 'link', atMs: cluster.nowMs, from, to: 'm1', delayMs });
  }
  const open: (Errand & { readonly asked: GroupAct })[] = [];
  for (const errand of scene.errands) {
    const { asker: from, number, target } = errand;
    const asked = await deliver(cluster, { kind: 'ping-req', from, number, target, updates: [] });
    open.push({ ...errand, asked });
  }
  await cluster.runFor(delayMs + 50);
  for (const { asker, number, target, asked } of open) {
    const [answer] = cluster.delivered(
      ({ from, event, message }) =>
        from === target && event > asked.event && message.kind === 'ack',
    );
    const acks = sentSince(cluster, asked, 'ack').filter(({ to }) => to === asker);
    const request = `${asker} asked m1 under number ${number} to ping ${target} (#${asked.event})`;
    cluster.expect(answer !== undefined, `${request}, and m1 did not ping it`, asked, advice);
    const lost = withOtherAck(cluster, asked, target, {
      sentence: `${request}. ${story}. ${target} answered after ${delayMs} ms, and m1 sent ${asker} no ack of ${target} with that number`,
      at: acks[0] ?? answer,
      advice,
    });
    cluster.expect(
      acks.some(
        (ack) =>
          numberOf(ack) === number && ack.message.kind === 'ack' && ack.message.member === target,
      ),
      lost.sentence,
      lost.at,
      lost.advice,
    );
  }
}
