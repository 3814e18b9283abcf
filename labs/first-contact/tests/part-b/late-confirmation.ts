// Part B: a confirmation may arrive late. It says nothing about later requests, or about what the server keeps by then.

import type { Subject } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { answered, ask, exchange, pageOf, shown, silence, slowness } from '../exchange.ts';
import { expectPrintedOnce } from '../paper.ts';
import { expectEachOnce } from './each-once.ts';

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
  await expectEachOnce(
    cluster,
    [first, second],
    'its reply was lost, and what c1 had sent before it came late',
    'Delete only the answers that a confirmation names. "I have all my answers" is not enough: that message may arrive after the next request.',
  );
}

/**
 * The first attempt for the second line arrives late, and its reply is the first that gets through. It confirms nothing,
 * while later messages have confirmed the first line. By then the server may keep the answer to a third line too.
 */
export async function expectAnOldCopyGetsItsOwnAnswer(
  subject: Subject<FirstContact>,
): Promise<void> {
  const faults = [
    { ...slowness('c1', SERVER, LATE_MS, 1), atMs: 1 },
    { ...silence(SERVER, 'c1', LATE_MS - 10), atMs: 10 },
  ];
  const cluster = exchange(subject, { faults });
  const first = cluster.request('c1', { kind: 'print', line: 'one' });
  const second = cluster.request('c1', { kind: 'print', line: 'two' }, { atMs: 1 });
  const third = cluster.request('c1', { kind: 'print', line: 'three' }, { atMs: 12 });
  await answered(
    cluster,
    'each line is answered when the replies come through again',
    first,
    second,
    third,
  );
  const printed = cluster.outputs('printed').find(({ data }) => data.line === 'two');
  const [copy] = cluster.delivered(({ node, atMs }) => node === SERVER && atMs === 1 + LATE_MS);
  cluster.expect(
    printed === undefined || copy === undefined || pageOf(second) === printed.data.page,
    `'two' of c1 is on page ${printed?.data.page} and was answered ${shown(second)}. ` +
      `An old copy of that request came to ${SERVER} at #${copy?.event}`,
    second,
    'An old copy carries an old confirmation, and the server may have deleted more answers since. Look an answer up under its number, not by a place in a list that you compute from the message.',
  );
  expectPrintedOnce(cluster, first, second, third);
}
