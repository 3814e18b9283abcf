// Part B. Short runs in which a server forgets the wrong answer, or takes a new request for an old one.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { ask, exchange, silence, slowness, type Exchange } from '../exchange.ts';
import { expectEachOnce } from './each-once.ts';

/** Twice the longest pause between two attempts, so a retry overtakes the first message. */
const LATE_MS = 3000;

/** Fails a server that applies what one client has confirmed to the requests of another. */
export async function expectClientsKeptApart(subject: Subject<FirstContact>): Promise<void> {
  const late = exchange(subject, { clients: 2 });
  await printInTurn(late, 'c1', 3);
  const first = late.request('c2', { kind: 'print', line: 'line of c2' });
  await expectEachOnce(
    late,
    [first],
    'c2 began when c1 had had three answers',
    "A number of c1 says nothing about c2. Keep for each client apart which of its numbers are old: c2's first request is new, however far c1 has come.",
  );
  const waiting = exchange(subject, { clients: 2, faults: [silence(SERVER, 'c2', 100)] });
  const lost = waiting.request('c2', { kind: 'print', line: 'line of c2' });
  await printInTurn(waiting, 'c1', 3);
  await expectEachOnce(
    waiting,
    [lost],
    'the reply to c2 was lost, and c1 had three answers meanwhile',
    'c1 confirms only its own answers. When the server deletes answers, let it delete only those of the client that sent the message.',
  );
}

/** Fails a server that deletes more answers than a confirmation names. All numbers have one digit here. */
export async function expectUnconfirmedAnswersKept(subject: Subject<FirstContact>): Promise<void> {
  await expectThreeAnswersKept(
    subject,
    2,
    'c1 had had the answer to line 2, and lacked the next three. Check that the server deletes only the answers below the number that the ' +
      'client reports, and keeps the others. Then check that the client reports its smallest open number.',
  );
}

/** Fails code that sorts or compares numbers as text. The numbers 9 and 10 are open, whether a client begins at 0 or at 1. */
export async function expectNineBeforeTen(subject: Subject<FirstContact>): Promise<void> {
  await expectThreeAnswersKept(
    subject,
    8,
    'The same run passed with smaller numbers. Check the number that the client reports (its smallest open one), and which answers the ' +
      "server deletes. Does one of them sort or compare numbers as text? As text, '10' comes before '9'.",
  );
}

/** Fails a server that tells old from new by comparing numbers as text. A copy of line 8 comes when line 15 is answered. */
export async function expectEightBelowFifteen(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject);
  await printInTurn(cluster, 'c1', 7);
  cluster.inject({ ...slowness('c1', SERVER, LATE_MS, 12), atMs: cluster.nowMs });
  for (let number = 8; number <= 15; number++)
    await ask(cluster, 'c1', { kind: 'print', line: `line ${number}` });
  await cluster.runFor(LATE_MS);
  await expectEachOnce(
    cluster,
    cluster.operations,
    'the first message for line 8 came late',
    'The server dropped an old copy of the first line, and not this one. Check how it compares the number of a request with the number ' +
      "that it keeps: as text, '8' comes after '15'.",
  );
}

/** c1 gets the answers up to the line `last`, and the replies to the next three lines are lost. */
async function expectThreeAnswersKept(
  subject: Subject<FirstContact>,
  last: number,
  advice: string,
): Promise<void> {
  const cluster = exchange(subject);
  await printInTurn(cluster, 'c1', last - 1);
  cluster.request('c1', { kind: 'print', line: `line ${last}` });
  await cluster.runFor(2);
  for (const number of [last + 1, last + 2, last + 3])
    cluster.request('c1', { kind: 'print', line: `line ${number}` });
  // The reply to the line `last` has left the server by then. The three others are lost.
  await cluster.runFor(4);
  cluster.inject({ ...silence(SERVER, 'c1', 2), atMs: cluster.nowMs });
  await expectEachOnce(
    cluster,
    cluster.operations,
    `the replies to the lines ${last + 1}, ${last + 2} and ${last + 3} were lost`,
    advice,
  );
}

async function printInTurn(cluster: Exchange, client: NodeId, lines: number): Promise<void> {
  for (let number = 1; number <= lines; number++) {
    await ask(cluster, client, { kind: 'print', line: `line ${number}` });
  }
}
