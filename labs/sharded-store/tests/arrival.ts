import { type Configuration, groupOf } from '../given.ts';
import { SHARD } from './one-shard.ts';
import { whyNotMoved } from './causes/stall.ts';
import { MOVED_WITHIN_MS, type Store } from './store.ts';

/** Runs the cluster until the group that a configuration has moved `SHARD` to serves it. */
export function arrival(
  cluster: Store,
  { number, shards }: Configuration,
  story: string,
  withinMs = MOVED_WITHIN_MS,
): Promise<void> {
  const group = shards[SHARD];
  let seen = 0;
  // This is asked after every event, so it reads only the new acts.
  const hasArrived = (): boolean => {
    const fresh = cluster.acts.slice(seen);
    seen = cluster.acts.length;
    return fresh.some(
      (act) =>
        act.kind === 'output' &&
        act.output === 'serves' &&
        act.data.shard === SHARD &&
        act.data.number >= number &&
        groupOf(act.node) === group,
    );
  };
  return cluster.runUntil(hasArrived, {
    withinMs,
    what: `${group} has output 'serves' for shard ${SHARD} in configuration ${number}: ${story}`,
    cause: () => whyNotMoved(cluster, SHARD),
  });
}
