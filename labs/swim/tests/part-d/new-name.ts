// Scenes of D17: a member hears that it is confirmed, and goes on with its open work under the next name.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds } from '../../given.ts';
import { periods } from '../group.ts';
import { howOften } from '../how-often.ts';
import {
  amongPuppets,
  carries,
  deliver,
  expectBelief,
  inWords,
  news,
  numberOf,
  sentSince,
  tell,
} from '../puppets.ts';

/** The wait may go on, or begin anew with the name or the welcome. */
export async function suspectUnderANewName(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  cluster.crash('m3');
  const suspicion = news('m3', 'suspect');
  const suspected = await tell(cluster, [suspicion]);
  const heard = await tell(cluster, [news('m1', 'confirmed')]);
  await cluster.runFor(periods(1));
  // A member may ask for the group under its new name.
  await deliver(cluster, {
    kind: 'welcome',
    from: 'm2',
    updates: [news('m2', 'alive'), suspicion],
  });
  await cluster.runFor(periods(2 * spreadRounds(3)));
  expectBelief(
    cluster,
    news('m3', 'confirmed'),
    `m1 suspected m3 (#${suspected.event}), which had crashed. Then m1 heard that it is confirmed itself (#${heard.event}), and ${2 * spreadRounds(3)} periods passed`,
    heard,
    'A suspicion that you keep under your new name needs its timer. Leave it running, or set it again: a suspicion that you know already is no news, and starts no timer.',
  );
}

export async function askUnderANewName(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  cluster.crash('m1');
  await cluster.runFor(100);
  cluster.restart('m1');
  await cluster.runFor(100);
  const heard = await tell(cluster, [news('m1#2', 'confirmed')]);
  await cluster.runFor(periods(3));
  cluster.expect(
    sentSince(cluster, heard, 'hello').length > 0,
    `m1 restarted, and heard that m1#2 is confirmed before it had a 'welcome' (#${heard.event}). In the next 3 periods it sent no 'hello'`,
    heard,
    "A new name does not tell you of the group. Go on asking in each period until a 'welcome' comes.",
  );
}

/** The message that ends a name is handled to its end, and the news of others goes on. */
export async function spreadUnderANewName(subject: Subject<Swim>): Promise<void> {
  const size = 6;
  const cluster = await amongPuppets(subject, size);
  const [before, behind] = [news('m5', 'alive', 1), news('m6', 'alive', 1)];
  const told = await tell(cluster, [before]);
  const updates = [news('m1', 'confirmed'), behind];
  const request = { from: 'm2', number: 70, target: 'm3', updates };
  const heard = await deliver(cluster, { kind: 'ping-req', ...request });
  expectBelief(
    cluster,
    behind,
    'a ping-req told m1 that it is confirmed, and its next update was about m6',
    heard,
    'Read all updates of a message, also those behind the one that makes you take a new name.',
  );
  await cluster.runFor(50);
  cluster.expect(
    sentSince(cluster, heard, 'ping').some(({ to }) => to === 'm3'),
    'm2 asked m1 to ping m3, and that ping-req also told m1 that it is confirmed. m1 did not ping m3',
    heard,
    'Take the new name, and then handle the message as usual. Its sender waits for your help.',
  );
  const [ack] = sentSince(cluster, await tell(cluster, [], 'm4'), 'ack');
  const { length } = sentSince(cluster, told).filter((act) => carries(act, before));
  cluster.expect(
    carries(ack, before) || length >= spreadRounds(size),
    `m1 heard ${inWords(before)} (#${told.event}), and then that it is confirmed itself (#${heard.event}). It passed the news of m5 on only ${howOften(length)}, and its ack to m4 lacks it`,
    ack ?? heard,
    'Keep your news of the others when you take a new name. You may be the only member that still passes it on.',
  );
}

/** The ack for an errand of the old name comes when errands of the new name are open. Their target is down. */
export async function forwardUnderANewName(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 4);
  cluster.crash('m4');
  const { nowMs: atMs } = cluster;
  cluster.inject({ kind: 'link', atMs, from: 'm3', to: 'm1', delayMs: 100, forMs: 50 });
  const ask = (number: number, target: string) =>
    deliver(cluster, { kind: 'ping-req', from: 'm2', number, target, updates: [] });
  const first = await ask(70, 'm3');
  const heard = await tell(cluster, [news('m1', 'confirmed')]);
  for (const number of [71, 72, 73, 74]) await ask(number, 'm4');
  await cluster.runFor(150);
  const wrong = sentSince(cluster, heard, 'ack').find((act) => numberOf(act) > 70);
  cluster.expect(
    wrong === undefined,
    `m1 pinged m3 for m2 (#${first.event}), and then took a new name (#${heard.event}). Then m2 asked it to ping m4, which is down. m1 forwarded the ack of m3 as the answer to that`,
    wrong,
    'Go on counting your pings under a new name. If the numbers begin anew, an ack that is under way answers another ping.',
  );
}
