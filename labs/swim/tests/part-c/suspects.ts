import { labTest, type Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { ACK_WITHIN_MS, spreadRounds } from '../../given.ts';
import { periodAt, periods, probesOf } from '../group.ts';
import { amongPuppets, carries, deliver, news, nextSent, sentSince, tell } from '../puppets.ts';
import { howOften } from '../how-often.ts';

export const suspects = labTest<Swim>({
  id: 'C10',
  title: 'a suspect is still a member: it is probed, also through proxies, and it counts',
  reading: { work: 'das-2002', section: '§4.2, Suspicion Mechanism' },
  guide:
    'Treat a suspect like any other member until it is confirmed. A probe of it is what brings it the suspicion, so that it can refute.',
  run: async (subject) => {
    await probeSuspects(subject);
    await askProxiesForASuspect(subject);
    await pingASuspectForAnother(subject);
    await pingForASuspect(subject);
    await countSuspects(subject);
  },
});

/** The second round of a group of four is over before a suspicion is. */
async function probeSuspects(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 4);
  const heard = await tell(cluster, [news('m3', 'suspect'), news('m4', 'suspect')]);
  await cluster.runFor(periods(5));
  const round = probesOf(cluster, 'm1').filter(({ atMs }) => periodAt(atMs) > 3);
  const missed = ['m3', 'm4'].find((node) => round.every(({ to }) => to !== node));
  cluster.expect(
    missed === undefined,
    `m1 heard that m3 and m4 are suspected (#${heard.event}). In its next round it probed ${round.map(({ to }) => to).join(', ') || 'nobody'}, but not ${missed}`,
    round.at(-1) ?? heard,
    'A suspect keeps its turn in each round. Skip only members that are confirmed.',
  );
}

async function askProxiesForASuspect(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  await tell(cluster, [news('m3', 'suspect')]);
  // Both others have a turn in each round of two periods.
  let ping = await nextSent(cluster, 'ping');
  for (let turn = 0; turn < 2 && ping.to !== 'm3'; turn++) ping = await nextSent(cluster, 'ping');
  cluster.cutOneWay('m3', 'm1');
  await cluster.runFor(periods(0.9));
  cluster.expect(
    sentSince(cluster, ping, 'ping-req').length > 0,
    `m1 probed ${ping.to} while it suspected m3, got no ack within ${ACK_WITHIN_MS} ms, and asked no proxy`,
    ping,
    'Ask proxies for a suspect, too. If the way between you two is bad, only they can reach it.',
  );
}

async function pingASuspectForAnother(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  await tell(cluster, [news('m3', 'suspect')]);
  const asked = await deliver(cluster, {
    kind: 'ping-req',
    from: 'm2',
    number: 70,
    target: 'm3',
    updates: [],
  });
  await cluster.runFor(50);
  cluster.expect(
    sentSince(cluster, asked, 'ack').some(({ to }) => to === 'm2'),
    'm2 asked m1 to ping m3, which m1 suspects. m3 acks every ping, and m1 forwarded no ack',
    asked,
    'Ping a suspect for another member, too, and forward its ack. Otherwise the asker becomes a witness against a member that answers.',
  );
}

async function pingForASuspect(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  await tell(cluster, [news('m3', 'suspect')]);
  const request = { from: 'm3', number: 70, target: 'm2', updates: [] };
  const asked = await deliver(cluster, { kind: 'ping-req', ...request });
  await cluster.runFor(50);
  cluster.expect(
    sentSince(cluster, asked, 'ack').some(({ to }) => to === 'm3'),
    'm1 suspects m3, and m3 asked it to ping m2. m2 acks every ping, and m1 forwarded no ack',
    asked,
    'Answer the messages of a suspect as usual. It is still a member, and without your help it suspects a member that answers.',
  );
}

/** The count falls between eight members and seven. */
async function countSuspects(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 8);
  const times = spreadRounds(8);
  await tell(cluster, [news('m8', 'suspect')]);
  const update = news('m3', 'alive', 1);
  const heard = await tell(cluster, [update]);
  for (let ping = 0; ping < times; ping++) await tell(cluster, [], 'm4');
  const carriers = sentSince(cluster, heard).filter((act) => carries(act, update));
  cluster.expect(
    carriers.length >= times,
    `m1 suspects one of eight members. It passed on news of m3 (#${heard.event}) ${howOften(carriers.length)}: in a group of 8 it should be ${times} times`,
    carriers.at(-1) ?? heard,
    carriers.length === 0
      ? 'Pass on each update that overrides your belief, also one that says alive.'
      : 'The n of spreadRounds(n) counts you, the living and the suspected.',
  );
}
