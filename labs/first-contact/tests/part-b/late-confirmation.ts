// Part B: a confirmation says nothing about requests that the client makes after it.

import type { Subject } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { forgotTooEarly } from '../causes/stalls.ts';
import { ANSWER_WITHIN_MS, ask, exchange, slowness } from '../exchange.ts';
import { expectPrintedOnce } from '../paper.ts';

/** A client may take a second to confirm an answer. */
const IDLE_MS = 1100;
const LATE_MS = 1300;

/** The messages that c1 sends while it is idle arrive after its next request, whose reply is lost. */
export async function expectALateConfirmationDoesNoHarm(
  subject: Subject<FirstContact>,
): Promise<void> {
  const faults = [{ ...slowness('c1', SERVER, LATE_MS, IDLE_MS), atMs: 1 }];
  const cluster = exchange(subject, { faults });
  const first = await ask(cluster, 'c1', { kind: 'print', line: 'one' });
  await cluster.runFor(IDLE_MS);
  cluster.cutOneWay(SERVER, 'c1');
  const second = cluster.request('c1', { kind: 'print', line: 'two' });
  await cluster.runFor(LATE_MS);
  cluster.heal();
  await cluster.runUntil(() => second.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what: 'a line is answered when the replies come through again',
    cause: () => {
      const forgot = forgotTooEarly(cluster);
      return (
        forgot && {
          ...forgot,
          advice:
            'Delete only the answers that a confirmation names. "I have all my answers" is not enough: that message may arrive after the next request.',
        }
      );
    },
  });
  expectPrintedOnce(cluster, first, second);
}
