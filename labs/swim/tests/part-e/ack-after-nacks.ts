// A scene of E7: nacks do not end a probe.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { periods, reportsOf } from '../group.ts';
import { amongPuppets, deliver, losePings, nextSent, numberOf, sentSince } from '../puppets.ts';

export async function waitAfterNacks(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 6, 'lifeguard');
  losePings(cluster);
  const probe = await nextSent(cluster, 'ping');
  const request = await nextSent(cluster, 'ping-req');
  await cluster.runFor(periods(0.25));
  const nacks = [];
  for (const act of sentSince(cluster, request, 'ping-req')) {
    const said = { from: act.to, number: numberOf(act), updates: [] };
    nacks.push(`#${(await deliver(cluster, { kind: 'nack', ...said })).event}`);
  }
  await cluster.runFor(periods(0.1));
  const said = { from: request.to, number: numberOf(request), member: probe.to, updates: [] };
  const ack = await deliver(cluster, { kind: 'ack', ...said });
  cluster.heal();
  await cluster.runFor(periods(1));
  const [report] = reportsOf(cluster, probe.to);
  cluster.expect(
    report === undefined,
    `m1 probed ${probe.to}, and each proxy sent a nack (${nacks.join(', ')}). ${request.to} forwarded an ack before the period ended (#${ack.event}), and m1 reported ${probe.to}`,
    report,
    'A nack says only that the proxy has no ack so far. Keep the probe open until its period ends, also after a nack of every proxy: an ack may still follow.',
  );
}
