import { answerDifference } from '../answer-difference.ts';
import type { Language } from '../language.ts';
import { ProgramFailed } from '../program-failed.ts';
import { type Program, shown } from '../program.ts';
import type { Life } from './life-record.ts';

const SOURCES: Readonly<Record<Language | 'other', string>> = {
  python:
    'a global variable, a list, dict or object in a class body or a default argument, or the modules uuid and datetime',
  go: 'a range over a map (use netsplit.SortedKeys), a global variable, a goroutine, or the packages time and math/rand',
  rust: 'a loop over a HashMap or HashSet, a static variable, or std::time',
  other:
    'a global variable, the order of a hash map, or the time and random numbers of the machine',
};

/** Gives each life its events again in a new process. Describes the first other answer: it cannot come from the node's events. */
export function outsideState(
  lives: readonly Life[],
  start: () => Program,
  language: Language | undefined,
): string | undefined {
  let program: Program | undefined;
  try {
    for (const [at, { id, events }] of lives.entries()) {
      program ??= start();
      for (const { line, answer } of events) {
        const again = program.ask('event', { ...line, node: at + 1, forget: [] });
        const [first, second] = answerDifference(answer, again)?.map(shown) ?? [];
        if (first === undefined) continue;
        return (
          `First make ${id} depend on its own events alone. It got the same events again in a new process, and acted differently: ` +
          `first with ${first}, then with ${second}. Look for ${SOURCES[language ?? 'other']}.`
        );
      }
    }
    return undefined;
  } catch (error) {
    // The report of the test's own failure must not be lost.
    if (error instanceof ProgramFailed) return undefined;
    throw error;
  } finally {
    program?.close();
  }
}
