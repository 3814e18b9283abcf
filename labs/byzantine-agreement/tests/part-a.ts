import { clusterProperty, type LabTest, labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Generals } from '../contract.ts';
import { DEFAULT_ORDER, type Order, ROUND_MS } from '../given.ts';
import {
  armies,
  armyRules,
  type Battle,
  battleTest,
  expectAllObey,
  expectDecisions,
  fight,
  type Move,
  ORDERS,
} from './army.ts';
import { IMPOSSIBILITY, ORAL } from './readings.ts';
import { aCutLostAMessage, aLiarSpoke } from './traitors.ts';

/** The last general of the path sends an order, by default at the beginning of the path's round. */
export function says(
  path: readonly NodeId[],
  to: NodeId,
  order: Order,
  atMs = (path.length - 1) * ROUND_MS,
): Move {
  return [atMs, path.at(-1) ?? '', to, { kind: 'oral', path, order }];
}

/** All ways to tell each receiver one of the orders, or nothing. */
function allWays(path: readonly NodeId[], [to, ...rest]: readonly NodeId[]): readonly Move[][] {
  if (to === undefined) return [[]];
  return allWays(path, rest).flatMap((moves) => [
    moves,
    ...ORDERS.map((order) => [says(path, to, order), ...moves]),
  ]);
}

const messageCounts = battleTest('general-oral', {
  id: 'A1',
  title: 'four loyal generals agree with 9 messages, and seven with 156',
  reading: ORAL,
  guide:
    'The commander sends its order to all. For m rounds, a lieutenant passes each order on to the generals that are not on its path.',
  battles: [4, 7].map((generals) => ({ generals, order: 'attack' })),
  check: (cluster) => {
    const sent = cluster.sent(({ node, to }) => node !== to);
    const due = cluster.nodes.length === 4 ? 9 : 156;
    const surplus = sent.find(
      ({ message, to }) => message.kind === 'oral' && message.path.includes(to),
    );
    cluster.expect(
      sent.length === due,
      `${cluster.nodes.length} generals sent ${sent.length} messages, and OM(m) sends ${due}`,
      surplus ?? sent.at(-1),
    );
  },
});

const defaultOrder = battleTest('general-oral', {
  id: 'A2',
  title: 'a missing order and a tie both mean retreat',
  reading: ORAL,
  guide:
    'Use DEFAULT_ORDER for each message that did not come, and when no order has more than half of the votes. The order that you got yourself is one of the votes.',
  battles: [
    { generals: 4, traitors: ['g1'] },
    { generals: 4, traitors: ['g1'], moves: [says(['g1'], 'g2', 'attack')] },
    // The first vote of a tie is attack in one battle, and the last vote in the other.
    ...(
      [
        ['attack', 'retreat'],
        ['retreat', 'attack'],
      ] as const
    ).map(([first, last]) => ({
      generals: 5,
      traitors: ['g1'],
      moves: ['g2', 'g3', 'g4', 'g5'].map((to, at) => says(['g1'], to, at < 2 ? first : last)),
    })),
    // The vote for the silent g7 makes the tie. Any other stand-in than retreat lets attack win.
    {
      generals: 7,
      traitors: ['g1', 'g7'],
      moves: ['g2', 'g3', 'g4', 'g5', 'g6'].map((to, at) =>
        says(['g1'], to, at < 3 ? 'attack' : 'retreat'),
      ),
      advice:
        'g7 sends nothing, and still has a vote: DEFAULT_ORDER, on every level. Neither leave that vote out, nor put another order in its place. A tie gives DEFAULT_ORDER, too.',
    },
    // It takes eight generals for a tie on a longer path.
    {
      generals: 8,
      traitors: ['g1', 'g8'],
      moves: ['g2', 'g3', 'g4', 'g5', 'g6', 'g7'].flatMap((to, at) => {
        const order = at < 3 ? 'attack' : 'retreat';
        return [says(['g1'], to, order), says(['g1', 'g8'], to, order)];
      }),
      advice:
        'Eight generals run OM(2). So the vote for g8 is not the order that g8 sent: it is the majority of that order and the others’ reports of it. A tie gives DEFAULT_ORDER there, too.',
    },
  ],
  check: (cluster) =>
    expectAllObey(cluster, DEFAULT_ORDER, 'the commander gave that order to no majority'),
});

const oneTraitor = battleTest('general-oral', {
  id: 'A3',
  title: 'four generals agree, whichever orders one traitor sends or withholds',
  reading: ORAL,
  guide:
    'A lieutenant takes the majority of three values: its own order from the commander, and the two that the others passed on.',
  battles: [
    ...allWays(['g1'], ['g2', 'g3', 'g4']).map((moves) => ({
      generals: 4,
      traitors: ['g1'],
      moves,
    })),
    ...ORDERS.flatMap((order) =>
      allWays(['g1', 'g4'], ['g2', 'g3']).map((moves) => ({
        generals: 4,
        order,
        traitors: ['g4'],
        moves,
      })),
    ),
  ],
});

const FALSE_PATHS = [
  ['g1'],
  ['g1', 'g3'],
  ['g1', 'g4'],
  ['g4'],
  ['g3', 'g4'],
  ['g1', 'g4', 'g4'],
  ['g1', 'g3', 'g4'],
];

