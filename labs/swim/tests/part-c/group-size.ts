// Scenes of C9. In each, only one way to miscount n changes the wait, so the report can name it.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds } from '../../given.ts';
import { amongPuppets, expectWait, news, tell } from '../puppets.ts';

export async function countNoFailed(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 9);
  await tell(
    cluster,
    ['m7', 'm8', 'm9'].map((node) => news(node, 'confirmed')),
  );
  await expectWait(cluster, {
    member: 'm3',
    since: await tell(cluster, [news('m3', 'suspect')]),
    least: spreadRounds(6),
    story: 'm1 knows that 3 of 9 members failed',
    mistake: {
      lasts: spreadRounds(9),
      advice:
        'That is the wait for all 9. The n of spreadRounds(n) does not count the members that failed.',
    },
  });
}

export async function countTheSuspects(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 10);
  await expectWait(cluster, {
    member: 'm6',
    since: await tell(
      cluster,
      ['m3', 'm4', 'm5', 'm6'].map((node) => news(node, 'suspect')),
    ),
    least: spreadRounds(10),
    story: 'm1 heard that 4 of 10 members are suspected',
    mistake: {
      lasts: spreadRounds(6),
      advice:
        'That is the wait for the 6 others. A suspect is still a member: the n of spreadRounds(n) counts it.',
    },
  });
}

/** The group shrinks between two suspicions, so the second is due first. */
export async function overtakeASuspicion(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 9);
  const first = await tell(cluster, [news('m4', 'suspect')]);
  await tell(
    cluster,
    ['m7', 'm8', 'm9'].map((node) => news(node, 'confirmed')),
  );
  await expectWait(cluster, {
    member: 'm3',
    since: await tell(cluster, [news('m3', 'suspect')]),
    least: spreadRounds(6),
    story: `m1 suspected m4 in a group of 9 (#${first.event}), and then heard that 3 members failed`,
    mistake: {
      lasts: spreadRounds(9),
      advice:
        'That is when the suspicion of m4 ends. A later suspicion may be due sooner. If all share one timer, set it to the earliest end whenever a suspicion begins.',
    },
  });
}
