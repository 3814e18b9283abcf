import { labTest, type Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds } from '../../given.ts';
import { untilLeft } from './departure.ts';
import { names, periods } from '../group.ts';
import { howOften } from '../how-often.ts';
import { amongPuppets, carries, news, sentSince, tell } from '../puppets.ts';

export const lastMembers = labTest<Swim>({
  id: 'D13',
  title: 'a member that is left alone ends its departure, or goes on contacting the failed',
  reading: { work: 'serf-gossip', section: 'Serf-Specific Messages' },
  guide:
    'A departure is over when no other member is left to tell, and a suspect is a member. A member that stays contacts the failed even if it has nobody to probe.',
  run: async (subject) => {
    await leaveTogether(subject);
    await leaveASuspect(subject);
    await leaveWhileDeaf(subject);
    await contactWhileAlone(subject);
  },
});

async function leaveTogether(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 2);
  const leave = cluster.request('m1', { kind: 'leave' });
  await cluster.runFor(10);
  const heard = await tell(cluster, [news('m2', 'left')]);
  const mostPeriods = 3 * spreadRounds(2);
  await cluster.runFor(periods(mostPeriods));
  cluster.expect(
    leave.answered,
    `m1 was leaving when it heard that its only peer has left, too (#${heard.event}). ${mostPeriods} periods later it has not answered ${leave.id}`,
    heard,
    'Look in each period of a departure whether any other member is left to tell, not only when it begins.',
  );
}

async function leaveASuspect(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  await tell(cluster, [news('m2', 'suspect', 0, 'm3'), news('m3', 'left')], 'm3');
  const leave = cluster.request('m1', { kind: 'leave' });
  await untilLeft(cluster, leave);
  const times = cluster.sent((act) => carries(act, news('m1', 'left'))).length;
  // A member that leaves may count itself or not.
  cluster.expect(
    times >= spreadRounds(1),
    `m1 suspects m2, the only other member. It answered that it has left after only ${times} messages with that news`,
    leave,
    'A suspect is a member, and may be well. Tell it of your departure, or it will take you for failed.',
  );
}

/** A member that tells of its departure only in acks sends nothing here, and may go on waiting. */
async function leaveWhileDeaf(subject: Subject<Swim>): Promise<void> {
  const size = 6;
  const cluster = await amongPuppets(subject, size);
  for (const node of names(size).slice(1)) cluster.cutOneWay(node, 'm1');
  const leave = cluster.request('m1', { kind: 'leave' });
  const mostPeriods = 3 * spreadRounds(size);
  await cluster.runFor(periods(mostPeriods));
  const carriers = cluster.sent((act) => carries(act, news('m1', 'left')));
  cluster.expect(
    leave.answered || carriers.length < spreadRounds(size),
    `m1 was asked to leave (${leave.id}), and no message has reached it since. It passed its departure on ${howOften(carriers.length)}, but has not answered after ${mostPeriods} periods`,
    carriers.at(-1) ?? leave,
    'Look in each period whether your departure is over, not only when a message arrives. Your pings and ping-reqs pass it on, also if nobody answers them.',
  );
}

/** Less than one of a million correct runs has no contact for so long. */
const LONG = 70;

async function contactWhileAlone(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  cluster.crash('m3');
  const heard = await tell(cluster, [news('m3', 'confirmed'), news('m2', 'left')]);
  await cluster.runFor(periods(1));
  const from = { event: cluster.eventCount + 1 };
  await cluster.runFor(periods(LONG));
  cluster.expect(
    sentSince(cluster, from).some(({ to }) => to === 'm3'),
    `m1 heard that m2 left and m3 failed (#${heard.event}), and did not contact m3 in ${LONG} periods`,
    heard,
    'Go on with your periods when you have nobody to probe, and contact the failed in them. Otherwise two members that took each other for failed stay apart for ever.',
  );
}
