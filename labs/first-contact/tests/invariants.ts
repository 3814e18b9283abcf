// Invariants, checked after every event. They use only requests, answers and outputs.

import { invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { FirstContact } from '../contract.ts';
import { SERVER } from '../given.ts';
import { type Exchange, invoked, pageOf, told, valueOf, type Asked } from './exchange.ts';

/** Part B. A line is printed no more often than its client asked for it. A client may ask for the same line twice. */
export const aLineIsPrintedOnce = invariant<FirstContact>(
  'a request takes effect at most once',
  (report, cluster) => {
    const printed = new Map<string, number[]>();
    const lastEvents = new Map<string, number>();
    return (act) => {
      if (act.kind !== 'output' || act.output !== 'printed') return;
      const { client, line, page } = act.data;
      const key = JSON.stringify([client, line]);
      const pages = [...(printed.get(key) ?? []), page];
      printed.set(key, pages);
      const isSameEvent = lastEvents.get(key) === act.event;
      lastEvents.set(key, act.event);
      const asked = invoked(cluster, client, act.atMs).filter(
        ({ request }) => request.kind === 'print' && request.line === line,
      );
      if (pages.length <= asked.length) return;
      if (asked.length === 0) {
        return report(
          `${SERVER} printed '${line}' for ${client}, and ${client} has not asked for that line`,
          act,
          "In output('printed', { client, line, page }), client and line are those of the request. If requests wait for their turn, keep them for each client apart: two clients use the same numbers.",
        );
      }
      report(
        `'${line}' was printed on pages ${listed(pages)}, and ${client} asked for it ${times(asked.length)}`,
        act,
        isSameEvent
          ? 'One event performed the request twice. If requests wait for their turn, a copy must not wait beside the original: keep them under their numbers.'
          : adviceOnOldCopy(cluster, asked),
      );
    };
  },
  {
    advice:
      'Before the server performs a request, it has to know whether it did so before. Look for how that was lost: a retry ' +
      'with a new number, an answer that was forgotten too early, or a number that was forgotten with its answer.',
  },
);

/** Advice for a server that counts its answers, and prints a line again after its client has had the answer. */
function adviceOnOldCopy(cluster: Exchange, asked: readonly Asked[]): string | undefined {
  const [first] = asked;
  if (first === undefined || cluster.outputs('remembers').length === 0) return undefined;
  if (asked.some(({ answered }) => !answered)) return undefined;
  return (
    `${first.node} had its answer already, so this message is an old copy. The server has to know that after it has deleted the ` +
    'answer, too: keep for each client the number below which all is answered, never lower it, and drop a request below it. ' +
    'If your code does that, check that a retry keeps its number.'
  );
}

export const anAnswerNamesItsPage = invariant<FirstContact>(
  'an answer tells of the effect of its own request',
  (report, cluster) => (act) => {
    if (act.kind !== 'responded') return;
    const operation = cluster.operations.find(({ id }) => id === act.id);
    if (operation?.request.kind !== 'print') return;
    const { line } = operation.request;
    const [printed, again] = cluster
      .outputs('printed')
      .filter(({ data }) => data.page === pageOf(operation));
    if (printed !== undefined && again !== undefined) {
      return report(
        `${told(operation)}, and that page has two lines: '${printed.data.line}' of ${printed.data.client} and '${again.data.line}' of ${again.data.client}`,
        again,
        'Each line takes a new page, and all clients share the pages: keep one page number in the server, not one for each client.',
      );
    }
    if (printed?.data.client === act.node && printed.data.line === line) {
      const twin = cluster.operations.find(
        (other) => other !== operation && pageOf(other) === printed.data.page,
      );
      if (twin === undefined) return;
      return report(
        `${twin.id} and ${operation.id} are two requests for the same line, and both were answered with the page of #${printed.event}`,
        act,
        'Two requests may say the same, and each has its own effect. Recognise a copy by its client and number, never by its content.',
      );
    }
    const there =
      printed === undefined
        ? 'nothing was printed there'
        : `that page has '${printed.data.line}' of ${printed.data.client}`;
    report(
      `${told(operation)}, and ${there}`,
      act,
      printed?.data.client === act.node
        ? `That is the answer to another request of ${act.node}. In the client, give each number once, and respond to the request whose number the reply has. In the server, keep each answer under the number of its request.`
        : undefined,
    );
  },
  {
    advice:
      'Keep each answer under the client and the number of its request, and answer a copy with exactly that: two clients ' +
      'use the same numbers, and a reply belongs to one number.',
  },
);

/** Part C. The value in each output `added` is the last value of the counter plus the amount. */
export const anAdditionAdds = invariant<FirstContact>(
  'an addition raises its counter by its amount',
  (report, cluster) => {
    const values = new Map<string, number>();
    return (act) => {
      if (act.kind !== 'output' || act.output !== 'added') return;
      const { client, counter, amount, value } = act.data;
      const before = values.get(counter) ?? 0;
      values.set(counter, value);
      if (value === before + amount) return;
      const isShared = cluster
        .outputs('added')
        .some(({ data }) => data.counter === counter && data.client !== client);
      report(
        `${client} added ${amount} to ${counter}, which went from ${before} to ${JSON.stringify(value)}`,
        act,
        isShared
          ? undefined
          : "In output('added', …), value is the counter after the addition. Take the value of that counter (0 at first), add the amount, keep the sum, and output the sum.",
      );
    };
  },
  {
    advice:
      'All clients add to the same counters. Let the server take the value of the counter, whoever added to it before, add ' +
      'the amount, and keep the sum.',
  },
);

/** Part C. Each amount is added no more often than the client asked for it. */
export const anAdditionIsMadeOnce = invariant<FirstContact>(
  'an addition takes effect at most once',
  (report, cluster) => {
    const made = new Map<string, number>();
    return (act) => {
      if (act.kind !== 'output' || act.output !== 'added') return;
      const { client, counter, amount } = act.data;
      const key = JSON.stringify([client, counter, amount]);
      const count = (made.get(key) ?? 0) + 1;
      made.set(key, count);
      const asked = invoked(cluster, client, act.atMs).filter(
        ({ request }) =>
          request.kind === 'add' && request.counter === counter && request.amount === amount,
      ).length;
      if (count <= asked) return;
      report(
        `${client}'s addition of ${amount} to ${counter} was made ${times(count)}, and asked for ${times(asked)}`,
      );
    };
  },
  {
    advice:
      'An addition is an effect like a printed line: a copy of its request gets the remembered answer, and adds nothing.',
  },
);

/** Part C. A client asks for additions to several counters, and others see their effects. So the order of all its additions counts. */
export const additionsKeepTheirOrder = invariant<FirstContact>(
  "a client's additions take effect in the order in which it asked for them",
  (report, cluster) => {
    const made = new Map<NodeId, number>();
    return (act) => {
      if (act.kind !== 'output' || act.output !== 'added') return;
      const { client, counter, amount } = act.data;
      const count = made.get(client) ?? 0;
      made.set(client, count + 1);
      const due = invoked(cluster, client, act.atMs).filter(
        ({ request }) => request.kind === 'add',
      )[count];
      const request = due?.request;
      if (request?.kind !== 'add') return;
      if (request.counter === counter && request.amount === amount) return;
      report(
        `${client} added ${amount} to ${counter}, and its earlier addition of ${request.amount} to ${request.counter} was not made yet`,
      );
    };
  },
  {
    advice:
      'Let a request wait until all earlier requests of its client have taken effect, whichever counters they are for. ' +
      'Otherwise another client could see the second effect without the first.',
  },
);

/**
 * Part C. The value in an answer includes every addition that was acknowledged before the request was made, and
 * the earlier additions of the same client. It includes no addition that nobody has asked for.
 */
export const anAnswerShowsWhatWasAcknowledged = invariant<FirstContact>(
  'an answer shows every acknowledged addition, and none that nobody asked for',
  (report, cluster) => (act) => {
    if (act.kind !== 'responded') return;
    const operation = cluster.operations.find(({ id }) => id === act.id);
    if (operation === undefined) return;
    const { request } = operation;
    if (request.kind !== 'add' && request.kind !== 'read') return;
    const value = valueOf(operation) ?? NaN;
    const own = request.kind === 'add' ? request.amount : 0;
    let least = own;
    let most = own;
    for (const other of cluster.operations) {
      if (other === operation || other.request.kind !== 'add') continue;
      if (other.request.counter !== request.counter || other.invokedAtMs > act.atMs) continue;
      most += other.request.amount;
      if (isCertain(cluster, other, operation)) least += other.request.amount;
    }
    if (value >= least && value <= most) return;
    const upTo = own === 0 ? 'before it' : 'up to it, its own included,';
    report(
      value > most
        ? `${told(operation)}, and all additions to ${request.counter} so far make no more than ${most}`
        : `${told(operation)}, and the additions ${upTo} make at least ${least}`,
    );
  },
  {
    advice:
      'A request takes effect when all earlier ones of its client have, and its answer has the value of the counter right ' +
      'after that. Look which request took effect too early, or which answer was made before the effect.',
  },
);

/** Part C. If a client makes two requests for a counter, the answer to the second has no smaller value than that to the first. */
export const aClientNeverGoesBack = invariant<FirstContact>(
  "a client's view of a counter never goes back",
  (report, cluster) => (act) => {
    if (act.kind !== 'responded') return;
    const operations = cluster.operations.filter(({ node }) => node === act.node);
    const at = operations.findIndex(({ id }) => id === act.id);
    const operation = operations[at];
    const counter = counterOf(operation);
    if (operation === undefined || counter === undefined) return;
    const value = valueOf(operation) ?? NaN;
    for (const [index, other] of operations.entries()) {
      const otherValue = valueOf(other);
      if (otherValue === undefined || index === at || counterOf(other) !== counter) continue;
      if (index < at ? otherValue <= value : value <= otherValue) continue;
      const [first, second] = index < at ? [other, operation] : [operation, other];
      report(
        `${act.node} asked for ${counter} with ${first.id} and then with ${second.id}, and saw ${valueOf(first)} and then ${valueOf(second)}`,
      );
    }
  },
  {
    advice:
      'A reading has a place in the order, too: serve it when all earlier requests of its client have taken effect, and ' +
      'answer a copy of it with the value that it saw then.',
  },
);

/** Whether an answer has to include an addition: it was acknowledged before the request, or the same client asked for it earlier. */
function isCertain(cluster: Exchange, addition: Asked, answer: Asked): boolean {
  if ((addition.answeredAtMs ?? Infinity) < answer.invokedAtMs) return true;
  if (addition.node !== answer.node) return false;
  return cluster.operations.indexOf(addition) < cluster.operations.indexOf(answer);
}

function counterOf(operation: Asked | undefined): string | undefined {
  const request = operation?.request;
  return request?.kind === 'add' || request?.kind === 'read' ? request.counter : undefined;
}

function listed(pages: readonly number[]): string {
  return `${pages.slice(0, -1).join(', ')} and ${pages.at(-1)}`;
}

function times(count: number): string {
  return count === 1 ? 'once' : `${count} times`;
}
