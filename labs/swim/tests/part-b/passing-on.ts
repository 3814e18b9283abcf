import { labTest, type SentAct, type Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { MOST_UPDATES, spreadRounds, type Message, type Update } from '../../given.ts';
import { names, periods, type Group, type GroupAct } from '../group.ts';
import {
  amongPuppets,
  carries,
  deliver,
  expectBelief,
  losePings,
  news,
  nextSent,
  numberOf,
  sentSince,
  tell,
} from '../puppets.ts';
import { howOften } from '../how-often.ts';
import { countEachRequest } from './several-requests.ts';

const FAILURE = news('m6', 'confirmed');

export const passingOn = labTest<Swim>({
  id: 'B7',
  title: 'every kind of message brings and carries news, until it has been passed on often enough',
  reading: { work: 'das-2002', section: '§4.1, Infection-Style Dissemination Component' },
  guide:
    'Read the updates of every message before you look at its kind, and spread those that are new to you. Send every message through one method that adds the updates.',
  run: async (subject) => {
    for (const kind of ['ping', 'ping-req', 'ack'] as const) await hearAndTell(subject, kind);
    await tellOnAnErrand(subject);
    // The count is the same whether the failed member is part of n or not.
    for (const size of [7, 9]) {
      const cluster = await amongPuppets(subject, size);
      cluster.crash('m6');
      const heard = await tell(cluster, [FAILURE]);
      const times = spreadRounds(size);
      await cluster.runFor(periods(2 * times));
      const carriers = sentSince(cluster, heard).filter((act) => carries(act, FAILURE));
      const toOthers = carriers.filter(({ to }) => to !== 'm6');
      cluster.expect(
        carriers.length >= times && toOthers.length <= times,
        `m1 heard that m6 failed, and passed that on ${howOften(toOthers.length)}: with ${size - 1} members left it should be ${times} times`,
        toOthers.at(-1) ?? heard,
        'The count of an update begins at 0 and grows by 1 with each message that carries it. Forget the update when the count reaches spreadRounds(n). You are one of the n. It counts the whole group, not only the members that still have a turn in this round.',
      );
    }
    await countEachRequest(subject);
    await tellMoreThanFits(subject, 24, 8);
    await tellMoreThanFits(subject, 104, 40);
  },
});

async function hearAndTell(
  subject: Subject<Swim>,
  kind: 'ping' | 'ping-req' | 'ack',
): Promise<void> {
  const cluster = await amongPuppets(subject, 12);
  losePings(cluster);
  const probe = await nextSent(cluster, 'ping');
  const [failed = '', other = ''] = ['m3', 'm4', 'm5'].filter((node) => node !== probe.to);
  const failure = news(failed, 'confirmed');
  const said = { from: probe.to, number: numberOf(probe), updates: [failure] };
  const messages: Record<typeof kind, Message> = {
    ping: { kind: 'ping', ...said },
    'ping-req': { kind: 'ping-req', ...said, target: other },
    ack: { kind: 'ack', ...said, member: probe.to },
  };
  const heard = await deliver(cluster, messages[kind]);
  expectBelief(
    cluster,
    failure,
    `the ${kind} of ${probe.to} told m1 that ${failed} failed`,
    heard,
    adviceOnDisbelief(
      kind,
      sentSince(cluster, heard).some((act) => carries(act, failure)),
    ),
  );
  await tell(cluster, [], other);
  await cluster.runFor(periods(1));
  const bare = sentSince(cluster, heard).find(
    (act) =>
      act.event > heard.event && act.to !== probe.to && act.to !== failed && !carries(act, failure),
  );
  if (bare === undefined) return;
  // Later messages show whether m1 still has the update.
  await tell(cluster, [], other);
  await cluster.runFor(periods(1));
  cluster.expect(
    false,
    `m1 had just heard that ${failed} failed (#${heard.event}), and its ${bare.message.kind} to ${bare.to} does not say so`,
    bare,
    adviceOnSilence(cluster, failure, heard, bare),
  );
}

/** The scene with a ping comes first. So for another kind of message, m1 is known to believe the update in a ping. */
function adviceOnDisbelief(kind: Message['kind'], isPassedOn: boolean): string {
  if (isPassedOn)
    return "m1 passes the update on, and has not output it. Call output('believes', …) for what you hear, too.";
  return kind === 'ping'
    ? "Read the updates of each message, and call output('believes', …) for each that is new to you. That a member failed is new even if its incarnation is the one that you know."
    : `m1 believes the same update if it comes in a ping. Read the updates of every message before you look at its kind.`;
}

function adviceOnSilence(
  cluster: Group,
  failure: Update,
  heard: GroupAct,
  bare: SentAct<Swim>,
): string {
  const carriers = sentSince(cluster, heard).filter(
    (act) => act.to !== failure.member && carries(act, failure),
  );
  const last = carriers.at(-1);
  if (last === undefined)
    return 'm1 passed the update on in no message. Spread the updates that you hear like your own, and put them into the messages that you send.';
  return last.event > bare.event
    ? `m1 still had the update: its ${last.message.kind} at #${last.event} carries it. Send every message, each ${bare.message.kind} too, through one method that adds the updates.`
    : `m1 passed the update on for the last time at #${last.event}. Send no extra messages for an update. Keep it, and add it to the messages that you send anyway, until spreadRounds(n) of them have carried it.`;
}

/** The ping for another member and the forwarded ack are messages like any other. */
async function tellOnAnErrand(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 7);
  const heard = await tell(cluster, [FAILURE]);
  const asked = await deliver(cluster, {
    kind: 'ping-req',
    from: 'm3',
    number: 70,
    target: 'm4',
    updates: [],
  });
  await cluster.runFor(50);
  const bare = sentSince(cluster, asked).find((act) => !carries(act, FAILURE));
  cluster.expect(
    bare === undefined,
    `m1 had just heard that m6 failed (#${heard.event}) when m3 asked it to ping m4, and its ${bare?.message.kind} to ${bare?.to} does not say so`,
    bare,
    'A ping for another member and a forwarded ack carry your own updates, too. Send them through the same method as all other messages.',
  );
}

