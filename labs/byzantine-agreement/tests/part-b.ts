import { clusterProperty, type LabTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Generals } from '../contract.ts';
import { DEFAULT_ORDER, type Order, ROUND_MS, type SignedOrder } from '../given.ts';
import {
  armies,
  armyRules,
  type Battle,
  battleTest,
  expectAllObey,
  expectDecisions,
  type Move,
  ORDERS,
} from './army.ts';
import { expectNoReturnToSigner } from './part-b/receivers.ts';
import { SIGNED, TIME_OUTS } from './readings.ts';
import { signAs } from './signatures.ts';
import { aCutLostAMessage, aLiarSpoke } from './traitors.ts';

export const written = (order: Order, by = 'g1'): SignedOrder =>
  signAs(by, { kind: 'written', order });

export function countersigned(message: SignedOrder, ...signers: readonly NodeId[]): SignedOrder {
  return signers.reduce<SignedOrder>(
    (inner, by) => signAs(by, { kind: 'countersigned', inner }),
    message,
  );
}

export const forged = (message: SignedOrder): SignedOrder => ({ ...message, signature: 'forged' });

/** Each battle as it is, and with each message twice: a check must not trust what it has refused before. */
function alsoTwice(battles: readonly Battle[]): Battle[] {
  const advice =
    'The same false message came twice. Do not skip a check because you have seen a message or a signature: remember it only after verify() has accepted it.';
  return [
    ...battles,
    ...battles.map((battle) => ({
      ...battle,
      moves: (battle.moves ?? []).flatMap((move) => [move, move]),
      advice,
    })),
  ];
}

/** g1 and g4 are traitors. They show g2 one message, and g3 none. */
function onlyToG2(atMs: number, message: SignedOrder): Battle {
  const from = message.signer === 'g1' ? 'g1' : 'g4';
  return { generals: 4, traitors: ['g1', 'g4'], moves: [[atMs, from, 'g2', message]] };
}

/** g1, g4 and g5 are traitors. They show g2 one message, and g3 none. */
function onlyToG2OfFive(atMs: number, message: SignedOrder): Battle {
  return { generals: 5, traitors: ['g1', 'g4', 'g5'], moves: [[atMs, 'g5', 'g2', message]] };
}

const loyalArmy = battleTest('general-signed', {
  id: 'B1',
  title: 'loyal lieutenants obey a signed order, and pass it on once',
  reading: SIGNED,
  guide:
    'Keep the set of orders that you have accepted. Countersign and pass on a message only if its order is new.',
  battles: ORDERS.flatMap((order) => [3, 5].map((generals) => ({ generals, order }))),
  check: (cluster) => {
    const links = new Set<string>();
    for (const act of cluster.sent()) {
      const link = `${act.node} sent ${act.to}`;
      cluster.expect(!links.has(link), `${link} the same order a second time`, act);
      links.add(link);
    }
    expectNoReturnToSigner(cluster);
  },
});

const twoOrders = battleTest('general-signed', {
  id: 'B2',
  title: 'the lieutenants agree although the commander signs two orders',
  reading: SIGNED,
  guide:
    'Pass on each new order, the second one too. The choice must depend on the set of orders alone, not on which came first.',
  battles: ORDERS.flatMap((order): Battle[] => {
    const [one, other] = [written(order), written(order === 'attack' ? 'retreat' : 'attack')];
    return [
      // Here both orders must be passed on, so the run shows whether a lieutenant has accepted them.
      {
        generals: 3,
        traitors: ['g1'],
        moves: [
          [0, 'g1', 'g2', one],
          [0, 'g1', 'g3', other],
          [1, 'g1', 'g2', other],
          [1, 'g1', 'g3', one],
        ],
      },
      {
        generals: 3,
        traitors: ['g1'],
        moves: [
          [0, 'g1', 'g2', one],
          [0, 'g1', 'g3', other],
        ],
      },
      {
        generals: 4,
        traitors: ['g1', 'g4'],
        moves: [
          [0, 'g1', 'g2', one],
          [100, 'g4', 'g2', countersigned(other, 'g4')],
        ],
      },
    ];
  }),
});

const noOrder = battleTest('general-signed', {
  id: 'B3',
  title: 'lieutenants without an order retreat',
  reading: SIGNED,
  guide: 'The choice from an empty set is DEFAULT_ORDER.',
  battles: [{ generals: 3, traitors: ['g1'] }],
  check: (cluster) => expectAllObey(cluster, DEFAULT_ORDER, 'the commander was silent'),
});

