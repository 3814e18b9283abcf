// Searches of part G. At each step any timer may fire, any message may arrive again, and any entry may come out of a log again.

import { type AnsweredCommand, type LabTest, type LogScene, logSearch } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { type Answer, effectOf, type Lists, MASTER } from '../../given.ts';
import { assign, groups, transact } from '../../scenarios/clusters.ts';
import { rule, store } from './groups.ts';
import { answered } from '../run.ts';

interface Scene extends Pick<LogScene<Transactions>, 'setUp' | 'changes' | 'commands' | 'stages'> {
  readonly id: string;
  readonly about: string;
}

// The keys x and g are in two shards of g1.
const WRITE = { node: 'c1', request: transact('append x, append g') };
const SWAP = { node: 'c1', request: transact('read x, read g, append x g, append g x') };
const READ = { node: 'c1', request: transact('read x, read g') };

const change = (groupOfEach: string) => ({ node: MASTER, request: assign(groupOfEach) });

const X_MOVES = change('g2 g2 g3 g1');
const G_FOLLOWS = change('g2 g2 g3 g2');

// g1 has all ten shards. Five go to g2, with x but not g, and then the others.
const ALL_AT_G1 = change('g1 g1 g1 g1 g1 g1 g1 g1 g1 g1');
const JOIN = change('g2 g1 g2 g1 g2 g1 g2 g1 g2 g1');
const LEAVE = change('g2 g2 g2 g2 g2 g2 g2 g2 g2 g2');

/** The server of the group that has none of the keys. */
const IDLE = 's3';

/** For code with more states, a test tries only the shorter runs, and says so. */
const MOST_STATES = 15_000;

/** Ten shards that move one by one have many orders, so these scenes get more states until they have tried runs of this length. */
const STEPS = 17;

const FROM_THE_START = { changes: 0, answers: 0, states: MOST_STATES };

const SCENES: readonly Scene[] = [
  {
    id: 'G17',
    about: 'within one group',
    changes: [],
    commands: [WRITE, READ],
    stages: [FROM_THE_START],
  },
  {
    id: 'G18',
    about: 'of another client while a shard moves',
    changes: [X_MOVES],
    commands: [WRITE, SWAP, { ...READ, node: 'c2' }],
    stages: [
      { changes: 0, answers: 2 },
      { changes: 1, answers: 2, states: MOST_STATES },
    ],
  },
  {
    id: 'G19',
    about: 'while all ten shards move',
    setUp: [ALL_AT_G1],
    changes: [JOIN, LEAVE],
    commands: [WRITE, READ],
    stages: [
      { changes: 0, answers: 1 },
      { changes: 2, answers: 1, states: MOST_STATES, steps: STEPS },
    ],
  },
  {
    id: 'G20',
    about: 'that were made while their two shards moved',
    changes: [X_MOVES, G_FOLLOWS],
    commands: [WRITE, READ],
    stages: [FROM_THE_START],
  },
  {
    id: 'G21',
    about: 'that were made while all ten shards moved',
    setUp: [ALL_AT_G1],
    changes: [JOIN, LEAVE],
    commands: [WRITE, READ],
    stages: [{ ...FROM_THE_START, steps: STEPS }],
  },
];

/** No two transactions overlap, so each has only one right answer. */
function wrongAnswer(answers: readonly AnsweredCommand<Transactions>[]): string | undefined {
  let lists: Lists = {};
  for (const { id, node, request, response } of answers) {
    if (request.kind !== 'transact') continue;
    const answer = response as Answer | null;
    if (answer?.kind !== 'committed') return `${node} answered ${id} with '${answer?.kind}'`;
    const { reads, writes } = effectOf(id, request.steps, lists);
    const [read, due] = [answer.reads, reads].map((value) => JSON.stringify(value));
    if (read !== due)
      return `${id} read ${read} from x and g, and the transactions before it left ${due}`;
    lists = { ...lists, ...writes };
  }
  return undefined;
}

export const anyDelivery: readonly LabTest[] = SCENES.map(({ id, about, ...scene }) =>
  logSearch<Transactions>({
    id,
    title: `with any copies and timeouts, a read finds the writes ${about}`,
    reading: { work: 'corbett-2012', section: '2.1 Spanserver Software Stack' },
    violates: rule.rule,
    guide:
      'This test knows no time, only order. First make G5 and G7 pass. Then look for a message that arrives a second time or after its shard has moved, and for an entry that comes out of a log a second time.',
    scene: {
      ...scene,
      nodes: groups(1, new Set(scene.commands.map(({ node }) => node)).size),
      log: 'l1',
      idle: [IDLE],
      hasUnansweredChanges: true,
      wrong: wrongAnswer,
    },
    inTime: async (subject) => {
      const cluster = store(subject);
      for (const { node, request } of scene.changes) cluster.request(node, request);
      for (const { node, request } of scene.commands)
        await answered(cluster, cluster.request(node, request));
    },
  }),
);
