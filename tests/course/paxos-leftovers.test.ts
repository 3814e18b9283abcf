// Mistakes of paxos that show only after an earlier ballot or a restart has left something behind.

import { expect, test } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';
import { EACH_COPY_TAKES_A_SLOT } from './paxos-edits.ts';

const PROPOSER = 'proposer.ts';
const SYNODS = 'slot-synods.ts';

const ASKS_ITSELF_BY_MESSAGE: Edit[] = [
  [SYNODS, 'const own = this.answer(question);', ''],
  [SYNODS, 'this.count(this.id, own);', 'this.send(this.id, question);'],
];

test.each<[string, string, Edit[], RegExp]>([
  [
    'A4',
    'a proposer that overlooks a higher ballot of the same value',
    [[PROPOSER, 'proposal !== null &&', '$& proposal.value !== highest?.value &&']],
    /p4 proposed 'blue'/,
  ],
  [
    'A24',
    'a ballot that is not saved, however far a refusal lifts it',
    [
      [PROPOSER, "'ballot', this.ballot)", "'ballot', (load(this.disk, 'ballot') ?? 0) + 100)"],
      [PROPOSER, 'this.highest = Math.max', 'this.highest += Math.max'],
    ],
    /p1 proposed 'red', and now p1 proposes 'blue'/,
  ],
  [
    'A27',
    'a later answer with the first wish',
    [[PROPOSER, 'this.learn(this.chosen)', 'this.learn(this.wish)']],
    /p2 had answered 'red'/,
  ],
  [
    'B72',
    'a learned no-op that is not saved',
    [
      [
        'log-acceptor.ts',
        'save(this.disk, `slot/',
        "if (!accepted.isChosen || accepted.entry.kind !== 'no-op') $&",
      ],
    ],
    /got past the no-op .* and restarted/,
  ],
  [
    'B83',
    'a leader that takes a lost command for one under way',
    [
      ['replica.ts', 'next: Slot = 1;', '$& begun = new Set();'],
      ['replica.ts', '!this.isUnderWay(request)', '!this.begun.has(client + number)'],
      ['replica.ts', 'this.next += 1;', '$& this.begun.add(client + number);'],
    ],
    /No replica has accepted it since/,
  ],
  [
    'E49',
    'a revoker that counts its ballots in memory',
    [
      ...ASKS_ITSELF_BY_MESSAGE,
      [SYNODS, 'replicas: NodeId[] = [];', '$& round = 0;'],
      [SYNODS, 'Math.floor(this.stateOf(slot).promised / length) + 1', '++this.round'],
    ],
    /no-op/,
  ],
])('%s rejects %s', async (id, _, edits, sentence) => {
  expect(sentencesOf(await failuresWith('paxos', edits, id)).join()).toMatch(sentence);
});

test.each([
  ['D24', '<'],
  ['D27', '>'],
])('%s rejects old promises also if each copy of a request takes a slot', async (id, than) => {
  const edits: Edit[] = [
    EACH_COPY_TAKES_A_SLOT,
    [
      'movable-replica.ts',
      'this.members = command.replicas;',
      `this.stays = command.replicas.length ${than} this.members.length; $&`,
    ],
    ['movable-replica.ts', 'else if (this.leader === this.id', '$& && !this.stays'],
  ];
  expect(sentencesOf(await failuresWith('paxos', edits, id)).join()).toMatch(/heard no majority/);
});

test.each<[string, Edit]>([
  [
    'a no-op that does not wait for its members',
    [
      'movable-replica.ts',
      'slot <= this.applied + 1',
      "($& || this.proposals.get(slot)?.entry.kind === 'no-op')",
    ],
  ],
  ['a found value that loses its slot', ['movable-replica.ts', 'waiting.entry', 'entry']],
])('D25 rejects %s also if each copy of a request takes a slot', async (_, edit) => {
  expect(await failuresWith('paxos', [EACH_COPY_TAKES_A_SLOT, edit], 'D25')).toHaveLength(1);
});

test.each<[string, Edit[]]>([
  [
    'takes the longest log',
    [
      [
        'replica.ts',
        '[...this.promises.values()].flat()',
        '[...this.promises.values()].reduce((one, other) => (other.length > one.length ? other : one))',
      ],
    ],
  ],
  [
    'repeats its old proposals before it drops them',
    [
      [
        'replica.ts',
        'this.proposals.clear();',
        'for (const [slot, { entry }] of this.proposals) if (this.isOpen(slot)) this.tellAll({ kind: "accept", ballot: this.ballot, slot, entry }); $&',
      ],
    ],
  ],
])('B87 fails a new leader that %s', async (_, edits) => {
  expect(sentencesOf(await failuresWith('paxos', edits, 'B87')).join()).toMatch(
    /^B87: .* so it is chosen\. r1 proposed/,
  );
});
