import { labTest, type Operation, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Swim } from '../../contract.ts';
import { spreadRounds } from '../../given.ts';
import { untilLeft } from './departure.ts';
import { beliefs, isReport, names, periods, type Group, type GroupAct } from '../group.ts';
import {
  amongPuppets,
  carries,
  deliver,
  inWords,
  news,
  nextSent,
  sentSince,
  tell,
} from '../puppets.ts';
import {
  hearARefutationWhileLeaving,
  leaveAgainAndAgain,
  leaveABusyGroup,
} from './slow-departure.ts';

const SIZE = 6;
const LEFT = news('m1', 'left');

export const leaving = labTest<Swim>({
  id: 'D9',
  title: 'a departure is final whatever arrives meanwhile, and leaves nothing unfinished',
  reading: { work: 'serf-gossip', section: 'Serf-Specific Messages' },
  guide:
    "Spread that you have left. Meanwhile ignore news about yourself and a late 'welcome'. When your departure has been passed on spreadRounds(n) times, respond once, stop your timers, and ignore all messages.",
  run: async (subject) => {
    await leaveAmidNews(subject);
    await leaveBeforeTheWelcome(subject);
    await leaveTwice(subject);
    for (const isLeaving of [true, false]) await joinDuringAProbe(subject, isLeaving);
    await returnWithSuspicions(subject, ['m3']);
    // The last member has nobody to tell.
    const pair = await amongPuppets(subject, 2);
    await tell(pair, [news('m2', 'left')]);
    await untilLeft(pair);
    await leaveWithSuspicions(subject);
    await returnWithSuspicions(subject, ['m3', 'm4', 'm5']);
    await hearARefutationWhileLeaving(subject);
    await leaveAgainAndAgain(subject);
    await leaveABusyGroup(subject);
  },
});

async function leaveAmidNews(subject: Subject<Swim>): Promise<void> {
  for (const size of [2, SIZE]) {
    const cluster = await amongPuppets(subject, size);
    const leave = cluster.request('m1', { kind: 'leave' });
    await cluster.runFor(10);
    for (const state of ['suspect', 'confirmed'] as const) {
      const heard = await tell(cluster, [news('m1', state)]);
      const revival = cluster
        .outputs('believes')
        .find(
          ({ event, data }) =>
            event === heard.event && (data.member !== 'm1' || data.state !== 'left'),
        );
      cluster.expect(
        revival === undefined,
        `m1 was leaving, heard that it is ${state}, and answered with ${inWords(revival?.data)}`,
        revival,
      );
    }
    await untilLeft(cluster, leave);
    const times = cluster.sent((act) => carries(act, LEFT)).length;
    // A member that leaves may count itself or not.
    cluster.expect(
      times >= spreadRounds(size - 1),
      `m1 answered that it has left after only ${times} messages with that news, in a group of ${size}`,
      leave,
    );
    await expectDeaf(cluster);
  }
}

async function expectDeaf(cluster: Group): Promise<void> {
  const gone = cluster.eventCount;
  await tell(cluster, [news('m2', 'alive', 1)]);
  await deliver(cluster, { kind: 'hello', from: 'm2', updates: [] });
  await cluster.runFor(periods(3));
  const [late] = sentSince(cluster, { event: gone + 1 });
  cluster.expect(
    late === undefined,
    `m1 has left, and still sent ${late?.to} its ${late?.message.kind}`,
    late,
    "When you have answered the 'leave', stop your timers, and ignore every kind of message until a 'join'.",
  );
}

/** A new life is asked to leave, and then its welcome arrives. */
async function welcomeALeaver(
  cluster: Group,
): Promise<{ leave: Operation<Swim>; welcome: GroupAct }> {
  await untilLeft(cluster);
  cluster.request('m1', { kind: 'join' });
  const { to } = await nextSent(cluster, 'hello');
  const leave = cluster.request('m1', { kind: 'leave' });
  await cluster.runFor(10);
  const welcome = await deliver(cluster, {
    kind: 'welcome',
    from: to,
    updates: names(SIZE)
      .slice(1)
      .map((node) => news(node, 'alive')),
  });
  return { leave, welcome };
}

/** No second request comes, which could begin a departure that the welcome has ended. */
async function leaveBeforeTheWelcome(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, SIZE);
  const { leave, welcome } = await welcomeALeaver(cluster);
  // The acks alone pass the departure on often enough.
  for (let ping = 0; ping < 2 * spreadRounds(SIZE); ping++) await tell(cluster, []);
  const mostPeriods = 3 * spreadRounds(SIZE);
  for (let period = 0; period < mostPeriods && !leave.answered; period++)
    await cluster.runFor(periods(1));
  cluster.expect(
    leave.answered,
    `m1 joined again, and was asked to leave (${leave.id}) before its 'welcome' came (#${welcome.event}). It has not answered within ${mostPeriods} periods`,
    welcome,
    "A 'welcome' ends the asking, and not a departure. If one field says whether you ask, are in the group or leave, let a 'welcome' change it only while you ask. Check also that you look for your departure under your present name.",
  );
}

