// Part B: nothing changes for a long time, and the contacts go on.

import type { Subject } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import { write } from '../replicas.ts';
import { cycles } from '../sites.ts';
import { pair } from './pairs.ts';

const QUIET_MS = 600_000;

export async function compareAfterAQuietTime(subject: Subject<AntiEntropy>): Promise<void> {
  const cluster = pair(subject);
  cluster.request('s1', write('tea', 'green'));
  await cluster.runFor(QUIET_MS);
  for (const site of cluster.nodes) {
    const last = cluster
      .sent(({ node, message }) => node === site && message.kind === 'compare')
      .at(-1);
    cluster.expect(
      last !== undefined && last.atMs >= QUIET_MS - cycles(2),
      `nothing changed for ten minutes, and ${site} began no contact after ${last?.atMs ?? 0} ms`,
      last,
      'Send one compare in each cycle, however long the copies have been equal. A site cannot know what another one has changed meanwhile.',
    );
  }
}
