// Lab lamport-clocks explains a step that is right in itself, and stands in the wrong place.

import { expect, test } from 'vitest';
import { findingWith, type Edit } from './edited-reference.ts';

async function reportOf(id: string, ...edits: readonly Edit[]): Promise<string> {
  const { sentence, advice } = await findingWith('lamport-clocks', edits, id);
  return `${sentence}. ${advice}`;
}

test('B2 blames the count of a receiver that counts texts which it does not deliver', async () => {
  const report = await reportOf('B2', [
    'endpoint.ts',
    'if (isDue) {',
    'this.deliveredFrom.set(from, number); if (isDue) {',
  ]);
  expect(report).toMatch(/did not deliver 'text 2'.*only when you deliver/);
  expect(report).not.toContain('A greater number is not enough');
});

test('B2 blames the comparison of a receiver that takes every greater number', async () => {
  const report = await reportOf('B2', ['endpoint.ts', '=== delivered + 1', '> delivered']);
  expect(report).toContain('A greater number is not enough');
});

const RELEASE = "this.transmitToAll({ kind: 'release', time: this.time });";

test.each(['C2', 'C5', 'C7'])('%s names a release that is sent at the entry', async (id) => {
  const report = await reportOf(
    id,
    ['contender.ts', RELEASE, ''],
    ['contender.ts', 'this.inside = true;', `this.inside = true; this.time += 1; ${RELEASE}`],
  );
  expect(report).toMatch(/its release no. 1 at #\d+, and had not left.*only when you leave/);
  expect(report).not.toContain('the names decide');
});

test('C1 names a request that is sent before the clock moves', async () => {
  const report = await reportOf(
    'C1',
    ['contender.ts', "'request', time: this.time", "'request', time: this.time - 1"],
    ['contender.ts', 'this.time += 1;\n      this.transmit(', 'this.transmit('],
  );
  expect(report).toMatch(/sent that request at #\d+, before its clock had moved.*add 1/);
  expect(report).not.toContain('The messages allow an entry');
});

test('E1 names a broadcast that is sent before the clock moves', async () => {
  const report = await reportOf(
    'E1',
    ['total-process.ts', "'broadcast', time: this.time", "'broadcast', time: this.time - 1"],
    ['total-process.ts', 'this.time += 1;\n      this.transmitToAll', 'this.transmitToAll'],
  );
  expect(report).toMatch(/the time 0, at which its clock began.*add 1 to the clock before/);
});

test('C1 tells an acknowledgement with an old time from a missing one', async () => {
  const acknowledge = "this.transmit(from, { kind: 'acknowledge', time: this.time });";
  const old = await reportOf('C1', [
    'contender.ts',
    acknowledge,
    acknowledge.replace('time: this.time', 'time'),
  ]);
  expect(old).toMatch(/answered it at #\d+ with the time 1.*not the time of the request/);
  expect(old).not.toContain('never sent');
  expect(await reportOf('C1', ['contender.ts', acknowledge, ''])).toContain('never sent');
});

test('D6 leads from an error at the receiver to a vector that was sent too soon', async () => {
  const report = await reportOf(
    'D6',
    ['causal-process.ts', '({ vector, text });', '({ vector: this.delivered, text });'],
    ['causal-process.ts', 'number = entry(vector, from)', 'number = vector[from]'],
  );
  expect(report).toMatch(/may follow from #\d+.*counts 0 of the broadcasts of p1, and it is no. 1/);
});

test('C1 leads from an error in onAlarm to the steps of leaving', async () => {
  const report = await reportOf(
    'C1',
    ['contender.ts', 'this.removeFirstOf(this.id)', 'this.queue[0].time'],
    ['contender.ts', ' || user === undefined) return;\n    // (i)', ') return;\n    // (i)'],
  );
  expect(report).toMatch(/no other user of p1 waits.*out of the queue/);
});
