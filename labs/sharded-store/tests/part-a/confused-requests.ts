// Requests that a master may confuse with what it knows already.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG } from '../../given.ts';
import { mastersAgree } from '../rules.ts';
import { ask, configurationFrom, join, leave, move, query, store } from '../store.ts';

const reading = { work: 'schneider-1990', section: '1, State Machines; 3.1, Agreement' };

async function expectSecondMove(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = store(subject, { invariants: [mastersAgree] });
  await ask(cluster, join('g1'));
  const shard = (await ask(cluster, join('g2'))).shards.indexOf('g1');
  for (const request of [move(shard, 'g2'), leave('g2'), join('g2')]) await ask(cluster, request);
  const { shards } = await ask(cluster, move(shard, 'g2'));
  cluster.expect(
    shards[shard] === 'g2',
    `m1 was asked to move shard ${shard} to g2. Then g2 left and joined again, and a new request asked for the same move. In its answer, the shard is with ${shards[shard]}`,
    cluster.operations.at(-1),
  );
}

async function expectSecondJoin(subject: Subject<ShardedStore>): Promise<void> {
  const cluster = store(subject, { invariants: [mastersAgree] });
  await ask(cluster, join('g1'));
  cluster.cutOneWay(LOG, 'm2');
  cluster.request('m2', join('g2'));
  await cluster.runFor(200);
  const left = await ask(cluster, leave('g2'));
  const asked = cluster.request('m2', join('g2'));
  await cluster.runFor(200);
  cluster.heal();
  const { number } = await configurationFrom(cluster, asked, ': the network has healed');
  cluster.expect(
    number > left.number,
    `while m2 waited for the entry of join g2, m1 answered leave g2 with configuration ${left.number}. Only then was m2 asked for a second join g2, and it answers with configuration ${number}`,
    asked,
  );
}

const equalRequests = labTest<ShardedStore>({
  id: 'A21',
  title: 'a new request is no copy, even if an earlier one asked for the same change',
  reading,
  guide:
    'Tell requests apart by their ids, and not by their contents. Append each one, and answer it when the entry with its own id comes back.',
  run: async (subject) => {
    await expectSecondMove(subject);
    await expectSecondJoin(subject);
  },
});

const missedConfiguration = labTest<ShardedStore>({
  id: 'A22',
  title: 'a master that is behind its log answers a query for a configuration that it has missed',
  reading,
  guide:
    'A configuration may exist although this master does not have it yet. Append the query unchanged, and look the number up in onEntry.',
  run: async (subject) => {
    const cluster = store(subject, { invariants: [mastersAgree] });
    await ask(cluster, join('g1'), { master: 'm2' });
    cluster.cutOneWay(LOG, 'm2');
    const missed = await ask(cluster, join('g2'));
    await ask(cluster, join('g3'));
    const asked = cluster.request('m2', query(missed.number));
    await cluster.runFor(200);
    cluster.heal();
    const answer = await configurationFrom(cluster, asked, ': the network has healed');
    cluster.expect(
      answer.number === missed.number,
      `m1 made configuration ${missed.number} while m2 heard nothing from its log. Then m2 was asked for that configuration, and it answers with configuration ${answer.number}`,
      asked,
    );
  },
});

export const confusedRequests: readonly LabTest[] = [equalRequests, missedConfiguration];
