// B3 and B5. Tells by the messages of c1 which end gave up the answer to the first line.

import type { Explainer, Violation } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import type { Exchange } from '../exchange.ts';
import { carries, fieldsOf, numbersOf, risingFields } from './message-fields.ts';

/** Finds a number that rose while the first line was open: in a retry of that line, or beside the number of a later request. */
export const confirmedAnOpenLine: Explainer<FirstContact> = (cluster, violation) => {
  const open = openLine(cluster, violation);
  if (open === undefined) return undefined;
  const { line, first, later } = open;
  for (const { event, message } of later) {
    const rising = risingFields(first, message);
    if (rising.length < (carries(message, line) ? 1 : 2)) continue;
    const otherwise =
      violation.advice ?? 'Let the server delete only the answers below that number.';
    return {
      sentence: `c1 still waited for the answer to '${line}' at #${event}, and its message there differs from its first one: ${rising.join(', ')}`,
      advice:
        'A number that confirms answers must not rise while the first request is open. Let c1 report its smallest open number: ' +
        `not its latest one, and no count of answers. A retry keeps the number of its request. If c1 does both: ${otherwise}`,
    };
  }
  return undefined;
};

/** Finds a client that retried the first line unchanged, and in whose messages all numbers but one stayed the same. */
export const nothingWasConfirmed: Explainer<FirstContact> = (cluster, violation) => {
  const open = openLine(cluster, violation);
  if (open === undefined || violation.advice !== undefined) return undefined;
  const { line, first, later } = open;
  // A message of another shape may be a confirmation.
  if (later.some(({ message }) => shapeOf(message) !== shapeOf(first))) return undefined;
  if (!later.some(({ message }) => carries(message, line))) return undefined;
  const numbers = numbersOf(first);
  const steady = numbers.filter((number) =>
    later.every(({ message }) => numbersOf(message).includes(number)),
  );
  if (steady.length === 0 || steady.length !== numbers.length - 1) return undefined;
  return {
    sentence: `Each message of c1 said ${steady.join(', ')}, so c1 confirmed no answer while '${line}' was open`,
    advice:
      'Look at the server. It deletes only the answers below the number that the client confirms, and keeps the others: the answer with that ' +
      'very number, too. The number of a later request confirms nothing. Each copy of an unconfirmed request gets its remembered answer.',
  };
};

/** The messages that c1 sent while its first line was open. Undefined unless that line was printed again, or is on paper and has no answer. */
function openLine(cluster: Exchange, { kind, event }: Violation) {
  const [asked] = cluster.operations;
  if (asked?.request.kind !== 'print') return undefined;
  const { line } = asked.request;
  const [once, again] = cluster.outputs('printed').filter(({ data }) => data.line === line);
  const hasFailed =
    kind === 'stalled' ? !asked.answered : again !== undefined && again.event === event;
  if (once === undefined || !hasFailed) return undefined;
  const answeredAt = cluster.responses(({ id }) => id === asked.id)[0]?.event ?? Infinity;
  const [first, ...later] = cluster.sent(
    (act) => act.node === 'c1' && act.to === SERVER && act.event < answeredAt,
  );
  return first && { line, first: first.message, later };
}

function shapeOf(message: unknown): string {
  return [...fieldsOf(message).keys()].toSorted().join();
}
