// The rules of OM(m) on every level of the recursion.

import { type Explainer, explainedTest, type LabTest } from '@netsplit/harness';
import type { Generals } from '../../contract.ts';
import { type Battle, battleTest, expectAllObey, type Move, ORDERS } from '../army.ts';
import { says } from '../part-a.ts';
import { ORAL } from '../readings.ts';

const LOYAL = ['g3', 'g4', 'g5'];
const RELAYED = LOYAL.flatMap((one) =>
  LOYAL.filter((other) => other !== one).map((other) => ['g1', one, other]),
);
const IMPOSSIBLE = [[], ['g1', 'g9', 'g7'], ['g1', 'g2', 'g7'], ['g1', 'g3', 'g4', 'g5', 'g7']];
/** More paths than the 26 that a lieutenant of OM(2) has. */
const INVENTED = Array.from({ length: 30 }, (_, at) => ['g1', `g${at + 20}`, 'g7']);

const falsePaths = battleTest('general-oral', {
  id: 'A9',
  title: 'a false path does not count, however long it is and however early it comes',
  reading: ORAL,
  guide:
    'Compare the last name of every path with `from`, the commander’s path too. Ignore a path that the algorithm does not have; it may even be empty, or reach the commander.',
  battles: [
    // The puppet g1 plays a loyal commander whose messages are slower than those of g4.
    {
      generals: 4,
      traitors: ['g1', 'g4'],
      moves: ['g2', 'g3'].flatMap((to): Move[] => [
        [0, 'g4', to, { kind: 'oral', path: ['g1'], order: 'retreat' }],
        says(['g1'], to, 'attack', 20),
      ]),
    },
    // g4 begins a path of its own, before and after the commander’s order.
    ...[0, 40].map((atMs): Battle => ({
      generals: 4,
      traitors: ['g1', 'g4'],
      moves: ['g2', 'g3'].flatMap((to) => [
        says(['g4'], to, 'retreat', atMs),
        says(['g1'], to, 'attack', 20),
      ]),
    })),
    // The commander has no use for a message, and must not throw.
    {
      generals: 4,
      order: 'attack',
      traitors: ['g4'],
      moves: [says(['g1', 'g4'], 'g1', 'retreat')],
    },
    // The next battle without its false paths. Otherwise they would get the blame for a wrong majority.
    {
      generals: 7,
      order: 'attack',
      traitors: ['g6', 'g7'],
      advice:
        'The traitors are only silent here, so look at your majorities. A path has one vote for its own order and one for each extension: a longer path has fewer votes.',
    },
    {
      generals: 7,
      order: 'attack',
      traitors: ['g6', 'g7'],
      moves: [0, 195, 250].flatMap((atMs) =>
        [...RELAYED, ...IMPOSSIBLE].map((path): Move => [
          atMs,
          'g7',
          'g2',
          { kind: 'oral', path, order: 'retreat' },
        ]),
      ),
    },
    // A lieutenant that counts its messages must not take these for all that are due.
    {
      generals: 7,
      order: 'attack',
      traitors: ['g6', 'g7'],
      moves: INVENTED.map((path) => says(path, 'g2', 'retreat', 0)),
    },
  ],
  check: (cluster) => expectAllObey(cluster, 'attack', 'the commander ordered attack'),
});

/** The battle before those with the path [g4] has passed, so that path is the cause. */
const foreignStart: Explainer<Generals> = (cluster) => {
  const [at] = cluster.delivered(
    ({ message }) => message.kind === 'oral' && message.path.join() === 'g4',
  );
  return (
    at && {
      sentence: `${at.node} also got retreat with the path [g4], which OM(1) does not have`,
      advice:
        'Every path of the algorithm begins with the commander. Check the first name, or keep it in your key: [g4] is not [g1].',
    }
  );
};

/** The decision hangs on the order that g2 counts for the path g1, g7. */
const BALANCED = [
  ...['g2', 'g3', 'g4'].map((to) => says(['g1'], to, 'attack')),
  ...['g3', 'g4'].map((to) => says(['g1', 'g7'], to, 'attack')),
];

function balanced(...moves: readonly Move[]): Battle {
  return { generals: 7, traitors: ['g1', 'g7'], moves: [...BALANCED, ...moves] };
}

const lateRelays = battleTest('general-oral', {
  id: 'A10',
  title: 'a late or second order on a longer path does not split the lieutenants',
  reading: ORAL,
  guide:
    'On every path, a lieutenant must vote with the value that it passed on. Once it has passed on an order or the default, ignore other messages for that path.',
  battles: [
    // Each order comes in time here, or never. Otherwise a late one would get the blame for a wrong majority.
    ...[...ORDERS.map((order) => [says(['g1', 'g7'], 'g2', order)]), []].map((moves) => ({
      ...balanced(...moves),
      advice:
        'No order is late or repeated here, so look at your majorities. Count one vote for each path that the algorithm has. A missing order is a vote for DEFAULT_ORDER, on every level.',
    })),
    balanced(says(['g1', 'g7'], 'g2', 'retreat'), says(['g1', 'g7'], 'g2', 'attack', 150)),
    balanced(says(['g1', 'g7'], 'g2', 'attack', 250)),
  ],
  lastMoment: (atMs) => [...BALANCED, says(['g1', 'g7'], 'g2', 'attack', atMs)],
});

/** g2 and g10 are the only lieutenants that run the code under test, which keeps the run short. */
const PLAYED = ['g1', 'g3', 'g4', 'g5', 'g6', 'g7', 'g8', 'g9'];

const tenGenerals = battleTest('general-oral', {
  id: 'A11',
  title: 'ten generals pass an order on three times',
  reading: ORAL,
  guide:
    'Ten generals run OM(3). Take m from oralDepth(), and pass on the order of every path of up to m names.',
  battles: [{ generals: 10, traitors: PLAYED, moves: [says(['g1', 'g3'], 'g10', 'attack')] }],
  check: (cluster) => {
    const relays = cluster.sent(
      ({ message }) => message.kind === 'oral' && message.path.join() === 'g1,g3,g10,g2',
    );
    cluster.expect(
      relays.some(({ message }) => message.kind === 'oral' && message.order === 'attack'),
      'g10 got attack with the path [g1, g3], but that order has not gone on through g2, with the path [g1, g3, g10, g2]',
      cluster.delivered(({ from }) => from === 'g3').at(-1),
      relays.length > 0
        ? 'g2 passed on another order for that path, so the depth is right. Pass on the order that came along that very path. A path of k names may arrive until k × ROUND_MS.'
        : undefined,
    );
  },
});

/** g2 and g10 run the same code, but only g10 is left out. */
const nameOfG10: Explainer<Generals> = (cluster) => {
  const hasDecided = (general: string) =>
    cluster.outputs('obeys').some(({ node }) => node === general);
  const receivers = new Set(cluster.sent(({ node }) => node === 'g2').map(({ to }) => to));
  const advice = 'Compare whole names. "g10" begins with "g1", and is not the commander.';
  if (hasDecided('g2') && !hasDecided('g10')) return { sentence: 'g2 has decided', advice };
  if (receivers.size === PLAYED.length - 1 && !receivers.has('g10'))
    return { sentence: 'g2 has passed orders on to every lieutenant but g10', advice };
  return undefined;
};

export const partADepth: readonly LabTest[] = [
  explainedTest(falsePaths, foreignStart),
  lateRelays,
  explainedTest(tenGenerals, nameOfG10),
];
