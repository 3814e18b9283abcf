import { labTest } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { periods } from '../group.ts';
import { amongPuppets, losePings, news, nextSent, sentSince, tell } from '../puppets.ts';

export const suspectedTarget = labTest<Swim>({
  id: 'C14',
  title: 'a probe goes on when its target becomes a suspect',
  reading: { work: 'das-2002', section: '§4.2, Suspicion Mechanism' },
  guide:
    'First make C10 pass. A suspect is a member, so news of a suspicion leaves your probe and its timer alone. Your proxies may be the only way on which the suspicion reaches the suspect.',
  run: async (subject) => {
    const cluster = await amongPuppets(subject, 5);
    losePings(cluster);
    const probe = await nextSent(cluster, 'ping');
    const teller = probe.to === 'm2' ? 'm3' : 'm2';
    const heard = await tell(cluster, [news(probe.to, 'suspect', 0, teller)], teller);
    await cluster.runFor(periods(0.9));
    cluster.expect(
      sentSince(cluster, probe, 'ping-req').length > 0,
      `m1 probed ${probe.to} (#${probe.event}), and then heard that ${teller} suspects it. m1 got no ack, and asked no proxy`,
      heard,
    );
  },
});
