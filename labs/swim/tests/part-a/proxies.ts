import { labTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Swim } from '../../contract.ts';
import { ACK_WITHIN_MS } from '../../given.ts';
import { group, isReport, periodAt, periods, type Group, type GroupAct } from '../group.ts';
import { amongPuppets, deliver, losePings, nextSent, numberOf, sentSince } from '../puppets.ts';
import { withOtherAck } from './lost-errand.ts';
import { forgetUnderLoad } from './old-errands.ts';
import { countInOneRow, failAnErrand } from './own-probes.ts';

export const proxies = labTest<Swim>({
  id: 'A9',
  title:
    'a member asks different proxies and still hears its target, and a proxy keeps errands apart',
  reading: { work: 'das-2002', section: '§3.1, SWIM Failure Detector' },
  guide:
    'Keep each errand under the number of your own ping, with a time of its own. Only an ack with that number ends it early.',
  run: async (subject) => {
    await askDifferentProxies(subject);
    for (const hasErrand of [false, true]) await askTheOnlyProxy(subject, hasErrand);
    await askASimilarName(subject);
    await hearASlowTarget(subject);
    await hearALateRequest(subject);
    await askAfterALostErrand(subject);
    await outliveAnOlderErrand(subject);
    await hearALateAck(subject);
    for (const pinged of ['as its own probe', 'for m3'] as const) await pingAnew(subject, pinged);
    await outliveTheOwnProbe(subject);
    await forgetUnderLoad(subject);
    await countInOneRow(subject);
    await failAnErrand(subject);
  },
});

async function askDifferentProxies(subject: Subject<Swim>): Promise<void> {
  const cluster = group(subject, 5);
  cluster.cutOneWay('m1', 'm2');
  await cluster.runFor(periods(16));
  const asked = new Set<string>();
  for (const act of cluster.sent(({ message }) => message.kind === 'ping-req')) {
    const sentence = `${act.node} asked ${act.to} twice for help in period ${periodAt(act.atMs)}`;
    cluster.expect(
      !asked.has(sentence),
      `${sentence}: both requests take the same way`,
      act,
      'Draw different proxies: shuffle the candidates, and take the first PROXIES of them.',
    );
    asked.add(sentence);
  }
}

function ask(cluster: Group, from: NodeId, number: number, target: NodeId): Promise<GroupAct> {
  return deliver(cluster, { kind: 'ping-req', from, number, target, updates: [] });
}

/** A member may look at its clock in steps, and so ask a little late. */
const ROUNDING_MS = 50;

/** The ack of m1's own probe is lost. With `hasErrand`, m1 pings a third member for the target meanwhile, and gets that ack. */
async function askTheOnlyProxy(subject: Subject<Swim>, hasErrand: boolean): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  const probe = await nextSent(cluster, 'ping');
  const third = probe.to === 'm2' ? 'm3' : 'm2';
  cluster.cutOneWay('m1', probe.to);
  const asked = hasErrand ? await ask(cluster, probe.to, 70, third) : undefined;
  await cluster.runFor(periods(0.9));
  const [ack] = cluster.delivered(
    ({ from, event, message }) => from === third && event > probe.event && message.kind === 'ack',
  );
  const lost = `m1 probed ${probe.to} (#${probe.event}), got no ack of it, and did not ask ${third} to ping it`;
  const [request] = sentSince(cluster, probe, 'ping-req');
  cluster.expect(
    request !== undefined,
    asked === undefined ? lost : `${lost}. Meanwhile it ran an errand (#${asked.event})`,
    ack ?? asked ?? probe,
    asked === undefined
      ? 'If the group has fewer than PROXIES other members, ask all of them.'
      : 'An errand and its ack change nothing of your own probe: they neither answer it nor stop its timer.',
  );
  const waitedMs = Math.round((request?.atMs ?? probe.atMs) - probe.atMs);
  cluster.expect(
    waitedMs <= ACK_WITHIN_MS + ROUNDING_MS,
    `m1 probed ${probe.to} (#${probe.event}), and asked ${third} to ping it only after ${waitedMs} ms instead of ${ACK_WITHIN_MS}`,
    request,
    'Set the timer for the ack to ACK_WITHIN_MS, with the ping. The way through a proxy takes four messages, and needs the rest of the period.',
  );
}