/** The updates take turns. The count is the same whether the failed members are part of n or not. */
async function tellMoreThanFits(
  subject: Subject<Swim>,
  size: number,
  failed: number,
): Promise<void> {
  const times = spreadRounds(size);
  const cluster = await amongPuppets(subject, size);
  const failures = names(size)
    .slice(-failed)
    .map((node) => news(node, 'confirmed'));
  const heard = await tellFailures(cluster, failures.slice(0, MOST_UPDATES));
  for (let told = MOST_UPDATES; told < failed; told += MOST_UPDATES) {
    await tellFailures(cluster, failures.slice(told, told + MOST_UPDATES));
  }
  const pings = Math.ceil(failed / MOST_UPDATES) * times;
  for (let ping = 0; ping < pings; ping++) await tell(cluster, [], 'm3');
  const sent = sentSince(cluster, heard);
  const counts = failures.map(
    (failure) => sent.filter((act) => act.to !== failure.member && carries(act, failure)).length,
  );
  for (const failure of failures) {
    const carriers = sent.filter((act) => carries(act, failure));
    cluster.expect(
      carriers.length >= times,
      `m1 had ${failures.length} updates, more than fit into a message. Only ${carriers.length} of its next ${sent.length} messages said that ${failure.member} failed: it should be ${times}`,
      carriers.at(-1) ?? heard,
      adviceOnCounts(counts, size - failed),
    );
  }
}

/** If all updates have the same wrong count, then the lack of room is not the cause. */
function adviceOnCounts(counts: readonly number[], members: number): string {
  const areAll = (times: number): boolean => counts.every((count) => count === times);
  if (areAll(spreadRounds(members) - 1)) {
    return 'Each update was passed on once too few. Its count begins at 0, and grows by 1 with each message that carries it. Forget the update only when the count has reached spreadRounds(n).';
  }
  if (areAll(spreadRounds(members - 1))) {
    return `Each update was passed on as often as in a group of ${members - 1}, and ${members} members are left. You are one of the n in spreadRounds(n).`;
  }
  return `Forget an update only when spreadRounds(n) = 3⌈log₂(n + 1)⌉ messages have carried it. You are one of the n: here ${members} members are left. An update that finds no room in a message stays, keeps its count, and waits, however many others wait.`;
}

/** An update that m1 never believed is no fault of its counts. */
async function tellFailures(cluster: Group, failures: readonly Update[]): Promise<GroupAct> {
  const heard = await tell(cluster, failures);
  for (const failure of failures) {
    expectBelief(
      cluster,
      failure,
      `one ping told m1 that ${failures.map(({ member }) => member).join(', ')} failed`,
      heard,
      'Believe and output every update of a message that is new to you. Compare whole names: m17 begins with m1, and is another member.',
    );
  }
  return heard;
}
