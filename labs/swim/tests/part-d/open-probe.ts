import { labTest } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds } from '../../given.ts';
import { periods } from '../group.ts';
import { amongPuppets, losePings, nextSent, sentSince, tell } from '../puppets.ts';
import { untilLeft } from './departure.ts';

const SIZE = 4;

export const openProbe = labTest<Swim>({
  id: 'D18',
  title: 'a member that has left does not go on with its last probe',
  reading: { work: 'serf-gossip', section: 'SWIM Modifications' },
  guide:
    "When you answer the 'leave', stop all your timers, also the one that waits for an ack. Forget the open probe, and begin no other.",
  run: async (subject) => {
    const cluster = await amongPuppets(subject, SIZE);
    losePings(cluster);
    const probe = await nextSent(cluster, 'ping');
    const leave = cluster.request('m1', { kind: 'leave' });
    // The acks of these pings use up the news of the departure before m1 asks its proxies.
    for (let ping = 0; ping <= spreadRounds(SIZE); ping++) await tell(cluster, []);
    await untilLeft(cluster, leave);
    await cluster.runFor(periods(2));
    const [answer] = cluster.responses(({ id }) => id === leave.id);
    const left = cluster.need(answer, 'm1 has not answered the request to leave');
    const late = sentSince(cluster, left).find(({ atMs }) => atMs > left.atMs);
    cluster.expect(
      late === undefined,
      `m1 was asked to leave during a probe (#${probe.event}). It answered that it has left (#${left.event}), and later still sent ${late?.to} its ${late?.message.kind}`,
      late,
    );
  },
});
