import { labTest } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { amongPuppets, losePings, nextSent } from '../puppets.ts';
import { leaveInSilence } from './quick-departure.ts';

const SIZE = 4;

export const openProbe = labTest<Swim>({
  id: 'D18',
  title: 'a member that has left does not go on with its last probe',
  reading: { work: 'serf-gossip', section: 'Serf-Specific Messages' },
  guide:
    "When you answer the 'leave', stop all your timers, also the one that waits for an ack. Forget the open probe, and begin no other.",
  run: async (subject) => {
    const cluster = await amongPuppets(subject, SIZE);
    losePings(cluster);
    const probe = await nextSent(cluster, 'ping');
    await leaveInSilence(cluster, `during a probe (#${probe.event})`);
  },
});
