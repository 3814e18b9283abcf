import { labTest, type Subject, withCrashesBeforeSyncs } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds } from '../../given.ts';
import { noNameIsUsedTwice } from '../agreement.ts';
import { untilLeft } from './departure.ts';
import { beliefs, periods } from '../group.ts';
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
import { crashWhileStarting } from './interrupted-start.ts';
import { loseALaterLife } from './later-target.ts';

const scenes = labTest<Swim>({
  id: 'D10',
  title: 'a member tells the lives of a node apart, its own and those of others',
  reading: { work: 'das-2002', section: '§3.2, Dissemination Component and Dynamic Membership' },
  guide:
    'When you hear that your present name is confirmed, whatever the incarnation in that update, take the next name, with the first incarnation. Sync it to the disk, output it and spread it. Ignore news about your earlier names.',
  run: async (subject) => {
    await takeTheNextName(subject);
    await crashAfterJoining(subject);
    await meetTheNextLife(subject);
    await outliveASuspicion(subject);
    await ackOfTheNextLife(subject);
    await renameDuringAProbe(subject);
    await helpInAnotherRhythm(subject, 100, 200);
    await helpInAnotherRhythm(subject, 660, 670);
    await crashWhileStarting(subject);
    await loseALaterLife(subject);
  },
});

export const lives = withCrashesBeforeSyncs(scenes);

const SYNC_EACH_NAME =
  "Write the generation and sync it wherever you take a new name: in onStart, on a 'join', and when you hear that you are confirmed. Only then send a message. In onStart, read it and take the next.";

async function takeTheNextName(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3, 'member', [
    { ...noNameIsUsedTwice, advice: SYNC_EACH_NAME },
  ]);
  await tell(cluster, [news('m1', 'suspect')]);
  const next = news('m1#2', 'alive');
  const heard = await tell(cluster, [news('m1', 'confirmed')]);
  expectBelief(cluster, next, 'm1 refuted a suspicion, and then heard that it is confirmed', heard);
  for (const state of ['suspect', 'confirmed'] as const) {
    const old = await tell(cluster, [news('m1', state)]);
    expectBelief(
      cluster,
      next,
      `m1 had become m1#2, and heard that its earlier name is ${state}`,
      old,
    );
  }
  cluster.crash('m1');
  await cluster.runFor(100);
  cluster.restart('m1');
  await cluster.runFor(periods(1));
  const started = cluster.acts.findLast(({ kind }) => kind === 'started');
  expectBelief(
    cluster,
    news('m1#3', 'alive'),
    'm1 had become m1#2, and restarted',
    started,
    SYNC_EACH_NAME,
  );
}

async function crashAfterJoining(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3, 'member', [
    { ...noNameIsUsedTwice, advice: SYNC_EACH_NAME },
  ]);
  await untilLeft(cluster);
  cluster.request('m1', { kind: 'join' });
  await cluster.runFor(periods(2));
  cluster.crash('m1');
  await cluster.runFor(100);
  cluster.restart('m1');
  await cluster.runFor(periods(2));
}

async function meetTheNextLife(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 4);
  const failure = news('m3', 'confirmed');
  cluster.cutOneWay('m1', 'm3');
  await tell(cluster, [failure]);
  await cluster.runFor(periods(spreadRounds(4) + 1));
  const pinged = await tell(cluster, [], 'm3');
  const [answer] = sentSince(cluster, pinged);
  cluster.expect(
    answer === undefined || carries(answer, failure),
    `m1 takes m3 for failed, and its ${answer?.message.kind} to m3 does not say so`,
    answer,
    'Every message to a confirmed member says that it is confirmed, even after you have stopped spreading that update.',
  );
  expectBelief(
    cluster,
    news('m3#2', 'alive'),
    'm1 got a ping from m3#2, without updates',
    await tell(cluster, [], 'm3#2'),
    'The `from` of each message is news, too: a life that you did not know is alive. Its own update may have been retired before it reached you.',
  );
}

async function outliveASuspicion(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  const suspected = await tell(cluster, [news('m3', 'suspect')]);
  const next = news('m3#2', 'alive');
  const heard = await tell(cluster, [next], 'm3#2');
  await cluster.runFor(periods(spreadRounds(3) + 1));
  expectBelief(
    cluster,
    next,
    `m1 suspected m3 (#${suspected.event}), and then heard of m3#2 (#${heard.event}), which acks every ping`,
    heard,
    'A later life ends the suspicion of an earlier one. Cancel its timer, or check the name and the state when it fires.',
  );
}

async function ackOfTheNextLife(subject: Subject<Swim>): Promise<void> {
  for (const isAnnounced of [false, true]) {
    const cluster = await amongPuppets(subject, 3);
    losePings(cluster);
    const { to: target } = await nextSent(cluster, 'ping');
    const request = await nextSent(cluster, 'ping-req');
    const member = `${target}#2`;
    const updates = isAnnounced ? [news(member, 'alive')] : [];
    const ack = await deliver(cluster, {
      kind: 'ack',
      from: request.to,
      number: numberOf(request),
      member,
      updates,
    });
    await cluster.runFor(periods(1));
    const held = beliefs(cluster).of('m1', target);
    cluster.expect(
      (held?.member === member) === (held?.state === 'alive'),
      `m1 probed ${target}, and a proxy forwarded an ack of ${member}. After the period m1 believes that ${held?.member} is ${held?.state}`,
      ack,
      'Remember the name that you probe. An ack under another name does not answer for it, and its silence says nothing about a later life.',
    );
  }
}

/** No ack comes at all. A third member tells of the next life of the target. */
async function renameDuringAProbe(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  losePings(cluster);
  const probe = await nextSent(cluster, 'ping');
  const { to: proxy } = await nextSent(cluster, 'ping-req');
  const next = news(`${probe.to}#2`, 'alive');
  const heard = await tell(cluster, [next], proxy);
  await cluster.runFor(periods(0.8));
  expectBelief(
    cluster,
    next,
    `m1 probed ${probe.to} (#${probe.event}), got no ack, and heard of ${next.member} before the period ended (#${heard.event})`,
    heard,
    'A failed probe says nothing about a later life. Copy the name of the target when the probe begins, and suspect only that name: your record of the node may change meanwhile.',
  );
}

/**
 * The periods of a restarted member begin at other moments than those of its proxy. The request is sent `leadMs` before a period
 * of the proxy ends. The asker waits for PERIOD_MS − ACK_WITHIN_MS from then on.
 */
async function helpInAnotherRhythm(
  subject: Subject<Swim>,
  leadMs: number,
  delayMs: number,
): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  await cluster.runFor(periods(2) - leadMs - cluster.nowMs);
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: 'm3', to: 'm1', delayMs });
  const asked = await deliver(cluster, {
    kind: 'ping-req',
    from: 'm2#2',
    number: 70,
    target: 'm3',
    updates: [news('m2#2', 'alive')],
  });
  await cluster.runFor(delayMs + 50);
  cluster.expect(
    sentSince(cluster, asked, 'ack').some((ack) => ack.to === 'm2' && numberOf(ack) === 70),
    `m2#2 asked m1 to ping m3 (#${asked.event}), ${leadMs} ms before a period of m1 ended. m3 answered after ${delayMs} ms, when m2#2 was still waiting, and m1 forwarded no ack`,
    cluster.delivered(({ from, event }) => from === 'm3' && event > asked.event)[0] ?? asked,
    "After a restart the asker's periods begin at other moments than yours. Keep each errand for a whole period from its ping-req.",
  );
}
