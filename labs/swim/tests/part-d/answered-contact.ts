// A scene of D11: a failed member acks a contact while the probe of another member waits.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { ACK_WITHIN_MS } from '../../given.ts';
import { periods } from '../group.ts';
import { amongPuppets, news, nextSent, numberOf, sentSince, tell } from '../puppets.ts';

const FAILED = 'm4';
/** Less than one of a million correct runs has no contact for so long. */
const MOST_PERIODS = 70;

export async function askProxiesAfterAContact(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 4);
  await tell(cluster, [news(FAILED, 'confirmed')]);
  for (let period = 0; period < MOST_PERIODS; period++) {
    const pings = sentSince(cluster, await nextSent(cluster, 'ping'), 'ping');
    const contact = pings.find(({ to }) => to === FAILED);
    const probe = pings.find(({ to }) => to !== FAILED);
    // Code that contacts at another moment of its period has no probe waiting.
    if (contact === undefined || probe === undefined) continue;
    cluster.expect(
      numberOf(contact) !== numberOf(probe),
      `m1 probed ${probe.to} (#${probe.event}), and contacted the failed ${FAILED} under the same number, ${numberOf(probe)}`,
      contact,
      'A contact is a ping like any other. Give it a number of its own, from the count that your probes and errands use.',
    );
    cluster.cutOneWay(probe.to, 'm1');
    await cluster.runFor(periods(1) - ACK_WITHIN_MS / 2);
    cluster.expect(
      sentSince(cluster, probe, 'ping-req').length > 0,
      `m1 probed ${probe.to} (#${probe.event}), and also contacted the failed ${FAILED}. Only ${FAILED} acked, and m1 asked no proxy to ping ${probe.to}`,
      cluster.delivered((act) => act.from === FAILED && act.event > contact.event)[0] ?? probe,
      'A contact is no probe. Give it a number of its own, and let its ack change neither the probe nor the timer for the ack.',
    );
    return;
  }
}
