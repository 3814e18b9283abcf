// Part B: a site changes a key whose stamp comes from another site and is ahead of the clock.

import type { Subject } from '@netsplit/harness';
import type { AntiEntropy, ReplicaRequest } from '../../contract.ts';
import { compareStamps } from '../../given.ts';
import { allAgree, lastChange, remove, stampOf, stampText, write } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { pair } from './pairs.ts';

/** Each write adds 1 to the time of the stamp. So the last stamp is still ahead of the clock after the next contact. */
const WRITES = 60;
const BURST_AT_MS = cycles(1) - 5;

/** These writes put the stamp ahead of the clock for more than a cycle. */
const MANY_WRITES = 1200;

/** s1 has the smaller name, so an equal time is not enough for its stamp. */
export async function replaceStampsAhead(subject: Subject<AntiEntropy>): Promise<void> {
  await replace(subject, write('tea', 'black'));
  await replace(subject, remove('tea'));
  await deleteFarAhead(subject);
}

async function replace(subject: Subject<AntiEntropy>, request: ReplicaRequest): Promise<void> {
  const cluster = pair(subject);
  await cluster.runFor(BURST_AT_MS);
  for (let number = 1; number < WRITES; number++) {
    cluster.request('s2', write('tea', `cup ${number}`));
  }
  const last = cluster.request('s2', write('tea', 'green'));
  await cluster.runUntil(() => allAgree(cluster), {
    withinMs: cycles(5),
    what: `both sites have the last of ${WRITES} writes of "tea"`,
  });
  const asked = cluster.request('s1', request);
  await cluster.runFor(1);
  const [replaced, stamp] = [stampOf(cluster, last), stampOf(cluster, asked)];
  cluster.expect(
    compareStamps(stamp, replaced) > 0,
    `s1 had "tea" with the stamp ${stampText(replaced)}, and was asked to ${request.kind} it. The new stamp ${stampText(stamp)} is not greater, so that change is lost`,
    asked,
    'The time of a stamp is this.now(), or one more than the time of the entry that it replaces, if that is greater. That holds for an entry from another site, too: its stamp may be ahead of your clock.',
  );
}

async function deleteFarAhead(subject: Subject<AntiEntropy>): Promise<void> {
  const cluster = pair(subject);
  await cluster.runFor(BURST_AT_MS);
  for (let number = 1; number < MANY_WRITES; number++) {
    cluster.request('s2', write('tea', `cup ${number}`));
  }
  const last = cluster.request('s2', write('tea', 'green'));
  await cluster.runFor(cycles(0.5));
  const stamp = stampOf(cluster, last);
  const update = cluster
    .delivered()
    .find(
      ({ node, message }) =>
        node === 's1' && message.kind === 'update' && message.entries.length > 0,
    );
  if (update === undefined || stamp.time <= cluster.nowMs) return;
  cluster.expect(
    lastChange(cluster, 's1', 'tea')?.data.value === 'green',
    `s1 got "tea" with the stamp ${stampText(stamp)}, which is ahead of the clock, and has not taken it`,
    update,
    'Only the stamp of your own entry decides whether you take another. Do not compare a stamp with this.now(): quick changes of one key put it ahead of the clock.',
  );
  const deletedAtMs = cluster.nowMs;
  const deletion = cluster.request('s1', remove('tea'));
  await cluster.runFor(cycles(1));
  const { time } = stampOf(cluster, deletion);
  const entries = cluster
    .sent()
    .flatMap(({ message }) => (message.kind === 'update' ? message.entries : []));
  cluster.expect(
    !entries.some((entry) => entry.kind !== 'item' && entry.activatedMs === time),
    `s1 deleted "tea" at ${deletedAtMs} ms, and its certificate has the activation ${time} ms. That is the time of its stamp, which is ahead of the clock`,
    deletion,
    'A deletion sets activatedMs to this.now(): it is the time at which ACTIVE_MS begin. Quick changes of one key put the stamp ahead of the clock.',
  );
}
