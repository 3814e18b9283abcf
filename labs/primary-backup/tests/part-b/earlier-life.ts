// Pings from before a restart arrive just after the other server has crashed. A view with that server as primary is never acknowledged.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS, VIEW_SERVICE } from '../../given.ts';
import { done, expectValue, put } from '../clients.ts';
import { latestView, NEXT_VIEW_WITHIN_MS, primaryAndBackup, toldView } from '../service.ts';
import { viewRules as invariants } from '../view-rules.ts';

/** Long enough for both servers to restart in turn, and to copy the state. */
const LATE_MS = 4 * NEXT_VIEW_WITHIN_MS;

async function keepsItsPart(
  subject: Subject<PrimaryBackup>,
  part: 'backup' | 'primary',
): Promise<void> {
  const cluster = await primaryAndBackup(subject, { clients: 1, invariants });
  await done(cluster, 'c1', put('x', 'a'));
  const [atMs, forMs] = [cluster.nowMs, 2 * PING_EVERY_MS];
  cluster.inject({ kind: 'link', atMs, forMs, from: 's2', to: VIEW_SERVICE, delayMs: LATE_MS });
  cluster.inject({ kind: 'crash', atMs: atMs + forMs, forMs, node: 's2' });
  if (part === 'primary')
    cluster.inject({ kind: 'crash', atMs: atMs + LATE_MS / 2, forMs, node: 's1' });
  await cluster.runFor(LATE_MS - 1);
  const before = latestView(cluster);
  cluster.crash('s1');
  await cluster.runFor(NEXT_VIEW_WITHIN_MS);
  const last = latestView(cluster);
  const restart = cluster.acts.findLast(({ kind, node }) => kind === 'started' && node === 's2');
  const late = cluster.delivered(
    ({ from, sentBy, event }) =>
      from === 's2' && sentBy < (restart?.event ?? 0) && event > (before?.event ?? 0),
  )[0];
  if (late !== undefined && last?.data.primary === 's1' && last.event >= late.event) {
    cluster.expect(
      false,
      `a message that s2 had sent before its restart (#${restart?.event}) arrived late (#${late.event}), in ${toldView(before)}. Then ${VIEW_SERVICE} began ${toldView(last)}. s1 had just crashed and cannot acknowledge that view, so nobody serves again, although s2 is up`,
      last,
      'A ping of an earlier life shows no further restart. Let each ping also say when its server started, and ignore one with an earlier start than you have heard from that server.',
    );
  }
  await expectValue(cluster, 'c1', 'x', 'a', 's2 restarted long before the last crash of s1');
}

export const earlierLife: LabTest = labTest<PrimaryBackup>({
  id: 'B58',
  title: 'a late ping from before a restart does not cost a server its new part',
  reading: { work: 'liskov-cowling-2012', section: '4.2 View Changes' },
  guide:
    'First make A7 and B8 pass. The view service must not take a ping of an earlier life for another restart.',
  run: async (subject) => {
    await keepsItsPart(subject, 'backup');
    await keepsItsPart(subject, 'primary');
  },
});
