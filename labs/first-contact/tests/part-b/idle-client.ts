// Part B: the numbers of a client stay valid while it is idle.

import type { Subject } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import {
  ANSWER_WITHIN_MS,
  ask,
  exchange,
  LONG_SILENCE_MS,
  MANY_EVENTS,
  pageOf,
  slowness,
  told,
} from '../exchange.ts';

const KEEP_THE_NUMBERS =
  'An idle client may ask again, and an old copy may come at any time. Look for a time limit: the server keeps the ' +
  'number of a client for ever, also when it keeps no answer for it, and the client never begins its numbers again.';

/** Fails a server that forgets a client which has had all its answers, and a client that then counts anew. */
export async function expectIdleClientKnown(subject: Subject<FirstContact>): Promise<void> {
  const faults = [slowness('c1', SERVER, LONG_SILENCE_MS, 12)];
  const cluster = exchange(subject, { clients: 2, faults, maxEvents: MANY_EVENTS });
  for (const line of ['one', 'two']) await ask(cluster, 'c1', { kind: 'print', line });
  await cluster.runFor(LONG_SILENCE_MS - 1000 - cluster.nowMs);
  // Another client may make the server tidy up before the old copy comes.
  await ask(cluster, 'c2', { kind: 'print', line: 'three' });
  await cluster.runFor(2000);
  const again = cluster.outputs('printed')[3];
  cluster.expect(
    again === undefined,
    `the first message of c1 came six minutes late, and ${SERVER} printed '${again?.data.line}' again`,
    again,
    KEEP_THE_NUMBERS,
  );
  const last = cluster.request('c1', { kind: 'print', line: 'four' });
  await cluster.runUntil(() => last.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what: 'a line is answered after its client has been idle for six minutes',
    cause: () => ({ sentence: `${last.id} has no answer`, at: last, advice: KEEP_THE_NUMBERS }),
  });
  const printed = cluster.outputs('printed')[3];
  cluster.expect(
    printed?.data.line === 'four' && printed.data.page === pageOf(last),
    `after six idle minutes, ${told(last)}, and that page does not have this line`,
    last,
    KEEP_THE_NUMBERS,
  );
}
