import { labTest } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { amongPuppets, expectBelief, inWords, news, tell } from '../puppets.ts';

export const weighing = labTest<Swim>({
  id: 'C15',
  title: 'a member that weighs two updates believes neither of them for that',
  reading: { work: 'das-2002', section: '§4.2, Suspicion Mechanism' },
  guide:
    "First make C1 and C8 pass. 'weigh' only asks. Answer it with a function of the two updates that changes nothing, and call the same function before you believe an update.",
  run: async (subject) => {
    const cluster = await amongPuppets(subject, 4);
    const [known, heard] = [news('m3', 'suspect', 2), news('m3', 'alive', 3)];
    cluster.request('m1', { kind: 'weigh', known, heard });
    await cluster.runFor(10);
    const story = `m1 was asked to weigh ${inWords(heard)} against ${inWords(known)}`;
    expectBelief(cluster, news('m3', 'alive'), story, cluster.acts.at(-1));
    // A belief that changed without an output shows in what m1 believes next.
    const update = news('m3', 'suspect');
    const told = await tell(cluster, [update]);
    expectBelief(cluster, update, `${story}, and then heard ${inWords(update)}`, told);
  },
});
