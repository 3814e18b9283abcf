import { labTest, type Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { PROXIES, type PingReq } from '../../given.ts';
import { periods, type Group, type GroupAct } from '../group.ts';
import { amongPuppets, deliver, losePings, nextSent, numberOf, sentSince } from '../puppets.ts';
import { endAnErrandDuringAProbe } from './other-timers.ts';

const SIZE = 6;

export const everyErrand = labTest<Swim>({
  id: 'A13',
  title: 'a member asks its proxies once, and pings for others whatever else it waits for',
  reading: { work: 'das-2002', section: '§3.1, SWIM Failure Detector' },
  guide:
    'First make A3 and A8 pass. For each ping-req, ping its target under a new number, and forward the ack of that ping.',
  run: async (subject) => {
    await pingTheOwnTarget(subject);
    await pingTwoAtOnce(subject);
    await askOnce(subject);
    await endAnErrandDuringAProbe(subject);
  },
});

function isForwarded(cluster: Group, since: GroupAct, { from, number, target }: PingReq): boolean {
  return sentSince(cluster, since).some(
    ({ to, message }) =>
      to === from &&
      message.kind === 'ack' &&
      message.number === number &&
      message.member === target,
  );
}

async function pingTheOwnTarget(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, SIZE);
  losePings(cluster);
  const probe = await nextSent(cluster, 'ping');
  await cluster.runFor(50);
  cluster.heal();
  const from = probe.to === 'm2' ? 'm3' : 'm2';
  const request: PingReq = { kind: 'ping-req', from, number: 70, target: probe.to, updates: [] };
  const asked = await deliver(cluster, request);
  await cluster.runFor(100);
  cluster.expect(
    isForwarded(cluster, asked, request),
    `m1 probed ${probe.to}, and that ping was lost (#${probe.event}). Then ${from} asked m1 to ping ${probe.to}, which acks every ping, and m1 forwarded no ack`,
    asked,
    'Send a ping for each ping-req, also if your own probe waits for the same target. Your first ping may be lost, and the next one may arrive.',
  );
}

async function pingTwoAtOnce(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, SIZE);
  const requests: readonly PingReq[] = [
    { kind: 'ping-req', from: 'm2', number: 70, target: 'm4', updates: [] },
    { kind: 'ping-req', from: 'm3', number: 71, target: 'm5', updates: [] },
  ];
  for (const message of requests)
    cluster.request(message.from, { kind: 'send', to: 'm1', message });
  await cluster.runFor(100);
  const first = cluster.need(
    cluster.delivered(({ node, message }) => node === 'm1' && message.kind === 'ping-req')[0],
    'the ping-reqs of m2 and m3 did not reach m1',
  );
  const pings = sentSince(cluster, first, 'ping');
  const isShared = new Set(pings.map(numberOf)).size < pings.length;
  for (const request of requests) {
    cluster.expect(
      isForwarded(cluster, first, request),
      `two ping-reqs reached m1 in the same millisecond${isShared ? ', and its pings for them share a number' : ''}. ${request.target} acks every ping, and m1 sent ${request.from} no ack of ${request.target} with number ${request.number}`,
      pings.at(-1) ?? first,
      isShared
        ? 'Take the number of each ping from one count, and add 1 each time. The clock will not do: several pings may go out at the same time.'
        : undefined,
    );
  }
}

async function askOnce(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, SIZE);
  losePings(cluster);
  const probe = await nextSent(cluster, 'ping');
  await cluster.runFor(periods(0.95));
  const requests = sentSince(cluster, probe, 'ping-req');
  cluster.expect(
    requests.length <= PROXIES,
    `m1 probed ${probe.to} (#${probe.event}), got no ack, and sent ${requests.length} ping-reqs in that period instead of ${PROXIES}`,
    requests[PROXIES],
    'Ask PROXIES members, once in each probe. When the timer of the ack has fired, do not set it again before your next probe.',
  );
}
