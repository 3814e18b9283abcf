import { labTest, type Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { identity, spreadRounds } from '../../given.ts';
import { periods, type Group, type GroupAct } from '../group.ts';
import {
  amongPuppets,
  carries,
  deliver,
  expectBelief,
  inWords,
  losePings,
  news,
  nextSent,
  numberOf,
  sentSince,
  tell,
} from '../puppets.ts';
import { untilLeft } from '../part-d/departure.ts';
import { knowsHello, takesANewName } from './part-d-built.ts';

export const newsWithLifeguard = labTest<Swim>({
  id: 'E9',
  title: 'a nack brings and carries news, and Lifeguard tells the failed what a Member tells them',
  reading: { work: 'dadgar-2018', section: 'IV-A, Local Health Aware Probe' },
  guide:
    'A nack is a message like any other. Read its updates first, and send it through the method that adds yours.',
  run: async (subject) => {
    await hearANack(subject);
    await sendANack(subject);
    await tellTheFailed(subject);
    await nackUnderANewName(subject);
    if (!(await knowsHello(subject))) return;
    await stayOut(subject);
    await meetInANack(subject);
    await nackWhileLeaving(subject);
    for (const state of ['suspect', 'confirmed'] as const)
      await nackForADoubtedTarget(subject, state);
  },
});

async function hearANack(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 4, 'lifeguard');
  losePings(cluster);
  const request = await nextSent(cluster, 'ping-req');
  const update = news(request.to, 'alive', 1);
  const said = { from: request.to, number: numberOf(request), updates: [update] };
  const heard = await deliver(cluster, { kind: 'nack', ...said });
  expectBelief(cluster, update, `a nack told m1 of a new incarnation of ${request.to}`, heard);
}

/** m3 asks m1 for a ping that is lost. */
async function askInVain(cluster: Group): Promise<void> {
  losePings(cluster);
  await deliver(cluster, { kind: 'ping-req', from: 'm3', number: 70, target: 'm4', updates: [] });
}

async function sendANack(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 4, 'lifeguard');
  const update = news('m2', 'alive', 1);
  const heard = await tell(cluster, [update]);
  await askInVain(cluster);
  const answer = await nextSent(cluster, 'nack');
  cluster.expect(
    carries(answer, update),
    `m1 had just heard of a new incarnation of m2 (#${heard.event}), and its nack to m3 does not say so`,
    answer,
  );
}

const FAILURE = news('m3', 'confirmed');

/** m3 pings m1 after m1 has stopped spreading that m3 failed. */
async function hearOfTheFailed(cluster: Group): Promise<GroupAct> {
  await tell(cluster, [FAILURE]);
  for (let ping = 0; ping < spreadRounds(4); ping++) await tell(cluster, []);
  return tell(cluster, [], 'm3');
}

/** Part E does not need part D. So the failed must be told only if a `Member` tells them. */
async function tellTheFailed(subject: Subject<Swim>): Promise<void> {
  const plain = await amongPuppets(subject, 4);
  const [told] = sentSince(plain, await hearOfTheFailed(plain));
  if (!carries(told, FAILURE)) return;
  const cluster = await amongPuppets(subject, 4, 'lifeguard');
  const pinged = await hearOfTheFailed(cluster);
  await askInVain(cluster);
  await cluster.runFor(periods(0.4));
  const bare = sentSince(cluster, pinged).find((act) => act.to === 'm3' && !carries(act, FAILURE));
  cluster.expect(
    bare === undefined,
    `m1 takes m3 for failed, and its ${bare?.message.kind} to m3 does not say so`,
    bare,
    'Every message to a confirmed member says that it is confirmed, a nack too. The buddy system adds to this rule of part D, and does not replace it.',
  );
}

async function nackUnderANewName(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 4, 'lifeguard');
  if (!(await takesANewName(cluster))) return;
  await askInVain(cluster);
  const answer = await nextSent(cluster, 'nack');
  cluster.expect(
    answer.message.from === 'm1#2',
    `m1 had become m1#2, and sent a nack with "${answer.message.from}" as \`from\``,
    answer,
    'Put your present name into `from` of every message, of a nack too.',
  );
}

/** After its departure, m1 gets the two kinds of message that Lifeguard handles in its own way. */
async function stayOut(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 4, 'lifeguard');
  await untilLeft(cluster);
  const updates = [news('m2', 'alive', 1)];
  const heard = await deliver(cluster, { kind: 'nack', from: 'm2', number: 1, updates });
  await askInVain(cluster);
  await cluster.runFor(periods(1));
  const output = cluster.outputs('believes').find(({ event }) => event >= heard.event);
  const [sent] = sentSince(cluster, heard);
  cluster.expect(
    output === undefined && sent === undefined,
    `m1 had left, and got a nack and a ping-req. It still ${output === undefined ? `sent its ${sent?.message.kind}` : 'output a belief'}`,
    output ?? sent,
    'A member that has left ignores all messages. If LifeguardMember overrides onMessage, it has to check that, too.',
  );
}

async function meetInANack(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 4, 'lifeguard');
  losePings(cluster);
  const request = await nextSent(cluster, 'ping-req');
  const from = identity(request.to, 2);
  expectBelief(
    cluster,
    news(from, 'alive'),
    `m1 asked ${request.to} for a ping, and the nack came from ${from}`,
    await deliver(cluster, { kind: 'nack', from, number: numberOf(request), updates: [] }),
    'The `from` of a nack is news, too: a life that you did not know is alive. Read it as you do in every other message.',
  );
}

/** A member may finish its departure at once, with pings of its own. Then it owes nothing more. */
async function nackWhileLeaving(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 4, 'lifeguard');
  const leave = cluster.request('m1', { kind: 'leave' });
  await cluster.runFor(10);
  await askInVain(cluster);
  await cluster.runFor(periods(0.4));
  const ping = sentSince(cluster, { event: 0 }, 'ping').at(-1);
  cluster.expect(
    leave.answered || sentSince(cluster, { event: 0 }, 'nack').length > 0,
    `m1 was leaving (${leave.id}) when m3 asked it to ping m4. It got no ack, and sent no nack`,
    ping,
    'Until your departure is over, you are a proxy like any other (D21), so send the nack. Your silence would cost the asker health.',
  );
}

/** The proxy has heard more of the target than the asker has. */
async function nackForADoubtedTarget(
  subject: Subject<Swim>,
  state: 'suspect' | 'confirmed',
): Promise<void> {
  const cluster = await amongPuppets(subject, 4, 'lifeguard');
  const update = news('m4', state);
  const heard = await tell(cluster, [update]);
  await askInVain(cluster);
  await cluster.runFor(periods(0.4));
  cluster.expect(
    sentSince(cluster, heard, 'nack').length > 0,
    `m1 knew ${inWords(update)} (#${heard.event}) when m3 asked it to ping m4. It got no ack, and sent no nack`,
    cluster.delivered(({ message }) => message.kind === 'ping-req').at(-1),
    'Ping the target and send the nack, whatever you believe of the target. The nack says that you heard the asker, and your silence would cost it health.',
  );
}
