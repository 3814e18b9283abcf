// Habits from other courses and programs that cannot work in a node. Each case edits the solution of lab first-contact.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { runTests } from '@netsplit/harness';
import { contract } from '../../../labs/first-contact/contract.ts';
import { tests } from '../../../labs/first-contact/tests/index.ts';
import { openProgram } from '../src/index.ts';
import { type Language, LANGUAGES } from '../src/language.ts';
import { isInstalled, removeStarters, starterOf } from './programs.ts';

afterAll(removeStarters);

type Edit = readonly [was: string | RegExp, now: string];

async function edited(language: Language, ...edits: Edit[]): Promise<string> {
  const cwd = await starterOf(language, 'first-contact', 'first_contact');
  const file = join(cwd, LANGUAGES[language].main);
  for (const [was, now] of edits) {
    const text = readFileSync(file, 'utf8');
    expect(text).toMatch(was);
    writeFileSync(file, text.replace(was, now));
  }
  return cwd;
}

/** The advice of the test in which a request is lost. */
async function adviceOn(cwd: string): Promise<string | undefined> {
  const subject = openProgram({ command: '.', cwd, contract });
  onTestFinished(() => subject.close());
  const [result] = await runTests({ tests: tests.filter(({ id }) => id === 'A2'), subject });
  expect(result?.failure).toBeDefined();
  return result?.failure?.advice;
}

describe.skipIf(!isInstalled('go'))('a failure in Go', () => {
  const TIME: Edit = ['"strconv"', '"strconv"; "time"'];
  const TIMER = /n\.SetTimer\(.*/;

  test.each<[string, Edit, RegExp]>([
    [
      'a goroutine',
      [TIMER, 'go func() { time.Sleep(time.Hour); n.ask(number) }()'],
      /^First change node\.go:54, which starts a goroutine\..* n\.SetTimer and go on in OnTimer/,
    ],
    [
      'a timer of the machine',
      [TIMER, 'time.AfterFunc(time.Hour, func() { n.ask(number) })'],
      /^First change node\.go:54, which waits in real time/,
    ],
    [
      'a Duration as a delay',
      ['retryAfterMs = 50', 'retryAfterMs = float64(50 * time.Millisecond)'],
      /^First look at node\.go:9: a timer was set to 50000000 ms/,
    ],
    [
      'no comment, string or unit that does no harm',
      [TIMER, 'n.Logf("go on %v", time.Second) // go back to time.Sleep()'],
      /^(?!First)/,
    ],
  ])('names %s', async (_, edit, advice) => {
    expect(await adviceOn(await edited('go', TIME, edit))).toMatch(advice);
  });
});

describe.skipIf(!isInstalled('python'))('a failure in Python', () => {
  const TIMER = /self\.set_timer\(.*/;

  test('names a sleep', async () => {
    const cwd = await edited('python', [TIMER, 'import time; time.sleep(0)']);
    expect(await adviceOn(cwd)).toMatch(/^First change node\.py:\d+, which waits.*self\.set_timer/);
  });

  test('does not name a script that the program does not import', async () => {
    const cwd = await edited('python', [TIMER, 'pass']);
    writeFileSync(join(cwd, 'animation.py'), 'import time\ntime.sleep(1)\n');
    expect(await adviceOn(cwd)).not.toMatch(/^First/);
  });
});

describe.skipIf(!isInstalled('rust'))('an error of the Rust compiler', () => {
  test.each([
    ['struct Seen { by: std::collections::HashSet<i64> }', /Use a BTreeMap or BTreeSet\.$/],
    ['struct Seen { at: std::time::Instant }', /Declare your own types inside data!/],
    ['#[derive(Clone)] struct Seen {}', /Remove them from your #\[derive\]\.$/],
    ['#[derive(Copy)] enum Seen { Once }', /and Copy for an enum without values/],
    ['enum Seen { Both(i64, i64) }', /named fields, one value, or nothing/],
  ])('gets advice for %s', async (declaration, advice) => {
    const cwd = await edited('rust', ['struct Reply', `${declaration}\nstruct Reply`]);
    expect(() => openProgram({ command: '.', cwd, contract })).toThrow(advice);
  });
});
