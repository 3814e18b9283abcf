import { labTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Swim } from '../../contract.ts';
import { MOST_UPDATES, identity, nodeOf, spreadRounds, type State } from '../../given.ts';
import { untilLeft } from './departure.ts';
import {
  beliefs,
  isReport,
  names,
  periods,
  probesOf,
  type Group,
  type GroupAct,
} from '../group.ts';
import {
  amongPuppets,
  carries,
  deliver,
  expectBelief,
  expectWait,
  inWords,
  news,
  sentSince,
  tell,
} from '../puppets.ts';
import { expectWholeRounds } from '../rounds.ts';
import { howOften } from '../how-often.ts';

type Return = 'restarted' | 'joined again';

export const joining = labTest<Swim>({
  id: 'D8',
  title: 'a new life asks for the group until it is welcomed, and a welcome tells everything',
  reading: { work: 'das-2002', section: '§3.2, Dissemination Component and Dynamic Membership' },
  guide:
    "After a restart or a 'join', output and spread your new name, and begin your periods. In each, send 'hello' to a peer drawn at random, until a 'welcome' comes. Believe its updates, and probe the members in it.",
  run: async (subject) => {
    for (const how of ['restarted', 'joined again'] as const) {
      // The wait of a suspicion grows between seven members and eight.
      for (const members of [7, 8]) await askUntilWelcomed(subject, how, members);
      await comeBack(await amongPuppets(subject, 1), how);
    }
    await welcomeAnother(subject);
    await countOnlyTheKnown(subject);
    await keepAllTurns(subject);
  },
});

async function comeBack(cluster: Group, how: Return): Promise<void> {
  if (how === 'restarted') {
    cluster.crash('m1');
    await cluster.runFor(100);
    cluster.restart('m1');
  } else {
    await untilLeft(cluster);
    cluster.request('m1', { kind: 'join' });
  }
  await cluster.runFor(100);
  const began = cluster.acts.findLast(({ kind }) => kind === 'started' || kind === 'requested');
  expectBelief(cluster, news('m1#2', 'alive'), `m1 ${how}`, began);
}

/** In so many periods, random draws among seven peers all hit one peer in less than one of a million runs. */
const UNWELCOME_PERIODS = 10;
/** One hello in each period is due. A few more do no harm, as long as their number does not grow with the group. */
const MOST_HELLOS = 4 * UNWELCOME_PERIODS;

const KEEP_THE_DEPARTED =
  'Record and output that a member left or failed, even if you never knew it. Otherwise a late update that it is alive would bring it back.';

const READ_THE_WHOLE_WELCOME =
  "m1 believes the first MOST_UPDATES updates of that 'welcome'. A 'welcome' may have more: read all of them.";

