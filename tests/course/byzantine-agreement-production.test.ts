// Lab byzantine-agreement admits the designs of production code, and finds their mistakes.

import { expect, it } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';

const LAB = 'byzantine-agreement';
const NORMAL = 'normal-case.ts';
const REPLICA = 'replica.ts';

function ticker(code: string, everyMs = 6): Edit {
  const again = `this.setTimer('tick', ${everyMs});`;
  return [
    REPLICA,
    'override onTimer(): void {',
    `override onStart(): void { ${again} }
    override onTimer(name: string): void { if (name === 'tick') { ${again} ${code}; return; }`,
  ];
}

it('a replica may repeat messages on a timer', async () => {
  const edit = ticker(
    'for (const one of [...this.accepted.values(), ...this.votes]) this.multicast(one)',
  );
  expect(sentencesOf(await failuresWith(LAB, [edit], 'C1'))).toEqual([]);
});

const MISTAKES: readonly [name: string, id: string, Edit, RegExp][] = [
  [
    'a replica sends each vote twice',
    'C1',
    [NORMAL, 'this.multicast(vote);', 'this.multicast(vote); this.multicast(vote);'],
    /18 prepares, not 9.*each message once/,
  ],
  [
    'a ticker signs a commit for each accepted number',
    'C1',
    ticker(
      "for (const { view, sequence, digest } of this.accepted.values()) this.multicast(sign({ kind: 'commit', view, sequence, digest }))",
    ),
    /A timer sent this message/,
  ],
  [
    'prepares count as commits',
    'C1',
    [NORMAL, "matching().filter((vote) => vote.kind === 'commit')", 'matching()'],
    /commits apart from prepares/,
  ],
  [
    'the votes of all views share a set',
    'C3',
    [NORMAL, 'matches(vote, prePrepare)', 'matches({ ...vote, view }, prePrepare)'],
    /has another view.*votes of each view apart/,
  ],
  [
    'a vote is not verified',
    'C3',
    [REPLICA, '!verify(message)', "message.kind !== 'prepare' && !verify(message)"],
    /invalid signature.*Call verify/,
  ],
  [
    'a number stays prepared in the next view',
    'D7',
    [
      NORMAL,
      'this.prepared.get(sequence)?.prePrepare.view !== view',
      '!this.prepared.has(sequence)',
    ],
    /has sent its prepare.*holds for one view/,
  ],
  [
    'a vote replaces the early pre-prepare of its signer',
    'D1',
    [
      NORMAL,
      'const earlier =',
      'this.early = this.early.filter((one) => one.signer !== vote.signer || one.sequence !== vote.sequence); const earlier =',
    ],
    /commit of s1 for that number/,
  ],
  [
    'each repeated view-change starts the timer again',
    'D9',
    ticker(
      "if (this.awaitsNewView) { this.multicast(this.viewChanges.get(this.id)); this.setTimer('view', this.timeoutMs); }",
      300,
    ),
    /repeat your view-change/,
  ],
  [
    'a checkpoint stops the timer for a new-view',
    'D17',
    [
      REPLICA,
      'this.execute();',
      "const { size } = this.waiting; this.execute(); if (this.waiting.size < size) this.cancelTimer('view');",
    ],
    /also if no request waits/,
  ],
  [
    'the key of an early vote lacks the view',
    'D24',
    [
      NORMAL,
      'const earlier =',
      'if (vote.view > this.view) this.votes = this.votes.filter((one) => one.view <= this.view || one.kind !== vote.kind || one.signer !== vote.signer || one.sequence !== vote.sequence); const earlier =',
    ],
    /kind, view, number and signer/,
  ],
  [
    'a backup computes O from the view-changes that it has kept',
    'D40',
    [
      REPLICA,
      'isValidNewView(newView,',
      'isValidNewView({ ...newView, viewChanges: newView.viewChanges.map((one) => this.viewChanges.get(one.signer) ?? one) },',
    ],
    /view-changes inside it/,
  ],
];

it.each(MISTAKES)('%s', async (_name, id, edit, said) => {
  const [failure] = await failuresWith(LAB, [edit], id);
  expect(`${failure?.violation.sentence}. ${failure?.advice}`).toMatch(said);
});
