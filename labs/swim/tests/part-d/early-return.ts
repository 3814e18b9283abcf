// A scene of D17: a `join` ends a departure during which a suspicion came to the end of its wait.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds } from '../../given.ts';
import { names, periods } from '../group.ts';
import {
  amongPuppets,
  deliver,
  expectBelief,
  news,
  nextSent,
  sentSince,
  tell,
} from '../puppets.ts';

const SIZE = 4;

/** m1 may confirm the suspect while it leaves, or begin the wait anew with the join or the welcome. */
export async function returnEarly(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, SIZE);
  const wait = spreadRounds(SIZE);
  cluster.crash('m4');
  const suspicion = news('m4', 'suspect');
  const suspected = await tell(cluster, [suspicion]);
  await cluster.runFor(periods(wait - 0.2));
  const leave = cluster.request('m1', { kind: 'leave' });
  await cluster.runFor(periods(0.4));
  const since = { event: cluster.eventCount + 1 };
  const join = cluster.request('m1', { kind: 'join' });
  await cluster.runFor(periods(2));
  const story = `m1 was asked to leave (${leave.id}), and soon after that to join (${join.id})`;
  cluster.expect(
    sentSince(cluster, since, 'hello').length > 0,
    `${story}. In the next 2 periods it sent no 'hello'`,
    join,
    "A 'join' that ends a departure is a join like any other. Take the next name, and send 'hello' in each period until a 'welcome' comes.",
  );
  // A member may accept a welcome only from a peer that it has asked.
  let hello = await nextSent(cluster, 'hello');
  for (let tries = 0; hello.to === 'm4' && tries < 10; tries++)
    hello = await nextSent(cluster, 'hello');
  if (hello.to === 'm4') return;
  const alive = names(SIZE)
    .slice(1, -1)
    .map((node) => news(node, 'alive'));
  await deliver(cluster, { kind: 'welcome', from: hello.to, updates: [...alive, suspicion] });
  await cluster.runFor(periods(wait + 1));
  expectBelief(
    cluster,
    news('m4', 'confirmed'),
    `${story}. In between, the wait of its suspicion of m4 (#${suspected.event}) was over. Then it was welcomed, and ${wait + 1} periods passed`,
    suspected,
    "Confirm a suspect during your departure, too. Or set the timer of every open suspicion again on 'join', also if the departure was not over: a suspicion that you know already starts no timer.",
  );
}
