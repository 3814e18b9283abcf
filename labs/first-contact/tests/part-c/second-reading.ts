// Part C: a reading does not share the answer of an earlier one.

import type { Subject } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { readingGetsNoSecondReply } from '../causes/copies.ts';
import { ANSWER_WITHIN_MS, ask, exchange, told, valueOf } from '../exchange.ts';

/** c1 reads, c2 adds, and c1 reads again while its first reading is still open. */
export async function expectASecondReadingIsFresh(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject, { clients: 2 });
  cluster.cutOneWay(SERVER, 'c1');
  const first = cluster.request('c1', { kind: 'read', counter: 'apples' });
  await cluster.runFor(30);
  const addition = await ask(cluster, 'c2', { kind: 'add', counter: 'apples', amount: 3 });
  await cluster.runFor(1);
  const second = cluster.request('c1', { kind: 'read', counter: 'apples' });
  cluster.heal();
  await cluster.runUntil(() => first.answered && second.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what: 'two readings are answered, though a reply was lost',
    cause: () => readingGetsNoSecondReply(cluster, first),
  });
  cluster.expect(
    valueOf(second) === 3,
    `${told(addition)}. After that, ${told(second)}. Its earlier reading ${first.id} was still open when it asked`,
    second,
    'Give each reading a number and an answer of its own, also if an equal reading is open. The server may have performed that one before the addition.',
  );
}
