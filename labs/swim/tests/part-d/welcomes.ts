import { labTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Swim } from '../../contract.ts';
import { identity, spreadRounds, type Update } from '../../given.ts';
import { untilLeft } from './departure.ts';
import { welcomeToALargeGroup } from './large-welcome.ts';
import { keepTurnsAmidWelcomes } from './late-welcomes.ts';
import { periods, type Group, type GroupAct } from '../group.ts';
import {
  amongPuppets,
  carries,
  deliver,
  expectBelief,
  expectWait,
  inWords,
  news,
  nextSent,
  sentSince,
  tell,
} from '../puppets.ts';

export const welcomes = labTest<Swim>({
  id: 'D12',
  title: 'each new life asks for the group, and every welcome is news, its suspicions too',
  reading: { work: 'das-2002', section: '§3.2, Dissemination Component and Dynamic Membership' },
  guide:
    "Send 'hello' in each new life until a 'welcome' comes. Treat the updates of every 'welcome' like those of any other message.",
  run: async (subject) => {
    await joinTwice(subject);
    await hearASecondWelcome(subject);
    await hearAnOutdatedWelcome(subject);
    await tellASuspicion(subject);
    await hearOfASuspectedStranger(subject);
    await suspectTheNextLife(subject);
    for (const sender of ['m2', 'm3']) {
      await suspectBeforeAWelcome(subject, sender, []);
      await suspectBeforeAWelcome(subject, sender, ['m2']);
    }
    await keepTurnsAmidWelcomes(subject);
    await welcomeToALargeGroup(subject);
  },
});

function welcomeFrom(cluster: Group, from: NodeId, updates: readonly Update[]): Promise<GroupAct> {
  return deliver(cluster, { kind: 'welcome', from, updates: [news(from, 'alive'), ...updates] });
}

async function restart(cluster: Group): Promise<void> {
  cluster.crash('m1');
  await cluster.runFor(100);
  cluster.restart('m1');
}

/** Runs until m1 has sent a 'hello' to two peers, and returns them. */
async function askTwo(cluster: Group): Promise<ReadonlySet<NodeId>> {
  const asked = new Set<NodeId>();
  for (let tries = 0; asked.size < 2 && tries < 20; tries++) {
    asked.add((await nextSent(cluster, 'hello')).to);
  }
  return asked;
}

async function joinTwice(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 2);
  for (const life of [2, 3]) {
    await untilLeft(cluster);
    const next = { event: cluster.eventCount + 1 };
    const join = cluster.request('m1', { kind: 'join' });
    await cluster.runFor(periods(2));
    cluster.expect(
      sentSince(cluster, next, 'hello').length > 0,
      `m1 joined again as ${identity('m1', life)}, and sent no 'hello' in two periods`,
      join,
      "A 'welcome' counts for one life. On each 'join', forget that you have had one.",
    );
    await welcomeFrom(cluster, 'm2', []);
  }
}

/** m1 asks two peers before the first answer arrives. The second peer knows more than the first. */
async function hearASecondWelcome(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 8);
  await restart(cluster);
  const asked = await askTwo(cluster);
  const [first = 'm2', second = first] = asked;
  const other = ['m6', 'm7'].find((node) => !asked.has(node)) ?? 'm8';
  const update = news(other, 'alive', 1);
  await welcomeFrom(cluster, first, []);
  expectBelief(
    cluster,
    update,
    `m1 got a 'welcome' from ${first}, and then one from ${second} that tells of ${other}`,
    await welcomeFrom(cluster, second, [update]),
    "Read the updates of a second 'welcome', too. The sender of the first may know only a part of the group.",
  );
}

