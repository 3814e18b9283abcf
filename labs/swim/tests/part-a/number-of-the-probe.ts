import { labTest } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { names, periods, reportsOf } from '../group.ts';
import { amongPuppets, deliver, nextSent, numberOf } from '../puppets.ts';
import { hearOtherAcks } from './other-acks.ts';

const SIZE = 4;

export const numberOfTheProbe = labTest<Swim>({
  id: 'A12',
  title: 'a forwarded ack answers a probe, whatever other pings and acks come before or after it',
  reading: { work: 'das-2002', section: '§3.1, SWIM Failure Detector' },
  guide:
    'First make A3 pass. Keep the number of a probe with that probe. Put that number into the ping-reqs, and compare acks with it. Your last number will not do, because each ping for another member raises it.',
  run: async (subject) => {
    const cluster = await amongPuppets(subject, SIZE);
    const probe = await nextSent(cluster, 'ping');
    cluster.cutOneWay(probe.to, 'm1');
    const [from = 'm2', target = 'm3'] = names(SIZE).filter(
      (one) => one !== 'm1' && one !== probe.to,
    );
    const errand = await deliver(cluster, {
      kind: 'ping-req',
      from,
      number: 70,
      target,
      updates: [],
    });
    const request = await nextSent(cluster, 'ping-req');
    const number = numberOf(request);
    const ack = await deliver(cluster, {
      kind: 'ack',
      from: request.to,
      number,
      member: probe.to,
      updates: [],
    });
    await cluster.runFor(periods(1));
    const [wrong] = reportsOf(cluster, probe.to);
    cluster.expect(
      wrong === undefined,
      `m1 probed ${probe.to} under the number ${numberOf(probe)} (#${probe.event}), and was asked to ping ${target} (#${errand.event}). Its own ping-req had the number ${number} (#${request.event}). ${request.to} forwarded an ack with that number (#${ack.event}), and m1 still reported ${probe.to}`,
      wrong,
    );
    await hearOtherAcks(subject);
  },
});
