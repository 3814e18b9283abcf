// Part A: one reply is lost, and the replies to later requests keep coming.

import { labTest } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { ROUND_TRIP_MS, SERVER } from '../../given.ts';
import { longFirstTimer } from '../causes/long-timer.ts';
import { answered, exchange, silence } from '../exchange.ts';
import { expectNoRequestStarves } from './queued-requests.ts';

/** Shorter than any timer, so a timer that each reply sets anew never fires. */
const EVERY_MS = ROUND_TRIP_MS / 2;
/** Twice the longest pause between two attempts that A5 allows. */
const BUSY_MS = 3000;

export const otherRepliesDelayNoRetry = labTest<FirstContact>({
  id: 'A7',
  title: 'a request is answered while later requests keep its client busy',
  reading: { work: 'waldo-1994', section: 'Partial Failure and Concurrency' },
  guide:
    'First make A2 and A3 pass. A reply ends the retries of its own request, and leaves those of all others alone.',
  run: async (subject) => {
    const cluster = exchange(subject, { faults: [silence(SERVER, 'c1', EVERY_MS)] });
    const first = cluster.request('c1', { kind: 'echo', text: 'first' });
    for (let count = 2; cluster.nowMs < BUSY_MS; count++) {
      await cluster.runFor(EVERY_MS);
      if (first.answered) return expectNoRequestStarves(subject);
      cluster.request('c1', { kind: 'echo', text: `text ${count}` });
    }
    const long = longFirstTimer(cluster);
    cluster.expect(
      long === undefined,
      `the reply to ${first.id} was lost, and c1 has not answered after ${BUSY_MS} ms${long?.sentence}`,
      long?.at,
      long?.advice,
    );
    const replies = cluster.delivered(({ node }) => node === 'c1');
    // A client that never asks again fails here, with other advice.
    await answered(cluster, 'the first request is answered, though its reply was lost', first);
    cluster.expect(
      false,
      `the reply to ${first.id} was lost, and c1 got ${replies.length} other messages in the next ${BUSY_MS} ms. It answered ${first.id} only when no more requests were made`,
      replies[0],
      'If A2 passes, each reply puts the retry off: setTimer replaces a timer of the same name. A reply says nothing about another request. Give each request its own timer, or leave a shared timer alone while it runs.',
    );
  },
});
