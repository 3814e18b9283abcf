// Pings from before a restart arrive after those of the new life.

import type { LabTest, Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS, VIEW_SERVICE } from '../../given.ts';
import { done, expectValue, put } from '../clients.ts';
import { latestView, NEXT_VIEW_WITHIN_MS, primaryAndBackup, toldView } from '../service.ts';
import { viewRules as invariants } from '../view-rules.ts';
import { example } from '../test-kinds.ts';

/** Long enough for both servers to restart in turn, and to copy the state. */
const LATE_MS = 4 * NEXT_VIEW_WITHIN_MS;

/** They arrive just after the other server has crashed. A view with that server as primary is never acknowledged. */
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

/** The view service gets one ping of the new life, and then those of the old one. */
async function afterOnePing(subject: Subject<PrimaryBackup>): Promise<void> {
  const cluster = await primaryAndBackup(subject, { invariants });
  const link = { kind: 'link', from: 's2', to: VIEW_SERVICE } as const;
  cluster.inject({
    ...link,
    atMs: cluster.nowMs,
    forMs: PING_EVERY_MS,
    delayMs: 3 * PING_EVERY_MS,
  });
  await cluster.runFor(PING_EVERY_MS);
  cluster.crash('s2');
  cluster.restart('s2');
  await cluster.runFor(0.1);
  const restart = cluster.acts.findLast(({ kind }) => kind === 'started')?.event ?? 0;
  // Shorter than DEAD_AFTER_MS, so s2 does not count as dead.
  const forMs = 3.5 * PING_EVERY_MS;
  cluster.inject({ ...link, atMs: cluster.nowMs, forMs, lossProbability: 1 });
  await cluster.runFor(forMs);
  const [given, next] = cluster.outputs('view').filter(({ event }) => event > restart);
  // Other designs need more than one ping, or a view without a backup, before s2 has a part again.
  if (given?.data.backup !== 's2' || next === undefined) return;
  const [late] = cluster.delivered(
    ({ from, sentBy, event }) =>
      from === 's2' && sentBy < restart && event > given.event && event <= next.event,
  );
  cluster.expect(
    late === undefined,
    `s2 restarted (#${restart}), and its first ping (#${given.event}) made it the backup of ${toldView(given)}. Then a message from before the restart arrived (#${late?.event}), and ${VIEW_SERVICE} began ${toldView(next)}`,
    next,
    'The very first ping of a life must show that this life is the later one. Compare the two pings, and set all fields in onStart before you send.',
  );
}

export const earlierLife: LabTest = example({
  id: 'B58',
  title: 'a late ping from before a restart does not cost a server its new part',
  reading: { work: 'liskov-cowling-2012', section: '4.2 View Changes' },
  guide:
    'First make A7 and B8 pass. The view service must not take a ping of an earlier life for another restart.',
  run: async (subject) => {
    await keepsItsPart(subject, 'backup');
    await keepsItsPart(subject, 'primary');
    await afterOnePing(subject);
  },
});
