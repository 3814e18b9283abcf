// `test` records a long failure without the fields of its nodes, so that the report comes sooner. They are added when a user opens it.

import { readFileSync, renameSync, rmSync, statSync, utimesSync } from 'node:fs';
import type { Lab } from '@netsplit/course';
import { traceLines } from '@netsplit/simulator/file';
import type { Terminal } from '../terminal/terminal.ts';
import { loadTests } from '../workspace/lab-code.ts';

/** A shorter trace has its fields. A longer one with fields has a keyframe among so many lines. */
const FIRST_LINES = 5000;

/** Adds the fields to a failure of the student's present code, if it has none. */
export async function addFields(lab: Lab, file: string, terminal: Terminal): Promise<void> {
  if (!lacksFields(file)) return;
  terminal.aside('This long run was recorded without the fields of its nodes: running it again.');
  const { loadSubject, NotReplayable, saveTrace, withAddedStates } =
    await import('@netsplit/harness');
  const [tests, subject] = await Promise.all([
    loadTests(lab),
    loadSubject({ labDir: lab.dir, source: 'src' }),
  ]);
  const text = await withAddedStates(readFileSync(file, 'utf8'), subject, tests).catch(
    (error: unknown) => {
      if (error instanceof NotReplayable) return undefined;
      throw error;
    },
  );
  // A full disk must not cost the old trace.
  const draft = `${file}.${process.pid}`;
  const problem =
    text === undefined ? 'the run took too long, or went another way' : saveTrace(draft, text);
  if (problem !== undefined) {
    rmSync(draft, { force: true });
    terminal.aside(`It opens without fields: ${problem}.`);
    return;
  }
  // The time of a trace says which failure is the latest.
  const { atime, mtime } = statSync(file);
  utimesSync(draft, atime, mtime);
  renameSync(draft, file);
}

function lacksFields(file: string): boolean {
  let lines = 0;
  for (const line of traceLines(file)) {
    if (line.startsWith('{"keyframe":')) return false;
    if (++lines > FIRST_LINES) return true;
  }
  return false;
}