const oneVoice = battleTest('general-oral', {
  id: 'A4',
  title: 'a traitor cannot speak for another general, or vote twice',
  reading: ORAL,
  guide:
    'Ignore a message whose path does not end in its sender, `from`. Count one order for each path that the algorithm has, and no others.',
  // The false orders arrive before the true ones, or after them.
  battles: [0, 50, 150].flatMap((atMs): Battle[] => [
    ...FALSE_PATHS.map((path): Battle => ({
      generals: 4,
      order: 'attack',
      traitors: ['g4'],
      moves: [
        says(['g1', 'g4'], 'g2', 'retreat'),
        [atMs, 'g4', 'g2', { kind: 'oral', path, order: 'retreat' }],
      ],
    })),
    // The commander is on every path, but ends only its own.
    {
      generals: 4,
      traitors: ['g1'],
      moves: [
        says(['g1'], 'g3', 'attack'),
        says(['g1'], 'g4', 'attack'),
        [atMs, 'g1', 'g2', { kind: 'oral', path: ['g1', 'g3'], order: 'retreat' }],
      ],
    },
  ]),
});

const SPLIT = [says(['g1'], 'g3', 'attack'), says(['g1'], 'g4', 'retreat')];

/** If g2 passes on both orders, they reach g3 and g4 in different sequence. */
const OVERTAKEN: Battle = {
  generals: 4,
  traitors: ['g1'],
  moves: [...SPLIT, says(['g1'], 'g2', 'retreat'), says(['g1'], 'g2', 'attack', 10)],
  slowLink: { from: 'g2', to: 'g3', forMs: 15 },
};

const lateOrders = battleTest('general-oral', {
  id: 'A5',
  title: 'a late or second order does not split the lieutenants',
  reading: ORAL,
  guide:
    'A lieutenant must vote with the value that it passed on. Once it has passed on an order or the default, ignore other messages for that path.',
  battles: [
    OVERTAKEN,
    ...[50, 85, 95, 150, 185].flatMap((atMs) =>
      [[], [says(['g1'], 'g2', 'retreat')]].map((first) => ({
        generals: 4,
        traitors: ['g1'],
        moves: [...SPLIT, ...first, says(['g1'], 'g2', 'attack', atMs)],
      })),
    ),
  ],
  lastMoment: (atMs) => [...SPLIT, says(['g1'], 'g2', 'attack', atMs)],
});

const FIVE = ['g2', 'g3', 'g4', 'g5', 'g6'];

const twoTraitors = battleTest('general-oral', {
  id: 'A6',
  title: 'seven generals agree although two traitors work together',
  reading: ORAL,
  guide:
    'Take a majority for each path, from the longest paths up. One majority of all messages, or of the second round alone, is not enough. A majority is more than half of that path’s votes, and a longer path has fewer votes.',
  battles: [
    { generals: 7, order: 'attack', traitors: ['g6', 'g7'] },
    ...[1, 2, 3, 4].map((attackers) => ({
      generals: 7,
      traitors: ['g1', 'g7'],
      moves: FIVE.flatMap((to, at) => [
        says(['g1'], to, at < 3 ? 'attack' : 'retreat'),
        says(['g1', 'g7'], to, at < attackers ? 'attack' : 'retreat'),
      ]),
    })),
    // The order of g7 decides, and g2 hears it only from the others.
    {
      generals: 7,
      traitors: ['g1', 'g7'],
      moves: [
        ...FIVE.map((to, at) => says(['g1'], to, at < 3 ? 'attack' : 'retreat')),
        ...FIVE.slice(1).map((to) => says(['g1', 'g7'], to, 'attack')),
      ],
      advice:
        'A missing order is one vote for DEFAULT_ORDER. Its path still has a majority, in which the extensions can outvote it. If your code does that, look at your keys: [g1, g2, g7] and [g1, g7, g2] are two paths.',
    },
  ],
});

const threeGenerals = labTest<Generals>({
  id: 'A7',
  title: 'one traitor defeats three generals, as the paper proves',
  reading: IMPOSSIBILITY,
  guide:
    'Three generals run OM(1) like four do. The lieutenant hears both orders, cannot tell which general lied, and takes the default.',
  run: async (subject) => {
    const moves = [says(['g1', 'g3'], 'g2', 'retreat')];
    const cluster = await fight(
      subject,
      'general-oral',
      { generals: 3, order: 'attack', traitors: ['g3'], moves },
      [],
    );
    expectAllObey(cluster, DEFAULT_ORDER, 'it heard each order once, which is a tie');
  },
});

const ADVICE =
  'First make A2 to A6 pass. Then compare, path by path, the order that the lieutenant passed on with the one that it voted with.';

const randomTraitors = clusterProperty<Generals>({
  id: 'A8',
  title: 'more than 3m generals agree while m of them lie or are cut off',
  reading: ORAL,
  guide: ADVICE,
  violates: 'every loyal lieutenant decides',
  scene: armies('general-oral', [4, 5, 6, 7]),
  invariants: armyRules(ADVICE),
  check: expectDecisions,
  needs: [aLiarSpoke(), aCutLostAMessage()],
});

export const partA: readonly LabTest[] = [
  messageCounts,
  defaultOrder,
  oneTraitor,
  oneVoice,
  lateOrders,
  twoTraitors,
  threeGenerals,
  randomTraitors,
];
