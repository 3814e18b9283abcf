import { labTest } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { periods } from '../group.ts';
import { leaveInSilence } from '../part-d/quick-departure.ts';
import { amongPuppets, deliver, losePings } from '../puppets.ts';

const SIZE = 4;

export const openErrand = labTest<Swim>({
  id: 'E13',
  title: 'a proxy that has left sends no nack',
  reading: { work: 'dadgar-2018', section: 'IV-A, Local Health Aware Probe' },
  guide:
    "First make D18 pass. When you answer the 'leave', forget the pings that you have sent for others, or stop the timers of their nacks.",
  run: async (subject) => {
    const cluster = await amongPuppets(subject, SIZE, 'lifeguard');
    // A member may leave only when its period ends. The nack is due just after that.
    await cluster.runFor(periods(1.85) - cluster.nowMs);
    losePings(cluster);
    const asked = await deliver(cluster, {
      kind: 'ping-req',
      from: 'm2',
      number: 70,
      target: 'm3',
      updates: [],
    });
    await leaveInSilence(cluster, `while it pinged m3 for m2 (#${asked.event})`);
  },
});
