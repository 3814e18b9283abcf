// Random walks of part G, through the scenes of G18 to G21. In them, a log may also store a new entry late.

import { type LabTest, type PlannedRequest, walkTest } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { MASTER } from '../../given.ts';
import { assign, groups, transact } from '../../scenarios/clusters.ts';
import { invariants, store } from './groups.ts';
import { noFlood } from './log-flood.ts';
import { answered, type Asked } from '../run.ts';

interface Scene {
  readonly id: string;
  readonly about: string;
  readonly changes: readonly PlannedRequest<Transactions>[];
  readonly transactions: readonly PlannedRequest<Transactions>[];
}

// The keys x and g are in two of the four shards of g1. Half of these go to g2, and then the others.
const JOIN = { node: MASTER, request: assign('g1 g2 g3 g2 g2 g3 g1 g2 g3 g2') };
const LEAVE = { node: MASTER, request: assign('g2 g2 g3 g2 g2 g3 g2 g2 g3 g2') };
const WRITE = { node: 'c1', request: transact('append x, append g') };
const SWAP = { node: 'c1', request: transact('read x, read g, append x g, append g x') };
const READ = { node: 'c1', request: transact('read x, read g') };

const NODES = groups(1);
const LOG = 'l1';

const WALKS = 30;

/** The walk itself repeats appends, so their number says nothing about the code. */
const RULES = invariants.filter((rule) => rule !== noFlood);

const SCENES: readonly Scene[] = [
  {
    id: 'G23',
    about: 'while a group gives all its shards away',
    changes: [JOIN, LEAVE],
    transactions: [WRITE, READ],
  },
  {
    id: 'G24',
    about: 'and the swap of another client while shards move',
    changes: [JOIN],
    transactions: [WRITE, SWAP, { ...READ, node: 'c2' }],
  },
];

export const anyStep: readonly LabTest[] = SCENES.map(({ id, about, changes, transactions }) =>
  walkTest<Transactions>({
    id,
    title: `with copies of any message and entry, a read finds the writes ${about}`,
    reading: { work: 'corbett-2012', section: '2.1 Spanserver Software Stack' },
    guide:
      'First make G5 and G7 pass. Any message may arrive again, and any entry may come out of the log again, long after its first time. Decide in onEntry whether an entry still counts.',
    nodes: Object.keys(NODES),
    log: LOG,
    walks: WALKS,
    run: async (subject, walk) => {
      const cluster = store(subject, {
        nodes: NODES,
        network: { delayMs: 5 },
        scheduler: walk,
        invariants: RULES,
      });
      const isOver = async (asked: Asked): Promise<void> => {
        if (asked.node !== MASTER) await answered(cluster, asked);
      };
      await walk.play(cluster, [changes, transactions], isOver);
      await answered(cluster, cluster.request('c2', READ.request));
    },
  }),
);