async function askUntilWelcomed(
  subject: Subject<Swim>,
  how: Return,
  members: number,
): Promise<void> {
  const cluster = await amongPuppets(subject, members + 1);
  await comeBack(cluster, how);
  const pinged = await tell(cluster, []);
  await cluster.runFor(periods(UNWELCOME_PERIODS));
  const hellos = sentSince(cluster, pinged, 'hello');
  const asked = new Set(hellos.map(({ to }) => to));
  cluster.expect(
    hellos.length >= UNWELCOME_PERIODS - 1 && asked.size > 1,
    `m1 ${how} and got a ping, but no welcome. In the next ${UNWELCOME_PERIODS} periods it sent 'hello' ${howOften(hellos.length)}, to ${[...asked].join(', ') || 'nobody'}: any of these may be lost, and any peer may be down`,
    hellos.at(-1) ?? pinged,
    adviceOnAsking(cluster, how, hellos.length),
  );
  cluster.expect(
    hellos.length <= MOST_HELLOS,
    `m1 ${how}, and sent 'hello' ${howOften(hellos.length)} in ${UNWELCOME_PERIODS} periods without a welcome`,
    hellos[MOST_HELLOS],
    "Send 'hello' to one peer in each period, drawn at random. If you ask all, each of them answers with a list of the whole group.",
  );
  cluster.expect(
    sentSince(cluster, pinged, 'ack').length > 0,
    `m1 ${how}, and did not ack a ping while it waited for a welcome`,
    pinged,
    "While you wait for a 'welcome', read and answer all messages as usual.",
  );
  const others = names(members).slice(1);
  const from = others.find((node) => asked.has(node)) ?? 'm2';
  const updates = [news(`m${members + 1}`, 'left'), ...others.map((node) => news(node, 'alive'))];
  const welcome = await deliver(cluster, { kind: 'welcome', from, updates });
  for (const node of others) expectNoOldProbe(cluster, node);
  for (const [index, update] of updates.entries()) {
    const general = index < MOST_UPDATES ? undefined : READ_THE_WHOLE_WELCOME;
    const advice = update.state === 'left' ? KEEP_THE_DEPARTED : general;
    expectBelief(cluster, update, `m1 ${how} and was welcomed`, welcome, advice);
  }
  await cluster.runFor(periods(2 * members));
  const [needless] = sentSince(cluster, welcome, 'hello');
  cluster.expect(
    needless === undefined,
    `m1 was welcomed (#${welcome.event}), and still sends 'hello'`,
    needless,
    "A 'welcome' ends the asking. Send no 'hello' after it, until you restart or join again.",
  );
  const probes = sentSince(cluster, welcome, 'ping');
  const missed = others.find((node) => probes.every(({ to }) => to !== node));
  cluster.expect(
    missed === undefined,
    `a welcome told m1 of ${missed}, and m1 did not probe it in the next ${2 * members} periods`,
    welcome,
  );
  await expectWait(cluster, {
    member: 'm3',
    since: await tell(cluster, [news('m3', 'suspect')]),
    least: spreadRounds(members),
    story: `m1 ${how}, and knows of ${members} members, itself included`,
    advice:
      'In every life, the n of spreadRounds(n) counts you and the members that you take for alive or suspect.',
  });
}

/** @param later how many hellos m1 has sent since the ping */
function adviceOnAsking(cluster: Group, how: Return, later: number): string {
  if (later >= UNWELCOME_PERIODS - 1)
    return "Draw the receiver of each 'hello' anew from this.peers. The members that you know will not do: after a restart you know none.";
  if (later > 0 || sentSince(cluster, { event: 0 }, 'hello').length > 0)
    return "Send 'hello' again in each period. Only a 'welcome' ends that: another message does not tell you of the whole group.";
  return `Ask for the group after ${how === 'restarted' ? 'a restart' : "a 'join', too, even if you still know members"}. In each period send 'hello' to a peer drawn at random, until a 'welcome' comes.`;
}

/** Fails the test if m1 doubts this puppet because of a ping from before its `join`. */
function expectNoOldProbe(cluster: Group, node: NodeId): void {
  if (beliefs(cluster).of('m1', node)?.state === 'alive') return;
  const join = cluster.acts.find((act) => act.kind === 'requested' && act.request.kind === 'join');
  const report = cluster
    .outputs('believes')
    .find((act) => isReport(act) && act.data.member === node);
  if (join === undefined || report === undefined || report.event < join.event) return;
  const ping = cluster
    .sent(
      ({ node: sender, event, message }) =>
        sender === 'm1' && event < report.event && message.kind === 'ping',
    )
    .at(-1);
  cluster.expect(
    ping?.to !== node || ping.event >= join.event,
    `m1 joined again (#${join.event}) and reported ${node}, which acks every ping. It had last pinged ${node} in its earlier life (#${ping?.event})`,
    report,
    "Forget the open probe when your departure ends, or on 'join'. A member that has left ignores the ack, so that probe says nothing of its target.",
  );
}

