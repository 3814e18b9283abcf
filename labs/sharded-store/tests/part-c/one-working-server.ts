// Scenes of C16: an answer from an old configuration must not tie a client to the server that is down.

import type { Operation, Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG } from '../../given.ts';
import { arrival } from '../arrival.ts';
import { whyUnanswered } from '../causes/stall.ts';
import { cutGroups, KEY, SHARD, storeWithShard } from '../one-shard.ts';
import { ANSWER_WITHIN_MS, ask, get, move, settled, type Store } from '../store.ts';

/** Within this time, most groups take a configuration, and most clients find the new group. */
const NOTICED_MS = 400;

/** Waits for the answer to a get. `advice` comes before the advice on the step at which the request is stuck. */
async function expectAnswer(
  cluster: Store,
  asked: Operation<ShardedStore>,
  story: string,
  advice: string,
): Promise<void> {
  await cluster.runUntil(() => asked.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what: `c1 answers get ${KEY}: ${story}`,
    cause: () => {
      const found = whyUnanswered(cluster, asked);
      return {
        sentence: `c1 has not answered ${asked.id}`,
        at: asked,
        ...found,
        advice: `${advice} ${found?.advice ?? ''}`.trim(),
      };
    },
  });
}

/** A client that takes turns with masters and servers in step meets only one of their pairs. */
async function expectServedDespiteOldMaster(
  subject: Subject<ShardedStore>,
  down: string,
): Promise<void> {
  for (const [lagging, master] of [
    ['m1', 'm2'],
    ['m2', 'm1'],
  ] as const) {
    const cluster = await storeWithShard(subject, ['g1', 'g2']);
    cluster.partition([lagging], [LOG]);
    await settled(cluster, await ask(cluster, move(SHARD, 'g2'), { master }));
    cluster.crash(down);
    await expectAnswer(
      cluster,
      cluster.request('c1', get(KEY)),
      `shard ${SHARD} has moved to g2. ${lagging} is cut off from the log, and ${down} is down`,
      `${lagging} still names g1. Keep the configuration with the higher number, or the client may go back to g1 whenever the working server of g2 has its turn.`,
    );
  }
}

async function expectServedAfterRefuserCrashed(
  subject: Subject<ShardedStore>,
  down: string,
): Promise<void> {
  const cluster = await storeWithShard(subject, ['g1', 'g2']);
  cutGroups(cluster, 'g1', 'g2');
  const moved = await ask(cluster, move(SHARD, 'g2'));
  await cluster.runFor(NOTICED_MS);
  const asked = cluster.request('c1', get(KEY));
  await cluster.runFor(NOTICED_MS);
  cluster.crash(down);
  cluster.heal();
  const story = `c1 asked while g2 waited for shard ${SHARD}. Then ${down} crashed`;
  await arrival(cluster, moved, story);
  await expectAnswer(
    cluster,
    asked,
    `${story}, and the shard came`,
    'A server may crash after it has refused or kept a command. So the client goes on with its retries, at both servers.',
  );
}

export async function expectServedByOneServer(subject: Subject<ShardedStore>): Promise<void> {
  for (const down of ['s3', 's4']) {
    await expectServedDespiteOldMaster(subject, down);
    await expectServedAfterRefuserCrashed(subject, down);
  }
}
