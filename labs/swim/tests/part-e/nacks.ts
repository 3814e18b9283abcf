import { labTest, type Invariant, type Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { ACK_WITHIN_MS, type Message } from '../../given.ts';
import { JUST_BEFORE_MS, periods, probesOf, type Group } from '../group.ts';
import { paceFollowsHealth } from './health.ts';
import { acksShortenThePeriod } from './open-period.ts';
import { knowsHello, takesANewName } from './part-d-built.ts';
import {
  amongPuppets,
  deliver,
  losePings,
  news,
  nextSent,
  numberOf,
  sentSince,
  tell,
} from '../puppets.ts';
import { waitAfterNacks } from './ack-after-nacks.ts';
import { hearTheTargetRefute } from './refuting-target.ts';

/** The answer of one proxy. A late one has the number of the probe before. A ping is its own probe of m1. */
type Answer = 'none' | 'ack' | 'nack' | 'late ack' | 'late nack' | 'ping';

const HEALTH =
  'Subtract 1 for a probe that was acked, directly or through a proxy. A proxy is silent if it sent neither ack nor nack with the number of this probe. For a failed probe, the paper adds 1, and 1 more if a proxy is silent; memberlist adds 1 for each silent proxy, or 1 if there was no proxy. Follow one of the two. Add 1 for each suspicion of yourself that you refute.';

export const nacks = labTest<Swim>({
  id: 'E7',
  title: 'each ack, nack and refutation changes the health as the paper or memberlist does',
  reading: { work: 'dadgar-2018', section: 'IV-A, Local Health Aware Probe' },
  guide:
    'A proxy sends a nack only if it has no ack after 80 % of ACK_WITHIN_MS. It forwards the ack in any case, also after a nack.',
  run: async (subject) => {
    // The paper's proxy sends its nack after 80 % of the wait, and memberlist's at its end.
    for (const delayMs of [0.7 * ACK_WITHIN_MS, 1.1 * ACK_WITHIN_MS])
      await answerAfter(subject, delayMs);
    await nackEachErrand(subject);
    for (const suspect of ['m2', 'm3']) await nackAmongSuspects(subject, suspect);
    const pace = { ...paceFollowsHealth(await acksShortenThePeriod(subject)), advice: HEALTH };
    for (const answer of ['none', 'ack', 'nack', 'late ack', 'late nack', 'ping'] as const) {
      await loseAPing(subject, pace, { size: 3, answer });
    }
    await loseAPing(subject, pace, { size: 4, answer: 'nack' });
    await loseAPing(subject, pace, { size: 3, answer: 'nack', isSuspected: true });
    await recoverThroughAProxy(subject, pace);
    await failWithoutProxies(subject, pace);
    await stayAlone(subject);
    await hearOfTheNextLife(subject);
    await waitAfterNacks(subject);
    await hearTheTargetRefute(subject);
    await hearOfItsLastLife(subject);
    if (await knowsHello(subject)) await askALaterLife(subject, pace);
  },
});

async function answerAfter(subject: Subject<Swim>, delayMs: number): Promise<void> {
  const cluster = await amongPuppets(subject, 3, 'lifeguard');
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: 'm3', to: 'm1', delayMs });
  const asked = await deliver(cluster, {
    kind: 'ping-req',
    from: 'm2',
    number: 70,
    target: 'm3',
    updates: [],
  });
  await cluster.runFor(400);
  const answers = sentSince(cluster, asked).filter(
    (act) => act.to === 'm2' && numberOf(act) === 70,
  );
  const kinds = answers.map(({ message }) => message.kind).join(', then ');
  const expected = (delayMs < 0.8 * ACK_WITHIN_MS ? ['ack'] : ['nack', 'ack']).join(', then ');
  cluster.expect(
    kinds === expected,
    `m2 asked m1 to ping m3, which needs ${delayMs} ms to answer. m1 sent m2 ${kinds || 'nothing'} instead of ${expected}`,
    answers.at(-1) ?? asked,
    kinds === 'nack'
      ? 'A nack does not end the errand: the asker waits until its period ends. If you drop this ack, the asker suspects a member that answered in time.'
      : undefined,
  );
}

