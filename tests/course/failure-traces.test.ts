// The trace of a failure has the facts that the viewer needs to word it.

import { type LabFailure, reportFailure } from '@netsplit/harness';
import { readTrace } from '@netsplit/simulator';
import { expect, it } from 'vitest';
import { type Edit, editedReference, testsOf } from './edited-reference.ts';

async function traceOf(id: string, edit: Edit) {
  const test = (await testsOf('byzantine-agreement')).find((one) => one.id === id);
  if (test === undefined) throw new Error(`the lab has no test ${id}`);
  const subject = await editedReference('byzantine-agreement', [edit]);
  const failure = await test.run(subject, { seed: 1, runs: 1 }).catch((error: unknown) => error);
  let text = '';
  const onTrace = (recorded: string): void => void (text = recorded);
  await reportFailure(test, subject, failure as LabFailure, { seed: 1, onTrace });
  return readTrace(text).trace;
}

it('names no rule for an expectation, and lists the requests that expect no answer', async () => {
  const trace = await traceOf('A1', ['oral-general.ts', 'this.round += 1', 'return']);
  expect(trace?.violations).toMatchObject([{ isTitle: true }]);
  expect(trace?.header.withoutAnswer).toContain('command');
});

it('names the rule that an invariant checks, and the events of the report', async () => {
  const trace = await traceOf('B2', ['signing-general.ts', 'this.orders.size > 1', 'false']);
  expect(trace?.violations).toHaveLength(1);
  expect(trace?.violations[0]?.reported?.map(({ n }) => n)).toContain(trace?.violations[0]?.n);
  expect(trace?.violations[0]).not.toHaveProperty('isTitle');
});

it('has the report of an error that a handler threw', async () => {
  const trace = await traceOf('A1', ['oral-general.ts', 'this.round += 1', "throw new Error('x')"]);
  const advice = expect.stringContaining('Mend this error first');
  expect(trace?.violations).toMatchObject([{ n: trace?.events.at(-1)?.n, isTitle: true, advice }]);
});
