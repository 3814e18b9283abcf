// Scenes of D14: a proxy believes in another life of the target than the one that answers.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import type { MemberId, PingReq } from '../../given.ts';
import type { Group, GroupAct } from '../group.ts';
import { amongPuppets, deliver, losePings, news, numberOf, sentSince, tell } from '../puppets.ts';

const REQUEST: PingReq = { kind: 'ping-req', from: 'm2', number: 70, target: 'm3', updates: [] };

function ackInTheNameOf(cluster: Group, member: MemberId, since: GroupAct): GroupAct | undefined {
  return sentSince(cluster, since).find(
    ({ to, message }) =>
      to === REQUEST.from &&
      message.kind === 'ack' &&
      message.number === REQUEST.number &&
      message.member === member,
  );
}

export async function pingAFailedTarget(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 4);
  const heard = await tell(cluster, [news('m3', 'confirmed')]);
  // The puppet keeps the name under which it has spoken last.
  const message = { kind: 'ping', from: 'm3#2', number: 1, updates: [] } as const;
  cluster.request('m3', { kind: 'send', to: 'm2', message });
  await cluster.runFor(20);
  const asked = await deliver(cluster, REQUEST);
  await cluster.runFor(100);
  cluster.expect(
    ackInTheNameOf(cluster, 'm3#2', asked) !== undefined,
    `m1 takes m3 for failed (#${heard.event}), and only m2 has met m3#2. m2 asked m1 to ping that node, which acks every ping, and m1 forwarded no ack of m3#2`,
    asked,
    'Ping the target of a ping-req, also if you take it for failed. The target is a node, and the asker may know a later life of it than you.',
  );
}

/** A proxy may also drop the ack of a life that is over. */
export async function forwardAnEarlierLife(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 4);
  losePings(cluster);
  const asked = await deliver(cluster, REQUEST);
  const ping = sentSince(cluster, asked, 'ping').find(({ to }) => to === 'm3');
  // Part A judges whether a proxy pings at all.
  if (ping === undefined) return;
  const met = await tell(cluster, [news('m3#2', 'alive')], 'm4');
  const said = { from: 'm3', number: numberOf(ping), member: 'm3', updates: [] };
  const late = await deliver(cluster, { kind: 'ack', ...said });
  await cluster.runFor(50);
  const forged = ackInTheNameOf(cluster, 'm3#2', asked);
  cluster.expect(
    forged === undefined,
    `m1 pinged m3 for m2, and then heard of m3#2 (#${met.event}). The ack came from the earlier life m3 (#${late.event}), and m1 forwarded it as an ack of m3#2`,
    forged,
    'Forward the `member` of the ack that you got, and not the name that you know of its node. Otherwise a life that is over answers for the next one.',
  );
}
