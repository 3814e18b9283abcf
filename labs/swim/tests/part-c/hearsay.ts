import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds, type Update } from '../../given.ts';
import { beliefs, FIRST_INCARNATION, names, periods, probesOf, type Group } from '../group.ts';
import { countNoFailed, countTheSuspects, overtakeASuspicion } from './group-size.ts';
import {
  refuteAmongFailures,
  refuteASimilarName,
  refuteWithoutABroadcast,
  waitInALargeGroup,
} from './large-groups.ts';
import { expectPlainWait } from './plain-wait.ts';
import {
  amongPuppets,
  carries,
  deliver,
  expectBelief,
  expectWait,
  inWords,
  news,
  nextSent,
  numberOf,
  sentSince,
  tell,
} from '../puppets.ts';
import { expectRefutationRetired } from '../retirement.ts';
import { howOften } from '../how-often.ts';

const SUSPICION = { work: 'das-2002', section: '§4.2, Suspicion Mechanism' };

/** Updates in the order in which they arrive, and whether each overrides those before it. */
const RUMOURS = [
  ['alive', 0, false],
  ['suspect', 0, true],
  ['suspect', 0, false],
  ['alive', 0, false],
  ['suspect', 1, true],
  ['alive', 2, true],
  ['suspect', 1, false],
  ['alive', 3, true],
  ['confirmed', 0, true],
  ['alive', 4, false],
  ['suspect', 4, false],
] as const;

const lateNewsChangesNothing = labTest<Swim>({
  id: 'C8',
  title: 'a member believes only news that overrides, and refutes each new suspicion of itself',
  reading: SUSPICION,
  guide:
    'Ask the function of C1 about each update that you hear. Only if it overrides, keep it, output it and pass it on.',
  run: async (subject) => {
    const cluster = await amongPuppets(subject, 4);
    let known = news('m3', 'alive');
    for (const [state, raised, overrides] of RUMOURS) {
      const update = news('m3', state, raised);
      const heard = await tell(cluster, [update]);
      const story = `m1 knew ${inWords(known)} and heard ${inWords(update)}`;
      if (overrides) known = update;
      expectBelief(cluster, known, story, heard);
    }
    await refuteAgain(subject);
    for (const kind of ['ping-req', 'ack'] as const) await refuteFrom(subject, kind);
    await expectRefutationRetired(await amongPuppets(subject, 4));
    await keepTheRound(subject);
    await countAnew(subject);
    await countInAShrunkenGroup(subject);
    await refuteAmongFailures(subject);
    await refuteWithoutABroadcast(subject);
  },
});

const REFUTE =
  'Raise your incarnation when you hear that your present one is suspected. Output the new one and spread it. Never lower it, and do not raise it for news that you are alive.';

async function refuteAgain(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 4);
  const own = (): Update => beliefs(cluster).of('m1', 'm1') ?? news('m1', 'alive');
  for (let round = 0; round < 3; round++) {
    const before = own();
    const echo = await tell(cluster, [before]);
    expectBelief(cluster, before, `m1 heard its own news ${inWords(before)}`, echo, REFUTE);
    const heard = await tell(cluster, [{ ...before, state: 'suspect', by: 'm2' }]);
    await cluster.runFor(periods(1));
    const after = own();
    const story = `m1 heard that its incarnation ${before.incarnation} is suspected`;
    cluster.expect(
      after.member === 'm1' && after.state === 'alive' && after.incarnation > before.incarnation,
      `${story}, and by its outputs it now believes ${inWords(after)}: that does not refute the suspicion`,
      heard,
      REFUTE,
    );
    cluster.expect(
      sentSince(cluster, heard).some((act) => carries(act, after)),
      `${story}, and no message in the next period says ${inWords(after)}`,
      heard,
      REFUTE,
    );
  }
  const { incarnation } = own();
  const late = await tell(cluster, [news('m1', 'suspect')]);
  cluster.expect(
    own().incarnation >= incarnation,
    `m1 heard an old suspicion again, and went back from incarnation ${incarnation} to ${own().incarnation}`,
    late,
    REFUTE,
  );
  cluster.expect(
    own().incarnation === incarnation,
    `m1 had come to incarnation ${incarnation}, and heard ${inWords(news('m1', 'suspect'))} again. It had refuted that already, and raised its incarnation once more`,
    late,
    'Refute only a suspicion of your present incarnation or a greater one. An older one is old news: your last refutation overrides it. Many members repeat a suspicion, and each new incarnation is news for the whole group.',
  );
}

async function refuteFrom(subject: Subject<Swim>, kind: 'ping-req' | 'ack'): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  const probe = await nextSent(cluster, 'ping');
  const from = probe.to;
  const said = { from, number: numberOf(probe), updates: [news('m1', 'suspect', 0, from)] };
  const target = from === 'm2' ? 'm3' : 'm2';
  const heard = await deliver(
    cluster,
    kind === 'ack' ? { kind, ...said, member: from } : { kind, ...said, target },
  );
  await cluster.runFor(periods(1));
  cluster.expect(
    (beliefs(cluster).of('m1', 'm1')?.incarnation ?? 0) > FIRST_INCARNATION,
    `the ${kind} of ${from} told m1 that it is suspected, and m1 did not refute that`,
    heard,
    'Look for your own name in the updates of every message, whatever its kind.',
  );
}

