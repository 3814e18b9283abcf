import { labTest, type Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { FIRST_INCARNATION, beliefs } from '../group.ts';
import {
  amongPuppets,
  carries,
  deliver,
  inWords,
  news,
  nextSent,
  sentSince,
  tell,
} from '../puppets.ts';

export const newsOfTheAsker = labTest<Swim>({
  id: 'D19',
  title: 'a welcome tells the asker what is believed of it, and the asker answers that',
  reading: { work: 'das-2002', section: '§3.2, Dissemination Component and Dynamic Membership' },
  guide:
    "First make D8 and D10 pass. Read the updates of a 'welcome' like those of any other message, and do not skip the one about yourself. Refute a suspicion of your present name, and take the next name if it is confirmed.",
  run: async (subject) => {
    for (const state of ['suspect', 'confirmed'] as const) {
      await hearOfItself(subject, state);
      await tellTheAsker(subject, state);
    }
  },
});

async function hearOfItself(subject: Subject<Swim>, state: 'suspect' | 'confirmed'): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  cluster.crash('m1');
  await cluster.runFor(100);
  cluster.restart('m1');
  const { to: from, message } = await nextSent(cluster, 'hello');
  const update = news(message.from, state, 0, from);
  const updates = [news(from, 'alive'), update];
  const heard = await deliver(cluster, { kind: 'welcome', from, updates });
  const own = beliefs(cluster).of('m1', 'm1') ?? news('m1', 'alive');
  const isAnswered =
    state === 'suspect' ? own.incarnation > FIRST_INCARNATION : own.member !== message.from;
  cluster.expect(
    own.state === 'alive' && isAnswered,
    `m1 restarted, and the welcome of ${from} told it ${inWords(update)}. m1 has output no ${state === 'suspect' ? 'greater incarnation' : 'new name'} since`,
    heard,
  );
  // A new name spreads as the `from` of each message.
  if (state === 'confirmed') return;
  const [ack] = sentSince(cluster, await tell(cluster, [], from), 'ack');
  cluster.expect(
    sentSince(cluster, heard).some((act) => carries(act, own)),
    `m1 restarted, and refuted a suspicion that it found in its welcome (#${heard.event}). Its next ack to ${from} does not say ${inWords(own)}`,
    ack ?? heard,
    "Spread your refutation, also if the suspicion came in a 'welcome'. The group knows the rest of that 'welcome', but not your answer.",
  );
}

async function tellTheAsker(subject: Subject<Swim>, state: 'suspect' | 'confirmed'): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  const update = news('m3#2', state);
  const heard = await tell(cluster, [update]);
  const hello = await deliver(cluster, { kind: 'hello', from: 'm3#2', updates: [] });
  const [welcome] = sentSince(cluster, hello, 'welcome');
  // A member need not answer one that it takes for failed.
  cluster.expect(
    welcome !== undefined || state === 'confirmed',
    `m1 heard ${inWords(update)} (#${heard.event}). Then m3#2 sent 'hello', and m1 sent no 'welcome'`,
    hello,
    "First make D8 pass. A suspect is still a member, so answer its 'hello'. The 'welcome' tells it of the suspicion, and then it can refute it.",
  );
  cluster.expect(
    welcome === undefined || carries(welcome, update),
    `m1 heard ${inWords(update)} (#${heard.event}). Then m3#2 sent 'hello', and the welcome of m1 does not say so`,
    welcome,
    "A 'welcome' lists every member that you know of, the asker too. The asker does not know what the others believe of it, and has to answer that.",
  );
}