/** The request is repeated during the departure and after it. */
async function leaveTwice(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, SIZE);
  const { leave: first } = await welcomeALeaver(cluster);
  const second = cluster.request('m1', { kind: 'leave' });
  const mostPeriods = 3 * spreadRounds(SIZE);
  for (let period = 0; period < mostPeriods && !(first.answered && second.answered); period++) {
    await tell(cluster, []);
    await cluster.runFor(periods(1));
  }
  const [other, open] = first.answered ? [first, second] : [second, first];
  cluster.expect(
    open.answered,
    `m1 was asked to leave (${first.id}), and again during its departure (${second.id}). After ${mostPeriods} periods it has answered ${other.answered ? `${other.id}, but not ${open.id}` : 'neither'}`,
    open,
    "Each 'leave' gets an answer of its own. Keep a list of the open requests: in a single field, the second replaces the first. The second begins no new departure. Answer all of them when the departure ends.",
  );
  const last = cluster.request('m1', { kind: 'leave' });
  await expectDeaf(cluster);
  await cluster.runFor(periods(last.answered ? 0 : mostPeriods));
  cluster.expect(
    last.answered,
    `m1 had left, and was asked to leave again (${last.id}). It has not answered within ${mostPeriods} periods`,
    last,
    "A member that has left answers a 'leave' at once. Its timers have stopped, so no later event would answer it.",
  );
  for (const { id } of cluster.operations) {
    const [, again] = cluster.responses((act) => act.id === id);
    cluster.expect(again === undefined, `m1 answered ${id} twice`, again);
  }
}

async function joinDuringAProbe(subject: Subject<Swim>, isLeaving: boolean): Promise<void> {
  const cluster = await amongPuppets(subject, SIZE);
  const probe = await nextSent(cluster, 'ping');
  const leave = isLeaving ? cluster.request('m1', { kind: 'leave' }) : undefined;
  await cluster.runFor(1);
  const join = cluster.request('m1', { kind: 'join' });
  await cluster.runFor(periods(2));
  cluster.expect(
    join.answered,
    `m1 was asked to join ${isLeaving ? 'during its departure' : 'without having left'} (${join.id}), and has not answered within 2 periods`,
    join,
    "Answer every 'join' at once, with your present name. A member that has not left may keep its name.",
  );
  const wrong = cluster.outputs('believes').find(isReport);
  cluster.expect(
    wrong === undefined,
    `m1 was asked to ${isLeaving ? 'leave and to join again' : 'join, without having left,'} during a probe (#${probe.event}), and reported ${wrong?.data.member}, which acks every ping in time`,
    wrong,
    'If a request ends a period early, forget the open probe: its target has not had a whole period to answer.',
  );
  if (leave !== undefined) await untilLeft(cluster, leave);
}

/** A member that has left hears no refutation, so it must confirm none of its suspects. */
async function leaveWithSuspicions(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, SIZE);
  const heard = await tell(
    cluster,
    ['m3', 'm4', 'm5'].map((node) => news(node, 'suspect')),
  );
  await untilLeft(cluster);
  const goneMs = cluster.nowMs;
  await cluster.runFor(periods(spreadRounds(SIZE) + 1));
  const late = cluster
    .outputs('believes')
    .find(({ atMs, data }) => atMs > goneMs && data.state === 'confirmed');
  cluster.expect(
    late === undefined,
    `m1 heard that m3, m4 and m5 are suspected (#${heard.event}). It left, and then still confirmed ${late?.data.member}`,
    late,
    "When you answer the 'leave', stop the timer of every open suspicion. A member that has left hears no refutation.",
  );
}

async function returnWithSuspicions(
  subject: Subject<Swim>,
  suspects: readonly NodeId[],
): Promise<void> {
  const cluster = await amongPuppets(subject, SIZE);
  const leave = cluster.request('m1', { kind: 'leave' });
  await cluster.runFor(periods(3));
  for (const node of suspects) cluster.crash(node);
  // A suspicion is neither the first nor the last news that m1 has.
  const heard = await tell(cluster, [
    news('m2', 'alive', 1),
    ...suspects.map((node) => news(node, 'suspect')),
    news('m6', 'alive', 1),
  ]);
  await untilLeft(cluster, leave);
  await cluster.runFor(periods(spreadRounds(SIZE)));
  cluster.request('m1', { kind: 'join' });
  let hello = await nextSent(cluster, 'hello');
  for (let tries = 0; suspects.includes(hello.to) && tries < 20; tries++)
    hello = await nextSent(cluster, 'hello');
  const updates = names(SIZE)
    .slice(1)
    .map((node) => news(node, suspects.includes(node) ? 'suspect' : 'alive'));
  const welcome = await deliver(cluster, {
    kind: 'welcome',
    from: suspects.includes(hello.to) ? 'm2' : hello.to,
    updates,
  });
  await cluster.runFor(periods(2 * SIZE + spreadRounds(SIZE)));
  const open = suspects.find((node) => beliefs(cluster).of('m1', node)?.state !== 'confirmed');
  cluster.expect(
    open === undefined,
    `${suspects.join(', ')} crashed. m1 heard that ${suspects.length === 1 ? 'it is' : 'they are'} suspected (#${heard.event}), left, and joined again. It never confirmed ${open}`,
    welcome,
    "Leaving stops the timers of your suspicions. On 'join', set the timer of every open suspicion again, or forget your old beliefs: a suspicion that you know already is no news, and starts no timer.",
  );
}
