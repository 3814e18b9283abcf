import { labTest, type Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { amongPuppets, carries, expectBelief, news, sentSince, tell } from '../puppets.ts';
import { spreadANewName } from './spread-name.ts';

export const senders = labTest<Swim>({
  id: 'D20',
  title: 'the sender of a message hides none of its news, be it a new life or an earlier one',
  reading: { work: 'das-2002', section: '§3.2, Dissemination Component and Dynamic Membership' },
  guide:
    'First make D16 pass. Believe, output and pass on the new updates of every message, whatever its `from` is.',
  run: async (subject) => {
    await passOnASender(subject);
    await hearAnEarlierLife(subject);
    await spreadANewName(subject);
  },
});

/** The ping says it in an update, too: a member that spreads its own names need not pass on a bare `from`. */
async function passOnASender(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 4);
  const arrival = news('m3#2', 'alive');
  const met = await tell(cluster, [arrival], 'm3#2');
  const [ack] = sentSince(cluster, await tell(cluster, [], 'm4'), 'ack');
  cluster.expect(
    carries(ack, arrival),
    `a ping of m3#2 told m1 that m3#2 is alive (#${met.event}). That was new to m1, and its next ack to m4 does not say so`,
    ack ?? met,
    'Pass on a life that you learn from a `from`, or read the updates first. If you only record the sender, its own update overrides nothing any more, and never spreads.',
  );
}

async function hearAnEarlierLife(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 4);
  await tell(cluster, [news('m3#2', 'alive')]);
  const failure = news('m4', 'confirmed');
  expectBelief(
    cluster,
    failure,
    'm1 knew of m3#2 when a late ping of m3 told it that m4 failed',
    await tell(cluster, [failure], 'm3'),
    'Read the updates of every message, also if an earlier life sent it. Its news of that life overrides nothing, but its news of other members may be new to you.',
  );
}
