// Mistakes that show only if a message is overtaken, comes late or lies far back, and false states that show late.

import { expect, it } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

const GENERAL = 'oral-general.ts';
const KEEP = 'this.heard.set(path.join(), order);';
const OBEY = "this.output('obeys', { order: this.obtain([COMMANDER]) });";

const MISTAKES: readonly [id: string, name: string, Edit[], report: RegExp][] = [
  [
    'A5',
    'a lieutenant that passes on both orders of a path',
    [
      [GENERAL, KEEP, '$& if (path.length <= this.m()) this.relay(path);'],
      [
        GENERAL,
        'this.round)) this.relay',
        'this.round)) if (!this.heard.has(path.join())) this.relay',
      ],
    ],
    /although it had passed on retreat/,
  ],
  [
    'A9',
    'a lieutenant that counts false paths to decide early',
    [
      [GENERAL, OBEY, 'if (this.heard.size < 26) $&'],
      [
        GENERAL,
        KEEP,
        `const was = this.heard.size; $& if (was < 26 && this.heard.size === 26) ${OBEY}`,
      ],
    ],
    /decided before the end of round 3/,
  ],
  [
    'D15',
    'a replica that takes the first state of a proof with needless messages',
    [
      [
        'proofs.ts',
        'return states.size === 1 &&',
        'return (states.size === 1 || checkpoints.length > 3) &&',
      ],
    ],
    /only s4 has signed that state/,
  ],
  [
    'D20',
    'a replica that compares only the texts of states',
    [['replica.ts', 'digestOf(one.state) === digestOf(state)', 'one.state.text === state.text']],
    /Compare whole states/,
  ],
  [
    'D30',
    'a replica that keeps every request',
    [
      [
        'normal-case.ts',
        'if (this.accepted.has(sequence)) return;',
        '$& (this.history ??= []).push(prePrepare.request);',
      ],
    ],
    /still keeps the request of c1 for number 1/,
  ],
  [
    'D30',
    'a replica that keeps late votes',
    [
      [
        'normal-case.ts',
        'if (vote.view < this.view ||',
        'if (vote.sequence <= this.low) (this.late ??= []).push(vote); $&',
      ],
    ],
    /came after checkpoint 4 was stable/,
  ],
  [
    'E15',
    'a miner that looks for a coin in its last 100 blocks',
    [['miner.ts', 'this.chainOf(tip).some', 'this.chainOf(tip).slice(0, 100).some']],
    /back to GENESIS/,
  ],
  [
    'E16',
    'a miner whose waiting blocks expire',
    [
      [
        'miner.ts',
        'const block = this.blocks.get(this.tip);',
        '$& if (this.now() % 20000 === 0) for (const hash of this.blocks.keys()) if (!this.totals.has(hash)) this.blocks.delete(hash);',
      ],
    ],
    /erases a waiting block/,
  ],
];

it.each(MISTAKES)('%s rejects %s', async (id, _name, edits, report) => {
  const { sentence, advice } = await findingWith('byzantine-agreement', edits, id);
  expect(`${sentence}. ${advice}`).toMatch(report);
});
