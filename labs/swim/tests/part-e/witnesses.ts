import { labTest, type Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds, type Update } from '../../given.ts';
import { names, periods } from '../group.ts';
import { amongPuppets, carries, expectWait, inWords, news, sentSince, tell } from '../puppets.ts';
import { expectRefutationRetired } from '../retirement.ts';
import { waitAmidChanges, WAITS, waitWith } from './waits.ts';
import { howOften } from '../how-often.ts';

const SPREAD =
  'Each of the first three further witnesses is news. Spread the suspicion again, with that name in `by` and a count of 0. A later witness is no news.';

export const witnesses = labTest<Swim>({
  id: 'E8',
  title: 'only new witnesses of the same suspicion shorten its wait, each by the formula',
  reading: { work: 'dadgar-2018', section: 'IV-B, Local Health Aware Suspicion' },
  guide:
    'Keep with each suspicion its beginning and the names in `by`, the first one included. Count a name once, and only for the same member and incarnation. With c further names it lasts max(1, 6 − 5 · ln(c + 1) / ln 4) shortest waits from its beginning.',
  run: async (subject) => {
    for (const further of [0, 1, 2, 3, 4]) await share(subject, 7, further);
    await share(subject, 5, 2);
    await share(subject, 3, 0);
    await passAWitnessOn(subject);
    await expectRefutationRetired(await amongPuppets(subject, 4, 'lifeguard'));
    await shareTwoAtOnce(subject);
    await shareWithSimilarNames(subject);
    await shareWithALaterLife(subject);
    await shareWithASuspect(subject);
    await shareLate(subject);
    await shareInAShrunkenGroup(subject);
    await shareAnother(subject, news('m7', 'suspect', 1), 'incarnation');
    await shareAnother(subject, news('m7#2', 'suspect'), 'life');
    const pair = await amongPuppets(subject, 2, 'lifeguard');
    pair.crash('m2');
    await pair.runFor(periods(2));
    const since = pair.need(pair.outputs('believes')[0], 'm2 crashed, and m1 does not suspect it');
    await expectWait(pair, {
      member: 'm2',
      since,
      least: spreadRounds(2),
      most: waitWith(0, 2),
      story: 'the only peer of m1 crashed',
      advice:
        'The shortest wait is spreadRounds(n) times PERIOD_MS, and the longest is six times that. Your health stretches your periods, and not this wait. In a group of two there is no further witness: do not divide by 0.',
    });
    await waitAmidChanges(subject);
    await shareTooLate(subject, news('m7', 'alive', 1));
    await shareTooLate(subject, news('m7', 'confirmed'));
  },
});

/** The suspect acks the pings of m1, so m1 is no witness itself. Each witness speaks twice. */
async function share(subject: Subject<Swim>, size: number, further: number): Promise<void> {
  const cluster = await amongPuppets(subject, size, 'lifeguard');
  const member = `m${size}`;
  const since = await tell(cluster, [news(member, 'suspect')]);
  for (const [index, by] of names(2 + further)
    .slice(1)
    .entries()) {
    const heard = await tell(cluster, [news(member, 'suspect', 0, by)], by);
    await cluster.runFor(periods(1));
    await tell(cluster, [news(member, 'suspect', 0, by)]);
    const passed = sentSince(cluster, heard).find(({ message }) =>
      message.updates.some((one) => one.by === by),
    );
    const isNews = index < WAITS.length;
    cluster.expect(
      (passed !== undefined) === isNews,
      `m1 heard that ${by} suspects ${member} by a probe of its own, and ${isNews ? 'did not pass that name on' : 'passed that on, though it had three further witnesses already'}`,
      passed ?? heard,
      SPREAD,
    );
  }
  const story = `in a group of ${size}, m1 heard repeatedly that ${member} is suspected by ${names(
    2 + further,
  )
    .slice(1)
    .join(', ')}`;
  const most = waitWith(further, size);
  // A group that cannot have three further witnesses may begin with the shortest wait, as in memberlist.
  const least = size < 5 ? spreadRounds(size) : most;
  await expectWait(cluster, { member, since, least, most, story });
}

