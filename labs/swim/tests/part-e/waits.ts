// Scenes of E8 in which m1 or its group changes around a suspicion.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds } from '../../given.ts';
import { names, periods } from '../group.ts';
import { untilLeft } from '../part-d/departure.ts';
import { amongPuppets, deliver, expectWait, news, nextSent, tell } from '../puppets.ts';
import { knowsHello } from './part-d-built.ts';

/** The wait with 0, 1, 2 and 3 further witnesses, in shortest waits: 6 − 5 log(c + 1) / log 4. */
export const WAITS = [6, 3.5, 2.0376, 1];

export function waitWith(further: number, size: number): number {
  return (WAITS[further] ?? 1) * spreadRounds(size);
}

export async function waitAmidChanges(subject: Subject<Swim>): Promise<void> {
  await waitAfterFailures(subject);
  // A failed probe costs health, so the scene with bad health alone comes first.
  await waitInBadHealth(subject);
  await becomeAWitness(subject);
  await missTheRefutation(subject);
  if (await knowsHello(subject)) await returnWithASuspicion(subject);
}

async function waitAfterFailures(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 9, 'lifeguard');
  // The wait of this earlier suspicion is that for nine members.
  await tell(cluster, [news('m8', 'suspect')]);
  await tell(cluster, [news('m8', 'confirmed'), news('m9', 'confirmed')]);
  const since = await tell(cluster, [news('m7', 'suspect')]);
  for (const by of ['m3', 'm4', 'm5']) await tell(cluster, [news('m7', 'suspect', 0, by)], by);
  await expectWait(cluster, {
    member: 'm7',
    since,
    least: waitWith(3, 7),
    story: 'two of nine members had failed, and then m2, m3, m4 and m5 suspected m7',
    advice:
      'The shortest wait is that of part C: spreadRounds(n) periods. The n does not count the members that failed, so compute it anew for each suspicion.',
  });
}

async function waitInBadHealth(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 7, 'lifeguard');
  const refuted = await tell(cluster, [news('m1', 'suspect')]);
  const since = await tell(cluster, [news('m7', 'suspect')]);
  for (const by of ['m3', 'm4']) await tell(cluster, [news('m7', 'suspect', 0, by)], by);
  await expectWait(cluster, {
    member: 'm7',
    since,
    least: waitWith(2, 7),
    story: `m1 had to refute a suspicion (#${refuted.event}), and then heard that m2, m3 and m4 suspect m7`,
    advice:
      'Your health does not stretch the wait of a suspicion. Compute it with PERIOD_MS, also when a witness shortens it.',
  });
}

/** m1 may count itself as a further witness, as in memberlist, or count only those that it hears of. */
async function becomeAWitness(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 7, 'lifeguard');
  cluster.crash('m7');
  await expectWait(cluster, {
    member: 'm7',
    since: await tell(cluster, [news('m7', 'suspect')]),
    least: waitWith(1, 7),
    most: waitWith(0, 7),
    story: 'm1 heard that m2 suspects m7, and then its own probes of m7 failed',
    advice:
      'If your own probe of a suspect fails, the wait does not begin anew. You count as one further witness at most, however many of your probes fail.',
  });
}

async function missTheRefutation(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 7, 'lifeguard');
  const first = await tell(cluster, [news('m7', 'suspect', 0, 'm5')]);
  await cluster.runFor(periods(3));
  const since = await tell(cluster, [news('m7', 'suspect', 1)]);
  for (const by of ['m3', 'm4']) await tell(cluster, [news('m7', 'suspect', 1, by)], by);
  await expectWait(cluster, {
    member: 'm7',
    since,
    least: waitWith(2, 7),
    story: `m1 heard that m5 suspects m7 (#${first.event}), and later that m2, m3 and m4 suspect a greater incarnation of m7`,
    advice:
      'The suspicion of a greater incarnation is a new one, also if you missed the refutation. Keep neither the beginning nor the witnesses of the old one.',
  });
}

/** The wait may go on, or begin anew with the join or the welcome. */
async function returnWithASuspicion(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 7, 'lifeguard');
  const suspicion = news('m7', 'suspect');
  const since = await tell(cluster, [suspicion]);
  await untilLeft(cluster);
  cluster.request('m1', { kind: 'join' });
  let hello = await nextSent(cluster, 'hello');
  // A welcome of m7 would not say that m7 is suspected.
  if (hello.to === 'm7') hello = await nextSent(cluster, 'hello');
  if (hello.to === 'm7') return;
  const alive = names(6)
    .slice(1)
    .map((node) => news(node, 'alive'));
  const welcome = await deliver(cluster, {
    kind: 'welcome',
    from: hello.to,
    updates: [...alive, suspicion],
  });
  await expectWait(cluster, {
    member: 'm7',
    since,
    least: waitWith(0, 7),
    most: waitWith(0, 7) + (welcome.atMs - since.atMs) / periods(1),
    story: `only m2 suspects m7. m1 heard that, left, joined again, and was welcomed (#${welcome.event})`,
    advice:
      "On 'join', set the timer of every open suspicion again, with the wait of Lifeguard. Or forget your old beliefs, and their witnesses with them.",
  });
}
