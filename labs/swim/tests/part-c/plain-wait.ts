import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds } from '../../given.ts';
import { periods } from '../group.ts';
import { amongPuppets, expectWait, news, tell } from '../puppets.ts';

/**
 * A puppet acks each ping, also while it is suspected. A test of special waits runs this scene first. Otherwise it would
 * blame its special case if a member takes these acks for a refutation.
 */
export async function expectPlainWait(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 3);
  const since = await tell(cluster, [news('m3', 'suspect')]);
  await cluster.runFor(periods(3));
  const [ack] = cluster.delivered(({ from, event }) => from === 'm3' && event > since.event);
  await expectWait(cluster, {
    member: 'm3',
    since,
    least: spreadRounds(3),
    story: `m1 heard once that m3 is suspected. m3 ${ack === undefined ? 'got no probe' : `acked a probe (#${ack.event})`}, and never raised its incarnation`,
    advice:
      'Set a timer of spreadRounds(n) periods when you begin to suspect a member, also on hearsay. An ack of the suspect neither stops that timer nor sets it anew: only a greater incarnation refutes a suspicion.',
  });
}
