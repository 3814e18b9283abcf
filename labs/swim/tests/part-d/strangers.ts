// A scene of D16: a restarted member passes on the first that it hears of a node.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { amongPuppets, carries, deliver, inWords, news, sentSince, tell } from '../puppets.ts';

/** The news comes in a ping, because a member need not pass on what a welcome lists. */
export async function passOnAStranger(subject: Subject<Swim>): Promise<void> {
  for (const state of ['alive', 'suspect', 'confirmed', 'left'] as const) {
    const cluster = await amongPuppets(subject, 4);
    cluster.crash('m1');
    await cluster.runFor(100);
    cluster.restart('m1');
    await cluster.runFor(50);
    const updates = [news('m2', 'alive'), news('m4', 'alive')];
    await deliver(cluster, { kind: 'welcome', from: 'm2', updates });
    const update = news('m3#2', state);
    const heard = await tell(cluster, [update]);
    const [ack] = sentSince(cluster, await tell(cluster, [], 'm4'), 'ack');
    cluster.expect(
      carries(ack, update),
      `m1 restarted, and its 'welcome' did not list m3. Then a ping told it ${inWords(update)} (#${heard.event}), and m1 ${ack === undefined ? 'did not ack the next ping' : 'did not pass that on in its next ack to m4'}`,
      ack ?? heard,
      'The first update about a node that you did not know is news like any other: keep it, output it and pass it on. The others may not have heard it yet.',
    );
  }
}