/** The name of one of the two other members begins with that of the other. Each is the only proxy for the other. */
async function askASimilarName(subject: Subject<Swim>): Promise<void> {
  for (const [target, proxy] of [
    ['m2', 'm20'],
    ['m20', 'm2'],
  ] as const) {
    const nodes = { m1: 'member', m2: 'puppet', m20: 'puppet' };
    const cluster = subject.cluster({ nodes, network: { delayMs: 5 } });
    cluster.cutOneWay('m1', target);
    await cluster.runFor(periods(4));
    const [probe] = cluster.sent(({ to, message }) => to === target && message.kind === 'ping');
    cluster.expect(
      probe === undefined || sentSince(cluster, probe, 'ping-req').some(({ to }) => to === proxy),
      `m1 probed ${target} (#${probe?.event}), got no ack of it, and did not ask ${proxy} to ping it`,
      probe,
      "The same scene has passed with m2 and m3. Compare whole names when you leave the target out of the proxies: 'm20' begins with 'm2'.",
    );
  }
}

/** The ack comes after the ping-reqs and within the period. The proxy forwards nothing. */
async function hearASlowTarget(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  for (const from of ['m2', 'm3']) {
    cluster.inject({ kind: 'link', atMs: cluster.nowMs, from, to: 'm1', delayMs: periods(0.8) });
  }
  const probe = await nextSent(cluster, 'ping');
  await cluster.runFor(periods(1.5));
  const [ack] = cluster.delivered(({ from, event }) => from === probe.to && event > probe.event);
  const report = cluster
    .outputs('believes')
    .find((act) => isReport(act) && act.data.member === probe.to);
  cluster.expect(
    report === undefined,
    `m1 probed ${probe.to} (#${probe.event}). The ack came after more than ${ACK_WITHIN_MS} ms, but within the period (#${ack?.event}), and m1 reported ${probe.to}`,
    report,
    'The ack of your own ping counts until the period ends, also after you have asked proxies. Judge the probe only then.',
  );
}

function forwardedAck(cluster: Group, asked: GroupAct, number: number): GroupAct | undefined {
  return sentSince(cluster, asked, 'ack').find(
    (ack) => ack.to === 'm2' && numberOf(ack) === number,
  );
}

const ANSWER_MS = 200;

/** Runs to the moment of a period at which a member asks its proxies. From then on m4 answers slowly. */
async function untilAsking(cluster: Group, period: number): Promise<void> {
  await cluster.runFor(periods(period - 1) + ACK_WITHIN_MS - cluster.nowMs);
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: 'm4', to: 'm1', delayMs: ANSWER_MS });
}

async function expectForwarded(
  cluster: Group,
  asked: GroupAct,
  story: string,
  advice: string,
): Promise<void> {
  await cluster.runFor(ANSWER_MS + 50);
  const lost = withOtherAck(cluster, asked, 'm4', {
    sentence: `m2 asked m1 under number 71 to ping m4 (#${asked.event}). ${story}. m4 needs ${ANSWER_MS} ms to answer, and m1 forwarded no ack with that number`,
    at: cluster.delivered(({ from, event }) => from === 'm4' && event > asked.event)[0] ?? asked,
    advice,
  });
  cluster.expect(
    forwardedAck(cluster, asked, 71) !== undefined,
    lost.sentence,
    lost.at,
    lost.advice,
  );
}

async function hearALateRequest(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 5);
  await untilAsking(cluster, 2);
  const asked = await ask(cluster, 'm2', 71, 'm4');
  await ask(cluster, 'm2', 70, 'm5');
  await expectForwarded(
    cluster,
    asked,
    'Then a late request of m2 from the period before arrived',
    'One member may have two errands with you, because a late request may follow a new one. Keep errands under the number of your own ping, not under the asker.',
  );
}

