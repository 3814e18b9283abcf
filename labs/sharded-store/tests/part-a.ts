// Part A: the configuration service. Its shard masters decide which group serves which shard.

import { type CalledFunctions, functionProperty, labTest, type LabTest } from '@netsplit/harness';
import fc from 'fast-check';
import type { ShardedStore } from '../contract.ts';
import { type Configuration, LOG, SHARDS } from '../given.ts';
import { adviceOnOldConfiguration } from './causes/old-configuration.ts';
import { mastersAgree, toldConfiguration } from './rules.ts';
import { ask, configurationFrom, join, leave, move, query, type Store, store } from './store.ts';

const invariants = [mastersAgree];
const bigtable = { work: 'chang-2006', section: '5.2 Tablet Assignment' };
const machines = { work: 'schneider-1990', section: '1, State Machines; 3.1, Agreement' };
const once = { work: 'lee-2015', section: 'retry rendezvous' };

/** Shards as they are before a change, and the groups afterwards. */
interface Division {
  readonly shards: readonly (string | null)[];
  readonly groups: readonly string[];
}

const group = fc.integer({ min: 1, max: SHARDS + 2 }).map((number) => `g${number}`);

const divisions: fc.Arbitrary<Division> = fc.record({
  shards: fc.array(fc.option(group, { freq: 8 }), { minLength: SHARDS, maxLength: SHARDS }),
  groups: fc.uniqueArray(group, { minLength: 1, maxLength: SHARDS + 2 }),
});

const toldDivision = ({ shards, groups }: Division): readonly string[] => [
  `shards 0 to ${SHARDS - 1} are with: ${shards.map((owner) => owner ?? 'nobody').join(' ')}`,
  `groups afterwards: ${groups.join(', ')}`,
];

/** How many shards each group may have: the groups with most shards get one more, if the shards do not divide evenly. */
export function fewestMoves({ shards, groups }: Division): number {
  const sizes = groups.map((one) => shards.filter((owner) => owner === one).length);
  sizes.sort((one, other) => other - one);
  const floor = Math.floor(SHARDS / groups.length);
  const kept = sizes.map((size, at) =>
    Math.min(size, floor + (at < SHARDS % groups.length ? 1 : 0)),
  );
  return SHARDS - kept.reduce((sum, size) => sum + size, 0);
}

const severalLeft = {
  mark: 'a group with shards has left',
  when: ({ shards, groups }: Division) =>
    shards.some((owner) => owner !== null && !groups.includes(owner)),
};
const someoneIsNew = {
  mark: 'a group is new',
  when: ({ shards, groups }: Division) => groups.some((one) => !shards.includes(one)),
};

/** Calls `assign`, and expects a group that is there for each shard. */
function assigned(
  functions: CalledFunctions<ShardedStore>,
  { shards, groups }: Division,
): readonly string[] {
  const next = functions.call('assign', shards, groups);
  functions.expect(
    Array.isArray(next) && next.length === SHARDS,
    `assign returned ${JSON.stringify(next)}, and there are ${SHARDS} shards`,
  );
  const stranger = next.findIndex((owner) => !groups.includes(owner));
  functions.expect(
    stranger === -1,
    `shard ${stranger} is with ${JSON.stringify(next[stranger])}, which is not among the groups`,
  );
  return next;
}

const evenly = functionProperty<ShardedStore, Division>({
  id: 'A1',
  title: 'assign gives every shard to a group that is there, and divides the shards evenly',
  reading: bigtable,
  guide:
    'The function `assign(shards, groups)` returns ten names of groups. With three groups, that is 4, 3 and 3 shards. If several shards are left over, each goes to another group.',
  violates: 'no group has two shards more than another one',
  cases: divisions,
  told: toldDivision,
  check: (functions, { shards, groups }) => {
    const next = assigned(functions, { shards, groups });
    const sizes = groups.map((one) => next.filter((owner) => owner === one).length);
    const [most, fewest] = [Math.max(...sizes), Math.min(...sizes)];
    functions.expect(
      most - fewest <= 1,
      `${groups[sizes.indexOf(most)]} has ${most} shards, and ${groups[sizes.indexOf(fewest)]} has ${fewest}`,
    );
  },
  needs: [severalLeft, someoneIsNew],
});

