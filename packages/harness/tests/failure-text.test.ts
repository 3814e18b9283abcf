import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import {
  invariant,
  labTest,
  runTests,
  subjectOf,
  type Invariant,
  type LabTest,
  type Subject,
} from '../src/index.ts';
import { atMostOnce } from './at-most-once.ts';
import {
  Client,
  type Counter,
  counter,
  ForgetfulServer,
  OneShotClient,
  Server,
} from './counter.ts';

const folder = mkdtempSync(join(tmpdir(), 'netsplit-'));

/** The text as a student sees it; only the folder of the trace differs from run to run. */
async function textOf(labTest: LabTest, subject: Subject): Promise<string> {
  const [result] = await runTests({ tests: [labTest], subject, traceDir: folder });
  return `${(result?.failure?.text ?? 'passed').replaceAll(folder, '<folder>')}\n`;
}

describe('the text of a failure', () => {
  test('tells the shrunk case and what led to a broken rule', async () => {
    const subject = subjectOf({ client: Client, server: ForgetfulServer }, { lab: 'counter' });
    await expect(await textOf(atMostOnce(), subject)).toMatchFileSnapshot('golden/broken-rule.txt');
  });

  test('tells who waits for what', async () => {
    const subject = subjectOf({ client: OneShotClient, server: Server }, { lab: 'counter' });
    await expect(await textOf(atMostOnce(), subject)).toMatchFileSnapshot('golden/stalled.txt');
  });

  test('gives advice that depends on the failure', async () => {
    const advised = atMostOnce({ guide: ({ kind }) => `Advice for: ${kind}` });
    const stalls = subjectOf({ client: OneShotClient, server: Server });
    expect(await textOf(advised, stalls)).toMatch(/What to do +Advice for: stalled/);
    const breaks = subjectOf({ client: Client, server: ForgetfulServer });
    expect(await textOf(advised, breaks)).toMatch(/What to do +Advice for: invariant/);
  });

  test('prefers the advice of the broken rule to that of the test', async () => {
    const rule = invariant<Counter>(
      'the counter stands still',
      (report) => (act) => {
        if (act.kind === 'responded') report('it has moved');
      },
      { advice: 'Do not count.' },
    );
    const subject = subjectOf(counter);
    expect(await textOf(atMostOnce({ invariants: [rule] }), subject)).toMatch(
      /What to do +Do not count/,
    );
  });

  test('gives the advice of an example only for its own expectations', async () => {
    const moves = (advice?: string): Invariant<Counter> =>
      invariant<Counter>('the counter stands still', (report) => (act) => {
        if (act.kind === 'output') report('it has moved', undefined, advice);
      });
    const example = (...invariants: readonly Invariant<Counter>[]): LabTest =>
      labTest<Counter>({
        id: 'B1',
        title: 'the counter can be read',
        reading: { work: 'waldo-1994', section: '§4.3' },
        guide: 'Answer a read.',
        run: async (subject) => {
          const cluster = subject.cluster({ nodes: { c1: 'client', s1: 'server' }, invariants });
          const added = cluster.request('c1', { kind: 'add' });
          await cluster.runFor(100);
          cluster.expect(!added.answered, 'c1 was answered');
        },
      });
    const subject = subjectOf(counter);
    expect(await textOf(example(), subject)).toMatch(/What to do +Answer a read/);
    expect(await textOf(example(moves()), subject)).not.toContain('What to do');
    const advised = await textOf(example(moves('Do not count.')), subject);
    expect(advised).toMatch(/What to do +Do not count/);
  });

  test('tells where code failed', async () => {
    class Broken extends Server {
      override onMessage(): void {
        throw new TypeError('answers is not iterable');
      }
    }
    const subject = subjectOf({ client: Client, server: Broken }, { lab: 'counter' });
    await expect(await textOf(atMostOnce(), subject)).toMatchFileSnapshot('golden/broken-code.txt');
  });

  describe('of a handler that throws', () => {
    class Broken extends Server {
      override onMessage(): void {
        throw new TypeError('answers is not iterable');
      }
    }
    const subject = subjectOf({ client: Client, server: Broken });
    const example = labTest<Counter>({
      id: 'A1',
      title: 'the counter counts',
      reading: { work: 'waldo-1994', section: '§4.3' },
      guide: 'Add one, and reply.',
      run: async (code) => {
        const cluster = code.cluster({ nodes: { c1: 'client', s1: 'server' } });
        const added = cluster.request('c1', { kind: 'add' });
        await cluster.runUntil(() => added.answered, { withinMs: 100, what: 'c1 is answered' });
      },
    });

    test('says what the test was waiting for', async () => {
      expect(await textOf(example, subject)).toMatch(
        /When +the test was waiting for this: c1 is answered\n/,
      );
    });

    test('puts the error first, and then the guide of an example', async () => {
      expect(await textOf(example, subject)).toMatch(
        /What to do +Mend this error first.* General advice for this test: Add one, and reply\./,
      );
    });

    test('leaves out the guide of a property, whose rule is not broken', async () => {
      const text = await textOf(atMostOnce({ guide: 'Find the second effect.' }), subject);
      expect(text).toMatch(/What to do +Mend this error first/);
      expect(text).not.toContain('second effect');
    });
  });

  test('names a need that no run met, and gives advice', async () => {
    const vacuous = atMostOnce({ needs: [{ mark: 'a client crashed', when: () => false }] });
    const subject = subjectOf(counter, { lab: 'counter' });
    await expect(await textOf(vacuous, subject)).toMatchFileSnapshot('golden/vacuous.txt');
  });

  test('is complete if the trace cannot be written', async () => {
    const subject = subjectOf({ client: Client, server: ForgetfulServer }, { lab: 'counter' });
    const [result] = await runTests({
      tests: [atMostOnce()],
      subject,
      traceDir: '/dev/null/no-such-folder',
    });
    expect(result?.status).toBe('failed');
    expect(result?.failure?.traceFile).toBeUndefined();
    expect(result?.failure?.text).toMatch(/No recording +the trace .* could not be written/);
    expect(result?.failure?.text).toContain('What led there');
    expect(result?.failure?.replay).toBe('npx netsplit test counter B2 --seed 1');
  });

  test('says so if the failure does not reproduce', async () => {
    let lives = 0;
    class Moody extends ForgetfulServer {
      // Module state outlives a cluster: every other one has a server that forgets.
      isRight = (lives += 1) > 60;
      override onMessage(client: string, message: Parameters<Server['onMessage']>[1]): void {
        if (!this.isRight) super.onMessage(client, message);
      }
    }
    const subject = subjectOf({ client: Client, server: Moody });
    const [result] = await runTests({ tests: [atMostOnce()], subject });
    expect(result?.failure?.text).toContain('The failure did not reproduce with the same seed');
  });

  test('cites readings with the given function', async () => {
    const subject = subjectOf({ client: Client, server: ForgetfulServer });
    const [result] = await runTests({
      tests: [atMostOnce()],
      subject,
      cite: ({ section }) => `Waldo and others, 1994, ${section}`,
    });
    expect(result?.failure?.text).toContain('Waldo and others, 1994, §4.3');
  });

  test('comes with a trace that marks the violating event', async () => {
    const subject = subjectOf({ client: Client, server: ForgetfulServer }, { lab: 'counter' });
    const [result] = await runTests({ tests: [atMostOnce()], subject, traceDir: folder });
    const trace = readFileSync(result?.failure?.traceFile ?? '', 'utf8');
    const lines = trace
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as object);
    expect(lines[0]).toMatchObject({
      lab: 'counter',
      origin: { kind: 'test', test: 'B2', seed: 1, cluster: 0 },
    });
    expect(lines.at(-2)).toMatchObject({
      violation: {
        n: result?.failure?.violation.event,
        rule: 'a request is added at most once',
        message: "s1 added c1's request r1 twice",
        reading: { work: 'waldo-1994', section: '§4.3' },
      },
    });
    expect(lines.at(-1)).toMatchObject({ reason: 'the test failed' });
  });
});
