// Compares the printed lines with the requests and their answers.

import { SERVER } from '../given.ts';
import { adviceOnOddField } from './causes/odd-fields.ts';
import { A_NEW_OBJECT } from './memory.ts';
import { type Asked, type Exchange, pageOf, shown } from './exchange.ts';

/** Expects that each of these lines is printed on exactly one page, and that its answer names that page. */
export function expectPrintedOnce(cluster: Exchange, ...lines: readonly Asked[]): void {
  expectOnePageEach(cluster, lines, undefined);
}

/** Like {@link expectPrintedOnce}, for a scene that has its own advice on a line that is printed again. */
export function expectOnePageEach(
  cluster: Exchange,
  lines: readonly Asked[],
  adviceOnSecondPage: string | undefined,
): void {
  for (const operation of lines) {
    const { node, request } = operation;
    if (request.kind !== 'print') continue;
    const pages = cluster
      .outputs('printed')
      .filter(({ data }) => data.client === node && data.line === request.line);
    const [first, second] = pages;
    const oddField = pages.length === 1 ? undefined : adviceOnOddField(cluster);
    const { page } = cluster.need(
      first,
      neverPrinted(cluster, operation, request.line),
      undefined,
      adviceOnEcho(operation) ??
        oddField ??
        adviceOnOtherClient(cluster, operation) ??
        adviceOnOtherLine(cluster, operation) ??
        adviceOnOutput(cluster),
    ).data;
    cluster.expect(
      second === undefined,
      `'${request.line}' of ${node} was printed ${pages.length} times, on pages ` +
        `${pages.map(({ data }) => data.page).join(', ')}: one request, one effect`,
      second,
      adviceOnTwoReplies(cluster, first?.event, second?.event) ?? oddField ?? adviceOnSecondPage,
    );
    cluster.expect(
      pageOf(operation) === page,
      `'${request.line}' of ${node} is on page ${JSON.stringify(page)} and was answered ${shown(operation)}`,
      operation,
      adviceOnOtherLine(cluster, operation) ??
        adviceOnKind(operation) ??
        adviceOnNextPage(cluster, operation, first?.event) ??
        "The answer to a line names its page: the same number as in output('printed', { client, line, page }), and a number in both, not a text. Remember it with the request, and give a copy the same answer.",
    );
  }
}

/** Advice if the line is on the page that its answer names, and that output names a client which never asked for it. */
function adviceOnOtherClient(cluster: Exchange, operation: Asked): string | undefined {
  const { node, request } = operation;
  if (request.kind !== 'print') return undefined;
  const output = cluster
    .outputs('printed')
    .find(({ data }) => data.line === request.line && data.page === pageOf(operation));
  const hasAsked = cluster.operations.some(
    (one) =>
      one.node === output?.data.client &&
      one.request.kind === 'print' &&
      one.request.line === request.line,
  );
  if (output === undefined || hasAsked) return undefined;
  return `The line is printed at #${output.event}, but that output names ${output.data.client}. In output('printed', { client, line, page }), client is the node that asked for the line: here ${node}.`;
}

/** Advice for a line that took the way of an echo through the server. */
function adviceOnEcho({ response }: Asked): string | undefined {
  if (response?.kind !== 'echoed') return undefined;
  return "The line was answered like an echo. Give 'print' a case of its own in the server. If it has one, check the condition for an echo: `kind === 'echo' || 'read'` is always true. If the server is right, the client took the reply to another request.";
}

/** Advice for an answer that is no `Printed`. */
function adviceOnKind({ response }: Asked): string | undefined {
  if (response?.kind === 'printed') return undefined;
  return "The answer to a line is { kind: 'printed', page }. Check what the server sends at first, and what it stores for a copy: that response, not the request, the page alone, or the message around it. The client responds with it unchanged.";
}