/** Says why a division moves more shards than it has to. */
function needlessMove(
  { shards, groups }: Division,
  next: readonly string[],
): { readonly sentence: string; readonly advice: string } | undefined {
  const counts = groups.map((name) => ({
    name,
    had: shards.filter((owner) => owner === name).length,
    has: next.filter((owner) => owner === name).length,
    lost: shards.findIndex((owner, shard) => owner === name && next[shard] !== name),
    got: next.findIndex((owner, shard) => owner === name && shards[shard] !== name),
  }));
  const swapper = counts.find(({ lost, got }) => lost !== -1 && got !== -1);
  if (swapper !== undefined) {
    return {
      sentence: `${swapper.name} gives shard ${swapper.lost} away, and gets shard ${swapper.got} instead`,
      advice:
        'No group has to both give and get. First decide how many shards each group will have. Let it keep that many of its own, and hand out only the shards that are left.',
    };
  }
  const floor = Math.floor(SHARDS / groups.length);
  if (counts.some(({ has }) => has !== floor && has !== floor + 1)) return undefined;
  const giver = counts.find(({ had, has }) => had > floor && has === floor);
  const taker = counts.find(({ had, has }) => had <= floor && has > floor);
  return (
    giver &&
    taker && {
      sentence: `${giver.name} had ${giver.had} and keeps only ${giver.has}, while ${taker.name} had ${taker.had} and ends with ${taker.has}. So ${giver.name} could have kept shard ${giver.lost}`,
      advice:
        'If the shards do not divide evenly, some groups have one more than the others. Choose those that have the most shards now, whatever their names or their order: each of them then gives one fewer away.',
    }
  );
}

const fewMoves = functionProperty<ShardedStore, Division>({
  id: 'A2',
  title: 'assign moves as few shards as can be',
  reading: bigtable,
  guide:
    'Each shard that moves has to be copied. First decide how many shards each group will have. A group that has more gives the rest away, and keeps all others.',
  violates: 'only as many shards move as have to',
  cases: divisions,
  told: toldDivision,
  check: (functions, division) => {
    const { shards, groups } = division;
    const next = assigned(functions, division);
    const moved = next.filter((owner, shard) => owner !== shards[shard]).length;
    const least = fewestMoves(division);
    const why = needlessMove(division, next);
    functions.expect(
      moved <= least,
      `${moved} shards move, and ${least} would do: ${next.join(' ')}${why === undefined ? '' : `. ${why.sentence}`}`,
      next,
      why?.advice,
    );
    const again = functions.call('assign', next, groups);
    functions.expect(
      again.every((owner, shard) => owner === next[shard]),
      `nobody joined or left since, and assign moves shards again: ${next.join(' ')} becomes ${again.join(' ')}`,
    );
  },
  needs: [severalLeft, someoneIsNew],
});

/** Expects a configuration with this number and these groups, in which the shards are divided evenly. */
export function expectGroups(
  cluster: Store,
  configuration: Configuration,
  number: number,
  groups: readonly string[],
): void {
  const { shards } = configuration;
  cluster.expect(
    configuration.number === number &&
      configuration.groups.toSorted().join() === groups.toSorted().join(),
    `configuration ${number} with ${groups.join(' and ') || 'no groups'} is due, and the answer is configuration ${configuration.number} with ${configuration.groups.join(' and ') || 'no groups'}`,
  );
  const sizes = groups.map((one) => shards.filter((owner) => owner === one).length);
  cluster.expect(
    groups.length === 0
      ? shards.every((owner) => owner === null)
      : Math.max(...sizes) - Math.min(...sizes) <= 1 &&
          sizes.reduce((sum, size) => sum + size, 0) === SHARDS,
    `configuration ${number} does not divide the shards evenly: ${toldConfiguration(configuration)}`,
    undefined,
    groups.length === 0
      ? undefined
      : 'The groups are right, and their shares are not: they may differ by one shard at most. Make A1 and A2 pass, and call assign with all groups of the new configuration after each join or leave.',
  );
}

const joinAndLeave = labTest<ShardedStore>({
  id: 'A3',
  title: 'groups join and leave, and each change makes the next configuration',
  reading: bigtable,
  guide:
    'In ShardMaster.onRequest, append the request to the log: this.append({ id, request }). When it comes back in onEntry, make the next configuration with assign, output it, and respond.',
  run: async (subject) => {
    const cluster = store(subject, { invariants });
    expectGroups(cluster, await ask(cluster, query()), 0, []);
    expectGroups(cluster, await ask(cluster, join('g1')), 1, ['g1']);
    expectGroups(cluster, await ask(cluster, join('g2')), 2, ['g1', 'g2']);
    expectGroups(cluster, await ask(cluster, join('g4', 'g3')), 3, ['g1', 'g2', 'g3', 'g4']);
    expectGroups(cluster, await ask(cluster, leave('g1', 'g3')), 4, ['g2', 'g4']);
    expectGroups(cluster, await ask(cluster, query(), { master: 'm2' }), 4, ['g2', 'g4']);
    for (const master of ['m1', 'm2']) {
      const numbers = cluster
        .outputs('configuration')
        .flatMap(({ node, data }) => (node === master ? [data.number] : []));
      cluster.expect(
        numbers.join() === '1,2,3,4',
        `there were configurations 1 to 4, and ${master} has output ${numbers.join(', ') || 'none'}`,
        undefined,
        'Each master makes every configuration in onEntry and outputs it once, also if the other one was asked. Only the response is for the master that was asked.',
      );
    }
  },
});