/** The welcome comes from a member that has restarted itself, and knows of few nodes. */
async function countOnlyTheKnown(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 8);
  await comeBack(cluster, 'restarted');
  await deliver(cluster, {
    kind: 'welcome',
    from: 'm2#2',
    updates: [news('m2#2', 'alive'), news('m3', 'alive')],
  });
  const since = await tell(cluster, [news('m3', 'suspect', 0, 'm2#2')], 'm2#2');
  const members = cluster.nodes.filter((node) => !beliefs(cluster).isOut('m1', node)).length;
  await expectWait(cluster, {
    member: 'm3',
    since,
    least: spreadRounds(members),
    story: `m1 restarted, and knows of ${members} members among 8 nodes, itself included`,
    advice: 'After a restart, a node that you have not heard of is no member, and is no part of n.',
  });
}

/**
 * m8 leaves and joins again and again, at different places of the round of m1. The joins are more than a round apart, so
 * the second turns that they allow cannot hide lost turns for long.
 */
async function keepAllTurns(subject: Subject<Swim>): Promise<void> {
  const size = 8;
  const cluster = await amongPuppets(subject, size);
  const joins: GroupAct[] = [];
  for (let life = 1; life <= 12; life++) {
    const next = identity('m8', life + 1);
    await tell(cluster, [news(identity('m8', life), 'left')]);
    await cluster.runFor(periods(size));
    joins.push(await tell(cluster, [news(next, 'alive')], next));
    await cluster.runFor(periods(size + (life % 3)));
  }
  expectWholeRounds(cluster, probesOf(cluster, 'm1'), {
    staying: names(size - 1).slice(1),
    joins,
    story: 'm8 left and joined again',
    advice:
      'Two mistakes do this. Removing a member from the list shifts the later ones, so your index skips one. Or you shuffle anew when a member joins or leaves, before the round is over. Put a newcomer at a random place of the list, or take it into the next round. Skip a member that left when its turn comes.',
  });
}

/** The advice for a welcome with so many updates that lacks a node in this state. */
function adviceOnListing(node: NodeId, state: State | undefined, updates = 0): string {
  const all = "A 'welcome' has an update for every member that you know of";
  // A welcome without the two members that departed may have this length, too.
  const limit =
    updates === MOST_UPDATES
      ? ` This one has exactly ${MOST_UPDATES} updates: MOST_UPDATES does not limit a 'welcome'.`
      : '';
  if (node === 'm1')
    return `${all}, yourself included. Your table of the others may lack you.${limit}`;
  if (state === 'confirmed' || state === 'left')
    return `${all}. The members that failed or left belong in it, too.${limit}`;
  return `${all}, also if you never had news of it or spread that news no more.${limit}`;
}

async function welcomeAnother(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 9);
  cluster.crash('m4');
  await tell(cluster, [
    news('m1', 'suspect'),
    news('m3', 'left'),
    news('m4', 'confirmed'),
    news('m5', 'alive', 1),
  ]);
  // By then m1 has stopped spreading these updates.
  await cluster.runFor(periods(spreadRounds(9) + 1));
  const hello = await deliver(cluster, {
    kind: 'hello',
    from: 'm9#2',
    updates: [news('m9#2', 'alive')],
  });
  const [welcome] = sentSince(cluster, hello, 'welcome');
  const advice =
    "Answer 'hello' with a 'welcome' that has an update for every member that you know of, yourself included.";
  cluster.expect(welcome?.to === 'm9', "m9 sent m1 'hello', and got no 'welcome'", hello, advice);
  for (const node of names(8)) {
    const held = beliefs(cluster).of('m1', node);
    const listed = welcome?.message.updates.find(({ member }) => nodeOf(member) === node);
    cluster.expect(
      held === undefined || carries(welcome, held),
      `m1 believes ${inWords(held)}, and its welcome ${listed === undefined ? `does not list ${node}` : `says ${inWords(listed)}`}`,
      welcome,
      listed === undefined
        ? adviceOnListing(node, held?.state, welcome?.message.updates.length)
        : "A 'welcome' lists each member with the state and the incarnation that you believe now. That holds for yourself, too: a refutation has raised your incarnation.",
    );
  }
}
