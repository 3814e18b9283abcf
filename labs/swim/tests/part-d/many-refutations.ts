// A scene of D16: however often a life has refuted, its incarnation does not reach into the next life.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { identity, type Update } from '../../given.ts';
import { beliefs, FIRST_INCARNATION, type Group } from '../group.ts';
import { amongPuppets, expectBelief, inWords, news, tell } from '../puppets.ts';

/** Likely sizes of a life's room in a packed number. One refutation in each period reaches the last in half a year. */
const LIMITS = [100, 2 ** 8, 1000, 10_000, 2 ** 16, 100_000, 1_000_000, 2 ** 24];

const TWO_NUMBERS =
  'Keep the generation and the incarnation as two numbers. Compare the generations, and the incarnations only within one life. If one number holds both, a large incarnation runs into the next life.';

export async function refuteManyTimes(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  for (const [at, limit] of LIMITS.entries()) {
    const raised = limit - FIRST_INCARNATION;
    const [life, next] = [identity('m3', at + 1), identity('m3', at + 2)];
    const first = news(next, 'alive');
    for (const update of [news(life, 'suspect', raised - 1), news(life, 'alive', raised), first])
      await expectAfter(cluster, update, update);
    await expectAfter(cluster, news(life, 'suspect', raised), first);
  }
}

async function expectAfter(cluster: Group, update: Update, due: Update): Promise<void> {
  const story = `m1 knew ${inWords(beliefs(cluster).of('m1', 'm3'))} and heard ${inWords(update)}`;
  expectBelief(cluster, due, story, await tell(cluster, [update]), TWO_NUMBERS);
}
