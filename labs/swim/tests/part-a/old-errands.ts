// A scene of A9: a proxy that is asked all the time still forgets its old errands.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { periods } from '../group.ts';
import { amongPuppets, deliver, numberOf, sentSince } from '../puppets.ts';

/** Much longer than any member waits for an ack. */
const LATE_PERIODS = 6;
const NUMBER = 70;

export async function forgetUnderLoad(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, 5);
  const delayMs = periods(LATE_PERIODS);
  const request = { kind: 'ping-req', target: 'm4', updates: [] } as const;
  // Only the ack for the first errand is late.
  cluster.inject({ kind: 'link', atMs: cluster.nowMs, from: 'm4', to: 'm1', delayMs, forMs: 100 });
  const asked = await deliver(cluster, { ...request, from: 'm2', number: NUMBER });
  for (let number = NUMBER + 1; cluster.nowMs < asked.atMs + delayMs + 50; number++) {
    await cluster.runFor(periods(0.4));
    await deliver(cluster, { ...request, from: 'm3', number, target: 'm5' });
  }
  const late = sentSince(cluster, asked, 'ack').find(
    (act) => act.to === 'm2' && numberOf(act) === NUMBER,
  );
  cluster.expect(
    late === undefined || late.atMs < asked.atMs + delayMs,
    `m2 asked m1 to ping m4 (#${asked.event}), and m3 kept asking it to ping m5. The ack of m4 came ${LATE_PERIODS} periods later, and m1 still had the errand and forwarded the ack`,
    late,
    'Each errand ends one period after its own ping-req. If all errands share one timer, each new request sets it anew, and a busy proxy forgets nothing.',
  );
}