/** The first request took long on its way, so its errand is still open when the next one comes. */
async function askAfterALostErrand(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 5);
  cluster.crash('m5');
  await untilAsking(cluster, 2);
  const older = await ask(cluster, 'm2', 70, 'm5');
  await expectForwarded(
    cluster,
    await ask(cluster, 'm2', 71, 'm4'),
    `A late request of m2 from the period before had just arrived (#${older.event}), and its target is down`,
    'Ping for each ping-req, also if an errand of the same asker is open. That errand may never get its ack, and the asker has begun its next probe.',
  );
}

async function outliveAnOlderErrand(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 5);
  await cluster.runFor(periods(1) + ACK_WITHIN_MS + ANSWER_MS / 2 - cluster.nowMs);
  cluster.crash('m5');
  const older = await ask(cluster, 'm3', 70, 'm5');
  await untilAsking(cluster, 3);
  await expectForwarded(
    cluster,
    await ask(cluster, 'm2', 71, 'm4'),
    `Then the time of an older errand (#${older.event}) ran out`,
    'Keep each errand for a whole period from its own ping-req. When one is over, forget only that one.',
  );
}

/** The ack of m1's own probe is slow, and comes while an errand is open. */
async function outliveTheOwnProbe(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 5);
  for (let turn = 0; turn < 8; turn++) {
    const { to, atMs, event } = await nextSent(cluster, 'ping');
    // The errand needs the links of these two.
    if (to === 'm2' || to === 'm4') continue;
    cluster.inject({
      kind: 'link',
      atMs,
      from: to,
      to: 'm1',
      delayMs: ACK_WITHIN_MS + ANSWER_MS / 2,
    });
    cluster.inject({ kind: 'link', atMs, from: 'm4', to: 'm1', delayMs: ANSWER_MS });
    await cluster.runFor(ACK_WITHIN_MS);
    return expectForwarded(
      cluster,
      await ask(cluster, 'm2', 71, 'm4'),
      `m1 was still waiting for the ack of its own probe (#${event})`,
      'Keep your errands apart from your own probe: run them while it is open, and keep them when it is answered.',
    );
  }
}

async function hearALateAck(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 5);
  losePings(cluster);
  const older = await ask(cluster, 'm2', 70, 'm4');
  const ping = cluster.need(
    sentSince(cluster, older, 'ping').find(({ to }) => to === 'm4'),
    'm2 asked m1 to ping m4, and m1 did not ping it',
  );
  await cluster.runFor(periods(1));
  const asked = await ask(cluster, 'm2', 71, 'm4');
  const number = numberOf(ping);
  await deliver(cluster, { kind: 'ack', from: 'm4', member: 'm4', number, updates: [] });
  const forwarded = forwardedAck(cluster, asked, 71);
  cluster.expect(
    forwarded === undefined,
    `m2 asked m1 under number 71 to ping m4 (#${asked.event}). m1 got only a late ack for a ping of the period before (#${ping.event}), and forwarded that under number 71`,
    forwarded,
    'Find the errand by the number of the ack, not by its sender. The target may have crashed since it sent a late ack.',
  );
}

/** The target has just acked a ping of m1, and crashes before m2 asks for it. */
async function pingAnew(
  subject: Subject<Swim>,
  pinged: 'as its own probe' | 'for m3',
): Promise<void> {
  const cluster = await amongPuppets(subject, 5);
  let probe = await nextSent(cluster, 'ping');
  for (let turn = 0; turn < 8 && probe.to !== 'm4'; turn++) probe = await nextSent(cluster, 'ping');
  if (pinged === 'for m3') await cluster.runFor(periods(1));
  const before = pinged === 'for m3' ? await ask(cluster, 'm3', 70, 'm4') : probe;
  await cluster.runFor(ACK_WITHIN_MS);
  cluster.crash('m4');
  const asked = await ask(cluster, 'm2', 71, 'm4');
  await cluster.runFor(periods(0.5));
  const forwarded = forwardedAck(cluster, asked, 71);
  cluster.expect(
    forwarded === undefined,
    `m1 pinged ${pinged === 'for m3' ? 'm4' : probe.to} ${pinged} (#${before.event}). Then m4 crashed, and m2 asked m1 to ping it (#${asked.event}). m1 sent m2 an ack, though m4 had sent none since`,
    forwarded,
    'Ping the target for each ping-req, and forward only the ack of that ping. An earlier ack does not show that the target is still up.',
  );
}
