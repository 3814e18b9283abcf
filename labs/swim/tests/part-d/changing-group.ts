import { labTest, type Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import type { MemberId } from '../../given.ts';
import { periods, type Group, type GroupAct } from '../group.ts';
import {
  amongPuppets,
  carries,
  deliver,
  losePings,
  news,
  nextSent,
  numberOf,
  sentSince,
  tell,
} from '../puppets.ts';
import { answerALowerNumber } from '../part-a/lower-numbers.ts';
import { expectAProbeInEachPeriod } from '../turns.ts';
import { countEachNodeOnce } from './group-size.ts';
import { forwardAnEarlierLife, pingAFailedTarget } from './other-lives.ts';
import { welcomeAgain } from './second-hello.ts';
import { hearOfThirdMembers } from './third-members.ts';

export const changingGroup = labTest<Swim>({
  id: 'D14',
  title: 'probes, proxies, welcomes and waits stay right while members come and go',
  reading: { work: 'das-2002', section: '§3.2, Dissemination Component and Dynamic Membership' },
  guide:
    'The rules of part A hold in a group that changes. Probe one member in each period, ask only members to ping for you, and ping for each member that asks.',
  run: async (subject) => {
    await forwardTheNextLife(subject);
    await pingAStranger(subject);
    await askOnlyMembers(subject);
    await askAboutALaterLife(subject);
    await probeInEachPeriod(subject);
    await welcomeWhileLeaving(subject);
    await answerWhileAsking(subject);
    await welcomeAgain(subject);
    await answerALowerNumber(subject, 'ping', 'm2#2');
    await answerALowerNumber(subject, 'ping-req', 'm2#2');
    await countEachNodeOnce(subject);
    await pingAFailedTarget(subject);
    await forwardAnEarlierLife(subject);
    await hearOfThirdMembers(subject);
  },
});

const NUMBER = 70;

/** m2 asks m1 to ping m3, and m3 answers. Returns the request, and the ack that m1 forwards. */
async function askForM3(
  cluster: Group,
): Promise<{ asked: GroupAct; ack: GroupAct | undefined; member: MemberId | undefined }> {
  const request = { from: 'm2', number: NUMBER, target: 'm3', updates: [] };
  const asked = await deliver(cluster, { kind: 'ping-req', ...request });
  await cluster.runFor(100);
  const ack = sentSince(cluster, asked, 'ack').find(
    (act) => act.to === 'm2' && numberOf(act) === NUMBER,
  );
  return { asked, ack, member: ack?.message.kind === 'ack' ? ack.message.member : undefined };
}

async function forwardTheNextLife(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  await tell(cluster, [news('m3#2', 'alive')], 'm3#2');
  const { asked, ack, member } = await askForM3(cluster);
  cluster.expect(
    member === 'm3#2',
    `m2 asked m1 to ping m3 (#${asked.event}), which lives as m3#2. m1 forwarded ${member === undefined ? 'no ack' : `an ack of ${member}`}`,
    ack ?? asked,
    ack === undefined
      ? 'Ping the target of a ping-req, and forward its ack (test A3).'
      : 'Forward the `member` of the ack that you got. The asker compares it with the name that it probed, and the name of the node is only that of its first life.',
  );
}

/** The welcome comes from a member that has not heard of m3. */
async function pingAStranger(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  cluster.crash('m1');
  await cluster.runFor(100);
  cluster.restart('m1');
  await cluster.runFor(100);
  await deliver(cluster, { kind: 'welcome', from: 'm2', updates: [news('m2', 'alive')] });
  const { asked, ack } = await askForM3(cluster);
  const [answer] = cluster.delivered(
    ({ from, event, message }) => from === 'm3' && event > asked.event && message.kind === 'ack',
  );
  cluster.expect(
    ack !== undefined || answer === undefined,
    `m1 restarted, and pinged m3 for m2 (#${asked.event}). m3 acked (#${answer?.event}), and m1 forwarded no ack`,
    answer,
    'Look each ack up among your errands, whatever else you know. After a restart you may have no probe of your own yet, and no record of the sender.',
  );
  cluster.expect(
    ack !== undefined,
    `m1 restarted and has not heard of m3. m2 asked it to ping m3 (#${asked.event}), which is up, and m1 forwarded no ack`,
    asked,
    'Ping the target of a ping-req, also if you do not know it. The asker may know more than you, and you may be its only way to the target.',
  );
}

async function askAboutALaterLife(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  for (const life of ['m2#2', 'm3#2']) await tell(cluster, [news(life, 'alive')], life);
  losePings(cluster);
  const asked = await nextSent(cluster, 'ping-req');
  const target = asked.message.kind === 'ping-req' ? asked.message.target : '';
  cluster.expect(
    cluster.nodes.includes(target),
    `m1 sent ${asked.to} a ping-req with "${target}" as \`target\`, and there is no such node`,
    asked,
    'The proxy sends its ping to the `target`, and messages go to nodes. Put nodeOf(member) there.',
  );
  const wrong = sentSince(cluster, asked).find(
    ({ to, message }) => message.kind === 'ping-req' && message.target === to,
  );
  cluster.expect(
    wrong === undefined,
    `m1 got no ack of ${wrong?.to}#2, and asked ${wrong?.to} to ping itself`,
    wrong,
    'The target is no proxy. Compare nodes with nodes: nodeOf(member) is the node of any life.',
  );
}

async function askOnlyMembers(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 6);
  const gone = ['m4', 'm5', 'm6'];
  const heard = await tell(
    cluster,
    gone.map((node) => news(node, 'left')),
  );
  losePings(cluster);
  await nextSent(cluster, 'ping-req');
  const wrong = sentSince(cluster, heard, 'ping-req').find(({ to }) => gone.includes(to));
  cluster.expect(
    wrong === undefined,
    `m1 heard that ${wrong?.to} has left (#${heard.event}), and still sent it a ping-req`,
    wrong,
    'Draw the PROXIES from the members that you take for alive or suspect. A member that has left is deaf.',
  );
}

