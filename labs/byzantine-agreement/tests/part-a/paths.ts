// OM(3) has paths of four names. They can agree in their ends, or in all names, and still be different paths.

import { type Cluster, type LabTest, labTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Generals } from '../../contract.ts';
import { COMMANDER, oralDepth, type Order } from '../../given.ts';
import { armyRules, expectAllObey, fight, type Move } from '../army.ts';
import { says } from '../part-a.ts';
import { ORAL } from '../readings.ts';

const GENERALS = Array.from({ length: 10 }, (_, at) => `g${at + 1}`);

/** The only general that runs the code under test, which keeps the run short. */
const TESTED = 'g2';
const ARMY = { generals: GENERALS.length, traitors: GENERALS.filter((one) => one !== TESTED) };

interface Run {
  readonly liars: readonly NodeId[];
  readonly seed: number;
  /** OM(3) gives each loyal lieutenant this order. */
  readonly due: Order;
  /** The liars send nothing in place of a retreat. */
  readonly isSilent?: boolean;
  readonly advice?: string;
}

/** The order that a liar sends along a path. */
type Lie = (path: readonly NodeId[], to: NodeId) => Order;

function drawnLies(seed: number): Lie {
  let drawn = seed;
  return () => {
    // Park and Miller's generator: the runs below depend on its exact numbers.
    drawn = (drawn * 48_271) % 2_147_483_647;
    return drawn % 2 === 0 ? 'attack' : 'retreat';
  };
}

/** The messages to {@link TESTED} in a run of OM(3). */
function inbox({ liars, lie, isSilent = false }: Pick<Run, 'liars' | 'isSilent'> & { lie: Lie }) {
  const passOn = (path: readonly NodeId[], heard: Order): Move[] =>
    GENERALS.filter((to) => !path.includes(to)).flatMap((to) => {
      const isLiar = liars.includes(path.at(-1) ?? '');
      const order = isLiar ? lie(path, to) : heard;
      if (to === TESTED)
        return isLiar && isSilent && order === 'retreat' ? [] : [says(path, to, order)];
      return path.length > oralDepth(GENERALS.length) ? [] : passOn([...path, to], order);
    });
  return passOn([COMMANDER], 'attack');
}

/**
 * The commander is loyal, and three liars leave out only {@link TESTED}. The last name of a path then decides its order,
 * so a key that confuses paths does no harm, and a failure is one of the majorities.
 */
async function expectNarrowMajorities(subject: Subject<Generals>): Promise<void> {
  const liars = ['g7', 'g8', 'g9'];
  const lie: Lie = (_path, to) => (to === TESTED ? 'retreat' : 'attack');
  const advice =
    'Make A1 to A11 pass first. Then look at your deepest majority. A path such as [g1, g3, g4] has attack with only 4 of its 7 votes here: your own order for it, and one vote for each of the 6 other lieutenants that are not on it.';
  const battle = { ...ARMY, moves: inbox({ liars, lie, isSilent: true }) };
  const cluster = await fight(subject, 'general-oral', battle, armyRules(advice));
  expectAllObey(
    cluster,
    'attack',
    `g1 ordered attack, and only ${liars.join(', ')} withheld orders`,
    advice,
  );
}

/** Close decisions, which change if two paths share one entry. */
const RUNS: readonly Run[] = [
  { liars: ['g1', 'g5', 'g7'], seed: 45, due: 'retreat' },
  { liars: ['g1', 'g9', 'g10'], seed: 2, due: 'attack' },
  {
    liars: ['g1', 'g9', 'g10'],
    seed: 77,
    due: 'attack',
    isSilent: true,
    advice:
      'Keep the order and work out the value of each path on its own: [g1, g3, g4, g5] and [g1, g4, g3, g5] have the same names, and need two keys. A path whose order is missing has a majority too, however long it is.',
  },
];

const LIARS = ['g1', 'g9', 'g10'];

/** The liars tell these generals to attack. One more vote on any of these paths turns the retreat of g2 into an attack. */
const ATTACKERS = new Map([
  ['g1', ['g3', 'g4', 'g5', 'g6']],
  ['g1,g9', ['g3', 'g4', 'g5', 'g6']],
  ['g1,g9,g10', ['g3', 'g4', 'g5']],
]);

const onTheEdge: Lie = (path, to) =>
  ATTACKERS.get(path.join())?.includes(to) ? 'attack' : 'retreat';

function claims(from: NodeId, path: readonly NodeId[], atMs: number): Move {
  return [atMs, from, TESTED, { kind: 'oral', path, order: 'attack' }];
}

const WHOLE_NAMES =
  'Compare whole names, and put whole names into a key. "g10" begins with "g1", and they are two generals.';