const movesAndMistakes = labTest<ShardedStore>({
  id: 'A4',
  title: 'a move changes one shard, and a request that makes no sense changes nothing',
  reading: bigtable,
  guide:
    'Answer each request, also one that changes nothing: with the present configuration. Look at what contract.ts says of each.',
  run: async (subject) => {
    const cluster = store(subject, { invariants });
    const before = await ask(cluster, join('g1', 'g2'));
    expectGroups(cluster, before, 1, ['g1', 'g2']);
    const shard = before.shards.indexOf('g1');
    const after = await ask(cluster, move(shard, 'g2'));
    const others = after.shards.filter((owner, at) => at !== shard && owner !== before.shards[at]);
    cluster.expect(
      after.number === 2 && after.shards[shard] === 'g2' && others.length === 0,
      `shard ${shard} was moved to g2. Before: ${toldConfiguration(before)}. Afterwards: ${toldConfiguration(after)}`,
      cluster.operations.at(-1),
      after.number === before.number
        ? 'The move changed nothing. A move to a group that has joined makes the next configuration, for any shard: 0 is falsy.'
        : 'A move makes the next configuration, in which only this shard has another group. Do not call assign for it.',
    );
    const latest = await ask(cluster, query());
    cluster.expect(
      latest.number === after.number,
      `a move made configuration ${after.number}, and then m1 answers that configuration ${latest.number} is the latest`,
      cluster.operations.at(-1),
      'A move makes the latest configuration, as a join or leave does. If you keep the latest one in a field of its own, set that field after every change.',
    );
    const nonsense = [
      [join('g1'), 'g1 is there'],
      [leave('g3'), 'g3 is not there'],
      [move(shard, 'g2'), 'g2 has it already'],
      [move(shard, 'g3'), 'g3 is not there'],
      [leave('g1', 'g2'), 'no group would be left'],
    ] as const;
    for (const [request, why] of nonsense) {
      const { number, ...same } = await ask(cluster, request, { after: `, though ${why}` });
      cluster.expect(
        number === 2 && toldConfiguration(same) === toldConfiguration(after),
        `${why}, so nothing changes, and the answer to ${request.kind} is configuration ${number}: ${toldConfiguration(same)}`,
        cluster.operations.at(-1),
        request.kind === 'move'
          ? 'A move changes nothing if its group has not joined, or has the shard already. Answer it with the present configuration.'
          : 'A join or leave changes nothing if the groups stay the same, or if none would be left. Answer it with the present configuration. Decide that before you call assign, which would even out the shards after a move.',
      );
    }
    const left = await ask(cluster, leave('g1'));
    const late = await ask(cluster, move(shard, 'g1'), { after: ', though g1 has left' });
    cluster.expect(
      late.number === left.number,
      `g1 left in configuration ${left.number}, so a move to it changes nothing, and the answer is configuration ${late.number}: ${toldConfiguration(late)}`,
      cluster.operations.at(-1),
      'Look for the group of a move among the groups of the latest configuration.',
    );
  },
});

const oldConfigurations = labTest<ShardedStore>({
  id: 'A5',
  title: 'old configurations can be asked for, also of a master that has restarted',
  reading: machines,
  guide:
    'Keep all configurations. A group that was down for a while has to go through each of them. A restarted master has them only when it has got the log again, so it answers a query when that comes out of the log.',
  run: async (subject) => {
    const cluster = store(subject, { invariants });
    const all = [await ask(cluster, query())];
    for (const request of [join('g1'), join('g2', 'g3'), move(0, 'g3'), leave('g1')]) {
      all.push(await ask(cluster, request));
    }
    cluster.crash('m1');
    cluster.restart('m1');
    await cluster.runFor(1);
    for (const master of ['m1', 'm2']) {
      for (const known of all) {
        const told = await ask(cluster, query(known.number), { master });
        cluster.expect(
          told.number === known.number && toldConfiguration(told) === toldConfiguration(known),
          `${master} says that configuration ${known.number} was ${toldConfiguration(told) || 'empty'}. It was ${toldConfiguration(known) || 'empty'}`,
          cluster.operations.at(-1),
          adviceOnOldConfiguration(known, told),
        );
      }
    }
  },
});

