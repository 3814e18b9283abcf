import { labTest, type Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds, type Message } from '../../given.ts';
import { ASKER, keepTheErrand } from '../bystanders.ts';
import { isReport, periods } from '../group.ts';
import {
  amongPuppets,
  carries,
  deliver,
  inWords,
  losePings,
  news,
  sentSince,
  tell,
} from '../puppets.ts';

/**
 * A departure from this group needs more messages than any of these scenes has. A member may still finish it sooner, with
 * pings of its own. Then it owes nothing more.
 */
const SIZE = 18;

export const workingLeaver = labTest<Swim>({
  id: 'D21',
  title: 'until a departure is over, the leaver works for the others, and they answer it',
  reading: { work: 'serf-gossip', section: 'Serf-Specific Messages' },
  guide:
    "First make D2 pass. Until you answer the 'leave', only news about yourself is treated differently. Your departure is one more update among your news: keep the others, and pass on what you hear.",
  run: async (subject) => {
    await passOnWhileLeaving(subject);
    await pingWhileLeaving(subject);
    await forwardWhileLeaving(subject);
    await probeWhileLeaving(subject);
    await answerALeaver(subject);
    await keepTheErrand(
      subject,
      news(ASKER, 'left'),
      'Keep an errand when you hear that its asker has left. It probes until its departure is over, and without the ack it may suspect a member that is up.',
    );
  },
});

async function passOnWhileLeaving(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, SIZE);
  const [before, after] = [news('m5', 'alive', 1), news('m6', 'alive', 1)];
  const told = await tell(cluster, [before]);
  const leave = cluster.request('m1', { kind: 'leave' });
  await cluster.runFor(10);
  const heard = await tell(cluster, [after]);
  const [ack] = sentSince(cluster, await tell(cluster, [], 'm4'), 'ack');
  if (leave.answered) return;
  for (const update of [before, after]) {
    const carriers = sentSince(cluster, told).filter((act) => carries(act, update));
    cluster.expect(
      carries(ack, update) || carriers.length >= spreadRounds(SIZE),
      `m1 heard ${inWords(update)} just ${update === before ? 'before' : 'after'} it was asked to leave (${leave.id}). Then m4 pinged it, and got no ack that says so`,
      ack ?? heard,
    );
  }
}

async function pingWhileLeaving(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, SIZE);
  const leave = cluster.request('m1', { kind: 'leave' });
  await cluster.runFor(10);
  const request = { from: 'm2', number: 70, target: 'm3', updates: [] };
  const asked = await deliver(cluster, { kind: 'ping-req', ...request });
  await cluster.runFor(50);
  cluster.expect(
    leave.answered || sentSince(cluster, asked, 'ack').some(({ to }) => to === 'm2'),
    `m1 was leaving (${leave.id}) when m2 asked it to ping m3. m3 acks every ping, and m1 forwarded no ack`,
    asked,
    'Answer a ping-req as usual until your departure is over. The asker has not heard of it yet, and without your help it may suspect a member that answers.',
  );
}

/** The errand is older than the departure. */
async function forwardWhileLeaving(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, SIZE);
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: 'm3', to: 'm1', delayMs: 100 });
  const request = { from: 'm2', number: 70, target: 'm3', updates: [] };
  const asked = await deliver(cluster, { kind: 'ping-req', ...request });
  const leave = cluster.request('m1', { kind: 'leave' });
  await cluster.runFor(150);
  cluster.expect(
    leave.answered || sentSince(cluster, asked, 'ack').some(({ to }) => to === 'm2'),
    `m2 asked m1 to ping m3 (#${asked.event}), and then m1 was asked to leave (${leave.id}). m3 acked during the departure, and m1 forwarded no ack`,
    cluster.delivered(({ from, event }) => from === 'm3' && event > asked.event)[0] ?? asked,
    'Keep your open errands when a departure begins, and forget them only when it is over. The asker still waits, and without the ack it may suspect a member that answers.',
  );
}

/** A member that leaves may stop probing. If it goes on, it must not judge by the direct ping alone. */
async function probeWhileLeaving(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, SIZE);
  const leave = cluster.request('m1', { kind: 'leave' });
  losePings(cluster);
  await cluster.runFor(periods(2));
  const report = cluster.outputs('believes').find(isReport);
  cluster.expect(
    report === undefined || sentSince(cluster, { event: 0 }, 'ping-req').length > 0,
    `m1 was leaving (${leave.id}) when its ping to ${report?.data.member} was lost. It suspected that member, and had asked no proxy`,
    report,
    'A probe during your departure is a whole probe. Ask proxies before you suspect its target: your suspicion stays in the group when you are gone.',
  );
}

/** Here m2 is the one that leaves. Each of its messages says so. */
async function answerALeaver(subject: Subject<Swim>): Promise<void> {
  const said = { from: 'm2', number: 70, updates: [news('m2', 'left')] };
  const messages: readonly Message[] = [
    { kind: 'ping', ...said },
    { kind: 'ping-req', ...said, target: 'm3' },
  ];
  for (const message of messages) {
    const cluster = await amongPuppets(subject, 4);
    const asked = await deliver(cluster, message);
    await cluster.runFor(50);
    cluster.expect(
      sentSince(cluster, asked, 'ack').some(({ to }) => to === 'm2'),
      `m2 is leaving, and said so in its ${message.kind} (#${asked.event}). m1 sent it no ack, though all members are up`,
      asked,
      'Answer a ping and a ping-req also if you believe that their sender has left. It probes until its departure is over, and without your answer it may suspect a member that is up.',
    );
  }
}
