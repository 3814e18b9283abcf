// Asks the processes for the total order.

import type { Cluster, Operation } from '@netsplit/harness';
import type { LamportClocks } from '../contract.ts';
import type { Stamp } from '../given.ts';
import { listed } from './clock-condition.ts';
import { ALIKE_NAMES, DIFFERENT_NAMES_NEVER_TIE, NAMES_ARE_TEXTS } from './many-peers.ts';

const BREAK_TIES =
  'Where times are equal, let the names of the processes decide. Compare names with < and >: to subtract them gives NaN. For two different stamps, compare must never return 0: it returns a negative number one way round, and a positive number the other way round.';
const RETURN_A_NUMBER =
  'Not even the times are in one order. Pass compare to sort, and let it return a number, not true or false: negative if a comes first, positive if b does. Compare the times first, and the names only where times are equal.';

/** Asks every process twice to sort these stamps, the second time from the reverse order. Expects the same answer each time. */
export async function agreedOrder(
  cluster: Cluster<LamportClocks>,
  stamps: readonly Stamp[],
): Promise<readonly Stamp[]> {
  const answers: Operation<LamportClocks>[] = [];
  for (const node of cluster.nodes) {
    for (const arrangement of [stamps, stamps.toReversed()]) {
      answers.push(cluster.request(node, { kind: 'arrange', stamps: arrangement }));
    }
  }
  await cluster.runUntil(() => answers.every(({ answered }) => answered), {
    withinMs: 1000,
    what: 'every process puts the events in order when asked',
  });
  const orderIn = (answer: Operation<LamportClocks> | undefined): readonly Stamp[] =>
    answer?.response ?? [];
  const asked = sortedText(stamps);
  for (const answer of answers) {
    const { node } = answer;
    cluster.expect(
      Array.isArray(answer.response),
      `${node} was asked for the order of ${stamps.length} events, and its answer is no list`,
      answer,
      'Respond with the sorted list of stamps itself, with no object around it.',
    );
    const order = listed(orderIn(answer));
    cluster.expect(
      sortedText(orderIn(answer)) === asked,
      `${node} was asked for the order of ${stamps.length} events, and answered with other ones: ${order}`,
      answer,
      'Respond with exactly the stamps of this request, each once. Several may have the same time, so do not key them by time. A key of name and time needs a separator. Keep none for the next request.',
    );
    const firstOrder = orderIn(answers.find((one) => one.node === node));
    const ownFirst = listed(firstOrder);
    const onlyTiesDiffer = orderIn(answer).every(({ time }, at) => time === firstOrder[at]?.time);
    cluster.expect(
      order === ownFirst,
      `the events have two orders: ${node} says ${ownFirst}, and when it is given them in reverse, it says ${order}`,
      answer,
      onlyTiesDiffer ? adviceOnTies(firstOrder, orderIn(answer)) : RETURN_A_NUMBER,
    );
  }
  const [first] = answers;
  const order = orderIn(first);
  for (const answer of answers) {
    cluster.expect(
      listed(orderIn(answer)) === listed(order),
      `two processes were given the same list, and disagree: ${first?.node} says ${listed(order)}, and ${answer.node} says ${listed(orderIn(answer))}`,
      answer,
      'The order must not depend on the process that sorts, so no process may prefer its own stamps. Where times are equal, compare the names in the two stamps.',
    );
  }
  return order;
}

/** If only names without a number, or similar ones, change places, the code does break ties, but by a part of the name. */
function adviceOnTies(one: readonly Stamp[], other: readonly Stamp[]): string {
  const moved = one.filter(({ process }, at) => process !== other[at]?.process);
  const names = [...new Set(moved.map(({ process }) => process))].sort();
  if (new Set(names.map((name) => name.toLowerCase())).size === 1) {
    return `${names.join(' and ')} are different names. Compare names as they are, with < and >: do not change their case first.`;
  }
  if (names.every((name) => ALIKE_NAMES.includes(name))) {
    return `The names ${names.join(', ')} change places. ${DIFFERENT_NAMES_NEVER_TIE}`;
  }
  if (!names.some((name) => /\d/.test(name))) return NAMES_ARE_TEXTS;
  if (new Set(names.map((name) => name.slice(0, 2))).size !== 1) return BREAK_TIES;
  return `Only ${names.join(', ')} change places, and these names begin alike. Compare whole names with < and >, not one digit of each.`;
}

function sortedText(stamps: readonly Stamp[]): string {
  return stamps
    .map((stamp) => listed([stamp]))
    .sort()
    .join();
}
