// Scenes of D14: the n of spreadRounds(n) counts each node once, whatever was heard of it before.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds } from '../../given.ts';
import { amongPuppets, expectWait, news, tell } from '../puppets.ts';

/** The wait grows between seven members and eight. */
const CHANGES = [
  {
    before: 9,
    after: 8,
    miscounted: 7,
    updates: [news('m7', 'confirmed'), news('m7', 'left')],
    story: 'm7 failed, and then that it left',
  },
  {
    before: 8,
    after: 8,
    miscounted: 7,
    updates: [news('m7', 'confirmed'), news('m7#2', 'alive')],
    story: 'm7 failed, and then that m7#2 is alive',
  },
  {
    before: 8,
    after: 8,
    miscounted: 7,
    updates: [news('m7', 'confirmed'), news('m7#2', 'suspect')],
    story: 'm7 failed, and then that m7#2 is suspected',
  },
  {
    before: 7,
    after: 7,
    miscounted: 8,
    updates: [news('m7#2', 'alive')],
    story: 'm7 lives on as m7#2',
  },
];

export async function countEachNodeOnce(subject: Subject<Swim>): Promise<void> {
  for (const { before, after, miscounted, updates, story } of CHANGES) {
    const cluster = await amongPuppets(subject, before);
    const events = [];
    for (const update of updates) {
      const heard = await tell(cluster, [update], update.state === 'alive' ? update.member : 'm2');
      events.push(`#${heard.event}`);
    }
    await expectWait(cluster, {
      member: 'm3',
      since: await tell(cluster, [news('m3', 'suspect')]),
      least: spreadRounds(after),
      story: `In a group of ${before}, m1 heard that ${story} (${events.join(', ')}). Now the group has ${after} members`,
      advice: 'First make C9 pass: a suspicion lasts spreadRounds(n) periods.',
      mistake: {
        lasts: spreadRounds(miscounted),
        advice: `That is the wait for ${miscounted} members. The n of spreadRounds(n) counts you, and each other node whose latest life is alive or suspect. If you keep n in a field, change it exactly when a node comes into the group or goes out of it.`,
      },
    });
  }
}
