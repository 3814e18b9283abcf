import { loadSubject, replay, runTests, type SubjectSource } from '@netsplit/harness';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { testsOf } from './edited-reference.ts';

const labDir = join(import.meta.dirname, '../../labs/first-contact');

test('the replay of a search says whether changed code fails in another run, or passes', async () => {
  const traceDir = mkdtempSync(join(tmpdir(), 'netsplit-search-'));
  onTestFinished(() => rmSync(traceDir, { recursive: true }));
  const tests = (await testsOf('first-contact')).filter(({ id }) => id === 'B10');
  const subject = await loadSubject({ labDir, source: 'starter' });
  const [result] = await runTests({ tests, subject, traceDir });
  const trace = readFileSync(result?.failure?.traceFile ?? '', 'utf8');
  const on = async (source: SubjectSource) =>
    replay(trace, await loadSubject({ labDir, source }), { tests });

  expect(await on('starter')).toMatchObject({ kind: 'same' });
  expect(await on({ mutant: 'performs-every-copy' })).toMatchObject({
    kind: 'different',
    why: expect.stringContaining('another failure'),
  });
  expect(await on('solution')).toMatchObject({
    why: expect.stringContaining('finds no failure now'),
  });
});

test('the run of a search waits for a timer of half a minute, and so does its replay', async () => {
  const traceDir = mkdtempSync(join(tmpdir(), 'netsplit-search-'));
  onTestFinished(() => rmSync(traceDir, { recursive: true }));
  const tests = (await testsOf('lamport-clocks')).filter(({ id }) => id === 'C8');
  const subject = await loadSubject({
    labDir: join(labDir, '../lamport-clocks'),
    source: { mutant: 'timeout-for-a-word' },
  });
  const [result] = await runTests({ tests, subject, traceDir });
  expect(result?.failure?.text).not.toContain('a random number');
  expect(result?.failure?.events.at(-1)?.sentence).toContain('output entered');
  const trace = readFileSync(result?.failure?.traceFile ?? '', 'utf8');
  expect(await replay(trace, subject, { tests })).toMatchObject({ kind: 'same' });
});
