// Scenes of C13: a suspicion or a refutation leaves the work of m1 for other members alone, also if it is about m1.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds } from '../../given.ts';
import { keepTheErrand, keepTheProbe } from '../bystanders.ts';
import { periods } from '../group.ts';
import { amongPuppets, expectWait, news, tell } from '../puppets.ts';

const OF_ANOTHER =
  'A suspicion or a refutation changes your belief about its own member only. Your probe of another member and your errands go on.';

const OF_ITSELF =
  'A refutation changes only your incarnation and your news. Your probe, your errands and the timers of your suspicions go on. Otherwise a member that is often suspected finds no failure.';

export async function keepOtherWork(subject: Subject<Swim>): Promise<void> {
  for (const [update, advice] of [
    [news('m4', 'suspect', 0, 'm3'), OF_ANOTHER],
    [news('m4', 'alive', 1), OF_ANOTHER],
    [news('m1', 'suspect', 0, 'm3'), OF_ITSELF],
  ] as const) {
    await keepTheProbe(subject, update, advice);
    await keepTheErrand(subject, update, advice);
  }
  await refuteDuringAWait(subject);
}

async function refuteDuringAWait(subject: Subject<Swim>): Promise<void> {
  const size = 4;
  const cluster = await amongPuppets(subject, size);
  const since = await tell(cluster, [news('m3', 'suspect')]);
  await cluster.runFor(periods(2));
  const heard = await tell(cluster, [news('m1', 'suspect')]);
  await expectWait(cluster, {
    member: 'm3',
    since,
    least: spreadRounds(size),
    story: `m1 suspected m3, and then heard that it is suspected itself (#${heard.event})`,
    advice: `First make C9 pass. ${OF_ITSELF}`,
  });
}
