// Mistakes in paxos that fail B65, D4 or E3, and are not the one that the guide of that test names.

import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

const OWNER = 'rotating-replica.ts';

/** A replica goes on to the slot that another one has applied, as if all slots before it held no-ops. */
const JUMPS_AHEAD: Edit = [
  OWNER,
  "if (message.kind === 'progress') {",
  '$& if (message.applied > this.applied + 20) this.applied = message.applied;',
];

test.each<[string, string, Edit[], RegExp, RegExp]>([
  [
    'B65',
    'a majority of three among seven',
    [['replica.ts', 'majority(this.replicas().length)', 'Math.min(3, $&)']],
    /That needs 4 of 7 replicas/,
    /^A value is chosen when a majority/,
  ],
  [
    'D4',
    'a copy that gets no answer',
    [['replica.ts', 'if (this.mayAnswer()) this.tell', 'if (false) this.tell']],
    /applied that change/,
    /^No replica has restarted yet.* how far they are\.$/,
  ],
  [
    'D4',
    'a state that is saved without the store',
    [['log-learner.ts', 'store: [...store]', 'store: []']],
    /to the empty text/,
    /^The store has to survive a restart/,
  ],
  [
    'E3',
    'unused slots that nobody skips',
    [[OWNER, 'if (skipped.length === 0) return;', 'return;']],
    /on average/,
    /skip their unused slots at once/,
  ],
  [
    'E3',
    'no heartbeat after a restart',
    [[OWNER, "this.setTimer('heartbeat', HEARTBEAT_MS);", 'if (saved === undefined) $&']],
    /has sent nothing in the last second/,
    /Set that timer in onStart/,
  ],
  [
    'E3',
    'missed slots that are taken for no-ops',
    [JUMPS_AHEAD],
    /has got none with x ← x \+ b|got a message with x ← x \+ b/,
    /Take a slot for a no-op only if/,
  ],
  [
    'E3',
    'chosen values that nobody sends',
    [[OWNER, 'if (decisions.length > 0) this.send', 'if (false) this.send']],
    /still sends messages, and has got none with/,
    /the others have to send it the chosen values/,
  ],
  [
    'E3',
    'a gap that is passed after a restart',
    [
      [
        OWNER,
        "if (message.kind === 'progress') {",
        '$& while (message.applied > 20 && this.applied < message.applied && !this.chosen.has(this.applied + 1)) this.applied++;',
      ],
    ],
    /and never x ← x \+ b in slot 3/,
    /^A replica that returns applies every command/,
  ],
])('%s names the cause of %s', async (id, _mistake, edits, sentence, advice) => {
  const finding = await findingWith('paxos', edits, id);
  expect(finding.sentence).toMatch(sentence);
  expect(finding.advice).toMatch(advice);
});