/** Advice for a server whose reply and output differ by one page, in the event that printed the line. */
function adviceOnNextPage(cluster: Exchange, operation: Asked, event?: number): string | undefined {
  const [output, another] = cluster.outputs('printed').filter((act) => act.event === event);
  const [reply, second] = cluster.sent((act) => act.event === event);
  if (output === undefined || another !== undefined || second !== undefined) return undefined;
  const { page } = output.data;
  const answer = pageOf(operation);
  if (typeof page !== 'number' || (answer !== page + 1 && answer !== page - 1)) return undefined;
  if (!JSON.stringify([reply?.message]).includes(JSON.stringify(operation.response)))
    return undefined;
  return `At #${event}, the output has page ${page} and the reply has page ${answer}. Look for a ++ or a + 1 that only one of them gets: \`this.page++\` gives the old number, and then changes the field. Take the new page once, keep it in a constant, and use that for both.`;
}

/** Advice for a server that replies to a copy from memory, and then performs it too. */
function adviceOnTwoReplies(
  cluster: Exchange,
  first?: number,
  second?: number,
): string | undefined {
  const sentIn = (n?: number): number => cluster.sent(({ event }) => event === n).length;
  if (second === undefined || sentIn(first) !== 1 || sentIn(second) !== 2) return undefined;
  return `${SERVER} sent two messages at #${second}. If the first is the remembered answer, return after you send it: the code goes on and prints again.`;
}

/** Advice for an answer with the page of another line, which was printed before that answer. */
function adviceOnOtherLine(cluster: Exchange, operation: Asked): string | undefined {
  const { node, request, answeredAtMs = 0 } = operation;
  const other = cluster
    .outputs('printed')
    .find(({ data, atMs }) => data.page === pageOf(operation) && atMs <= answeredAtMs)?.data;
  if (other === undefined || request.kind !== 'print' || other.line === request.line)
    return undefined;
  if (!cluster.nodesOf('client').includes(other.client)) return undefined;
  if (!isAskedFor(cluster, other.line)) return undefined;
  return other.client === node
    ? `That is the page of '${other.line}'. In the client, give each number once, and respond only to the request whose number the reply has. In the server, keep each answer under the number of its request, and give a copy that answer.`
    : `That is the page of a line of ${other.client}. Two clients use the same numbers: keep each answer under its client and its number, and give a copy that answer, not the latest page. If your code does that, check that each client gets a Map of its own: a copy such as { ...empty } shares the Maps in it. ${A_NEW_OBJECT}`;
}

function isAskedFor(cluster: Exchange, line: string): boolean {
  return cluster.operations.some(
    ({ request }) => request.kind === 'print' && request.line === line,
  );
}

/** Advice for a server whose output is missing, or names no client or no line of a request. The advice of the tests is about copies. */
function adviceOnOutput(cluster: Exchange): string | undefined {
  const [first] = cluster.outputs('printed');
  if (first === undefined)
    return "The tests see a line only by this output. Call it where the server takes a new page, and check its kind: 'printed'.";
  if (!isAskedFor(cluster, first.data.line))
    return `The output at #${first.event} is ${JSON.stringify(first.data)}. In output('printed', { client, line, page }), line is the line of the request, unchanged.`;
  return cluster.nodesOf('client').includes(first.data.client)
    ? undefined
    : `In output('printed', { client, line, page }), client is the node that asked for the line: the sender of the message, not ${SERVER}.`;
}

/** Describes an answered line that is on no page. The page that its answer names may hold another line. */
function neverPrinted(cluster: Exchange, operation: Asked, line: string): string {
  const answer = `'${line}' of ${operation.node} was answered ${shown(operation)}`;
  if (operation.response?.kind === 'echoed') return `${answer} as an echo, and never printed`;
  const other = cluster.outputs('printed').find(({ data }) => data.page === pageOf(operation));
  return other === undefined
    ? `${answer} and never printed: tell of each line with output('printed', { client, line, page })`
    : `${answer} and never printed: on page ${other.data.page} is '${other.data.line}' of ${other.data.client}`;
}
