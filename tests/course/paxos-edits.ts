// Edits of the reference of paxos that several test files use.

import type { Edit } from './edited-reference.ts';

/** A leader gives each copy of a request a slot. That is allowed. */
export const EACH_COPY_TAKES_A_SLOT: Edit = ['replica.ts', '!this.isUnderWay(request)', 'true'];

/** A leader collects commands for 5 ms. `onTimer` begins with the code that `check` has. */
export const collectsCommands = (check: string): Edit[] => [
  ['replica.ts', 'next: Slot = 1;', '$& collected = [];'],
  [
    'replica.ts',
    'this.propose(this.next - 1, request);',
    "this.collected.push([this.ballot, this.next - 1, request]); this.setTimer('send', 5);",
  ],
  [
    'replica.ts',
    "if (timer === 'leader') this.standForLeader();",
    `if (timer === 'send') {
      for (const [ballot, slot, request] of this.collected.splice(0)) { ${check} this.propose(slot, request); }
    } else $&`,
  ],
];
