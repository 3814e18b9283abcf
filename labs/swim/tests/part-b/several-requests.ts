// A scene of B7: one handler sends several ping-reqs, and each of them counts.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds } from '../../given.ts';
import { periods } from '../group.ts';
import { amongPuppets, carries, deliver, losePings, news, sentSince, tell } from '../puppets.ts';

/** The count is the same whether the failed member is part of n or not. */
const SIZE = 7;

export async function countEachRequest(subject: Subject<Swim>): Promise<void> {
  const cluster = await amongPuppets(subject, SIZE);
  const failure = news('m6', 'confirmed');
  cluster.crash('m6');
  const heard = await tell(cluster, [failure]);
  losePings(cluster);
  await cluster.runFor(periods(1));
  cluster.heal();
  const requests = sentSince(cluster, heard, 'ping-req');
  const [first] = requests;
  // Part A judges whether a member asks proxies at all.
  if (first?.message.kind !== 'ping-req') return;
  const { number, target } = first.message;
  await deliver(cluster, { kind: 'ack', from: first.to, number, member: target, updates: [] });
  const times = spreadRounds(SIZE);
  await cluster.runFor(periods(2 * times));
  const carriers = sentSince(cluster, heard).filter(
    (act) => act.to !== 'm6' && carries(act, failure),
  );
  cluster.expect(
    carriers.length <= times,
    `m1 heard that m6 failed, and passed that on ${carriers.length} times instead of ${times}. ${requests.length} of these messages were the ping-reqs of one probe (#${first.event}). Without ping-reqs its count was right`,
    first,
    'Each ping-req is a message of its own, and adds 1 to the count of its updates. Choose the updates anew for each proxy, inside the loop: one list for all of them is counted only once.',
  );
}