const forgeries = battleTest('general-signed', {
  id: 'B4',
  title: 'an order counts only with the commander’s own signature',
  reading: SIGNED,
  guide:
    'verify() checks one layer. Call it on every layer, also if you have seen its signature before, and check that the innermost signer is the commander. A traitor may send messages to the commander, too.',
  battles: [
    ...alsoTwice(
      ORDERS.flatMap((order) => {
        const other = order === 'attack' ? 'retreat' : 'attack';
        return [
          forged(written(other)),
          countersigned(forged(written(other)), 'g3'),
          written(other, 'g3'),
          // g2 has verified this signature before, under the true order.
          countersigned({ ...written(other), signature: written(order).signature }, 'g3'),
        ].map((message): Battle => ({
          generals: 3,
          order,
          traitors: ['g3'],
          moves: [
            [20, 'g3', 'g2', message],
            // The commander has no use for a message, and must not throw.
            [20, 'g3', 'g1', countersigned(written(order), 'g3')],
          ],
        }));
      }),
    ),
    onlyToG2(100, countersigned(written('attack', 'g4'), 'g1')),
  ],
  check: (cluster) => {
    // Both lieutenants would make the same mistake here, so IC1 does not show it.
    if (cluster.spec.nodes['g1'] !== 'puppet') return;
    expectAllObey(
      cluster,
      DEFAULT_ORDER,
      'g4 wrote the only order, and the commander merely countersigned it',
      'The innermost signer must be the commander. Its signature on an outer layer is not enough.',
    );
  },
});

const lastMoment = battleTest('general-signed', {
  id: 'B5',
  title: 'an order that comes at the last moment reaches all loyal lieutenants or none',
  reading: TIME_OUTS,
  guide:
    'Accept a message with k signatures from time 0 until round k ends: before its round too, and never after it. Pass it on if k is at most m, and decide after round m + 1.',
  battles: [85, 95, 185, 195, 285, 295, 385].flatMap((atMs): Battle[] => [
    onlyToG2(atMs, written('attack')),
    onlyToG2(atMs, countersigned(written('attack'), 'g4')),
    onlyToG2OfFive(atMs, countersigned(written('attack'), 'g4', 'g5')),
    ...ORDERS.map((order): Battle => ({
      generals: 4,
      traitors: ['g1', 'g4'],
      moves: [
        [0, 'g1', 'g2', written(order)],
        [atMs, 'g1', 'g2', written(order === 'attack' ? 'retreat' : 'attack')],
      ],
    })),
  ]),
  lastMoment: (atMs) => [[atMs, 'g1', 'g2', written('attack')]],
});

/** The false signature is in the name of the message's sender, or of its receiver. */
const KNOWN_SIGNERS = [
  onlyToG2(0, forged(written('attack'))),
  onlyToG2(100, forged(countersigned(written('attack'), 'g4'))),
  onlyToG2(285, countersigned(forged(countersigned(written('attack'), 'g2')), 'g4')),
].map((battle) => ({
  ...battle,
  advice:
    'Verify every layer, also that of the sender and one in your own name. The others will verify it, and refuse the order that you have kept.',
}));

const paddedChains = battleTest('general-signed', {
  id: 'B6',
  title: 'traitors cannot gain a round with repeated or forged countersignatures',
  reading: SIGNED,
  guide:
    'Among m + 1 signers one is loyal, but only if they are different generals and each signature is valid. Check both.',
  battles: alsoTwice([
    ...[
      countersigned(written('attack'), 'g4', 'g4'),
      countersigned(written('attack'), 'g4', 'g1'),
      countersigned(forged(countersigned(written('attack'), 'g3')), 'g4'),
      forged(countersigned(written('attack'), 'g4', 'g3')),
    ].map((message) => onlyToG2(285, message)),
    ...KNOWN_SIGNERS,
  ]),
});

const ADVICE =
  'First make B2 to B6 pass. Then find the order that one loyal lieutenant accepted and another one did not.';

const randomTraitors = clusterProperty<Generals>({
  id: 'B7',
  title: 'two loyal generals agree while all others lie or are cut off',
  reading: SIGNED,
  guide: ADVICE,
  violates: 'every loyal lieutenant decides',
  scene: armies('general-signed', [3, 4, 5]),
  invariants: armyRules(ADVICE),
  check: expectDecisions,
  needs: [aLiarSpoke(), aCutLostAMessage()],
});

/** Only g2 gets the order, and passes it on. g4 gets that message first, and sends g3 a false one with a signature of it. */
function stolenSignatures(): Battle[] {
  const [order, other] = [written('attack'), written('retreat')];
  const relayed = countersigned(order, 'g2');
  const stolen = { ...other, signature: order.signature };
  const spoilers = [stolen, countersigned(stolen, 'g4'), { ...relayed, inner: other }];
  return spoilers.map((spoiler) => ({
    generals: 4,
    traitors: ['g1', 'g4'],
    slowLink: { from: 'g2', to: 'g3' },
    moves: [
      [0, 'g1', 'g2', order],
      [25, 'g4', 'g3', spoiler],
    ],
    advice:
      'A traitor can copy a true signature onto a false message. Verify every layer first, and remember nothing of a message that fails: its signatures are neither seen nor bad.',
  }));
}

