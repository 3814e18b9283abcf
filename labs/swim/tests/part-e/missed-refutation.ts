import { labTest } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { periods } from '../group.ts';
import { amongPuppets, expectWait, inWords, news, tell } from '../puppets.ts';
import { waitWith } from './waits.ts';

const SIZE = 7;

export const missedRefutation = labTest<Swim>({
  id: 'E12',
  title: 'a suspicion that replaces an open one inherits no witnesses',
  reading: { work: 'dadgar-2018', section: 'IV-B, Local Health Aware Suspicion' },
  guide:
    'First make E4 pass. A suspicion of a greater incarnation is a new one, also if you missed the refutation in between. Begin its wait anew, with only its own `by` as a witness.',
  run: async (subject) => {
    const cluster = await amongPuppets(subject, SIZE, 'lifeguard');
    for (const by of ['m3', 'm4', 'm5']) await tell(cluster, [news('m7', 'suspect', 0, by)], by);
    await cluster.runFor(periods(1));
    const present = news('m7', 'suspect', 1);
    const since = await tell(cluster, [present]);
    await tell(cluster, [{ ...present, by: 'm6' }], 'm6');
    const story = `m1 heard ${inWords(news('m7', 'suspect'))} with three witnesses, and then ${inWords(present)} with only m2 and m6`;
    await expectWait(cluster, { member: 'm7', since, least: waitWith(1, SIZE), story });
  },
});
