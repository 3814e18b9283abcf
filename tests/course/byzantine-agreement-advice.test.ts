// In lab byzantine-agreement, a rule that many mistakes break gives the advice that fits the run.

import { expect, it } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

const ORAL = 'oral-general.ts';
const SPENT = 'if (this.isSpent(block.payment, block.parent)) return;';

const MISTAKES: readonly [name: string, id: string, Edit, said: RegExp][] = [
  [
    'a path of one name is taken for the commander’s',
    'A9',
    [ORAL, 'set(path.join(),', 'set([COMMANDER, ...path.slice(1)].join(),'],
    /the path \[g4\].*begins with the commander/,
  ],
  [
    'the deepest majority leaves out the own order',
    'A12',
    [
      ORAL,
      '[this.received(path), ...others]',
      'path.length > 2 ? others : [this.received(path), ...others]',
    ],
    /4 of its 7 votes/,
  ],
  [
    'a missing order of the last round is an attack',
    'A12',
    [ORAL, 'join()) ?? DEFAULT_ORDER', "join()) ?? (path.length > 3 ? 'attack' : DEFAULT_ORDER)"],
    /A missing order is a vote for DEFAULT_ORDER/,
  ],
  [
    'a block that has to wait needs no proof',
    'E3',
    [
      'miner.ts',
      '!hasProof(message.block)',
      'this.totals.has(message.block.parent) && !hasProof(message.block)',
    ],
    /block 3 of 4.*had to wait for an ancestor.*also on one that has to wait/,
  ],
  [
    'a coin may go to the same payee twice',
    'E3',
    [
      'miner.ts',
      'one.payment?.coin === payment.coin',
      'one.payment?.coin === payment.coin && one.payment.to !== payment.to',
    ],
    /blocks 1 and 3 of 3.*Both pay "shop".*Compare the coins alone/,
  ],
  [
    'the search for a coin leaves out the parent',
    'E13',
    [
      'miner.ts',
      SPENT,
      SPENT.replace('block.parent', 'this.blocks.get(block.parent)?.parent ?? GENESIS'),
    ],
    /with the parent itself/,
  ],
  [
    'a block with a spent coin counts as a parent',
    'E3',
    ['miner.ts', SPENT, SPENT.replace('return;', 'return void this.totals.set(hash, before);')],
    /blocks 1 and 3 of 4.*must not count as a parent/,
  ],
  [
    'a backup counts a view-change for a later view in a new-view',
    'D6',
    ['proofs.ts', "'view-change' && one.view === view", "'view-change' && one.view >= view"],
    /is for view 2.*for that very view/,
  ],
  [
    'f + 1 prepares make a certificate',
    'D6',
    ['proofs.ts', 'isQuorum(prepares, 2 * group.f,', 'isQuorum(prepares, group.f + 1,'],
    /had to ignore that new-view.*prepares of 2f different backups/,
  ],
  [
    'a backup lets O go on after max-s',
    'D28',
    [
      'proofs.ts',
      'digestOf(proposed)',
      'digestOf(proposed.slice(0, carriedOver(viewChanges).length))',
    ],
    /max-s is 3.*its length too/,
  ],
  [
    'a backup votes below min-s',
    'D7',
    [
      'normal-case.ts',
      'view < this.view || sequence <= this.low',
      'view < this.view || (view === 0 && sequence <= this.low)',
    ],
    /begins after the stable checkpoint 4.*ignore a pre-prepare/,
  ],
];

it.each(MISTAKES)('%s: %s leads to the cause', async (_name, id, edit, said) => {
  const { sentence, advice } = await findingWith('byzantine-agreement', [edit], id);
  expect(`${sentence}. ${advice}`).toMatch(said);
});