const falseThenTrue = battleTest('general-signed', {
  id: 'B8',
  title: 'an ignored message does not block a valid one with the same order',
  reading: SIGNED,
  guide:
    'An order is new until you have accepted it. Check the signatures and the time first, and remember nothing of a message that fails.',
  battles: ORDERS.flatMap((order): Battle[] => {
    const other = written(order === 'attack' ? 'retreat' : 'attack');
    // g2 gets the order just in time. The copy that it passes on reaches g3 after the traitor's message.
    const moves: Move[] = [[87, 'g1', 'g2', written(order)]];
    const spoilers: Move[] = [
      [20, 'g1', 'g3', forged(written(order))],
      [20, 'g1', 'g3', forged(countersigned(written(order), 'g2'))],
      [92, 'g1', 'g3', written(order)],
    ];
    return spoilers.flatMap((spoiler) =>
      [moves, [...moves, [0, 'g1', 'g2', other] as const]].map((rest) => ({
        generals: 3,
        traitors: ['g1'],
        moves: [spoiler, ...rest],
      })),
    );
  }).concat(stolenSignatures()),
});

/** Of ten generals, only g2 and one other lieutenant are loyal. */
function amongTen(loyal: NodeId, move: Move, advice?: string): Battle {
  const traitors = Array.from({ length: 10 }, (_, at) => `g${at + 1}`).filter(
    (one) => one !== 'g2' && one !== loyal,
  );
  return { generals: 10, traitors, moves: [move], ...(advice !== undefined && { advice }) };
}

const WHOLE_NAMES = 'Compare whole names. "g10" begins with "g1", and is not the commander.';
const CHAIN = ['g4', 'g5', 'g6', 'g7', 'g8', 'g9', 'g10'];

const TEN_GENERALS: readonly Battle[] = [
  amongTen('g10', [0, 'g1', 'g2', written('attack')], WHOLE_NAMES),
  amongTen(
    'g10',
    [0, 'g1', 'g10', written('attack')],
    'Compare whole names. A message that g1 and g10 have signed has two different signers.',
  ),
  // A chain of each length comes early in its round.
  ...CHAIN.map((by, at) =>
    amongTen('g3', [
      (at + 1) * ROUND_MS,
      by,
      'g2',
      countersigned(written('attack'), ...CHAIN.slice(0, at + 1)),
    ]),
  ),
  amongTen('g3', [885, 'g4', 'g2', countersigned(written('attack'), ...CHAIN, 'g4')]),
  amongTen('g3', [785, 'g10', 'g2', countersigned(written('attack'), ...CHAIN)]),
  amongTen('g3', [
    885,
    'g10',
    'g2',
    countersigned(forged(countersigned(written('attack'), 'g3')), ...CHAIN),
  ]),
  ...ORDERS.map((order): Battle => ({
    generals: 10,
    order,
    traitors: ['g3', ...CHAIN],
    moves: [[0, 'g10', 'g2', written(order === 'attack' ? 'retreat' : 'attack', 'g10')]],
    advice: WHOLE_NAMES,
  })),
];

/** Three traitors make four signatures. Each pair of layers has the same signer once. */
const REPEATED_SIGNERS = [
  ['g4', 'g4', 'g5'],
  ['g4', 'g1', 'g5'],
  ['g1', 'g4', 'g5'],
  ['g4', 'g5', 'g1'],
  ['g4', 'g5', 'g5'],
  ['g5', 'g4', 'g5'],
].map((signers): Battle => {
  const message = countersigned(written('attack'), ...signers);
  return { ...onlyToG2OfFive(385, message), moves: [[385, message.signer, 'g2', message]] };
});

const longChains = battleTest('general-signed', {
  id: 'B9',
  title: 'every check holds for a long chain of signatures, too',
  reading: SIGNED,
  guide:
    'Unwrap the message in a loop, however many layers it has. Verify each layer, compare all signers with each other, and accept k signatures only until round k ends.',
  battles: [
    ...ORDERS.map((order): Battle => {
      const lie = forged(written(order === 'attack' ? 'retreat' : 'attack'));
      return {
        generals: 5,
        order,
        traitors: ['g3', 'g4', 'g5'],
        moves: [[310, 'g5', 'g2', countersigned(lie, 'g3', 'g4', 'g5')]],
      };
    }),
    ...REPEATED_SIGNERS,
    onlyToG2OfFive(385, countersigned(forged(countersigned(written('attack'), 'g3')), 'g4', 'g5')),
    // A lieutenant may decide at any time of round m + 2.
    ...[395, 415, 435, 455, 485].map((atMs) =>
      onlyToG2OfFive(atMs, countersigned(written('attack'), 'g4', 'g5')),
    ),
    ...TEN_GENERALS,
  ],
  check: expectNoReturnToSigner,
});

export const partB: readonly LabTest[] = [
  loyalArmy,
  twoOrders,
  noOrder,
  forgeries,
  lastMoment,
  paddedChains,
  randomTraitors,
  falseThenTrue,
  longChains,
];
