import { labTest, type Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds, type Message } from '../../given.ts';
import { keepDisplacedNews } from '../displaced-news.ts';
import { periods } from '../group.ts';
import {
  amongPuppets,
  carries,
  deliver,
  expectBelief,
  inWords,
  news,
  nextSent,
  numberOf,
  sentSince,
  tell,
} from '../puppets.ts';
import { howOften } from '../how-often.ts';
import { refuteManyTimes } from './many-refutations.ts';
import { passOnAStranger } from './strangers.ts';

export const hearsayOfLives = labTest<Swim>({
  id: 'D16',
  title: 'news of lives and departures counts in every message, from every sender',
  reading: { work: 'das-2002', section: '§3.2, Dissemination Component and Dynamic Membership' },
  guide:
    'Ask the function of D1 about each update that you hear, also about a member that failed or left. If it overrides, keep it, output it and pass it on.',
  run: async (subject) => {
    await followTheLives(subject);
    await hearOfALongerName(subject);
    await hearTheFailed(subject);
    await tellTheFailed(subject);
    for (const kind of ['ping', 'ping-req', 'ack', 'hello'] as const) await meet(subject, kind);
    await passOnAStranger(subject);
    await meetAfterRefutations(subject);
    await hearANewcomer(subject);
    await countWithoutTheLeft(subject);
    await keepDisplacedNews(subject, 'confirmed');
    await refuteManyTimes(subject);
  },
});

/** Updates in the order in which they arrive, and whether each overrides those before it. */
const RUMOURS = [
  ['m3', 'confirmed', 0, true],
  ['m3', 'left', 0, true],
  ['m3', 'confirmed', 0, false],
  ['m3', 'suspect', 0, false],
  ['m3#2', 'confirmed', 0, true],
  ['m3', 'left', 0, false],
  ['m3#2', 'alive', 1, false],
  ['m3#3', 'suspect', 0, true],
  ['m3#2', 'left', 1, false],
  ['m3#3', 'left', 0, true],
  ['m3#4', 'left', 0, true],
  ['m3#5', 'alive', 0, true],
  ['m3#5', 'suspect', 2, true],
  ['m3#5', 'left', 0, true],
] as const;

async function followTheLives(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 4);
  let known = news('m3', 'alive');
  for (const [member, state, raised, overrides] of RUMOURS) {
    const update = news(member, state, raised);
    const heard = await tell(cluster, [update]);
    const story = `m1 knew ${inWords(known)} and heard ${inWords(update)}`;
    if (overrides) known = update;
    expectBelief(cluster, known, story, heard);
    if (!overrides) continue;
    const [ack] = sentSince(cluster, await tell(cluster, [], 'm4'), 'ack');
    cluster.expect(
      carries(ack, update),
      `${story} (#${heard.event}), and its next ack to m4 does not say so`,
      ack ?? heard,
    );
  }
}

async function hearOfALongerName(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 10);
  const update = news('m10', 'confirmed');
  expectBelief(
    cluster,
    update,
    `m1 heard ${inWords(update)}`,
    await tell(cluster, [update]),
    "The same news of m3 has passed. To see whether an update is about your own node, compare nodeOf(member) with this.id as a whole: 'm10' begins with 'm1'.",
  );
}

/** After a partition, each side hears of its own failure only from members that it takes for failed. */
async function hearTheFailed(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  await tell(cluster, [news('m3', 'confirmed')]);
  expectBelief(
    cluster,
    news('m1#2', 'alive'),
    'm1 takes m3 for failed, and m3 told m1 that m1 is confirmed',
    await tell(cluster, [news('m1', 'confirmed')], 'm3'),
    'Read the updates of a member that you take for failed, too, and take the next name if they say that you are confirmed. After a partition no other member can tell you.',
  );
}

/** m1 restarts and gets no welcome. So it still sends hellos when it has stopped spreading that m3 failed. */
async function tellTheFailed(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  cluster.crash('m1');
  await cluster.runFor(100);
  cluster.restart('m1');
  await cluster.runFor(100);
  const failure = news('m3', 'confirmed');
  const heard = await tell(cluster, [failure]);
  await cluster.runFor(periods(20));
  await deliver(cluster, { kind: 'ping-req', from: 'm2', number: 70, target: 'm3', updates: [] });
  const bare = sentSince(cluster, heard).find((act) => act.to === 'm3' && !carries(act, failure));
  cluster.expect(
    bare === undefined,
    `m1 heard that m3 failed (#${heard.event}), and its ${bare?.message.kind} to m3 does not say so`,
    bare,
    "Every message to a confirmed member says that it is confirmed: a 'hello' too, and a ping for another member. Send them all through one method.",
  );
}

async function meet(
  subject: Subject<Swim>,
  kind: 'ping' | 'ping-req' | 'ack' | 'hello',
): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  const probe = await nextSent(cluster, 'ping');
  const said = { from: `${probe.to}#2`, updates: [] };
  // A list, because a variant renames kinds only in quotes, not as keys.
  const messages: readonly Message[] = [
    { kind: 'ping', ...said, number: 70 },
    { kind: 'ping-req', ...said, number: 70, target: probe.to === 'm2' ? 'm3' : 'm2' },
    { kind: 'ack', ...said, number: numberOf(probe), member: said.from },
    { kind: 'hello', ...said },
  ];
  expectBelief(
    cluster,
    news(said.from, 'alive'),
    `the ${kind} of ${said.from} reached m1, without updates`,
    await deliver(cluster, messages.find((message) => message.kind === kind) as Message),
    'The `from` of every kind of message is news: a life that you did not know is alive. Read it before you look at the kind.',
  );
}

async function meetAfterRefutations(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  const known = news('m3', 'alive', 2);
  await tell(cluster, [known]);
  expectBelief(
    cluster,
    news('m3#2', 'alive'),
    `m1 knew ${inWords(known)}, and got a ping of m3#2 without updates`,
    await tell(cluster, [], 'm3#2'),
    'Each life counts its incarnations anew. A life that you know only from a `from` has the first incarnation. With that of the earlier life, you would ignore its suspicions and refutations.',
  );
}

async function hearANewcomer(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  const failure = news('m3', 'confirmed');
  expectBelief(
    cluster,
    failure,
    "the 'hello' of m2#2 told m1 that m3 failed",
    await deliver(cluster, { kind: 'hello', from: 'm2#2', updates: [failure] }),
    "A 'hello' brings updates, too. Read the updates of every message before you look at its kind.",
  );
}

/** The count falls between eight members and seven. */
async function countWithoutTheLeft(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 9);
  const times = spreadRounds(7);
  await tell(cluster, [news('m8', 'left'), news('m9', 'left')]);
  const update = news('m3', 'alive', 1);
  const heard = await tell(cluster, [update]);
  for (let ping = 0; ping < 2 * times; ping++) await tell(cluster, [], 'm4');
  const carriers = sentSince(cluster, heard).filter((act) => carries(act, update));
  cluster.expect(
    carriers.length <= times,
    `m1 knew that two of nine members had left. It passed on news of m3 (#${heard.event}) ${howOften(carriers.length)}: in a group of 7 it should be ${times} times`,
    carriers[times],
    'Forget an update after spreadRounds(n) messages. The n counts you, the living and the suspected, and not the members that failed or left.',
  );
}
