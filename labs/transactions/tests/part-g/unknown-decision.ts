// Part G. A decision reaches a server that holds no lock for its transaction, although the lock still stands elsewhere.

import { labTest, type Subject } from '@netsplit/harness';
import type { Fault } from '@netsplit/simulator';
import type { Transactions } from '../../contract.ts';
import { MASTER } from '../../given.ts';
import { assign, groups, transact } from '../../scenarios/clusters.ts';
import { isolation } from '../history.ts';
import { afterEachSend, type Run } from '../run.ts';
import { answeredIn } from '../stalls.ts';
import { invariants, rule, store, SWAP } from './groups.ts';

const CUT_MS = 400;

interface Scene {
  readonly serversEach: number;
  /** The steps of r1. Default: `SWAP`. */
  readonly steps?: string;
  readonly situation: string;
  readonly advice: string;
  /** Makes the faults that begin before the transaction. */
  readonly before?: (cluster: Run) => void;
  readonly interrupt: (cluster: Run) => void;
}

function cut({ nowMs }: Run, from: string, to: string, forMs = CUT_MS): Fault {
  return { kind: 'cut', atMs: nowMs, links: [[from, to]], forMs };
}

/** One server has not read the lock, and the other one cannot append the decision. */
function lagging(behind: string, other: string): Scene {
  return {
    serversEach: 2,
    situation: `During r1, ${behind} was cut off from its log, and the appends of ${other} were lost for ${CUT_MS} ms`,
    advice:
      'A server that finds no lock of a transaction may only be behind its log. It acknowledges a decision only if its entries show that the group has applied it. Until then, the sender repeats the decision.',
    before: (cluster) => {
      cluster.cutOneWay('l1', behind);
      cluster.cutOneWay(behind, 'l1');
    },
    interrupt: (cluster) => cluster.inject(cut(cluster, other, 'l1')),
  };
}

/** The shard of `old` is on its way to g3, and `sender` does not hear of that move. */
function movedAway(old: string, sender: string, move: string): Scene {
  return {
    serversEach: 1,
    situation: `During r1, a shard of ${old} began to move to s3. For ${CUT_MS} ms, ${old} could not reach s3, and ${sender} did not hear of the move`,
    advice:
      'A group acknowledges no decision for a shard that it has given away or still waits for, because the locks travel with the shard. The sender repeats the decision until the new group has applied it.',
    interrupt: (cluster) => {
      cluster.inject(cut(cluster, sender, old, CUT_MS / 4));
      cluster.inject(cut(cluster, MASTER, sender));
      cluster.inject(cut(cluster, old, 's3'));
      cluster.request(MASTER, assign(move));
    },
  };
}

/** The decision changes no list of `server`, and only frees a lock there. */
function onlyRead(server: string, steps: string): Scene {
  return {
    serversEach: 1,
    steps,
    situation: `During r1 (${steps}), the appends of ${server} were lost for ${CUT_MS} ms`,
    advice:
      'A decision frees locks, also in a group whose keys were only read. So that group, too, acknowledges it only when it has come out of the log. Until then, the sender repeats the decision.',
    interrupt: (cluster) => cluster.inject(cut(cluster, server, 'l1')),
  };
}

/** Either group may coordinate. */
const SCENES = [
  lagging('s5', 's2'),
  lagging('s4', 's1'),
  movedAway('s2', 's1', 'g1 g3 g3'),
  movedAway('s1', 's2', 'g3 g2 g3'),
  onlyRead('s2', 'append x, read y'),
  onlyRead('s1', 'read x, append y'),
];

async function interruptEachStep(subject: Subject<Transactions>, scene: Scene): Promise<void> {
  const { serversEach, steps = SWAP, situation, advice } = scene;
  const ownRule = isolation('strict-serializable', `${situation}. ${advice}`);
  const begin = () => {
    const cluster = store(subject, {
      nodes: groups(serversEach),
      network: { delayMs: 5 },
      invariants: invariants.map((one) => (one === rule ? ownRule : one)),
    });
    scene.before?.(cluster);
    return { cluster, first: cluster.request('c1', transact(steps)) };
  };
  const calm = begin();
  await answeredIn(
    calm.cluster,
    calm.first,
    'One server of each group runs and reaches the log',
    'First make G1 and G29 pass.',
  );
  await calm.cluster.runFor(20);
  for (const atMs of afterEachSend(calm.cluster, ['l1'], 10)) {
    const { cluster, first } = begin();
    await cluster.runFor(atMs);
    scene.interrupt(cluster);
    await cluster.runFor(CUT_MS);
    cluster.heal();
    await answeredIn(
      cluster,
      first,
      situation,
      'First make G2, G7 and G33 pass. Each message and each append may be lost, so repeat it until it has its reply.',
    );
    await answeredIn(
      cluster,
      cluster.request('c2', transact('read x, read y, append x, append y')),
      `${situation}. r1 has its answer, and may still hold a lock`,
      advice,
    );
  }
}

export const unknownDecision = labTest<Transactions>({
  id: 'G50',
  title: 'a decision takes effect although it first reaches a server without its lock',
  reading: { work: 'corbett-2012', section: '2.1 Spanserver Software Stack' },
  guide: 'First make G2, G7 and G29 pass.',
  run: async (subject) => {
    for (const scene of SCENES) await interruptEachStep(subject, scene);
  },
});
