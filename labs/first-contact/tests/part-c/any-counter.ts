// Part C: a counter may have any name and any value, and the store may have any number of counters.

import type { Subject } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { ask, type Asked, exchange, type Exchange, shown, valueOf } from '../exchange.ts';
import { add, expectValue, read } from './counters.ts';

/** More counters than a table of a common size has room for: 64, 100 or 256. */
const HUNDREDS = 300;

/** Fails a server whose counters have 32 bits. Each amount fits into them, and the sum does not. */
export async function expectLargeSum(subject: Subject<FirstContact>): Promise<void> {
  const amount = 2_000_000_001;
  const advice =
    'A counter may outgrow 32 bits. Keep it in a plain number, or in an integer of 64 bits. `| 0`, `>>> 0` and an Int32Array cut it off.';
  const cluster = exchange(subject);
  for (const times of [1, 2, 3]) {
    const addition = await ask(cluster, 'c1', add('apples', amount));
    expectValue(cluster, addition, times * amount, advice);
    const made = cluster.outputs('added')[times - 1];
    cluster.expect(
      made?.data.value === times * amount,
      `${addition.id} raised apples to ${times * amount}, and no output 'added' of ${SERVER} has that value`,
      made ?? addition,
      advice,
    );
  }
  expectValue(cluster, await ask(cluster, 'c1', read('apples')), 3 * amount, advice);
}

/** Fails a server for which some name of a counter has a meaning of its own. */
export async function expectAnyName(subject: Subject<FirstContact>): Promise<void> {
  const advice =
    "Any text may name a counter. Keep the counters in a Map: a plain object already has the properties 'constructor' and '__proto__'. A check like `if (counter)` takes '' for a missing name.";
  for (const counter of ['', 'constructor', '__proto__']) {
    const cluster = exchange(subject);
    const addition = await ask(cluster, 'c1', add(counter, 2));
    cluster.expect(
      valueOf(addition) === 2,
      `c1 added 2 to the new counter '${counter}' and was answered ${shown(addition)}: every counter begins at 0`,
      addition,
      advice,
    );
    expectOwnName(cluster, addition, counter, advice);
    await expectReading(cluster, counter, 2, advice);
    await expectReading(exchange(subject), counter, 0, advice);
  }
}

/** Fails a server that takes two names for one because they are alike. */
export async function expectNamesKeptApart(subject: Subject<FirstContact>): Promise<void> {
  const advice =
    'Two names that differ in any character name two counters. Use the whole name, unchanged: as the key for an addition and for a reading, and in the answer.';
  const counters = ['apples: red', 'apples', 'Apples', 'apples ', 'apples: green'];
  const cluster = exchange(subject);
  for (const [index, counter] of counters.entries()) {
    const amount = index + 2;
    const addition = await ask(cluster, 'c1', add(counter, amount));
    cluster.expect(
      valueOf(addition) === amount,
      `c1 added ${amount} to the new counter '${counter}' and was answered ${shown(addition)}. It had added only to counters with other names`,
      addition,
      advice,
    );
    expectOwnName(cluster, addition, counter, advice);
  }
  for (const [index, counter] of counters.entries())
    await expectReading(cluster, counter, index + 2, advice);
}

/** Fails a server that has room for only so many counters. It may drop the oldest, or refuse the newest. */
export async function expectManyCounters(subject: Subject<FirstContact>): Promise<void> {
  const advice = `The server keeps each counter for ever, and this run has ${HUNDREDS}. Look for a table that drops an entry when it is full.`;
  const cluster = exchange(subject);
  for (let number = 1; number <= HUNDREDS; number++)
    await ask(cluster, 'c1', add(`counter ${number}`, number));
  for (const number of [1, HUNDREDS])
    await expectReading(cluster, `counter ${number}`, number, advice);
}

async function expectReading(
  cluster: Exchange,
  counter: string,
  value: number,
  advice: string,
): Promise<void> {
  const reading = await ask(cluster, 'c1', read(counter));
  cluster.expect(
    valueOf(reading) === value,
    `c1 read the counter '${counter}' (${reading.id}) and was answered ${shown(reading)}: the additions to it make ${value}`,
    reading,
    advice,
  );
  expectOwnName(cluster, reading, counter, advice);
}

function expectOwnName(cluster: Exchange, operation: Asked, counter: string, advice: string): void {
  const named = operation.response?.kind === 'count' ? operation.response.counter : undefined;
  cluster.expect(
    named === counter,
    `${operation.id} is about the counter '${counter}', and its answer names the counter '${named}'`,
    operation,
    advice,
  );
}
