// Scenes of D14: a departure or a new life changes as little for the other members as a failure does in B9.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds, type Update } from '../../given.ts';
import { keepTheErrand, keepTheProbe, skipAllDeparted, whatHappened } from '../bystanders.ts';
import { periods } from '../group.ts';
import { amongPuppets, expectWait, news, tell } from '../puppets.ts';

const CLEAN_UP = 'When a member leaves or begins a new life, clean up only for that member.';

export async function hearOfThirdMembers(subject: Subject<Swim>): Promise<void> {
  await skipAllDeparted(
    subject,
    'left',
    'A member that left has no turn any more, just as one that failed (B9). Skip it, also in the rest of this round, and probe the next member in the same period.',
  );
  for (const update of [news('m4', 'left'), news('m4#2', 'alive')]) {
    await keepTheProbe(subject, update, `${CLEAN_UP} Your probe of another one goes on.`);
    await keepTheErrand(subject, update, `${CLEAN_UP} Your errands for others stay open.`);
    await keepTheWait(subject, update);
  }
}

/** The wait is the same for six members and seven. */
async function keepTheWait(subject: Subject<Swim>, update: Update): Promise<void> {
  const cluster = await amongPuppets(subject, 7);
  const since = await tell(cluster, [news('m3', 'suspect')]);
  await cluster.runFor(periods(3));
  const heard = await tell(cluster, [update]);
  await expectWait(cluster, {
    member: 'm3',
    since,
    least: spreadRounds(7),
    story: `m1 suspected m3, and heard 3 periods later that ${whatHappened(update)} (#${heard.event})`,
    advice: `First make C9 pass. ${CLEAN_UP} The wait for another suspect neither stops nor begins anew.`,
  });
}