/** m1 gets so many pings within one period that its acks use up the news of a witness. */
async function passAWitnessOn(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 7, 'lifeguard');
  const times = spreadRounds(7);
  await tell(cluster, [news('m7', 'suspect')]);
  const heard = await tell(cluster, [news('m7', 'suspect', 0, 'm3')]);
  for (let ping = 0; ping < 2 * times; ping++) await tell(cluster, [], 'm4');
  const carriers = sentSince(cluster, heard).filter(({ message }) =>
    message.updates.some(({ by }) => by === 'm3'),
  );
  cluster.expect(
    carriers.length === times,
    `m1 heard that m3 suspects m7, too, and passed that on ${howOften(carriers.length)} instead of ${times}`,
    carriers.at(-1) ?? heard,
    `${SPREAD} The witness is the member in \`by\`, whoever sent the message.`,
  );
}

/** Two suspicions begin at different times. They have one further witness in common. */
async function shareTwoAtOnce(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 8, 'lifeguard');
  const first = await tell(cluster, [news('m7', 'suspect')]);
  await cluster.runFor(periods(1));
  const second = await tell(cluster, [news('m8', 'suspect')]);
  const shared = ['m7', 'm8'].map((member) => news(member, 'suspect', 0, 'm3'));
  const heard = await tell(cluster, shared, 'm3');
  // The ack to m3 need not have the news yet, nor a ping to a suspect.
  await tell(cluster, [], 'm4');
  await cluster.runFor(periods(1));
  const advice =
    'Several suspicions may be open at once. Keep the beginning, the witnesses and the news of each under the node of its suspect.';
  const passed = sentSince(cluster, heard).flatMap(({ message }) => message.updates);
  for (const { member } of shared) {
    cluster.expect(
      passed.some((one) => one.member === member && one.by === 'm3'),
      `m1 suspected m7 and m8, and heard that m3 suspects both, too. It did not pass on that m3 suspects ${member}`,
      heard,
      advice,
    );
  }
  await tell(cluster, [news('m7', 'suspect', 0, 'm4')], 'm4');
  const told = { story: 'm2, m3 and m4 suspect m7, while only m2 and m3 suspect m8', advice };
  await expectWait(cluster, { member: 'm7', since: first, least: waitWith(2, 8), ...told });
  // The group has lost m7 meanwhile.
  const [least, most] = [waitWith(1, 7), waitWith(1, 8)];
  await expectWait(cluster, { member: 'm8', since: second, least, most, ...told });
}

/** The name of one witness begins with that of the other. */
async function shareWithSimilarNames(subject: Subject<Swim>): Promise<void> {
  for (const further of [
    ['m30', 'm3'],
    ['m3', 'm30'],
  ]) {
    const cluster = await amongPuppets(subject, 30, 'lifeguard');
    const since = await tell(cluster, [news('m7', 'suspect')]);
    for (const by of further) await tell(cluster, [news('m7', 'suspect', 0, by)], by);
    await expectWait(cluster, {
      member: 'm7',
      since,
      least: waitWith(2, 30),
      story: `in a group of 30, m1 heard that m7 is suspected by m2, ${further.join(', ')}`,
      mistake: {
        lasts: waitWith(1, 30),
        advice:
          "That is the wait with one further witness, and there are two. Compare whole names: 'm30' begins with 'm3'.",
      },
    });
  }
}

/** One witness in its second life is heard three times. */
async function shareWithALaterLife(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 7, 'lifeguard');
  const by = 'm3#2';
  await tell(cluster, [news(by, 'alive')], by);
  const since = await tell(cluster, [news('m7', 'suspect')]);
  for (const from of [by, 'm4', 'm5']) await tell(cluster, [news('m7', 'suspect', 0, by)], from);
  await expectWait(cluster, {
    member: 'm7',
    since,
    least: waitWith(1, 7),
    story: `m2 suspects m7, and m1 heard three times that ${by} does, too`,
    mistake: {
      lasts: waitWith(3, 7),
      advice: `That is the wait with three further witnesses, and there is one. Keep and compare a witness in the same form: if you keep ${by} and look for m3, or the other way round, each hearing counts.`,
    },
  });
}

