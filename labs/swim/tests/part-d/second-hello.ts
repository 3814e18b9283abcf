// A scene of D14: a welcome is lost, and the group changes before the newcomer asks again.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { periods } from '../group.ts';
import { amongPuppets, carries, deliver, inWords, news, sentSince, tell } from '../puppets.ts';

export async function welcomeAgain(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  const sayHello = () => deliver(cluster, { kind: 'hello', from: 'm2#2', updates: [] });
  cluster.inject({
    kind: 'rule',
    atMs: cluster.nowMs,
    forMs: periods(0.5),
    message: 'welcome',
    verdict: 'drop',
  });
  const first = await sayHello();
  const update = news('m3#2', 'alive');
  const heard = await tell(cluster, [update], update.member);
  await cluster.runFor(periods(1));
  const second = await sayHello();
  const welcomes = sentSince(cluster, second, 'welcome');
  cluster.expect(
    welcomes.length > 0,
    `m2#2 got no answer to its 'hello' (#${first.event}), and asked again a period later. m1 did not answer that`,
    second,
    "Answer every 'hello', also from a member that you know or have welcomed: a 'welcome' may be lost.",
  );
  cluster.expect(
    welcomes.some((act) => carries(act, update)),
    `m1 heard ${inWords(update)} (#${heard.event}), and its next 'welcome' does not say so`,
    welcomes[0],
    "Make each 'welcome' from what you believe now. A newcomer that is told an old name probes a member that is gone.",
  );
}
