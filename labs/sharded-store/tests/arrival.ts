import { type Configuration, groupOf } from '../given.ts';
import { SHARD } from './one-shard.ts';
import { MOVED_WITHIN_MS, type Store } from './store.ts';

/** Runs the cluster until the group that a configuration has moved `SHARD` to serves it. A failure says whether the old group has let the shard go. */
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
    cause: () => {
      const at = cluster
        .outputs('stops')
        .find(({ data }) => data.shard === SHARD && data.number === number);
      return at === undefined
        ? {
            at: cluster.outputs('configuration').find(({ data }) => data.number === number),
            sentence: `No server has output 'stops' for it in that configuration`,
          }
        : { at, sentence: `${at.node} has stopped serving it` };
    },
  });
}
