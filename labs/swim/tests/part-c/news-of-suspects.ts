import { labTest, type Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { MOST_UPDATES, spreadRounds } from '../../given.ts';
import { beliefs, names } from '../group.ts';
import { howOften } from '../how-often.ts';
import {
  amongPuppets,
  carries,
  deliver,
  expectBelief,
  inWords,
  losePings,
  news,
  nextSent,
  numberOf,
  sentSince,
  tell,
} from '../puppets.ts';
import { keepOtherWork } from './other-work.ts';

/** The count is the same with one member less. */
const SIZE = 10;

export const newsOfSuspects = labTest<Swim>({
  id: 'C13',
  title: 'suspicions and refutations are news like any other, and a suspect may bring news',
  reading: { work: 'das-2002', section: '§4.2, Suspicion Mechanism' },
  guide:
    'First make B7 and C8 pass. The rules of part B hold for every update that overrides your belief, whatever its state and whoever sent it.',
  run: async (subject) => {
    await passOnASecondSuspicion(subject);
    await passOnAfterAnAck(subject);
    await believeASuspect(subject);
    await refuteInTurn(subject);
    await keepOtherWork(subject);
  },
});

async function passOnASecondSuspicion(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, SIZE);
  const [first, second] = [news('m3', 'suspect'), news('m3', 'suspect', 1)];
  await tell(cluster, [first]);
  const heard = await tell(cluster, [second]);
  const [ack] = sentSince(cluster, await tell(cluster, [], 'm4'), 'ack');
  cluster.expect(
    carries(ack, second),
    `m1 knew ${inWords(first)} and heard ${inWords(second)} (#${heard.event}). Its next ack to m4 does not say so`,
    ack ?? heard,
    'The suspicion of a greater incarnation is new, though the state stays the same. It replaces the old one in your news, with a count of 0. The suspect has refuted the old one, and has to hear of this one.',
  );
}

async function passOnAfterAnAck(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, SIZE);
  const times = spreadRounds(SIZE);
  losePings(cluster);
  const probe = await nextSent(cluster, 'ping');
  const member = probe.to;
  // As in B7, it does not matter here whether m1 tells an update back to the member that brought it.
  const [teller = '', listener = ''] = ['m2', 'm3', 'm4'].filter((node) => node !== member);
  const suspicion = news(member, 'suspect', 0, teller);
  const heard = await tell(cluster, [suspicion], teller);
  const number = numberOf(probe);
  const acked = await deliver(cluster, { kind: 'ack', from: member, member, number, updates: [] });
  const pinged = await tell(cluster, [], member);
  for (let ping = 0; ping < times; ping++) await tell(cluster, [], listener);
  const { length } = sentSince(cluster, heard).filter((act) => carries(act, suspicion));
  cluster.expect(
    length >= times,
    `m1 heard that ${member} is suspected (#${heard.event}). Then it got an ack (#${acked.event}) and a ping (#${pinged.event}) of ${member}, but no refutation. It passed the suspicion on ${howOften(length)} instead of ${times} times`,
    pinged,
    'A message of the suspect does not take the suspicion out of your news. Only a greater incarnation does. The suspect can refute only what it hears, and the timers of the others keep running.',
  );
}

async function believeASuspect(subject: Subject<Swim>): Promise<void> {
  for (const state of ['alive', 'suspect', 'confirmed'] as const) {
    const cluster = await amongPuppets(subject, SIZE);
    await tell(cluster, [news('m3', 'suspect')]);
    const update = news('m4', state, 1, 'm3');
    expectBelief(
      cluster,
      update,
      `m1 suspects m3, and a ping of m3 told it ${inWords(update)}`,
      await tell(cluster, [update], 'm3'),
      'Read the updates of every message, also if you suspect its sender. A suspect is a member, and its news is as good as that of any other.',
    );
  }
}

async function refuteInTurn(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, SIZE);
  await tell(cluster, [news('m1', 'suspect')]);
  for (let ping = 0; ping < 3; ping++) await tell(cluster, [], 'm3');
  const refutation = beliefs(cluster).of('m1', 'm1') ?? news('m1', 'alive');
  const updates = names(SIZE)
    .slice(-MOST_UPDATES)
    .map((node) => news(node, 'alive', 1));
  const heard = await tell(cluster, updates);
  const [ack] = sentSince(cluster, await tell(cluster, [], 'm3'), 'ack');
  const waiting = updates.find((update) => !carries(ack, update));
  cluster.expect(
    waiting === undefined || !carries(ack, refutation),
    `m1 had passed on its own refutation several times when it heard ${MOST_UPDATES} new updates (#${heard.event}). Its next ack to m3 carries the refutation again, and leaves out ${inWords(waiting)}`,
    ack,
    'Your own refutation has a count like any other update, and the lowest counts go first. The refutations of the others are just as urgent.',
  );
  const times = spreadRounds(SIZE);
  for (let ping = 0; ping < 2 * times; ping++) await tell(cluster, [], 'm3');
  const carriers = sentSince(cluster, { event: 0 }).filter((act) => carries(act, refutation));
  cluster.expect(
    carriers.length >= times,
    `m1 refuted a suspicion, and then heard ${MOST_UPDATES} new updates (#${heard.event}). It passed its refutation on ${howOften(carriers.length)} instead of ${times} times`,
    carriers.at(-1) ?? heard,
    'Keep your own refutation in your news until spreadRounds(n) messages have carried it, like any other update. If it finds no room in a message, it waits.',
  );
}
