import { labTest, type Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { MOST_UPDATES } from '../../given.ts';
import { names } from '../group.ts';
import {
  amongPuppets,
  carries,
  deliver,
  expectBelief,
  losePings,
  news,
  nextSent,
  numberOf,
  sentSince,
  tell,
} from '../puppets.ts';
import { keepMuchNews } from './much-news.ts';

export const everyUpdate = labTest<Swim>({
  id: 'B8',
  title: 'news in a late ack counts, and newer news goes first at any count',
  reading: { work: 'das-2002', section: '§4.1, Infection-Style Dissemination Component' },
  guide:
    'Read all updates of a message before you decide whether you still need the message. Send first what you have passed on least often.',
  run: async (subject) => {
    await hearALateAck(subject);
    await hearARelayedAck(subject);
    await readPastOldNews(subject);
    await overtakeOldNews(subject);
    await keepMuchNews(subject);
  },
});

async function hearALateAck(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 4);
  const old = await nextSent(cluster, 'ping');
  await nextSent(cluster, 'ping');
  const failure = news(old.to === 'm3' ? 'm4' : 'm3', 'confirmed');
  const said = { from: old.to, member: old.to, number: numberOf(old), updates: [failure] };
  expectBelief(
    cluster,
    failure,
    `an ack for an earlier ping told m1 that ${failure.member} failed`,
    await deliver(cluster, { kind: 'ack', ...said }),
    'A late ack answers no probe, but its updates are news. Read them before you look at the number.',
  );
}

async function hearARelayedAck(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 4);
  // The test sends the ack, in place of the puppet.
  losePings(cluster);
  const request = { from: 'm2', target: 'm3', number: 77, updates: [] };
  const asked = await deliver(cluster, { kind: 'ping-req', ...request });
  const ping = sentSince(cluster, asked, 'ping').find(({ to }) => to === 'm3');
  // Part A checks that a ping follows.
  if (ping === undefined) return;
  const failure = news('m4', 'confirmed');
  const said = { from: 'm3', member: 'm3', number: numberOf(ping), updates: [failure] };
  expectBelief(
    cluster,
    failure,
    'm1 pinged m3 for m2, and the ack of m3 told it that m4 failed',
    await deliver(cluster, { kind: 'ack', ...said }),
    'Read the updates of an ack also if you only pass that ack on.',
  );
}

async function readPastOldNews(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 5);
  const old = news('m4', 'confirmed');
  await tell(cluster, [old]);
  const updates = [news('m3', 'confirmed'), old, news('m5', 'confirmed')];
  const heard = await tell(cluster, updates);
  for (const update of updates) {
    expectBelief(
      cluster,
      update,
      'm1 knew that m4 failed, and one message told it that m3, m4 and m5 failed',
      heard,
      'Read every update of a message. If one is old news, skip only that one.',
    );
  }
}

/** The group is so large that an update is passed on 15 times. */
async function overtakeOldNews(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 26);
  const failures = names(26)
    .slice(-MOST_UPDATES)
    .map((node) => news(node, 'confirmed'));
  await tell(cluster, failures);
  for (let ping = 0; ping < 10; ping++) await tell(cluster, []);
  const fresh = news('m3', 'confirmed');
  const heard = await tell(cluster, [fresh]);
  for (let ping = 0; ping < 4; ping++) await tell(cluster, []);
  const bare = sentSince(cluster, heard).find(
    (act) => act.event > heard.event && !carries(act, fresh),
  );
  cluster.expect(
    bare === undefined,
    `m1 had passed on ${MOST_UPDATES} updates at least 10 times each when it heard that m3 failed (#${heard.event}). It has passed that on less often, and its ${bare?.message.kind} to ${bare?.to} does not carry it`,
    bare,
    'Sort the updates by their counts, the lowest first. Check the direction of your comparison, and that it compares numbers: as text, 10 comes before 2.',
  );
}
