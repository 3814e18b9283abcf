import { labTest, type Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds } from '../../given.ts';
import { FIRST_INCARNATION, periods } from '../group.ts';
import { suspectTheKnownIncarnation } from './known-incarnation.ts';
import { expectPlainWait } from './plain-wait.ts';
import { amongPuppets, expectBelief, expectWait, inWords, news, tell } from '../puppets.ts';

export const incarnations = labTest<Swim>({
  id: 'C11',
  title: 'a greater incarnation overrides at any size, and its suspicion has a new wait',
  reading: { work: 'das-2002', section: '§4.2, Suspicion Mechanism' },
  guide:
    'Compare incarnations as numbers. Whenever a suspicion overrides what you know, set the timer of that member anew.',
  run: async (subject) => {
    await gainADigit(subject);
    await keepNameAndNumberApart(subject);
    await expectPlainWait(subject);
    await missTheRefutation(subject);
    await hearOutdatedNews(subject);
    await readPastItself(subject);
    await suspectTheKnownIncarnation(subject);
  },
});

async function gainADigit(subject: Subject<Swim>): Promise<void> {
  const last = 99 - FIRST_INCARNATION;
  for (const state of ['alive', 'suspect'] as const) {
    const cluster = await amongPuppets(subject, 3);
    const older = news('m3', state === 'alive' ? 'suspect' : 'alive', last);
    const newer = news('m3', state, last + 1);
    await tell(cluster, [older]);
    for (const update of [newer, older]) {
      const known = update === newer ? older : newer;
      expectBelief(
        cluster,
        newer,
        `m1 knew ${inWords(known)} and heard ${inWords(update)}`,
        await tell(cluster, [update]),
        'Compare incarnations as numbers. As text, 100 comes before 99.',
      );
    }
  }
}

/** Both updates give the same text if the incarnation follows the name. */
async function keepNameAndNumberApart(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 31);
  const second = news('m31', 'alive', 1);
  const first = { ...second, member: 'm3', incarnation: Number(`1${second.incarnation}`) };
  await tell(cluster, [first]);
  expectBelief(
    cluster,
    second,
    `m1 heard ${inWords(first)}, and then ${inWords(second)}`,
    await tell(cluster, [second]),
    `Keep what you know under the whole name of its member. If you join a name and an incarnation into one key, put a sign between them: both of these give 'm31${second.incarnation}'.`,
  );
}

async function missTheRefutation(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  const first = await tell(cluster, [news('m3', 'suspect')]);
  await cluster.runFor(periods(3));
  await expectWait(cluster, {
    member: 'm3',
    since: await tell(cluster, [news('m3', 'suspect', 1)]),
    least: spreadRounds(3),
    story: `m1 suspected m3 (#${first.event}), and then heard that a greater incarnation of m3 is suspected`,
    advice:
      'The greater incarnation shows that the first suspicion was refuted, though you missed the refutation. The second suspicion is a new one: set the timer anew.',
  });
}

async function hearOutdatedNews(subject: Subject<Swim>): Promise<void> {
  for (const outdated of [news('m3', 'suspect'), news('m3', 'alive', 1)]) {
    const cluster = await amongPuppets(subject, 3);
    const known = news('m3', 'suspect', 1);
    const since = await tell(cluster, [known]);
    await cluster.runFor(periods(2));
    const heard = await tell(cluster, [outdated]);
    await expectWait(cluster, {
      member: 'm3',
      since,
      least: spreadRounds(3),
      story: `m1 knew ${inWords(known)} and heard ${inWords(outdated)} (#${heard.event})`,
      advice:
        'That update does not override the suspicion. So it neither stops the timer nor sets it anew.',
    });
  }
}

async function readPastItself(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  const other = news('m3', 'alive', 1);
  expectBelief(
    cluster,
    other,
    'one message told m1 first that it is suspected, and then of a new incarnation of m3',
    await tell(cluster, [news('m1', 'suspect'), other]),
    'After an update about yourself, go on with the other updates of the message.',
  );
}
