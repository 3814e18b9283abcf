import { labTest } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { MOST_UPDATES } from '../../given.ts';
import { keepDisplacedNews } from '../displaced-news.ts';
import { names } from '../group.ts';
import { messagesAreSmall } from '../invariants.ts';
import { amongPuppets, carries, news, nextSent, tell } from '../puppets.ts';

const COUNT_THE_SUSPICION =
  'Put the suspicion of the receiver first. It takes one of the MOST_UPDATES places, so add one other update less.';

export const fullMessages = labTest<Swim>({
  id: 'E10',
  title: 'a suspicion that a ping tells its target takes one of the six places',
  reading: { work: 'dadgar-2018', section: 'IV-C, Buddy System' },
  guide: `A LifeguardMember probes in each period, as a Member does. ${COUNT_THE_SUSPICION}`,
  run: async (subject) => {
    // m1 suspects all others. So its next target is a suspect, and the other suspicions alone fill a message.
    const size = MOST_UPDATES + 3;
    const cluster = await amongPuppets(subject, size, 'lifeguard', [
      { ...messagesAreSmall, advice: COUNT_THE_SUSPICION },
    ]);
    const suspicions = names(size)
      .slice(2)
      .map((node) => news(node, 'suspect'));
    await tell(cluster, suspicions.slice(0, MOST_UPDATES));
    await tell(cluster, [...suspicions.slice(MOST_UPDATES), news('m2', 'suspect', 0, 'm3')], 'm3');
    const probe = await nextSent(cluster, 'ping');
    cluster.expect(
      carries(probe, news(probe.to, 'suspect')),
      `m1 suspects ${probe.to} and ${size - 2} others, and its ping to ${probe.to} does not say that it is suspected`,
      probe,
    );
    await keepDisplacedNews(subject, 'suspect');
  },
});
