import { labTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Swim } from '../../contract.ts';
import { MOST_UPDATES } from '../../given.ts';
import { names, periods, probesOf, reportsOf } from '../group.ts';
import { amongPuppets, deliver, news, nextSent, numberOf, sentSince, tell } from '../puppets.ts';
import { expectWholeRounds } from '../rounds.ts';
import { amongSimilarNames, PUPPETS, WHOLE_NAMES } from '../similar-names.ts';
import { expectAProbeInEachPeriod } from '../turns.ts';

export const oneFailure = labTest<Swim>({
  id: 'B9',
  title: 'news of a failure leaves the turns, the probe and the errands of other members alone',
  reading: { work: 'das-2002', section: '§4.1, Infection-Style Dissemination Component' },
  guide:
    'When you hear that a member failed, probe it no more. Your open probe, your errands and the turns of all other members stay as they are.',
  run: async (subject) => {
    await skipAllFailed(subject);
    // No other name begins with m4. So if only m2 fails a scene, the cause is its name.
    for (const failed of ['m4', 'm2', 'm20']) {
      await keepTheTurns(subject, failed);
      await keepTheProbe(subject, failed);
      await keepTheErrand(subject, failed);
    }
  },
});

function adviceFor(failed: NodeId, general: string): string {
  return failed === 'm4' ? general : `The same scene has passed with news of m4. ${WHOLE_NAMES}`;
}

/** So many members fail that some of them follow each other in the round. */
async function skipAllFailed(subject: Subject<Swim>): Promise<void> {
  const size = MOST_UPDATES + 4;
  const cluster = await amongPuppets(subject, size);
  const failed = names(size).slice(-MOST_UPDATES);
  for (const node of failed) cluster.crash(node);
  const heard = await tell(
    cluster,
    failed.map((node) => news(node, 'confirmed')),
  );
  await cluster.runFor(periods(size));
  expectAProbeInEachPeriod(cluster, names(size).slice(1, -MOST_UPDATES), {
    heard,
    story: `m1 heard that ${failed.join(', ')} failed`,
    advice:
      'Probe one member in every period. Members that failed during your round have no turn any more. Several may follow each other, so skip them in a loop. At the end of the list, shuffle a new round.',
  });
}

async function keepTheTurns(subject: Subject<Swim>, failed: NodeId): Promise<void> {
  const cluster = await amongSimilarNames(subject);
  cluster.crash(failed);
  const heard = await tell(cluster, [news(failed, 'confirmed')], 'm3');
  await cluster.runFor(periods(4 * PUPPETS.length));
  expectWholeRounds(cluster, probesOf(cluster, 'm1'), {
    staying: PUPPETS.filter((node) => node !== failed),
    story: `m1 heard that ${failed} failed (#${heard.event})`,
    advice: adviceFor(
      failed,
      'Leave the list as it is until the round ends, and skip a failed member when its turn comes. A removal shifts the later members, and a new shuffle loses turns.',
    ),
  });
}

/** Runs until m1 probes a member whose name is like that of the failed one. The ack is lost. */
async function keepTheProbe(subject: Subject<Swim>, failed: NodeId): Promise<void> {
  const cluster = await amongSimilarNames(subject);
  const target = failed === 'm20' ? 'm2' : 'm20';
  let probe = await nextSent(cluster, 'ping');
  for (let turn = 0; turn < 2 * PUPPETS.length && probe.to !== target; turn++)
    probe = await nextSent(cluster, 'ping');
  // A5 reports a member that gives the target no turn.
  if (probe.to !== target) return;
  cluster.crash(target);
  const heard = await tell(cluster, [news(failed, 'confirmed')], 'm3');
  await cluster.runFor(periods(1));
  const story = `m1 probed ${target} (#${probe.event}), which crashed. Then it heard that ${failed} failed (#${heard.event})`;
  const advice = adviceFor(
    failed,
    'News of another member neither ends your probe nor stops its timer. Compare the member in the update with your target first.',
  );
  const hasAsked = sentSince(cluster, probe, 'ping-req').length > 0;
  cluster.expect(hasAsked, `${story}, and asked no proxy to ping ${target}`, heard, advice);
  cluster.expect(
    reportsOf(cluster, target).length > 0,
    `${story}, and did not report ${target} when the period was over`,
    heard,
    advice,
  );
}

async function keepTheErrand(subject: Subject<Swim>, failed: NodeId): Promise<void> {
  const cluster = await amongSimilarNames(subject);
  const target = failed === 'm20' ? 'm2' : 'm20';
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: target, to: 'm1', delayMs: 100 });
  const request = { from: 'm21', number: 70, target, updates: [] };
  const asked = await deliver(cluster, { kind: 'ping-req', ...request });
  const heard = await tell(cluster, [news(failed, 'confirmed')], 'm3');
  await cluster.runFor(150);
  cluster.expect(
    sentSince(cluster, asked, 'ack').some((act) => act.to === 'm21' && numberOf(act) === 70),
    `m21 asked m1 to ping ${target} (#${asked.event}). Then m1 heard that ${failed} failed (#${heard.event}), and did not forward the ack of ${target}`,
    heard,
    adviceFor(failed, 'First make A8 pass. News of a third member ends none of your errands.'),
  );
}
