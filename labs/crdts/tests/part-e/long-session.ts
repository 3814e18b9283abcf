// A seeded writing session of two people, for E10 and for the benchmark.

import fc from 'fast-check';
import { BACKSPACE, type SessionStep } from '../../given.ts';

type Step = Exclude<SessionStep, { kind: 'apply' }>;

const PROSE =
  'a replica answers at once and tells the others later, so that two people can write while the link between them is down. ';
const BURSTS_BETWEEN_SYNCS = 10;

/**
 * The writers type and erase in bursts, and sometimes move the cursor. Each works in one of two chapters, and they swap chapters
 * when they exchange their changes. They never write at the same place concurrently, so every right algorithm ends with `text`.
 */
export function longSession(
  keystrokes: number,
  seed: number,
): { readonly steps: readonly Step[]; readonly text: string } {
  const chapters = [
    { text: '', cursor: 0 },
    { text: '', cursor: 0 },
  ] as const;
  const both = (kind: 'sync' | 'read'): Step[] =>
    ['e1', 'e2'].map((replica) => ({ kind, replica }));
  const steps: Step[] = [{ kind: 'type', replica: 'e1', at: 0, keys: '\n' }];
  const burst = fc.noBias(
    fc.tuple(fc.integer({ min: 10, max: 40 }), fc.nat(12), fc.nat(3), fc.nat()),
  );
  const bursts = fc.sample(burst, { seed, numRuns: Math.ceil(keystrokes / 10) });
  let left = keystrokes - 1;
  /** The start of the second chapter, as its writer knows it. */
  let secondStart = 0;
  for (const [index, [letters, backspaces, stays, place]] of bursts.entries()) {
    if (left === 0) break;
    if (index % BURSTS_BETWEEN_SYNCS === 0) {
      steps.push(...both('sync'));
      secondStart = chapters[0].text.length + 1;
    }
    const isFirst = index % 2 === 0;
    const chapter = chapters[isFirst ? 0 : 1];
    const at = stays === 0 ? place % (chapter.text.length + 1) : chapter.cursor;
    const erased = Math.min(backspaces, at, left);
    const typed = PROSE.slice(place % 70).slice(0, Math.min(letters, left - erased));
    steps.push({
      kind: 'type',
      replica: (index + Math.floor(index / BURSTS_BETWEEN_SYNCS)) % 2 === 0 ? 'e1' : 'e2',
      at: isFirst ? at : secondStart + at,
      keys: BACKSPACE.repeat(erased) + typed,
    });
    Object.assign(chapter, {
      text: chapter.text.slice(0, at - erased) + typed + chapter.text.slice(at),
      cursor: at - erased + typed.length,
    });
    left -= erased + typed.length;
  }
  return {
    steps: [...steps, ...both('sync'), ...both('read')],
    text: chapters.map(({ text }) => text).join('\n'),
  };
}
