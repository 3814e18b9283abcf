// Traitors that send several messages, so that one message can spoil the handling of the next.

import { type LabTest, labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import fc from 'fast-check';
import type { Generals } from '../../contract.ts';
import { type Order, ROUND_MS } from '../../given.ts';
import { armyRules, type Battle, fight, type Move, ORDERS } from '../army.ts';
import { countersigned, forged, written } from '../part-b.ts';
import { SIGNED } from '../readings.ts';

const ARMY = { generals: 5, traitors: ['g1', 'g4', 'g5'] };
const RANDOM_PLOTS = 40;

/** The last signer sends the commander's order. */
function shows(atMs: number, to: NodeId, order: Order, ...signers: readonly NodeId[]): Move {
  return [atMs, signers.at(-1) ?? 'g1', to, countersigned(written(order), ...signers)];
}

function plotsWith(one: Order, other: Order): readonly Pick<Battle, 'moves' | 'advice'>[] {
  const inNameOfG3 = countersigned(forged(countersigned(written(one), 'g3')), 'g4');
  return [
    { moves: [shows(0, 'g3', one), shows(40, 'g2', other)] },
    {
      moves: [shows(0, 'g2', one, 'g4', 'g5'), shows(0, 'g3', other)],
      advice:
        'Only the clock ends a round. A long chain can come before a short one, and both count.',
    },
    {
      moves: [shows(0, 'g2', one), shows(20, 'g2', other, 'g4', 'g5')],
      advice: 'Pass on an order with k signatures by the end of round k, whatever else arrives.',
    },
    {
      moves: [[0, 'g4', 'g2', inNameOfG3], shows(20, 'g2', one)],
      advice: 'Remember nothing of a message that fails a check, not even its signers.',
    },
    {
      moves: [
        ...['g2', 'g3'].map((to) => shows(0, to, one)),
        ...['g4', 'g5'].map((by) => shows(20, 'g3', one, by)),
        shows(285, 'g2', other, 'g4', 'g5'),
      ],
      advice:
        'Decide only after round m + 1. A second order may come after all generals have agreed, and after a silent round.',
    },
  ];
}

const LIEUTENANTS = ['g2', 'g3', 'g4', 'g5'];

/** Any two lieutenants are the loyal ones. The first gets a chain that all traitors have signed, and must tell the second. */
const SEATINGS: readonly Battle[] = LIEUTENANTS.flatMap((first) =>
  LIEUTENANTS.filter((second) => second !== first).map((second) => {
    const signers = LIEUTENANTS.filter((one) => one !== first && one !== second);
    return {
      generals: 5,
      traitors: ['g1', ...signers],
      moves: [shows(2 * ROUND_MS, first, 'attack', ...signers)],
    };
  }),
);

/** Each message arrives early in a round, or just before its end. */
const randomMove = fc
  .record({
    round: fc.integer({ min: 0, max: 2 }),
    withinMs: fc.constantFrom(0, 30, 85),
    to: fc.constantFrom('g2', 'g3'),
    order: fc.constantFrom(...ORDERS),
    signers: fc.shuffledSubarray(['g4', 'g5']),
  })
  .map(({ round, withinMs, to, order, signers }) =>
    shows(round * ROUND_MS + withinMs, to, order, ...signers),
  );

const guide =
  'Judge each message by its own signatures and its own time. Of earlier messages, only the set of accepted orders matters.';

export const plots: LabTest = labTest<Generals>({
  id: 'B10',
  title: 'two lieutenants agree, in whatever sequence three traitors show their orders',
  reading: SIGNED,
  guide,
  run: async (subject, { seed }) => {
    const moves = fc.array(randomMove, { minLength: 2, maxLength: 4 });
    const drawn = fc.sample(fc.record({ moves }), { seed, numRuns: RANDOM_PLOTS, unbiased: true });
    const scripted = [...plotsWith('attack', 'retreat'), ...plotsWith('retreat', 'attack')];
    for (const plot of scripted.concat(drawn))
      await fight(subject, 'general-signed', { ...ARMY, ...plot }, armyRules(plot.advice ?? guide));
    for (const battle of SEATINGS) await fight(subject, 'general-signed', battle, armyRules(guide));
  },
});