/** The last request of m2 is a late one from the period before. */
async function nackEachErrand(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 5, 'lifeguard');
  losePings(cluster);
  const errands = [
    { from: 'm2', number: 71, target: 'm4' },
    { from: 'm3', number: 71, target: 'm4' },
    { from: 'm2', number: 70, target: 'm5' },
  ];
  const open = [];
  for (const errand of errands) {
    const asked = await deliver(cluster, { kind: 'ping-req', ...errand, updates: [] });
    open.push({ ...errand, asked });
  }
  await cluster.runFor(400);
  for (const { from, number, target, asked } of open) {
    cluster.expect(
      sentSince(cluster, asked, 'nack').some((act) => act.to === from && numberOf(act) === number),
      `m1 had three errands at once. ${from} asked it under number ${number} to ping ${target}, no ack came, and m1 sent no nack with that number`,
      asked,
      'Each errand has a wait of its own for its nack. Name that timer by the number of your own ping, not by the asker or the target.',
    );
  }
}

/** m2 asks m1 to ping m3, and m1 suspects one of the two. */
async function nackAmongSuspects(subject: Subject<Swim>, suspect: string): Promise<void> {
  const cluster = await amongPuppets(subject, 4, 'lifeguard');
  const heard = await tell(cluster, [news(suspect, 'suspect', 0, 'm4')], 'm4');
  losePings(cluster);
  const request = { from: 'm2', number: 70, target: 'm3', updates: [] };
  const asked = await deliver(cluster, { kind: 'ping-req', ...request });
  await cluster.runFor(400);
  cluster.expect(
    sentSince(cluster, asked, 'nack').some(({ to }) => to === 'm2'),
    `m1 heard that ${suspect} is suspected (#${heard.event}). Then m2 asked it to ping m3, no ack came, and m1 sent no nack`,
    asked,
    'A suspect is a member. Send the nack also if you suspect the asker or the target: your silence costs the asker health.',
  );
}

/** At the best health, an ack changes nothing. So m1 refutes two suspicions first. */
async function recoverThroughAProxy(subject: Subject<Swim>, pace: Invariant<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3, 'lifeguard', [pace]);
  for (const raised of [0, 1]) await tell(cluster, [news('m1', 'suspect', raised)]);
  losePings(cluster);
  const { to: member } = await nextSent(cluster, 'ping');
  const request = await nextSent(cluster, 'ping-req');
  const number = numberOf(request);
  await deliver(cluster, { kind: 'ack', from: request.to, number, member, updates: [] });
  cluster.heal();
  await cluster.runFor(periods(7));
}

/** In a group of two, m1 has no proxy to ask. Its failed probes cost a point each, by either rule. */
async function failWithoutProxies(subject: Subject<Swim>, pace: Invariant<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 2, 'lifeguard', [pace]);
  losePings(cluster);
  await cluster.runFor(periods(4));
}

/** The only peer of m1 leaves during a probe that fails, and returns much later. */
async function stayAlone(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 2, 'lifeguard');
  losePings(cluster);
  const failed = await nextSent(cluster, 'ping');
  await tell(cluster, [news('m2', 'left')]);
  await cluster.runFor(periods(10));
  cluster.heal();
  await tell(cluster, [news('m2#2', 'alive')], 'm2#2');
  const first = await nextSent(cluster, 'ping');
  const second = await nextSent(cluster, 'ping');
  const lastedMs = Math.round(second.atMs - first.atMs);
  cluster.expect(
    lastedMs <= periods(2),
    `one probe of m1 failed (#${failed.event}), and then it had nobody to probe for a while. Now its period lasts ${lastedMs} ms instead of at most ${periods(2)} ms`,
    second,
    'Judge each probe once. A period without a probe does not change your health.',
  );
}

/** The probe fails, because another life of the target answers. But the proxy that forwards this ack is not silent. */
async function hearOfTheNextLife(subject: Subject<Swim>): Promise<void> {
  // By memberlist's rule, one silent proxy would cost no more than the paper's failed probe. So m1 has three.
  const cluster = await amongPuppets(subject, 5, 'lifeguard');
  losePings(cluster);
  const probe = await nextSent(cluster, 'ping');
  await nextSent(cluster, 'ping-req');
  const member = `${probe.to}#2`;
  const acks = [];
  for (const request of sentSince(cluster, probe, 'ping-req')) {
    const number = numberOf(request);
    acks.push(
      await deliver(cluster, { kind: 'ack', from: request.to, number, member, updates: [] }),
    );
  }
  cluster.heal();
  const first = await nextSent(cluster, 'ping');
  const second = await nextSent(cluster, 'ping');
  const lastedMs = Math.round(second.atMs - first.atMs);
  cluster.expect(
    lastedMs <= periods(2),
    `m1 probed ${probe.to}, and each proxy forwarded an ack of ${member} (${acks.map(({ event }) => `#${event}`).join(', ')}). The next period of m1 lasted ${lastedMs} ms instead of at most ${periods(2)} ms`,
    acks.at(-1),
    'An ack of another life does not answer your probe, but the proxy that forwards it is not silent. Take a proxy off the silent list for each ack or nack with the number of the probe.',
  );
}