const changedOnce = labTest<ShardedStore>({
  id: 'A6',
  title: 'a change is made once, whatever becomes of the log’s leader and its answers',
  reading: once,
  guide:
    'Append a request again until it comes back. It may then come back twice, and the second time may be much later. How does a master know that it has seen it?',
  run: async (subject) => {
    // The log's leader fails when it has got the request (0 effects), or has stored it (2), or has told one of the masters (3).
    for (const afterEffects of [0, 2, 3]) {
      const cluster = store(subject, { invariants });
      await ask(cluster, join('g1', 'g2'));
      cluster.crash(LOG, { afterEffects });
      const asked = cluster.request('m1', move(3, 'g1'));
      await cluster.runFor(150);
      if (!cluster.isUp(LOG)) cluster.restart(LOG);
      cluster.resume(LOG);
      const { shards } = await configurationFrom(cluster, asked, ': the log has a new leader');
      cluster.expect(shards[3] === 'g1', `shard 3 was moved to g1, and ${shards[3]} has it`, asked);
    }
    // m1 does not hear the log. What it appends again meanwhile takes 400 ms, and arrives after the next change.
    const cluster = store(subject, { invariants });
    await ask(cluster, join('g1', 'g2'));
    await ask(cluster, move(3, 'g2'));
    cluster.cutOneWay(LOG, 'm1');
    const asked = cluster.request('m1', move(3, 'g1'));
    await cluster.runFor(1);
    const late = { kind: 'link', from: 'm1', to: LOG, delayMs: 400, forMs: 150 } as const;
    cluster.inject({ ...late, atMs: cluster.nowMs });
    await cluster.runFor(150);
    cluster.heal();
    await configurationFrom(cluster, asked, ': it hears the log again');
    const next = await ask(cluster, move(3, 'g2'), { master: 'm2' });
    await cluster.runFor(600);
    const last = await ask(cluster, query());
    cluster.expect(
      last.number === next.number && last.shards[3] === 'g2',
      `shard 3 was moved to g1, and then to g2 in configuration ${next.number}. Now it is configuration ${last.number}, and ${last.shards[3]} has the shard`,
      undefined,
      next.shards[3] === 'g2'
        ? undefined
        : 'The second move to g2 changed nothing. It equals an earlier request, but is a new one: tell a copy by its id.',
    );
  },
});

const noOldAnswers = labTest<ShardedStore>({
  id: 'A7',
  title: 'a master that is cut off from the log gives no old answers',
  reading: machines,
  guide:
    'The master cannot know whether there is a newer configuration. So a question goes through the log, too.',
  run: async (subject) => {
    const cluster = store(subject, { invariants });
    await ask(cluster, join('g1'));
    cluster.partition(['m1'], ['m2', LOG]);
    await ask(cluster, join('g2'), { master: 'm2' });
    const asked = cluster.request('m1', query());
    await cluster.runFor(500);
    const early = asked.response as Configuration | undefined;
    cluster.expect(
      early === undefined,
      `g2 joined in configuration 2, and then m1 answers that configuration ${early?.number} is the latest`,
      asked,
    );
    cluster.heal();
    const { number } = await configurationFrom(cluster, asked, ' once the network has healed');
    cluster.expect(number === 2, `configuration 2 is the latest, and m1 answers ${number}`, asked);

    cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [[LOG, 'm1']] });
    cluster.request('m1', query());
    await cluster.runFor(100);
    await ask(cluster, join('g3'), { master: 'm2' });
    const second = cluster.request('m1', query());
    await cluster.runFor(10);
    cluster.heal();
    const latest = await configurationFrom(cluster, second, ' once the network has healed');
    cluster.expect(
      latest.number === 3,
      `while m1 waited for the entry of a query, g3 joined in configuration 3. Then m1 got a second query, and answers that configuration ${latest.number} is the latest`,
      second,
      'An entry may be old when it comes back. Answer a query only from an entry that was appended after that query arrived.',
    );
  },
});

export const partA: readonly LabTest[] = [
  evenly,
  fewMoves,
  joinAndLeave,
  movesAndMistakes,
  oldConfigurations,
  changedOnce,
  noOldAnswers,
];
