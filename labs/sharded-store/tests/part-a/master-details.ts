// Short scenes for the shard masters: changes that follow a move, similar names, and requests that overtake each other.

import { labTest, type LabTest } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG } from '../../given.ts';
import { mastersAgree, toldConfiguration } from '../rules.ts';
import {
  ANSWER_WITHIN_MS,
  ask,
  configurationFrom,
  join,
  leave,
  move,
  query,
  store,
} from '../store.ts';
import { toldRequest } from '../told.ts';
import { expectRetryWhileBusy } from './busy-master.ts';
import { movedShard } from './moved-shard.ts';

const assignment = { work: 'chang-2006', section: '5.2 Tablet Assignment' };

const changeAfterMoves = labTest<ShardedStore>({
  id: 'A18',
  title: 'a join or leave starts from the shards as the last move left them, and evens them out',
  reading: assignment,
  guide:
    'Call assign with the shards of the latest configuration, also if a move made it. A join or leave makes a new configuration even if no shard moves.',
  run: async (subject) => {
    const cluster = store(subject, { invariants: [mastersAgree] });
    let before = await ask(cluster, join('g1', 'g2', 'g3'));
    const { shards } = before;
    // The moves give g1 and g2 five shards each, and take one away from g1.
    const ofFirst = [...shards.keys()].filter((shard) => shards[shard] === 'g1');
    const spare = [...shards.keys()].filter((shard) => shards[shard] === 'g3');
    const toFirst = [...ofFirst.slice(1), ...spare].slice(0, 5);
    for (const shard of shards.keys())
      before = await movedShard(cluster, before, shard, toFirst.includes(shard) ? 'g1' : 'g2');
    const after = await ask(cluster, leave('g3'));
    const both = `Before: ${toldConfiguration(before)}. Afterwards: ${toldConfiguration(after)}`;
    cluster.expect(
      after.number === before.number + 1 && !after.groups.includes('g3'),
      `g3 had no shard and left, so configuration ${before.number + 1} without g3 is due. The answer is configuration ${after.number}. ${both}`,
      cluster.operations.at(-1),
    );
    cluster.expect(
      after.shards.join() === before.shards.join(),
      `moves gave five shards each to g1 and g2. Then g3 left, and shards moved although none had to. ${both}`,
      cluster.operations.at(-1),
    );

    await ask(cluster, join('g3'));
    for (const shard of shards.keys()) await ask(cluster, move(shard, 'g1'));
    const even = await ask(cluster, leave('g3'));
    cluster.expect(
      !even.groups.includes('g3'),
      `g3 left, joined again, and left a second time without a shard. It is still among the groups of configuration ${even.number}`,
      cluster.operations.at(-1),
      'A group may join and leave any number of times. Decide by the groups of the latest configuration whether a leave changes anything.',
    );
    cluster.expect(
      even.shards.filter((group) => group === 'g1').length === shards.length / 2,
      `moves gave all shards to g1. Then g3 left, and g1 and g2 do not have five each: ${toldConfiguration(even)}`,
      cluster.operations.at(-1),
      'Call assign whenever the groups change, also if the group that leaves has no shard.',
    );
  },
});

const similarNames = labTest<ShardedStore>({
  id: 'A19',
  title: 'a master tells g1 from g10',
  reading: assignment,
  guide: "Compare the whole name of a group: 'g10' contains 'g1'.",
  run: async (subject) => {
    const cluster = store(subject, { invariants: [mastersAgree] });
    await ask(cluster, join('g2', 'g10'));
    for (const [request, due] of [
      [join('g1'), 'g1, g10, g2'],
      [leave('g10'), 'g1, g2'],
    ] as const) {
      const groups = (await ask(cluster, request)).groups.toSorted().join(', ');
      cluster.expect(
        groups === due,
        `after ${toldRequest(request)}, the groups are [${groups}]. They should be [${due}]`,
        cluster.operations.at(-1),
      );
    }
  },
});

const overtakenRequest = labTest<ShardedStore>({
  id: 'A20',
  title: 'a master performs a request whose entry was lost, although a later request came first',
  reading: { work: 'schneider-1990', section: '1, State Machines; 3.1, Agreement' },
  guide:
    'Keep all open requests, queries too, and append each of them again until it comes back. Requests come out of the log in any order, so remember each id, and not only the highest.',
  run: async (subject) => {
    const cluster = store(subject, { invariants: [mastersAgree] });
    await ask(cluster, join('g1'));
    cluster.cutOneWay('m1', LOG);
    const early = cluster.request('m1', join('g2'));
    const asked = [early, cluster.request('m1', query())];
    await cluster.runFor(10);
    cluster.heal();
    asked.push(cluster.request('m1', join('g3')));
    const open = () => asked.find(({ answered }) => !answered);
    await cluster.runUntil(() => open() === undefined, {
      withinMs: ANSWER_WITHIN_MS,
      what: 'm1 answers join g2, a query and join g3. It could not reach the log when it got the first two',
      cause: () => ({ at: open(), sentence: `m1 has not answered ${open()?.id}` }),
    });
    cluster.expect(
      (await configurationFrom(cluster, early)).groups.includes('g2'),
      'm1 answers join g2 with a configuration without g2. It could not reach the log when it was asked, and was asked for join g3 next',
      early,
    );
    await expectRetryWhileBusy(subject);
  },
});

export const masterDetails: readonly LabTest[] = [changeAfterMoves, similarNames, overtakenRequest];
