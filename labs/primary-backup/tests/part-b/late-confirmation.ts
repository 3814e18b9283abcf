// Part B: a confirmation arrives several commands late, in the same view.

import { PING_EVERY_MS, VIEW_SERVICE } from '../../given.ts';
import { ANSWER_WITHIN_MS, done, put } from '../clients.ts';
import type { Service } from '../service.ts';

/** The first confirmation of a write arrives while s1 waits for that of the write after the next. */
export async function confirmLate(cluster: Service): Promise<void> {
  await done(cluster, 'c1', put('x', 'a'));
  const [atMs, forMs, delayMs] = [cluster.nowMs, PING_EVERY_MS, ANSWER_WITHIN_MS];
  cluster.inject({ kind: 'link', atMs, forMs, from: 's2', to: 's1', delayMs });
  await done(cluster, 'c1', put('x', 'b'), ', though its first confirmation is late');
  await done(cluster, 'c1', put('x', 'c'));
  for (const from of ['s1', 'c1', VIEW_SERVICE]) cluster.cutOneWay(from, 's2');
  const write = cluster.request('c1', put('x', 'd'));
  await cluster.runFor(delayMs + forMs);
  const late = cluster
    .delivered(({ from, node }) => from === 's2' && node === 's1')
    .find((act) => act.atMs >= atMs + delayMs && act.atMs <= (write.answeredAtMs ?? 0));
  const lost = 'c1 has answered x ← d, and nothing has come to s2 since c1 asked';
  cluster.expect(
    !write.answered,
    late ? `${lost}. At #${late.event}, s1 got a late message of s2, from the time of x ← b` : lost,
    write,
    late
      ? 'A confirmation may arrive many commands later. Let it name its command by a number that is never used again in the view.'
      : 'The primary waits until its backup confirms the command, however long that takes. Only a new view ends the wait.',
  );
}
