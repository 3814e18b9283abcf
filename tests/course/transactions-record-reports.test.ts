// One scene catches several mistakes. Its report has to name the write that went wrong in this run.

import { expect, test } from 'vitest';
import { type Edit, failuresWith } from './edited-reference.ts';

type Case = readonly [
  mistake: string,
  id: string,
  edits: readonly Edit[],
  sentence: RegExp,
  advice: RegExp,
];

const CASES: readonly Case[] = [
  [
    'a restart that repeats only the commits',
    'A6',
    [
      [
        'two-phase.ts',
        'of this.disk.keys()) this.enter',
        "of this.disk.keys()) if ((this.disk.read(name) as Share).state === 'aborted') this.shares.set(name, this.disk.read(name) as Share); else this.enter",
      ],
    ],
    /synced a later write in #\d+, on a message about t1, and crashed before any output/,
    /^If that record holds the outcome, onStart has to output 'decided'/,
  ],
  [
    'an abort before the vote that has no output',
    'A5',
    [
      [
        'two-phase.ts',
        "else if (kind !== 'yes' &&",
        `else if (kind === 'aborted' && this.stateOf(transaction) === 'working') {
          this.disk.write(transaction, { state: kind, change: null });
          this.disk.sync();
          this.shares.set(transaction, { state: kind, change: null });
          this.cancelTimer(transaction);
        } $&`,
      ],
    ],
    /wrote to its disk in #\d+, on a message about t1, and made no output/,
    /also if the participant has not voted/,
  ],
  [
    'a vote that puts the timer of the deadline off',
    'A14',
    [
      [
        'two-phase.ts',
        "if (kind === 'yes') voting.missing.delete(from);",
        "if (kind === 'yes' && voting.missing.delete(from)) Object.assign(voting, { deadlineMs: this.now() + PATIENCE_MS });",
      ],
    ],
    /has not answered/,
    /deadline or its timer/,
  ],
  [
    'a clean-up that rolls a newer lock forward',
    'D12',
    [
      [
        'percolator.ts',
        'return row.lock?.start === task.start ?',
        'return row.lock?.start === task.start || (row.lock && task.commit && task.start !== own.start) ?',
      ],
    ],
    /c3 kept the append of r4 when it changed the row y in #\d+, although r4 had committed in no row/,
    /^An outcome holds only for the lock whose start timestamp/,
  ],
  [
    'a lock that rolls forward with a timestamp of the reader',
    'D12',
    [
      [
        'percolator.ts',
        'commit: commitOf(row, start),',
        'commit: commitOf(row, start) && own.start - 0.25,',
      ],
    ],
    /r1 committed in the row x in #\d+ with the timestamp 2\. c\d replaced its lock in the row y in #\d+ without that timestamp/,
    /^All rows of a transaction need the same commit timestamp/,
  ],
  [
    'a turn that the journal lacks',
    'E8',
    [['saga.ts', 'this.disk.write(saga, progress);', "if (progress.command === 'perform') $&"]],
    /c1 asked s2 for the step again in #\d+/,
    /^The restart lost the direction/,
  ],
  [
    'a late reply that turns a saga forward again',
    'E8',
    [
      [
        'saga.ts',
        "else if (command === 'perform') this.advance(saga, { steps, at: at + 1, command });",
        "else this.advance(saga, { steps, at: at + 1, command: 'perform' });",
      ],
    ],
    /c1 repeated the compensation in #\d+\. In #\d+ it got a reply that s2 had sent before/,
    /^The journal kept the direction/,
  ],
  [
    'an older read that lowers the timestamp of a locked key',
    'F20',
    [
      [
        'spanner.ts',
        'cell.latest = Math.max(cell.latest, timestamp);',
        'cell.latest = cell.lock === null ? Math.max(cell.latest, timestamp) : timestamp;',
      ],
    ],
    /r4 read it with a slower clock than r2/,
    /Neither a read at a smaller timestamp nor an abort lowers it/,
  ],
];

test.each(CASES)(
  'transactions: the report names %s in %s',
  async (_, id, edits, sentence, advice) => {
    const [failure] = await failuresWith('transactions', edits, id);
    expect(failure?.violation.sentence).toMatch(sentence);
    expect(failure?.advice).toMatch(advice);
    const named = failure?.violation.sentence.match(/#\d+/g) ?? [];
    expect(failure?.events.map(({ n }) => `#${n}`)).toEqual(expect.arrayContaining(named));
  },
  120_000,
);
