// Part B. Short runs in which a server forgets the wrong answer, or takes a new request for an old one.

import type { Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import {
  ANSWER_WITHIN_MS,
  ask,
  exchange,
  silence,
  type Asked,
  type Exchange,
} from '../exchange.ts';
import { expectPrintedOnce } from '../paper.ts';
import { forgotTooEarly } from '../causes/stalls.ts';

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

/** Fails code that sorts or compares numbers as text. The numbers 9 and 10 are open, whether a client begins at 0 or at 1. */
export async function expectNineBeforeTen(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject);
  await printInTurn(cluster, 'c1', 7);
  cluster.request('c1', { kind: 'print', line: 'line 8' });
  await cluster.runFor(2);
  for (const number of [9, 10, 11])
    cluster.request('c1', { kind: 'print', line: `line ${number}` });
  // The reply to line 8 has left the server by then. The three others are lost.
  await cluster.runFor(4);
  cluster.inject({ ...silence(SERVER, 'c1', 2), atMs: cluster.nowMs });
  await expectEachOnce(
    cluster,
    cluster.operations,
    'the replies to the lines 9, 10 and 11 were lost',
    'Check the number that the client reports (its smallest open one), and which answers the server deletes. Does one of them ' +
      "sort or compare numbers as text? As text, '10' comes before '9'.",
  );
}

async function printInTurn(cluster: Exchange, client: NodeId, lines: number): Promise<void> {
  for (let number = 1; number <= lines; number++) {
    await ask(cluster, client, { kind: 'print', line: `line ${number}` });
  }
}

/** Runs until these lines are answered, and expects each on one page. `sentence` says what the test did to them. */
async function expectEachOnce(
  cluster: Exchange,
  lines: readonly Asked[],
  sentence: string,
  advice: string,
): Promise<void> {
  for (const operation of lines) {
    await cluster.runUntil(() => operation.answered, {
      withinMs: ANSWER_WITHIN_MS,
      what: 'each line is answered',
      cause: () => ({
        sentence: `${operation.id} waits: ${sentence}`,
        at:
          forgotTooEarly(cluster)?.at ??
          cluster.delivered(({ from }) => from === operation.node).at(-1) ??
          operation,
        advice,
      }),
    });
  }
  expectPrintedOnce(cluster, ...lines);
}
