// Scenes of A13 and C14: another timer may fire while a probe waits for its ack, and it must not ask the proxies.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { ACK_WITHIN_MS, PERIOD_MS, spreadRounds } from '../../given.ts';
import { periods, type Group, type GroupAct } from '../group.ts';
import { amongPuppets, deliver, losePings, news, sentSince, tell } from '../puppets.ts';

const SIZE = 6;

/** An errand or a suspicion that begins now ends a tenth of a period after a later probe began. */
async function earlyInAPeriod(subject: Subject<Swim>): Promise<Group> {
  const cluster = await amongPuppets(subject, SIZE);
  await cluster.runFor(periods(1.1) - cluster.nowMs);
  return cluster;
}

export async function endAnErrandDuringAProbe(subject: Subject<Swim>): Promise<void> {
  const cluster = await earlyInAPeriod(subject);
  losePings(cluster);
  const request = { from: 'm2', number: 70, target: 'm4', updates: [] };
  const asked = await deliver(cluster, { kind: 'ping-req', ...request });
  await cluster.runFor(periods(2.5));
  expectNoEarlyRequest(cluster, asked, 'm2 had asked it to ping m4', 'an errand');
}

export async function endASuspicionDuringAProbe(subject: Subject<Swim>): Promise<void> {
  const cluster = await earlyInAPeriod(subject);
  const heard = await tell(cluster, [news('m3', 'suspect')]);
  await cluster.runFor(periods(spreadRounds(SIZE) - 0.5));
  losePings(cluster);
  await cluster.runFor(periods(1));
  expectNoEarlyRequest(cluster, heard, 'it had heard that m3 is suspected', 'a suspicion');
}

function expectNoEarlyRequest(cluster: Group, since: GroupAct, story: string, what: string): void {
  const early = sentSince(cluster, since, 'ping-req').find(
    ({ atMs }) => atMs % PERIOD_MS < ACK_WITHIN_MS,
  );
  if (early === undefined) return;
  cluster.expect(
    false,
    `m1 asked its proxies ${Math.round(early.atMs % PERIOD_MS)} ms after its probe began, and an ack may take ${ACK_WITHIN_MS} ms. ${Math.round(early.atMs - since.atMs)} ms earlier, ${story} (#${since.event})`,
    early,
    `Only the timer for the ack of your probe asks the proxies. In onTimer, compare the name of each timer: that of ${what} must not reach this code through an \`else\` or a missing \`return\`.`,
  );
}
