// Reports of paxos about a slot that a replica lacks. Each piece of advice has to follow from the run.

import { expect, test } from 'vitest';
import { type Edit, failuresWith, findingWith } from './edited-reference.ts';

type Case = [id: string, mistake: string, edits: Edit[], sentence: RegExp, advice: RegExp];

const DROPS_AT_START: Edit = [
  'log-learner.ts',
  'this.readLog();',
  '$& for (const slot of this.log.keys()) if (slot <= this.applied) this.erase(slot);',
];

test.each<Case>([
  [
    'B5',
    'a no-op that is deleted while a replica has a gap there',
    [
      [
        'replica.ts',
        'applied: this.applied,\n          asked',
        'applied: Math.max(this.applied, ...this.log.keys()), asked',
      ],
    ],
    /deleted slot\/6@\d at #\d+, and r2 had not got as far as slot 6/,
    /its last slot before a gap/,
  ],
  [
    'B5',
    'a leader that gives a request a chosen slot, and does not vote there',
    [['replica.ts', 'this.next = last + 1;', 'this.next = this.applied + 1;']],
    /that slot \d is chosen, and put the request of c\d into it/,
    /^Check the slot that a new leader takes/,
  ],
  [
    'B5',
    'a store that is loaded without its last slot',
    [['log-learner.ts', 'this.applied = applied;', '']],
    /applied slot 1 at #\d+, deleted it at #\d+, and crashed/,
    /^Save the store together with the last slot/,
  ],
  [
    'B84',
    'slots that are deleted in onStart',
    [DROPS_AT_START],
    /deleted slot\/2@\d at #\d+, when it restarted/,
    /^A saved store does not tell how far the others are/,
  ],
  [
    'B84',
    'slots that onStart does not load',
    [
      [
        'log-learner.ts',
        'this.readLog();',
        '$& for (const slot of this.log.keys()) if (slot <= this.applied) this.log.delete(slot);',
      ],
    ],
    /has applied later slots since\. No message has brought r1 y ← 0/,
    /also those that the saved store contains/,
  ],
  [
    'B84',
    'a name that is taken for a prefix',
    [
      [
        'log-acceptor.ts',
        'forget(this.disk, `slot/${slot}`);',
        'for (const name of savedNames(this.disk, `slot/${slot}`)) forget(this.disk, name);',
      ],
    ],
    /deleted slot\/10@\d at #\d+, together with slot 1\. It kept slot 9/,
    /^Compare whole names/,
  ],
  [
    'B84',
    'a leader that does not save its choice',
    [
      [
        'log-acceptor.ts',
        'save(this.disk, `slot/${slot}`, accepted);',
        "if (!accepted.isChosen || !('leader' in this) || this.leader !== this.id) $&",
      ],
    ],
    /r3 applied slot 2 at #\d+, and wrote nothing in that event/,
    /^Save that a slot is chosen/,
  ],
])('%s names %s', async (id, _, edits, sentence, advice) => {
  const found = await findingWith('paxos', edits, id);
  expect(found.sentence).toMatch(sentence);
  expect(found.advice).toMatch(advice);
  expect(found.advice).not.toContain('General advice');
});

test('B5 ends its events at the slot behind the hole, and not at the retries of a client', async () => {
  const edits: Edit[] = [
    ['replica.ts', 'if (this.isOpen(slot)) this.propose', 'if (highest.has(slot)) this.propose'],
    ['replica.ts', "this.tell(client, { kind: 'not-leader', number, leader: this.leader });", ''],
  ];
  const [failure] = await failuresWith('paxos', edits, 'B5');
  expect(failure?.violation.sentence).toMatch(/Slot \d+ was chosen at #\d+/);
  expect(failure?.conclusion).toBeUndefined();
});

test('B15 does not blame a repeated request for a vote in a lower ballot', async () => {
  const edit: Edit = [
    'log-acceptor.ts',
    'this.promise(ballot);\n    if (this.isOpen',
    'if (this.isOpen',
  ];
  const [failure] = await failuresWith('paxos', [edit], 'B15');
  const [, wrongVote] = /At #(\d+) it accepted/.exec(failure?.violation.sentence ?? '') ?? [];
  expect(failure?.events.map(({ n }) => n)).toContain(Number(wrongVote));
  expect(failure?.conclusion).toBeUndefined();
});