/** In each period m1 hears that its last target was suspected and has refuted that. */
async function keepTheRound(subject: Subject<Swim>): Promise<void> {
  const others = names(5).slice(1);
  const cluster = await amongPuppets(subject, 5);
  for (let period = 1; period <= 4 * others.length; period++) {
    const probes = probesOf(cluster, 'm1');
    const round = probes.slice(-others.length).map(({ to }) => to);
    const missed = others.find((node) => !round.includes(node));
    cluster.expect(
      period % others.length > 0 || missed === undefined,
      `m1 heard of suspicions and refutations, and probed ${round.join(', ')} in one round, but not ${missed}`,
      probes.at(-1),
      'A suspect is still a member. Neither a suspicion nor a refutation changes its place in the round.',
    );
    const target = round.at(-1) ?? 'm2';
    const teller = target === 'm2' ? 'm3' : 'm2';
    await tell(cluster, [news(target, 'suspect', period - 1, teller)], teller);
    await tell(cluster, [news(target, 'alive', period)], teller);
    await cluster.runFor(periods(period + 0.5) - cluster.nowMs);
  }
}

/** m1 hears the update, and then gets so many pings within one period that its acks use the update up. */
async function expectPassedOn(
  cluster: Group,
  update: Update,
  members: number,
  story: string,
  advice: string,
): Promise<void> {
  const times = spreadRounds(members);
  const heard = await tell(cluster, [update]);
  for (let ping = 0; ping < 2 * times; ping++) await tell(cluster, [], 'm4');
  const carriers = sentSince(cluster, heard).filter((act) => carries(act, update));
  cluster.expect(
    carriers.length === times,
    `${story}. Then it heard ${inWords(update)} (#${heard.event}), and passed that on ${howOften(carriers.length)}: in a group of ${members} it should be ${times} times`,
    carriers[times] ?? carriers.at(-1) ?? heard,
    carriers.length === 0
      ? 'Pass on each update that overrides your belief, also one that says alive and only raises the incarnation.'
      : advice,
  );
}

/** A refutation replaces a suspicion that m1 is still passing on. */
async function countAnew(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 5);
  await tell(cluster, [news('m3', 'suspect')]);
  for (let ping = 0; ping < 3; ping++) await tell(cluster, [], 'm4');
  await expectPassedOn(
    cluster,
    news('m3', 'alive', 1),
    5,
    'm1 was passing on a suspicion of m3',
    'An update that overrides another is new news. Its count begins at 0, whatever the count of the old one was. Forget it when the count reaches spreadRounds(n).',
  );
}

/** The count falls between eight members and seven. */
async function countInAShrunkenGroup(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 9);
  await tell(cluster, [news('m8', 'confirmed'), news('m9', 'confirmed')]);
  await expectPassedOn(
    cluster,
    news('m3', 'alive', 1),
    7,
    'm1 knew that two of nine members had failed',
    'Forget an update after spreadRounds(n) messages. The n counts you, the living and the suspected, and not the members that failed.',
  );
}

const eachSuspicionHasItsWait = labTest<Swim>({
  id: 'C9',
  title: 'each suspicion has a wait of its own, by the present size of the group',
  reading: SUSPICION,
  guide:
    'Each suspicion has its own timer of spreadRounds(n) periods, from the moment at which you begin to suspect. The n counts you, the living and the suspected, and not the members that failed.',
  run: async (subject) => {
    await expectPlainWait(subject);
    await countNoFailed(subject);
    await countTheSuspects(subject);
    // The wait grows between seven members and eight.
    for (const members of [7, 8]) {
      const cluster = await amongPuppets(subject, members + 1);
      const least = spreadRounds(members);
      const story = `m1 knows of ${members} members, itself and the suspects included, and of one that failed`;
      cluster.crash('m7');
      await tell(cluster, [news('m7', 'confirmed')]);
      await tell(cluster, [news('m4', 'suspect')]);
      await cluster.runFor(periods(1));
      const first = await tell(cluster, [news('m3', 'suspect'), news('m4', 'alive', 1)]);
      await cluster.runFor(periods(1));
      const second = await tell(cluster, [news('m4', 'suspect', 1)]);
      const miscounted = members === 7 ? 8 : 7;
      const mistake = {
        lasts: spreadRounds(miscounted),
        advice: `That is the wait for ${miscounted} members. The n of spreadRounds(n) counts you and the suspect, each once. this.peers does not include you.`,
      };
      await expectWait(cluster, { member: 'm3', since: first, least, story, mistake });
      // The group has become smaller during this wait. A member may take that into account or not.
      await expectWait(cluster, {
        member: 'm4',
        since: second,
        least: spreadRounds(members - 1),
        most: least,
        story: 'm4 refuted one suspicion and was suspected again, while m3 was suspected, too',
      });
    }
    await waitInALargeGroup(subject);
    await overtakeASuspicion(subject);
    await refuteASimilarName(subject);
  },
});

export const hearsay: readonly LabTest[] = [lateNewsChangesNothing, eachSuspicionHasItsWait];
