// Part C: two moves wait for one group, and only one of its servers comes back.

import type { StallCause, Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ShardedStore } from '../../contract.ts';
import { serversOf } from '../../given.ts';
import { unfinishedMoves } from '../causes/moves.ts';
import { whyNotMoved } from '../causes/stall.ts';
import { group, isRecent, messages } from '../causes/traffic.ts';
import { names } from '../causes/withheld-shard.ts';
import { SHARD, storeWithShard } from '../one-shard.ts';
import { ask, move, MOVED_WITHIN_MS, stop, type Store } from '../store.ts';

/** Fewer messages to one server may be chance. */
const OFTEN = 4;

/** The runs differ only in the server that comes back. So code that keeps to one server for a move fails one of them. */
export async function expectTwoMovesAtOneServer(subject: Subject<ShardedStore>): Promise<void> {
  for (const back of ['s3', 's4']) {
    const cluster = await storeWithShard(subject, ['g1', 'g2']);
    stop(cluster, 'g2');
    cluster.crash('s2');
    const other = (await ask(cluster, move(SHARD, 'g2'))).shards.indexOf('g1');
    const { number } = await ask(cluster, move(other, 'g2'));
    await cluster.runFor(500);
    cluster.restart(back);
    await cluster.runUntil(
      () =>
        cluster.outputs('serves').some(({ data }) => data.shard === other && data.number >= number),
      {
        withinMs: 2 * MOVED_WITHIN_MS,
        what: `g2 has output 'serves' for shards ${SHARD} and ${other}: both were moved to it while it was down, and only s1 and ${back} are up`,
        cause: () => sentToTheOther(cluster, back) ?? whyNotMoved(cluster, other),
      },
    );
  }
}

/** Finds that the messages about the first open move all go to the server that is down, while others go to `back`. */
function sentToTheOther(cluster: Store, back: NodeId): StallCause<ShardedStore> | undefined {
  const [first] = unfinishedMoves(cluster);
  const recent = messages(cluster, group(cluster, 'g1'), group(cluster, 'g2')).filter((act) =>
    isRecent(cluster, act),
  );
  const own = recent.filter(({ message }) => first !== undefined && names(message, first));
  const isBack = ({ to }: { readonly to: NodeId }): boolean => to === back;
  if (own.length < OFTEN || own.some(isBack) || !recent.some(isBack)) return undefined;
  const down = serversOf('g2', cluster.nodes).find((node) => node !== back);
  return {
    sentence: `s1 sends to both servers of g2, but each message about shard ${first?.shard} goes to ${down}`,
    at: own.at(-1),
    advice:
      'Each move has to try both servers. If every message advances one counter, two messages in each tick keep to one server each. Advance the counter once for each tick, or send to all servers of the group.',
  };
}