/** Less than one of a million runs has no contact to a failed member for so long. */
const LONG = 70;

async function probeInEachPeriod(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  cluster.crash('m3');
  const heard = await tell(cluster, [news('m3', 'confirmed')]);
  await cluster.runFor(periods(LONG));
  expectAProbeInEachPeriod(cluster, ['m2'], {
    heard,
    story: 'm1 heard that m3 failed',
    advice:
      'Probe one member in every period. If the next one in your round has failed meanwhile, skip it and take the one after it. A ping to a failed member comes in addition to that probe.',
  });
}

/** A member that leaves need not answer a hello. */
async function welcomeWhileLeaving(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  const leave = cluster.request('m1', { kind: 'leave' });
  await cluster.runFor(10);
  const hello = await deliver(cluster, { kind: 'hello', from: 'm3#2', updates: [] });
  const [answer] = sentSince(cluster, hello, 'welcome');
  cluster.expect(
    answer === undefined || carries(answer, news('m1', 'left')),
    `m1 is leaving (${leave.id}), and its 'welcome' to m3#2 does not say that m1 has left`,
    answer,
    "List yourself in a 'welcome' with your present state: 'left' during a departure. Otherwise the newcomer may never hear of it, and takes you for failed.",
  );
}

/** The hello comes first, when m1 knows of no other member. */
async function answerWhileAsking(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  cluster.crash('m1');
  await cluster.runFor(100);
  cluster.restart('m1');
  await nextSent(cluster, 'hello');
  const story = "m1 restarted and has had no 'welcome' yet";
  const asked = await deliver(cluster, { kind: 'hello', from: 'm3#2', updates: [] });
  cluster.expect(
    sentSince(cluster, asked, 'welcome').length > 0,
    `${story}. It did not answer the 'hello' of m3#2`,
    asked,
    "Answer a 'hello' with what you know, also while you ask for the group yourself and know no other member. Otherwise nodes that all restart at once wait for each other for ever.",
  );
  const pinged = await tell(cluster, []);
  cluster.expect(
    sentSince(cluster, pinged, 'ack').length > 0,
    `${story}. It did not answer a ping of m2`,
    pinged,
    "Answer pings from the start of each life. A member that got your 'hello' probes you, even if its 'welcome' was lost.",
  );
}
