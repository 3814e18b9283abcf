// Scenes of C8 and C9 that need many members.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { MOST_UPDATES, spreadRounds } from '../../given.ts';
import { names } from '../group.ts';
import { amongPuppets, expectWait, news, sentSince, tell } from '../puppets.ts';

/** Older confirmations fill each message when m1 has to refute a suspicion. */
export async function refuteAmongFailures(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 16);
  const failed = names(16).slice(-MOST_UPDATES);
  await tell(
    cluster,
    failed.map((node) => news(node, 'confirmed')),
  );
  for (let ping = 0; ping < 4; ping++) await tell(cluster, []);
  const heard = await tell(cluster, [news('m1', 'suspect')]);
  const [ack] = sentSince(cluster, await tell(cluster, [], 'm3'), 'ack');
  cluster.expect(
    ack?.message.updates.some(({ member, state }) => member === 'm1' && state === 'alive') === true,
    `m1 had passed on ${MOST_UPDATES} failures several times when it heard that it is suspected (#${heard.event}). Its next ack to m3 does not carry its refutation`,
    ack ?? heard,
    'Send first what you have passed on least often, whatever its state. A refutation that waits behind older failures may come too late.',
  );
}

/** A member may send a few messages for its refutation. Their number must not grow with the group. */
export async function refuteWithoutABroadcast(subject: Subject<Swim>): Promise<void> {
  const size = 30;
  const cluster = await amongPuppets(subject, size);
  const heard = await tell(cluster, [news('m1', 'suspect')]);
  const sent = sentSince(cluster, heard);
  cluster.expect(
    sent.length < size - 1,
    `m1 heard that it is suspected (#${heard.event}), and sent ${sent.length} messages at once in a group of ${size}`,
    heard,
    'Spread a refutation like any other update, on the messages that you send anyway. With a message to each member, your load grows with the group.',
  );
}

export async function waitInALargeGroup(subject: Subject<Swim>): Promise<void> {
  const size = 70;
  const cluster = await amongPuppets(subject, size);
  await expectWait(cluster, {
    member: 'm3',
    since: await tell(cluster, [news('m3', 'suspect')]),
    least: spreadRounds(size),
    story: `m1 knows of ${size} members`,
    advice:
      'A suspicion waits spreadRounds(n) periods, without an upper limit: in a larger group its refutation needs longer.',
  });
}

/** The name of one suspect begins with that of the other. The first scene has no such names. */
export async function refuteASimilarName(subject: Subject<Swim>): Promise<void> {
  const size = 30;
  const APART =
    'Each suspicion has a timer of its own, and a refutation ends only that of its member.';
  const WHOLE_NAMES = `The same scene has passed with m4 and m30. ${APART} Compare whole names: 'm30' begins with 'm3'.`;
  for (const [refuter, advice] of [
    ['m4', APART],
    ['m3', WHOLE_NAMES],
  ] as const) {
    const cluster = await amongPuppets(subject, size);
    const since = await tell(cluster, [news('m30', 'suspect'), news(refuter, 'suspect')]);
    await tell(cluster, [news(refuter, 'alive', 1)]);
    await expectWait(cluster, {
      member: 'm30',
      since,
      least: spreadRounds(size),
      story: `m1 heard that m30 and ${refuter} are suspected, and then the refutation of ${refuter}`,
      advice,
    });
  }
}
