// Part A: an echo may have any text.

import type { Subject } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { ROUND_TRIP_MS, SERVER } from '../../given.ts';
import { ANSWER_WITHIN_MS, ask, exchange, silence, told } from '../exchange.ts';
import { expectEcho, isEcho } from './own-answers.ts';

const EMPTY_IS_A_TEXT =
  "An empty text is a text. Look for a check like `if (text)`: it takes '' for a missing value.";

/** Fails code that takes an empty text for a missing one. */
export async function expectEmptyEcho(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject);
  const empty = cluster.request('c1', { kind: 'echo', text: '' });
  await cluster.runFor(ROUND_TRIP_MS);
  cluster.expect(
    empty.answered,
    `nothing was lost, and c1 has not answered ${empty.id}, the echo of an empty text`,
    empty,
    EMPTY_IS_A_TEXT,
  );
  expectEcho(cluster, empty);
}

/** Fails code that trims a text, or that joins it with other values and splits it at the wrong place. */
export async function expectAnyText(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject);
  const echo = await ask(cluster, 'c1', { kind: 'echo', text: ' To-do: a, b; c|d #1 ' });
  cluster.expect(
    isEcho(echo),
    `${told(echo)}: an echo keeps each character of its text`,
    echo,
    'A text may have spaces and punctuation. Give it a field of its own in each message, and do not trim or split it.',
  );
  const text = 'a long text'.padEnd(300, '.');
  const long = await ask(cluster, 'c1', { kind: 'echo', text });
  cluster.expect(
    isEcho(long),
    `c1 asked for the echo of ${text.length} characters (${long.id}), and was answered another text`,
    long,
    'A text may be long. Do not shorten it, in the client or in the server.',
  );
}

/** Fails a server that takes the remembered answer to an empty echo for a missing one. */
export async function expectEmptyEchoAgain(subject: Subject<FirstContact>): Promise<void> {
  const cluster = exchange(subject, { faults: [silence(SERVER, 'c1', 100)] });
  const empty = cluster.request('c1', { kind: 'echo', text: '' });
  await cluster.runUntil(() => empty.answered, {
    withinMs: ANSWER_WITHIN_MS,
    what: 'the echo of an empty text is answered, though its first reply was lost',
    cause: () => ({
      sentence: 'Another text was answered after the same loss',
      at: cluster.delivered(({ node }) => node === SERVER)[1] ?? empty,
      advice: `Follow a retry through the client and the server. ${EMPTY_IS_A_TEXT}`,
    }),
  });
  expectEcho(cluster, empty);
}