/** Messages that would be that vote, if they counted. */
const FALSE_VOTES: readonly (readonly [readonly Move[], advice: string])[] = [
  [
    [],
    'One vote too many for attack changes this decision. A missing order is a vote for DEFAULT_ORDER, also on a path of four names. A tie gives DEFAULT_ORDER on every level.',
  ],
  [
    [claims('g10', [...LIARS, 'g6'], 300)],
    'Compare the last name of every path with `from`, also in the last round.',
  ],
  [
    [claims('g10', LIARS, 350)],
    'A path of k names counts only until round k ends. That holds for every k.',
  ],
  [[claims('g10', ['g1'], 0)], WHOLE_NAMES],
  [[claims('g1', LIARS, 200), claims('g1', ['g1', 'g9', 'g1'], 200)], WHOLE_NAMES],
  [
    [claims('g1', ['', 'g1'], 150), claims('g1', ['g0', 'g1'], 150)],
    'A traitor may put any text into a path, also an empty name. Ignore a path that the algorithm does not have, or join the names of a key with a separator.',
  ],
];

async function expectNoFalseVote(subject: Subject<Generals>): Promise<void> {
  // An absent order counts as a retreat, so the run leaves those messages out.
  const attacks = inbox({ liars: LIARS, lie: onTheEdge }).filter(
    ([, , , message]) => message.kind === 'oral' && message.order === 'attack',
  );
  for (const [votes, advice] of FALSE_VOTES) {
    const battle = { ...ARMY, moves: [...attacks, ...votes] };
    const cluster = await fight(subject, 'general-oral', battle, armyRules(advice));
    const reason = `only ${LIARS.join(', ')} lied, and OM(3) makes the other lieutenants obey retreat`;
    expectAllObey(cluster, 'retreat', reason, advice);
  }
}

const guide =
  'Make A1 to A11 pass first. Then look at the key under which you keep an order: it needs all names of the path, in their sequence. [g1, g3, g4, g5], [g1, g4, g3, g5] and [g1, g6, g4, g5] are three paths, each with its own order.';

/** The other generals are puppets, so no decision shows a missing message. An absent order counts as a retreat anyway. */
function expectAttacksPassedOn(cluster: Cluster<Generals>): void {
  const passedOn = new Set(
    cluster
      .sent()
      .flatMap(({ node, to, message }) =>
        node === TESTED && message.kind === 'oral' && message.order === 'attack'
          ? [[...message.path, to].join()]
          : [],
      ),
  );
  for (const got of cluster.delivered(({ node }) => node === TESTED)) {
    if (got.message.kind !== 'oral' || got.message.order !== 'attack') continue;
    if (got.message.path.length > oralDepth(GENERALS.length)) continue;
    const path = [...got.message.path, TESTED];
    const missed = GENERALS.find((to) => !path.includes(to) && !passedOn.has([...path, to].join()));
    cluster.expect(
      missed === undefined,
      `${TESTED} got attack along [${got.message.path.join(', ')}], and did not pass it on to ${missed}`,
      got,
      'Pass on the order of every path with up to m names, to each general that is not on it. Ten generals have m = 3.',
    );
  }
}

/** A liar might have sent the missing order, so no decision shows what stands in for it. */
function expectNoInventedAttack(cluster: Cluster<Generals>): void {
  const heard = new Set(
    cluster
      .delivered(({ node }) => node === TESTED)
      .flatMap(({ message }) => (message.kind === 'oral' ? [message.path.join()] : [])),
  );
  for (const act of cluster.sent(({ node }) => node === TESTED)) {
    if (act.message.kind !== 'oral' || act.message.order !== 'attack') continue;
    const path = act.message.path.slice(0, -1);
    cluster.expect(
      heard.has(path.join()),
      `${TESTED} passed on attack for the path [${path.join(', ')}], along which no order had come`,
      act,
      'A missing order is DEFAULT_ORDER on every level. Do not take the order of a shorter path in its place.',
    );
  }
}

export const longPaths: LabTest = labTest<Generals>({
  id: 'A12',
  title:
    'one of ten generals keeps apart and passes on the orders of all paths while three others lie',
  reading: ORAL,
  guide,
  run: async (subject) => {
    await expectNarrowMajorities(subject);
    for (const run of RUNS) {
      const { liars, due, advice } = run;
      const battle = { ...ARMY, moves: inbox({ ...run, lie: drawnLies(run.seed) }) };
      const cluster = await fight(subject, 'general-oral', battle, armyRules(guide));
      const reason = `only ${liars.join(', ')} lied, and OM(3) makes the other lieutenants obey ${due}`;
      expectAllObey(cluster, due, reason, advice);
      expectAttacksPassedOn(cluster);
      expectNoInventedAttack(cluster);
    }
    await expectNoFalseVote(subject);
  },
});