/** The suspicion of the witness lasts longer, so the group keeps its size. */
async function shareWithASuspect(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 7, 'lifeguard');
  const since = await tell(cluster, [news('m7', 'suspect'), news('m3', 'suspect')]);
  await tell(cluster, [news('m7', 'suspect', 0, 'm3')], 'm4');
  await expectWait(cluster, {
    member: 'm7',
    since,
    least: waitWith(1, 7),
    story: 'm2 suspects m7 and m3, and m1 heard that m3 suspects m7, too',
    mistake: {
      lasts: waitWith(0, 7),
      advice:
        'That is the wait without a further witness. A suspect is still a member, so count its name in `by` like any other.',
    },
  });
}

async function shareLate(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 7, 'lifeguard');
  const since = await tell(cluster, [news('m7', 'suspect')]);
  const late = spreadRounds(7) + 2;
  await cluster.runFor(periods(late));
  for (const by of ['m3', 'm4']) await tell(cluster, [news('m7', 'suspect', 0, by)], by);
  const third = await tell(cluster, [news('m7', 'suspect', 0, 'm5')], 'm5');
  const least = (third.atMs - since.atMs) / periods(1);
  const story = `three further witnesses came after ${late} periods, when the shortest wait was over`;
  const advice =
    'The wait counts from the beginning of the suspicion. If a witness moves its end into the past, confirm at once.';
  await expectWait(cluster, { member: 'm7', since, least, story, advice });
}

/** A witness speaks when the suspicion has ended. */
async function shareTooLate(subject: Subject<Swim>, end: Update): Promise<void> {
  const cluster = await amongPuppets(subject, 7, 'lifeguard');
  await tell(cluster, [news('m7', 'suspect')]);
  await tell(cluster, [end]);
  const late = news('m7', 'suspect', 0, 'm3');
  const heard = await tell(cluster, [late], 'm3');
  await tell(cluster, [], 'm4');
  const passed = sentSince(cluster, heard).find(({ message }) =>
    message.updates.some(({ by }) => by === 'm3'),
  );
  cluster.expect(
    !carries(passed, late),
    `m1 knew ${inWords(end)}. Then it heard ${inWords(late)} from a further witness (#${heard.event}), and passed that on`,
    passed,
    'A witness counts only while you suspect that member and incarnation. After a refutation or a confirmation it is old news.',
  );
}

/** The suspicion has more witnesses than the group has members left. */
async function shareInAShrunkenGroup(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 6, 'lifeguard');
  await tell(cluster, [news('m4', 'left'), news('m5', 'left')]);
  const since = await tell(cluster, [news('m6', 'suspect')]);
  for (const by of ['m3', 'm4', 'm5']) await tell(cluster, [news('m6', 'suspect', 0, by)]);
  const story =
    'four members are left, and two of three further witnesses are no longer among them';
  // Witnesses that have left may count or not.
  await expectWait(cluster, {
    member: 'm6',
    since,
    least: spreadRounds(4),
    most: waitWith(1, 4),
    story,
  });
}

/** The witnesses of an earlier suspicion speak before the present one begins, and after. */
async function shareAnother(
  subject: Subject<Swim>,
  present: Update,
  earlier: string,
): Promise<void> {
  const cluster = await amongPuppets(subject, 7, 'lifeguard');
  const { member, incarnation } = present;
  for (const by of ['m3', 'm4']) await tell(cluster, [news('m7', 'suspect', 0, by)], by);
  await tell(cluster, [{ member, state: 'alive', incarnation }], member);
  await cluster.runFor(periods(1));
  const since = await tell(cluster, [present]);
  for (const by of ['m5', 'm6']) await tell(cluster, [news('m7', 'suspect', 0, by)], by);
  const heard = await tell(cluster, [{ ...present, by: 'm3' }], 'm3');
  await tell(cluster, [], 'm4');
  await cluster.runFor(periods(1));
  cluster.expect(
    sentSince(cluster, heard).some(({ message }) =>
      message.updates.some(
        (one) => one.member === member && one.incarnation === incarnation && one.by === 'm3',
      ),
    ),
    `m1 heard that m3 is a further witness of ${inWords(present)}, and did not pass that on. Before, m3 had suspected an earlier ${earlier}`,
    heard,
    'A suspicion is about one name and one incarnation, and has witnesses of its own. Compare and spread the whole name of the suspect: that of its node is only its first life.',
  );
  const story = `m2 and m3 suspect ${member}, while m4, m5 and m6 suspected only an earlier ${earlier}`;
  await expectWait(cluster, { member, since, least: waitWith(1, 7), story });
}
