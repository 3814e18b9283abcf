// Part B: a key is deleted twice. The greater stamp must win at both sites.

import type { Subject } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { ACTIVE_MS, compareStamps } from '../../given.ts';
import { lastChange, remove, stampText, winners, type Replicas } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { delay, pair } from './pairs.ts';

export async function deleteTwice(subject: Subject<AntiEntropy>): Promise<void> {
  await atTheSameMoment(pair(subject));
  await atTheSameSite(pair(subject));
  await withALateCertificate(pair(subject));
}

async function atTheSameMoment(cluster: Replicas): Promise<void> {
  for (const node of cluster.nodes) cluster.request(node, remove('tea'), { atMs: cycles(0.5) });
  await cluster.runFor(cycles(3.5));
  expectLastDeletion(
    cluster,
    'both sites deleted "tea" at the same moment',
    "Two stamps with the same time and different sites are two versions. Use compareStamps to decide whether you take an entry, and whether you output 'changed'.",
  );
}

async function atTheSameSite(cluster: Replicas): Promise<void> {
  cluster.partition(['s1'], ['s2']);
  for (const atMs of [cycles(0.5), ACTIVE_MS - cycles(0.5)]) {
    cluster.request('s1', remove('tea'), { atMs });
  }
  await cluster.runFor(ACTIVE_MS + cycles(2.5));
  cluster.heal();
  await cluster.runFor(cycles(3));
  expectLastDeletion(
    cluster,
    's1 deleted "tea" twice, and met s2 when only the time of the first certificate was over',
    'Each deletion makes a new certificate, with this.now() as its activatedMs. It spreads for ACTIVE_MS from then, whenever the certificate that it replaces would have ended.',
  );
}

/** The older certificate reaches s1 when the newer one is dormant there. The invariants check that s1 refuses it. */
async function withALateCertificate(cluster: Replicas): Promise<void> {
  delay(cluster, { message: 'update', from: 's2', forMs: cycles(1.5) }, ACTIVE_MS + cycles(3));
  cluster.request('s2', remove('tea'), { atMs: cycles(0.5) });
  cluster.request('s1', remove('tea'), { atMs: cycles(1.5) });
  await cluster.runFor(ACTIVE_MS + cycles(5));
}

function expectLastDeletion(cluster: Replicas, what: string, advice: string): void {
  const { stamp } = cluster.need(winners(cluster).get('tea'), 'no site has answered a deletion');
  for (const node of cluster.nodes) {
    const last = lastChange(cluster, node, 'tea');
    cluster.expect(
      last !== undefined && compareStamps(last.data.stamp, stamp) === 0,
      `${what}. Three cycles later, ${node} has not output the change with the greater stamp, ${stampText(stamp)}`,
      cluster.delivered((act) => act.node === node && act.message.kind === 'update')[0] ??
        cluster.operations.at(-1),
      advice,
    );
  }
}
