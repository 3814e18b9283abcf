// Scenes of A12: acks that come before or after the one that answers a probe.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { ACK_WITHIN_MS, PROXIES } from '../../given.ts';
import { periods, reportsOf } from '../group.ts';
import { amongPuppets, deliver, losePings, nextSent, numberOf, sentSince } from '../puppets.ts';

export async function hearOtherAcks(subject: Subject<Swim>): Promise<void> {
  for (let count = 2; count <= PROXIES; count++) await hearSeveralProxies(subject, count);
  await askAfterALateAck(subject);
  await hearTheLastAckAgain(subject);
}

async function hearSeveralProxies(subject: Subject<Swim>, count: number): Promise<void> {
  const cluster = await amongPuppets(subject, PROXIES + 2);
  losePings(cluster);
  const probe = await nextSent(cluster, 'ping');
  await nextSent(cluster, 'ping-req');
  const acks = [];
  for (const request of sentSince(cluster, probe, 'ping-req').slice(0, count)) {
    const said = { from: request.to, number: numberOf(request), member: probe.to, updates: [] };
    acks.push(await deliver(cluster, { kind: 'ack', ...said }));
  }
  await cluster.runFor(periods(1));
  const [wrong] = reportsOf(cluster, probe.to);
  cluster.expect(
    wrong === undefined,
    `m1 probed ${probe.to} (#${probe.event}). ${acks.length} proxies forwarded its ack (${acks.map(({ event }) => `#${event}`).join(', ')}), and m1 still reported ${probe.to}`,
    wrong,
    'Each proxy forwards an ack, so several may come. The first answers the probe, and the others change nothing.',
  );
}

/** The target answers the ping of an earlier round, and not the present one. */
async function askAfterALateAck(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  const old = await nextSent(cluster, 'ping');
  await cluster.runFor(periods(0.5));
  let probe = await nextSent(cluster, 'ping');
  for (let turn = 0; turn < 2 && probe.to !== old.to; turn++)
    probe = await nextSent(cluster, 'ping');
  // A5 reports a member that does not come back to a target.
  if (probe.to !== old.to) return;
  const from = probe.to;
  cluster.inject({
    kind: 'link',
    atMs: probe.atMs,
    from,
    to: 'm1',
    delayMs: periods(2),
    forMs: 20,
  });
  await cluster.runFor(ACK_WITHIN_MS / 2);
  const said = { from, number: numberOf(old), member: from, updates: [] };
  const ack = await deliver(cluster, { kind: 'ack', ...said });
  await cluster.runFor(periods(0.7));
  cluster.expect(
    sentSince(cluster, probe, 'ping-req').length > 0,
    `m1 probed ${from} under the number ${numberOf(probe)} (#${probe.event}). It got only an ack with the number ${numberOf(old)} of an earlier ping, and asked no proxy`,
    ack,
    'An ack with another number does not answer the probe, also if the target sent it. So it does not stop the timer for the ack either.',
  );
}

/** In a group of two, each probe has the target of the one before. */
async function hearTheLastAckAgain(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 2);
  const old = await nextSent(cluster, 'ping');
  await cluster.runFor(periods(0.5));
  losePings(cluster);
  const probe = await nextSent(cluster, 'ping');
  const said = { from: 'm2', number: numberOf(old), member: 'm2', updates: [] };
  const ack = await deliver(cluster, { kind: 'ack', ...said });
  await cluster.runFor(periods(1));
  cluster.expect(
    reportsOf(cluster, 'm2').length > 0,
    `m1 probed m2 under the number ${numberOf(probe)} (#${probe.event}). It got only a copy of the ack of the probe before, with the number ${numberOf(old)}, and did not report m2`,
    ack,
    'Only the number of the present probe answers it. That of the last probe does not, also if the target is the same. If A10 fails, too, begin there.',
  );
}
