import { labTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Swim } from '../../contract.ts';
import { keepTheErrand, keepTheProbe, skipAllDeparted } from '../bystanders.ts';
import { periods, probesOf } from '../group.ts';
import { news, tell } from '../puppets.ts';
import { expectWholeRounds } from '../rounds.ts';
import { amongSimilarNames, PUPPETS, WHOLE_NAMES } from '../similar-names.ts';

const SKIP =
  'Probe one member in every period. Members that failed during your round have no turn any more. Several may follow each other, so skip them in a loop. At the end of the list, shuffle a new round.';
const KEEP_THE_PROBE =
  'News of another member neither ends your probe nor stops its timer. Compare the member in the update with your target first.';
const KEEP_THE_ERRAND = 'First make A8 pass. News of a third member ends none of your errands.';

export const oneFailure = labTest<Swim>({
  id: 'B9',
  title: 'news of a failure leaves the turns, the probe and the errands of other members alone',
  reading: { work: 'das-2002', section: '§4.1, Infection-Style Dissemination Component' },
  guide:
    'When you hear that a member failed, probe it no more. Your open probe, your errands and the turns of all other members stay as they are.',
  run: async (subject) => {
    await skipAllDeparted(subject, 'confirmed', SKIP);
    // No other name begins with m4. So if only m2 fails a scene, the cause is its name.
    for (const failed of ['m4', 'm2', 'm20']) {
      await keepTheTurns(subject, failed);
      const failure = news(failed, 'confirmed');
      await keepTheProbe(subject, failure, adviceFor(failed, KEEP_THE_PROBE));
      await keepTheErrand(subject, failure, adviceFor(failed, KEEP_THE_ERRAND));
    }
  },
});

function adviceFor(failed: NodeId, general: string): string {
  return failed === 'm4' ? general : `The same scene has passed with news of m4. ${WHOLE_NAMES}`;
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
