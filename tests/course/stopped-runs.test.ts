// An error or a loop of messages may follow from a wrong step of another handler, long before.

import { runTests } from '@netsplit/harness';
import { expect, test } from 'vitest';
import { type Edit, editedReference, testsOf } from './edited-reference.ts';

async function reportOf(id: string, ...edits: Edit[]) {
  const [result] = await runTests({
    tests: (await testsOf('raft')).filter((one) => one.id === id),
    subject: await editedReference('raft', edits),
    twice: false,
    maxEvents: 2000,
  });
  if (result?.failure === undefined) throw new Error(`${id} passes`);
  return result.failure;
}

const WRONG_TERM: Edit = [
  'replication.ts',
  'termAt(log, prevLogIndex) ?? 0',
  'termAt(log, prevLogIndex + entries.length)',
];
const REFUSAL = 'const conflictTerm = termAt(log, prevLogIndex);';

test('an error keeps its line, and the advice names the wrong step before it', async () => {
  const { violation, advice } = await reportOf('B1', WRONG_TERM, [
    'follower.ts',
    REFUSAL,
    'const conflictTerm = log.entries[prevLogIndex - 1].term;',
  ]);
  expect(violation).toMatchObject({ kind: 'code', place: expect.stringContaining('follower.ts') });
  expect(advice).toMatch(/^The error may follow from #\d+: s\d .*prevLogTerm 1/);
});

test('a loop of messages ends its report at the wrong step that began it', async () => {
  const { violation, advice, conclusion, events } = await reportOf(
    'B1',
    WRONG_TERM,
    ['follower.ts', REFUSAL, 'const conflictTerm = undefined;'],
    ['leader.ts', 'isAboutTheGuess(progress, reply)', 'true'],
  );
  expect(violation.kind).toBe('runaway');
  expect(violation.sentence).toMatch(/never came to rest\. That may follow from #\d+: s\d /);
  expect(events.at(-1)?.n).toBeLessThan(50);
  expect(conclusion ?? '').not.toContain('again and again');
  expect(advice).toContain('prevLogTerm');
});

test('the steps that an error has prevented are not blamed for it', async () => {
  const { advice } = await reportOf('B1', [
    'follower.ts',
    'appendNew(step, request);',
    'request.entries.forEach((entry) => entry.no.field);',
  ]);
  expect(advice).toMatch(/^Mend this error first/);
});