async function hearOfItsLastLife(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3, 'lifeguard');
  if (!(await takesANewName(cluster))) return;
  // The new name may have cost a point.
  await cluster.runFor(periods(4));
  // The ack of this period would make up for one point.
  const heard = await tell(cluster, [news('m1', 'suspect')]);
  await tell(cluster, [news('m1', 'suspect', 1)]);
  const first = await nextSent(cluster, 'ping');
  const second = await nextSent(cluster, 'ping');
  const lastedMs = Math.round(second.atMs - first.atMs);
  cluster.expect(
    lastedMs <= periods(1),
    `m1 had become m1#2, and heard that its earlier name is suspected (#${heard.event}). All its probes were acked, but its next period lasted ${lastedMs} ms`,
    second,
    'Only a suspicion that you refute costs a point. Ignore news about your earlier names.',
  );
}

/** The name of the proxy is not that of its node. */
async function askALaterLife(subject: Subject<Swim>, pace: Invariant<Swim>): Promise<void> {
  const advice = `The last nack came from a later life. Compare nodes with nodes: \`message.from\` is a name such as m2#2. ${HEALTH}`;
  const cluster = await amongPuppets(subject, 3, 'lifeguard', [{ ...pace, advice }]);
  await showTheRule(cluster);
  for (const member of ['m2#2', 'm3#2']) await tell(cluster, [news(member, 'alive')], member);
  losePings(cluster);
  const request = await nextSent(cluster, 'ping-req');
  const number = numberOf(request);
  await deliver(cluster, { kind: 'nack', from: `${request.to}#2`, number, updates: [] });
  cluster.heal();
  await cluster.runFor(periods(5));
}

/** A probe fails, and every proxy sends a nack. The next period shows which rule m1 follows. Then m1 recovers. */
async function showTheRule(cluster: Group): Promise<void> {
  losePings(cluster);
  const probe = await nextSent(cluster, 'ping');
  await nextSent(cluster, 'ping-req');
  for (const request of sentSince(cluster, probe, 'ping-req')) {
    const number = numberOf(request);
    await deliver(cluster, { kind: 'nack', from: request.to, number, updates: [] });
  }
  await cluster.runFor(Math.max(0, probe.atMs + periods(1) - JUST_BEFORE_MS - cluster.nowMs));
  cluster.heal();
  await cluster.runFor(periods(0.5));
  // A member need not ask a suspect to be its proxy, so the target refutes.
  await tell(cluster, [news(probe.to, 'alive', 1)], probe.to);
  await cluster.runFor(periods(3));
}

/** The scenes with no answer, an ack and a nack have passed before the others run. */
function adviceOn(answer: Answer): string {
  if (answer === 'late ack' || answer === 'late nack')
    return `The proxy sent only a ${answer}, with the number of an earlier probe, so it is still silent. Compare the number before you take a proxy off the silent list. ${HEALTH}`;
  if (answer === 'ping')
    return `The proxy sent only a ping of its own, so it is still silent. Only an ack or a nack takes it off the silent list. ${HEALTH}`;
  return HEALTH;
}

/** One more probe of m1 gets no direct ack, and all later ones do. The invariant checks the length of each period. */
async function loseAPing(
  subject: Subject<Swim>,
  pace: Invariant<Swim>,
  { size, answer, isSuspected = false }: { size: number; answer: Answer; isSuspected?: boolean },
): Promise<void> {
  const advice = adviceOn(answer);
  const cluster = await amongPuppets(subject, size, 'lifeguard', [{ ...pace, advice }]);
  await showTheRule(cluster);
  const earlier = cluster.need(probesOf(cluster, 'm1').at(-1), 'm1 began no probe');
  losePings(cluster);
  const { to: target } = await nextSent(cluster, 'ping');
  const request = await nextSent(cluster, 'ping-req');
  const isLate = answer === 'late ack' || answer === 'late nack';
  const said = { from: request.to, number: numberOf(isLate ? earlier : request), updates: [] };
  const message: Message =
    answer === 'ack' || answer === 'late ack'
      ? { kind: 'ack', ...said, member: isLate ? earlier.to : target }
      : answer === 'ping'
        ? { kind: 'ping', ...said, number: 70 }
        : { kind: 'nack', ...said };
  if (answer !== 'none') await deliver(cluster, message);
  if (isSuspected) await tell(cluster, [news('m1', 'suspect')]);
  cluster.heal();
  await cluster.runFor(periods(9));
}
