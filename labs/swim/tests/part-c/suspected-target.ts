import { labTest, type Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { isReport, periods } from '../group.ts';
import { endASuspicionDuringAProbe } from '../part-a/other-timers.ts';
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

export const suspectedTarget = labTest<Swim>({
  id: 'C14',
  title: 'a probe goes on when its target becomes a suspect',
  reading: { work: 'das-2002', section: '§4.2, Suspicion Mechanism' },
  guide:
    'First make C10 pass. A suspect is a member, so news of a suspicion leaves your probe and its timer alone. Your proxies may be the only way on which the suspicion reaches the suspect.',
  run: async (subject) => {
    const cluster = await amongPuppets(subject, 5);
    losePings(cluster);
    const probe = await nextSent(cluster, 'ping');
    const teller = probe.to === 'm2' ? 'm3' : 'm2';
    const heard = await tell(cluster, [news(probe.to, 'suspect', 0, teller)], teller);
    await cluster.runFor(periods(0.9));
    cluster.expect(
      sentSince(cluster, probe, 'ping-req').length > 0,
      `m1 probed ${probe.to} (#${probe.event}), and then heard that ${teller} suspects it. m1 got no ack, and asked no proxy`,
      heard,
    );
    await forwardTheSuspect(subject);
    await hearARefutation(subject);
    await endASuspicionDuringAProbe(subject);
  },
});

/** The probe of another member goes on, too. */
async function forwardTheSuspect(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 5);
  losePings(cluster);
  const request = { from: 'm2', number: 70, target: 'm3', updates: [] };
  const asked = await deliver(cluster, { kind: 'ping-req', ...request });
  const ping = sentSince(cluster, asked, 'ping').find(({ to }) => to === 'm3');
  // Part A judges whether a proxy pings at all.
  if (ping === undefined) return;
  const heard = await tell(cluster, [news('m3', 'suspect', 0, 'm4')], 'm4');
  const said = { from: 'm3', number: numberOf(ping), member: 'm3', updates: [] };
  const ack = await deliver(cluster, { kind: 'ack', ...said });
  await cluster.runFor(50);
  cluster.expect(
    sentSince(cluster, ack, 'ack').some(
      (act) => act.to === 'm2' && numberOf(act) === request.number,
    ),
    `m1 pinged m3 for m2 (#${ping.event}), and then heard that m4 suspects m3 (#${heard.event}). m3 acked in time, and m1 forwarded no ack`,
    ack,
    'A suspect is a member, so news of a suspicion leaves your errands alone. Forward its ack like any other.',
  );
}

/** A member may drop a probe whose target has a new incarnation. If it judges the probe, it must have asked proxies. */
async function hearARefutation(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 5);
  losePings(cluster);
  const probe = await nextSent(cluster, 'ping');
  const teller = probe.to === 'm2' ? 'm3' : 'm2';
  await tell(cluster, [news(probe.to, 'suspect', 0, teller)], teller);
  const heard = await tell(cluster, [news(probe.to, 'alive', 1)], teller);
  await cluster.runFor(periods(1.1));
  const report = cluster
    .outputs('believes')
    .find((act) => isReport(act) && act.event > heard.event && act.data.member === probe.to);
  cluster.expect(
    report === undefined || sentSince(cluster, probe, 'ping-req').length > 0,
    `m1 probed ${probe.to} (#${probe.event}), and then heard that it has refuted a suspicion (#${heard.event}). m1 asked no proxy, and suspected ${probe.to} again`,
    report,
    'A refutation stops the timer of the suspicion, and not the timer for the ack of your probe. Suspect a member only after your proxies have tried, too.',
  );
}
