// A scene of B8: after a partition, a member hears of very many failures within one period.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { MOST_UPDATES } from '../../given.ts';
import { names } from '../group.ts';
import { amongPuppets, carries, news, sentSince, tell } from '../puppets.ts';

const FULL_MESSAGES = 25;
const STAYING = 10;

export async function keepMuchNews(subject: Subject<Swim>): Promise<void> {
  const size = STAYING + FULL_MESSAGES * MOST_UPDATES;
  const cluster = await amongPuppets(subject, size);
  const failures = names(size)
    .slice(STAYING)
    .map((node) => news(node, 'confirmed'));
  const heard = [];
  for (let at = 0; at < failures.length; at += MOST_UPDATES)
    heard.push(await tell(cluster, failures.slice(at, at + MOST_UPDATES)));
  // The acks have room for each update three times.
  for (let ping = 0; ping < 2 * FULL_MESSAGES; ping++) await tell(cluster, []);
  const sent = sentSince(cluster, { event: 0 });
  for (const [at, failure] of failures.entries()) {
    const { length } = sent.filter((act) => carries(act, failure));
    cluster.expect(
      length >= 2,
      `m1 heard of ${failures.length} failures at once, and has sent ${sent.length} messages since. ${length === 0 ? 'None' : 'Only one'} of them says that ${failure.member} failed`,
      heard[Math.floor(at / MOST_UPDATES)],
      'Keep each update until you have passed it on spreadRounds(n) times, however many others wait. There is at most one for each member, so the list needs no limit.',
    );
  }
}