/** A ping with newer news overtakes the welcome. */
async function hearAnOutdatedWelcome(subject: Subject<Swim>): Promise<void> {
  for (const state of ['alive', 'suspect', 'confirmed', 'left'] as const) {
    const cluster = await amongPuppets(subject, 3);
    await restart(cluster);
    const { to } = await nextSent(cluster, 'hello');
    const member = to === 'm2' ? 'm3' : 'm2';
    const [older, newer] = [news(member, 'alive'), news(member, state, 1)];
    const heard = await tell(cluster, [newer], to);
    const story = `m1 restarted, and a ping told it ${inWords(newer)} (#${heard.event})`;
    expectBelief(
      cluster,
      newer,
      story,
      heard,
      "Read the updates of every message, also while you wait for a 'welcome'. A suspicion is news also if you did not know its member.",
    );
    expectBelief(
      cluster,
      newer,
      `${story}. Then a 'welcome' said ${inWords(older)}`,
      await welcomeFrom(cluster, to, [older]),
      "A 'welcome' may be older than what you know. Take each of its updates only if it overrides.",
    );
  }
}

async function tellASuspicion(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 4);
  const suspicion = news('m3', 'suspect', 1);
  await tell(cluster, [suspicion]);
  const hello = await deliver(cluster, { kind: 'hello', from: 'm4#2', updates: [] });
  const [answer] = sentSince(cluster, hello, 'welcome');
  cluster.expect(
    carries(answer, suspicion),
    `m1 believes ${inWords(suspicion)} and got a 'hello', and no 'welcome' of m1 says so`,
    answer ?? hello,
    "A 'welcome' tells all that you know. A suspect is in it, as a suspect and with the incarnation that is suspected.",
  );
}

/** The wait is the same for two members and three, so the order of the updates does not matter. */
async function hearOfASuspectedStranger(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  await restart(cluster);
  const { to } = await nextSent(cluster, 'hello');
  const member = to === 'm2' ? 'm3' : 'm2';
  await expectWait(cluster, {
    member,
    since: await welcomeFrom(cluster, to, [news(member, 'suspect', 0, to)]),
    least: spreadRounds(3),
    story: `m1 restarted, and the first that it heard of ${member} was a suspicion`,
    advice:
      'Start the timer of a suspicion also if you did not know the member before. The confirmation by others may never reach you.',
  });
}

async function suspectTheNextLife(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  const first = await tell(cluster, [news('m3', 'suspect')]);
  await cluster.runFor(periods(3));
  await expectWait(cluster, {
    member: 'm3#2',
    since: await tell(cluster, [news('m3#2', 'suspect')]),
    least: spreadRounds(3),
    story: `m1 suspected m3 (#${first.event}), and then heard that its next life is suspected`,
    advice:
      'The next life is another member. Its suspicion is a new one: set the timer anew, and let none of the earlier life run on. When it fires, confirm the whole name of the suspect: that of its node is only its first life.',
  });
}

/** A welcome that is older than a suspicion comes late or twice. It may come from the suspect, too. */
async function suspectBeforeAWelcome(
  subject: Subject<Swim>,
  sender: NodeId,
  earlier: readonly NodeId[],
): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  await restart(cluster);
  await askTwo(cluster);
  const welcome = (from: NodeId): Promise<GroupAct> =>
    welcomeFrom(cluster, from, [news(from === 'm2' ? 'm3' : 'm2', 'alive')]);
  for (const from of earlier) await welcome(from);
  const suspicion = news('m3', 'suspect');
  const since = await tell(cluster, [suspicion]);
  await cluster.runFor(periods(2));
  const late = await welcome(sender);
  const story = `m1 restarted, and heard that m3 is suspected. Then it got its ${earlier.length === 0 ? 'first' : 'second'} 'welcome', in which ${sender} said ${inWords(news('m3', 'alive'))}`;
  const advice =
    "A 'welcome' may come late or twice. Take each of its updates only if it overrides: 'alive' with the same incarnation refutes nothing. So the suspicion stays, and its timer is neither stopped nor set anew.";
  expectBelief(cluster, suspicion, story, late, advice);
  const wait = spreadRounds(3);
  await cluster.runFor(since.atMs + periods(wait + 0.5) - cluster.nowMs);
  const over = `${story}. The ${wait} periods of the suspicion (#${since.event}) are over`;
  expectBelief(cluster, news('m3', 'confirmed'), over, late, advice);
}
