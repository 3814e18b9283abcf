// Reports of part B, for mistakes in the two termination protocols.

import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

const WORK_TIMER_STAYS: Edit[] = [
  [
    'three-phase.ts',
    'setTimer(transaction, PATIENCE_MS)',
    "setTimer('!' + transaction, PATIENCE_MS)",
  ],
  ['three-phase.ts', 'Number(this.id.slice(1)) * PATIENCE_MS', 'Number(this.id.slice(1)) * 600'],
  [
    'three-phase.ts',
    'const share = this.undecided.get(transaction);\n    if (share === undefined) return;',
    `const idle = transaction.startsWith('!') ? this.undecided.get(transaction.slice(1)) : undefined;
     if (idle !== undefined) return this.decide(transaction.slice(1), idle, 'aborted');
     $&`,
  ],
];

test.each<[mistake: string, id: string, edits: Edit[], sentence: RegExp, advice: RegExp]>([
  [
    'a timer of the work that outlasts a yes',
    'B17',
    WORK_TIMER_STAYS,
    /aborted on a timer/,
    /the yes has to end it/,
  ],
  [
    'a late new coordinator that decides at once',
    'B19',
    [['three-phase.ts', '!share.isBackup', "$& && this.id < 'p4'"]],
    /p4 decided on its own, and had sent p5 nothing/,
    /may crash right after its decision/,
  ],
  [
    'a coordinator that answers before its announcement',
    'B4',
    [
      ['three-phase.ts', 'this.respond(voting.request, { kind });', "if (kind === 'aborted') $&"],
      [
        'three-phase.ts',
        'missing.delete(from);',
        "$& if (missing.size === 0) this.respond(this.votings.get(transaction).request, { kind: 'committed' });",
      ],
    ],
    /c1 sent p\d nothing/,
    /Its answer is a decision too/,
  ],
  [
    'a participant that stops asking',
    'B10',
    [
      [
        'two-phase.ts',
        "this.broadcast({ kind: 'which-outcome'",
        'if (this.now() > 5000) return; $&',
      ],
    ],
    /has got no message from p2/,
    /keeps asking all other participants/,
  ],
  [
    'a helper that replies only once',
    'B10',
    [
      [
        'two-phase.ts',
        "if (state === 'prepared') return;",
        '$& this.told ??= {}; if (this.told[asker + transaction]) return; this.told[asker + transaction] = true;',
      ],
    ],
    /has sent it nothing about t1/,
    /tells it on every question/,
  ],
  [
    'an abort for an asker that is not output',
    'B10',
    [
      [
        'two-phase.ts',
        "if (state === 'prepared') return;",
        "$& if (state === 'working') { this.shares.set(transaction, { state: 'aborted' }); this.cancelTimer(transaction); }",
      ],
    ],
    /although a message came in/,
    /^If that message .* also on an abort for an asker/,
  ],
])('%s shows in the report of %s', { timeout: 120_000 }, async (_, id, edits, sentence, advice) => {
  const finding = await findingWith('transactions', edits, id);
  expect(finding.sentence).toMatch(sentence);
  expect(finding.advice).toMatch(advice);
});
