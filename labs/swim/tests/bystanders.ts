// Steps of B9, D14 and D21: news of one member leaves the work of m1 for other members alone.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Swim } from '../contract.ts';
import { MOST_UPDATES, nodeOf, type Update } from '../given.ts';
import { names, periods, reportsOf } from './group.ts';
import { amongPuppets, deliver, news, nextSent, numberOf, sentSince, tell } from './puppets.ts';
import { amongSimilarNames, PUPPETS } from './similar-names.ts';
import { expectAProbeInEachPeriod } from './turns.ts';

/** The member that asks for the errand of {@link keepTheErrand}. */
export const ASKER = 'm21';

/** An update in words: "m4 failed". */
export function whatHappened({ member, state }: Pick<Update, 'member' | 'state'>): string {
  if (state === 'confirmed') return `${member} failed`;
  return state === 'left' ? `${member} left` : `${member} is ${state}`;
}

/** A member whose name is like that of the member in the update. */
function targetBeside({ member }: Update): NodeId {
  return nodeOf(member) === 'm20' ? 'm2' : 'm20';
}

/** So many members depart that some of them follow each other in the round. */
export async function skipAllDeparted(
  subject: Subject<Swim>,
  state: 'confirmed' | 'left',
  advice: string,
): Promise<void> {
  const size = MOST_UPDATES + 4;
  const cluster = await amongPuppets(subject, size);
  const departed = names(size).slice(-MOST_UPDATES);
  for (const node of departed) cluster.crash(node);
  const heard = await tell(
    cluster,
    departed.map((node) => news(node, state)),
  );
  await cluster.runFor(periods(size));
  expectAProbeInEachPeriod(cluster, names(size).slice(1, -MOST_UPDATES), {
    heard,
    story: `m1 heard that ${whatHappened({ member: departed.join(', '), state })}`,
    advice,
  });
}

/** The update arrives during a probe of another member. The ack is lost. */
export async function keepTheProbe(
  subject: Subject<Swim>,
  update: Update,
  advice: string,
): Promise<void> {
  const cluster = await amongSimilarNames(subject);
  const target = targetBeside(update);
  let probe = await nextSent(cluster, 'ping');
  for (let turn = 0; turn < 2 * PUPPETS.length && probe.to !== target; turn++)
    probe = await nextSent(cluster, 'ping');
  // A5 reports a member that gives the target no turn.
  if (probe.to !== target) return;
  cluster.crash(target);
  const heard = await tell(cluster, [update], 'm3');
  await cluster.runFor(periods(1));
  const story = `m1 probed ${target} (#${probe.event}), which crashed. Then it heard that ${whatHappened(update)} (#${heard.event})`;
  const hasAsked = sentSince(cluster, probe, 'ping-req').length > 0;
  cluster.expect(hasAsked, `${story}, and asked no proxy to ping ${target}`, heard, advice);
  cluster.expect(
    reportsOf(cluster, target).length > 0,
    `${story}, and did not report ${target} when the period was over`,
    heard,
    advice,
  );
}

/** The update arrives while m1 waits for an ack that it has to forward. */
export async function keepTheErrand(
  subject: Subject<Swim>,
  update: Update,
  advice: string,
): Promise<void> {
  const cluster = await amongSimilarNames(subject);
  const target = targetBeside(update);
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: target, to: 'm1', delayMs: 100 });
  const request = { from: ASKER, number: 70, target, updates: [] };
  const asked = await deliver(cluster, { kind: 'ping-req', ...request });
  const heard = await tell(cluster, [update], 'm3');
  await cluster.runFor(150);
  cluster.expect(
    sentSince(cluster, asked, 'ack').some((act) => act.to === ASKER && numberOf(act) === 70),
    `${ASKER} asked m1 to ping ${target} (#${asked.event}). Then m1 heard that ${whatHappened(update)} (#${heard.event}), and did not forward the ack of ${target}`,
    heard,
    advice,
  );
}
