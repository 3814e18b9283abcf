// Mistakes in the parts D to F of paxos that have no mutant of their own, and right code that is close to them.

import { expect, test } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';

const OWNER = 'rotating-replica.ts';
const SYNODS = 'slot-synods.ts';
const PATIENT = 'patient-proposer.ts';

const onRestart = (what: string): Edit => [OWNER, 'override onStart(): void {', `$& ${what};`];
const afterApplying = (what: string): Edit => [
  OWNER,
  'if (this.applied >= this.goal)',
  `${what}; $&`,
];

test.each<[string, string, Edit[], RegExp]>([
  [
    'D25',
    'promises that outlive their votes at a change',
    [
      [
        'replica.ts',
        'const highest = new Map<Slot, Accepted>();',
        '$& this.kept = [...this.promises.keys()];',
      ],
      [
        'movable-replica.ts',
        'this.leader = null;',
        'if (this.isMajority(this.kept)) { this.proposals.clear(); this.next = this.applied + 1; return; } $&',
      ],
    ],
    /in slot 2, r1 applied x ← x \+ b .* and r3 applied x ← x \+ c/,
  ],
  [
    'D25',
    'a change that counts before it is applied',
    [
      [
        'replica.ts',
        "case 'chosen':",
        '$& this.members = message.entry.command?.replicas ?? this.members;',
      ],
    ],
    /r4 applied x ← x \+ b in slot 3/,
  ],
  [
    'D34',
    'a promise that only members save',
    [['log-acceptor.ts', "save(this.disk, 'promised'", 'if (this.members.includes(this.id)) $&']],
    /in slot 2, r1 applied/,
  ],
  [
    'E1',
    'an equal command that is taken for a copy',
    [
      [
        OWNER,
        'while (this.chosen.has(this.index))',
        'for (const one of this.waiting.values()) if (JSON.stringify(one.command) === JSON.stringify(command)) return; $&',
      ],
    ],
    /asked twice at once/,
  ],
  [
    'E3',
    'a saved slot without its store',
    [
      afterApplying("save(this.disk, 'applied', this.applied)"),
      onRestart("this.applied = load(this.disk, 'applied') ?? 0"),
    ],
    /a store that was empty at the restart/,
  ],
  [
    'E6',
    'a saved store without its slot',
    [
      afterApplying("if (this.applied > before) save(this.disk, 'store', [...this.store])"),
      onRestart("this.store = new Map(load(this.disk, 'store') ?? [])"),
    ],
    /a store in which both took effect/,
  ],
  [
    'E7',
    'a no-op that is preferred to a higher ballot',
    [[SYNODS, 'vote.ballot > (phase.highest?.ballot ?? -1)', '(!phase.highest || !vote.value)']],
    /asked to accept a no-op for slot 1/,
  ],
  [
    'E13',
    'a restart that finishes only ballot 0',
    [[OWNER, 'if (vote?.value', '$& && vote.ballot === 0']],
    /r2 has restarted/,
  ],
  [
    'E13',
    'a restart that finishes no get',
    [[OWNER, 'if (vote?.value', "$& && vote.value.kind !== 'get'"]],
    /r3 applies get x/,
  ],
  [
    'E4',
    'revokers that begin again at each refusal',
    [
      [
        SYNODS,
        "this.answer({ kind: 'prepare', slot, ballot });",
        '$& if ((this.phases.get(slot)?.question.ballot ?? ballot) < ballot) this.revoke(slot);',
      ],
    ],
    /asked for promises in \d+ ballots for slot 1/,
  ],
  [
    'E51',
    'a revoker that counts its own refused vote',
    [
      [
        SYNODS,
        'this.count(this.id, own)',
        "this.count(this.id, question.kind === 'accept' && question.ballot > 0 ? { ...question, kind: 'accepted' } : own)",
      ],
    ],
    /for a no-op/,
  ],
  [
    'F19',
    'a Learn at the first acceptance',
    [
      [
        PATIENT,
        "if (message.kind === 'Learn')",
        "if (message.kind === 'Accepted') for (const to of proposersOf(this.peers)) this.send(to, { kind: 'Learn', value: message.value }); $&",
      ],
    ],
    /before a majority had accepted/,
  ],
  [
    'F19',
    'a Learn that answers no request',
    [[PATIENT, 'this.learn(message.value)', 'this.chosen = message.value']],
    /It has got Learn/,
  ],
  [
    'F20',
    'a mistaken suspicion that ends all suspicions',
    [
      [
        PATIENT,
        'if (this.suspected.delete(other))',
        'if (this.suspected.has(other)) this.suspected = new Set([other]); $&',
      ],
    ],
    /hear each other again after a cut/,
  ],
  [
    'F20',
    'followers that do not say Alive',
    [[PATIENT, 'sayAlive(this);', 'if (this.leads()) $&']],
    /p2 waits for a value, and sent no Alive/,
  ],
])('%s names %s', async (id, _, edits, sentence) => {
  expect(sentencesOf(await failuresWith('paxos', edits, id)).join()).toMatch(sentence);
});

test.each<[string, Edit]>([
  ['only at once', [PATIENT, "this.send(from, { kind: 'Learn', value: this.chosen })", 'return']],
  ['only in reply to Alive', [PATIENT, "this.send(other, { kind: 'Learn', value });", '']],
])('a proposer may send Learn %s', async (_, edit) => {
  expect(sentencesOf(await failuresWith('paxos', [edit], 'F16 F19'))).toEqual([]);
});
