// A scene of D19: g1 keeps more unconfirmed copies than there are shards. The oldest and the newest are the only copies of their data.

import type { Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { groupOf, ROUND_TRIP_MS, SHARDS } from '../../given.ts';
import { whyNotMoved } from '../causes/stall.ts';
import { sizeOf } from '../memory.ts';
import { cutFromLog, cutGroups, SHARD } from '../one-shard.ts';
import { invariants } from '../rules.ts';
import {
  ask,
  done,
  expectFilled,
  fill,
  join,
  KEYS,
  move,
  MOVED_WITHIN_MS,
  put,
  settled,
  stop,
  type Store,
  store,
} from '../store.ts';

const OTHERS = Array.from({ length: SHARDS }, (_, shard) => shard).filter((one) => one !== SHARD);

/** Each of these groups takes the other shards from g1 once, and is down before g1 can append a confirmation. */
const TAKERS = ['g4', 'g5'];
const GROUPS = ['g1', 'g2', 'g3', ...TAKERS];

/** Shard 0 has a value of this size, so its copies show in the size of a server. */
const SIZE = 50_000;

/** The time for each move, and for the deletion, once all groups are up. */
const WITHIN_MS = 4 * MOVED_WITHIN_MS;

/** A failure has these words if g1 has given away more than ten shards. */
export const HELD_UP = 'and faults held up the confirmations';

interface Move {
  readonly shard: number;
  readonly to: string;
  readonly number: number;
}

/** Makes moves, and follows them in the outputs of the servers. */
class Moves {
  readonly made: Move[] = [];
  readonly #cluster: Store;
  /** An output and a shard → the highest number so far. */
  readonly #numbers = new Map<string, number>();
  #seen = 0;

  constructor(cluster: Store) {
    this.#cluster = cluster;
  }

  /** Moves the shards one by one. Returns whether each move comes as far as `until` in time. */
  async make(shards: readonly number[], to: string, until: 'stops' | 'serves'): Promise<boolean> {
    for (const shard of shards) {
      const { number } = await ask(this.#cluster, move(shard, to));
      this.made.push({ shard, to, number });
    }
    const latest = this.made.slice(-shards.length);
    return runAtMost(this.#cluster, 2 * MOVED_WITHIN_MS, () =>
      latest.every((one) => this.hasOutput(until, one)),
    );
  }

  /** This is asked after every event, so it reads only the new acts. */
  hasOutput(output: 'stops' | 'serves', { shard, number }: Move): boolean {
    const { acts } = this.#cluster;
    for (const act of acts.slice(this.#seen)) {
      if (act.kind !== 'output' || act.output === 'configuration') continue;
      const key = `${act.output} ${act.data.shard}`;
      this.#numbers.set(key, Math.max(act.data.number, this.#numbers.get(key) ?? 0));
    }
    this.#seen = acts.length;
    return (this.#numbers.get(`${output} ${shard}`) ?? 0) >= number;
  }
}

/** Runs the cluster until a condition holds, or for `mostMs`. Returns whether it holds. */
async function runAtMost(cluster: Store, mostMs: number, holds: () => boolean): Promise<boolean> {
  for (let ms = 0; ms < mostMs && !holds(); ms += 100) await cluster.runFor(100);
  return holds();
}

/** Ends early if a move does not get far enough: g1 may put off the next configuration until it has its confirmations. */
async function pileUpCopies(cluster: Store, moves: Moves): Promise<void> {
  stop(cluster, 'g2');
  await moves.make([SHARD], 'g2', 'stops');
  for (const taker of TAKERS) {
    cutGroups(cluster, 'g1', taker);
    if (!(await moves.make(OTHERS, taker, 'stops'))) return;
    cluster.heal();
    cutFromLog(cluster, 'g1');
    if (!(await moves.make(OTHERS, 'g3', 'serves'))) return;
    stop(cluster, taker);
    await cluster.runFor(ROUND_TRIP_MS);
    cluster.heal();
    if (!(await moves.make(OTHERS, 'g1', 'serves'))) return;
  }
  await moves.make(OTHERS, 'g2', 'stops');
}

function storyOf(cluster: Store, { made }: Moves): string {
  const given = new Set(
    cluster
      .outputs('stops')
      .flatMap(({ node, data }) => (groupOf(node) === 'g1' ? data.number : [])),
  );
  const first = `shard ${SHARD} was moved from g1 to g2, which was down for ${made.length - 1} more moves`;
  return given.size > SHARDS
    ? `${first}. g1 gave shards away ${given.size} times meanwhile, ${HELD_UP}. Then all faults ended`
    : first;
}

export async function expectManyCopiesKept(subject: Subject<ShardedStore>): Promise<void> {
  const groups = GROUPS.length;
  const cluster = store(subject, { groups, clients: 1, invariants, maxEvents: 400_000 });
  const { shards } = await ask(cluster, join(...GROUPS));
  for (const [shard, owner] of shards.entries())
    if (owner !== 'g1') await settled(cluster, await ask(cluster, move(shard, 'g1')));
  // A 'd' keeps a key in its shard. The later writes make the last answers short.
  await done(cluster, put(`${KEYS[0]}d`, 'v'.repeat(SIZE)));
  await fill(cluster);

  const moves = new Moves(cluster);
  await pileUpCopies(cluster, moves);
  const story = storyOf(cluster, moves);
  cluster.heal();
  for (const node of cluster.nodes) if (!cluster.isUp(node)) cluster.restart(node);
  for (const one of moves.made) {
    await cluster.runUntil(() => moves.hasOutput('serves', one), {
      withinMs: WITHIN_MS,
      what: `${one.to} has output 'serves' for shard ${one.shard} in configuration ${one.number}: ${story}`,
      cause: () => whyNotMoved(cluster, one.shard),
    });
  }
  await expectFilled(cluster, story);

  // If the scene has ended early, g1 may serve the long value again.
  if (moves.made.at(-1)?.to === 'g1') return;
  const keeper = (): string | undefined =>
    ['s1', 's2'].find((server) => sizeOf(cluster.inspect(server)) >= SIZE);
  cluster.expect(
    await runAtMost(cluster, WITHIN_MS, () => keeper() === undefined),
    `${story}. ${WITHIN_MS} ms after the last move, ${keeper()} of g1 still keeps at least ${SIZE} characters. Shard 0, which it gave away, had a value of that size`,
    cluster.outputs('serves').at(-1),
    'Each copy needs its confirmation, however many there are. Limit no list of the moves that wait for one.',
  );
}
