// Part D: a hub restarts while other hubs are away, two groups of hubs meet after a long time, and three hubs each hold a count.

import { labTest, type Subject } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { invariants } from '../handoff-rules.ts';
import { HANDOFF } from '../readings.ts';
import { ask, cut, fail, reboot, replicas, shownBy } from '../replicas.ts';
import { wrongCount } from '../rules.ts';
import { count } from '../specifications.ts';
import { expectExactSum } from './exact-sum.ts';

const LONG_MS = 5 * SETTLE_MS;
/** Longer than the usual time after which a program takes a silent peer for dead. */
const APART_MS = 35_000;

/** h1 knows the count of h2 only from its disk, and computes its value again when g1 brings another count. */
async function expectHubToRememberOthers(subject: Subject<Crdts>): Promise<void> {
  const cluster = replicas(subject, { hub: 2, gateway: 1, phone: 1 }, invariants);
  cluster.partition(['h1'], ['g1']);
  await ask(cluster, 'p1', count(10));
  await expectExactSum(cluster, 'p1 counted 10, and g1 can reach only h2', undefined, LONG_MS);
  cluster.heal();
  cluster.partition(['h2'], ['h1', 'g1', 'p1']);
  await reboot(cluster, 'h1');
  await ask(cluster, 'p1', count(1));
  await cluster.runFor(SETTLE_MS);
  cluster.heal();
  await expectExactSum(cluster, 'h1 restarted while h2 was away', undefined, LONG_MS);
}

async function expectGroupsToMeet(subject: Subject<Crdts>): Promise<void> {
  const cluster = replicas(subject, { hub: 4, gateway: 1, phone: 1 }, invariants);
  const right = ['h3', 'h4'];
  cluster.partition(['h1', 'h2', 'g1', 'p1'], right);
  await ask(cluster, 'p1', count(1));
  await cluster.runFor(APART_MS);
  cluster.heal();
  const healed = cluster.eventCount;
  await cluster.runFor(SETTLE_MS);
  const story = `h3 and h4 were cut off from all others for ${APART_MS} ms`;
  const hubs = cluster.nodesOf('hub');
  const hasCrossed = (): boolean =>
    cluster
      .sent(({ event, node, to }) => event > healed && hubs.includes(node) && hubs.includes(to))
      .some(({ node, to }) => right.includes(node) !== right.includes(to));
  const lags = (): boolean => shownBy(cluster, 'h3')?.data?.value === 0;
  if (lags()) await cluster.runFor(LONG_MS - SETTLE_MS);
  const objection = wrongCount(cluster);
  if (objection !== undefined && lags() && !hasCrossed()) {
    fail(cluster, {
      sentence: `${objection.sentence}: ${story}. In the ${LONG_MS} ms since, no hub has sent a message to the other group`,
      at: objection.at,
      advice:
        'A hub keeps trying every other hub, also one that has been silent while others answer. If both groups wait to hear from the other first, they never meet.',
    });
  }
  await expectExactSum(cluster, story, undefined, LONG_MS - SETTLE_MS);
}

/** With two counts, the sum of two held counts or the greater of two values is right by chance. */
async function expectThreeCountsToAddUp(subject: Subject<Crdts>): Promise<void> {
  const cluster = replicas(subject, { hub: 3, gateway: 3, phone: 3 }, invariants);
  const numbers = [1, 2, 3];
  for (const own of numbers) {
    for (const other of numbers.filter((number) => number !== own))
      cut(cluster, [`g${own}`, `h${other}`], [`g${own}`, `p${other}`]);
  }
  for (const own of numbers) await ask(cluster, `p${own}`, count(10 ** (own - 1)));
  await expectExactSum(
    cluster,
    'p1, p2 and p3 counted 1, 10 and 100, and each count can go to only one of three hubs',
    'First make D1 and D25 pass. A hub keeps the greatest held count that it knows of each hub, and its value is the sum of all these numbers.',
    LONG_MS,
  );
}

export const hubsApart = labTest<Crdts>({
  id: 'D30',
  title: 'hubs that are apart remember the counts of the others, and meet again',
  reading: HANDOFF,
  guide:
    'First make D1, D25 and D27 pass. A hub saves the held count of each hub, and exchanges states with all of them for ever.',
  run: async (subject) => {
    await expectHubToRememberOthers(subject);
    await expectGroupsToMeet(subject);
    await expectThreeCountsToAddUp(subject);
  },
});
