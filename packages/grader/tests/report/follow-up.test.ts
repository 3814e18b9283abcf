import { expect, test } from 'vitest';
import { followUps } from '../../src/report/follow-up.ts';
import { book, handIn, round, verdict } from '../gradebook/a-class.ts';

function whyIfAllFail(why: 'not-loaded' | 'threw', messageOf: (test: string) => string) {
  const verdicts = round.tests.map(({ id }) =>
    verdict('hash-of-ada', id, { status: 'failed', why, message: messageOf(id) }),
  );
  return followUps(book({ handIns: [handIn('ada')], verdicts }))[0]?.why;
}

test.for([
  [
    'Go',
    '# lab\n./node.go:7:2: undefined: n\n./node.go:9:2: undefined: m',
    './node.go:7:2: undefined: n',
  ],
  [
    'Rust',
    'warning: unused\nerror[E0425]: cannot find value\n --> node.rs:3:5',
    'error[E0425]: cannot find value',
  ],
  [
    'Python',
    '*** Error compiling\n  File "node.py", line 1\nSyntaxError: invalid syntax',
    'SyntaxError: invalid syntax',
  ],
])('follow-up.csv has the first error of %s', ([, output, cause]) => {
  expect(whyIfAllFail('not-loaded', () => `The program does not compile:\n${output}`)).toBe(
    `The program does not compile: ${cause} (0 points)`,
  );
});

test('follow-up.csv suspects the starter unless all tests fail by one error', () => {
  expect(whyIfAllFail('threw', () => 'Your OnStart failed with an error.')).toBe(
    'no test passes: all say "Your OnStart failed with an error." (0 points)',
  );
  expect(whyIfAllFail('threw', (id) => `${id} failed.`)).toContain('this may be the starter');
});
