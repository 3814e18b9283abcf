// Mistakes in paxos, most of them in the parts D to F, for which a general advice would blame the wrong thing.

import { expect, test } from 'vitest';
import { type Edit, failuresWith, findingWith, sentencesOf } from './edited-reference.ts';

const MOVABLE = 'movable-replica.ts';
const OWNER = 'rotating-replica.ts';
const SYNODS = 'slot-synods.ts';
const PATIENT = 'patient-proposer.ts';

/** A leader answers a change as soon as the members have it, and sends a replica all that it lacks at once. That is allowed. */
const HANDS_OVER_EAGERLY: Edit[] = [
  ['replica.ts', 'CATCH_UP = 50', 'CATCH_UP = 1000'],
  [
    'replica.ts',
    'private onHas(from: NodeId, applied: Slot, asked: Slot): void {',
    `private onHas(from, applied, asked) {
      this.catchUp(from, applied, asked);
      for (const [client, { number, result }] of this.latest) {
        if (this.leader === this.id && this.mayAnswer()) this.tell(client, { kind: 'reply', number, result });
      }
    }
    private catchUp(from, applied, asked) {`,
  ],
];

/** A leader keeps its ballot at a change if a majority of the new members has promised it. That is allowed. */
const KEEPS_ITS_PROMISES: Edit[] = [
  [
    'replica.ts',
    'const highest = new Map<Slot, Accepted>();',
    '$& this.kept = [...this.promises.keys()];',
  ],
  [MOVABLE, 'this.leader = null;', 'if (this.isMajority(this.kept)) return; $&'],
];

test.each<[string, string, Edit[], RegExp, RegExp]>([
  [
    'D2',
    'an answer that waits for all new members',
    [
      [
        MOVABLE,
        'this.isMajority(upToDate.map(([replica]) => replica))',
        'this.since === 0 || this.members.every((one) => upToDate.some(([replica]) => replica === one))',
      ],
    ],
    /r4 and r5 have applied it, and are a majority/,
    /^The answer must not wait for r3/,
  ],
  [
    'D3',
    'a highest slot that is taken for the whole log',
    [
      ...HANDS_OVER_EAGERLY,
      [
        'replica.ts',
        'asked: message.applied,',
        '$& top: Math.max(this.applied, ...this.log.keys()),',
      ],
      ['replica.ts', "case 'has':", '$& this.tops = { ...this.tops, [from]: message.top };'],
      [MOVABLE, '([, applied]) => applied >=', '([replica]) => this.tops[replica] >='],
    ],
    /did not have the log up to there/,
    /^The old members may be switched off/,
  ],
  [
    'D3',
    'chosen values that are not saved',
    [
      ...HANDS_OVER_EAGERLY,
      ['log-acceptor.ts', 'save(this.disk, `slot/', 'if (!accepted.isChosen) $&'],
    ],
    /saved neither its command nor its result/,
    /^Save a chosen value/,
  ],
  [
    'D3',
    'a chosen change that is not saved',
    [
      ...HANDS_OVER_EAGERLY,
      [
        'log-acceptor.ts',
        'save(this.disk, `slot/',
        'if (!accepted.isChosen || !accepted.entry.command?.replicas) $&',
      ],
    ],
    /had not saved the members since it learned of them/,
    /^Save a chosen value/,
  ],
  [
    'D4',
    'a change that onStart applies without effect',
    [[MOVABLE, 'super.onStart();', 'const first = this.members; $& this.members = first;']],
    /The members for that slot are r3 r4 r5/,
    /has restarted since the change/,
  ],
  [
    'D25',
    'a kept promise without its votes',
    [
      ...KEEPS_ITS_PROMISES,
      [
        'replica.ts',
        'set(from, accepted)',
        'set(from, this.members.includes(from) ? accepted : [])',
      ],
    ],
    /in slot 2, r1 applied x ← x \+ b/,
    /only with all the votes that it named/,
  ],
  [
    'E7',
    'a promise that names its own ballot as that of the vote',
    [
      [
        SYNODS,
        "'promise', slot, ballot, vote }",
        "'promise', slot, ballot, vote: vote && { ...vote, ballot } }",
      ],
    ],
    /nobody had asked for a vote in it/,
    /^A vote keeps the ballot/,
  ],
  [
    'E47',
    'a revocation without phase 1 for a suspected owner',
    [
      [
        'rotating-replica.ts',
        'this.revoke(open);',
        "this.ask({ kind: 'accept', slot: open, ballot: this.replicas.length + this.replicas.indexOf(this.id), value: null });",
      ],
    ],
    /It had sent no prepare for that slot/,
    /^Only the owner may leave out phase 1/,
  ],
  [
    'F5',
    'heartbeats that slow down with the ballots',
    [
      [PATIENT, "'alive', HEARTBEAT_MS", "'alive', this.ballotMs"],
      [PATIENT, 'ballotMs *= 2', 'ballotMs += 50'],
      [PATIENT, '2 * this.patienceOf(other)', '20 + this.patienceOf(other)'],
    ],
    /let \d+ ms pass between its Alive/,
    /every HEARTBEAT_MS/,
  ],
  [
    'F6',
    'a proposer that answers only its first request',
    [['proposer.ts', 'of this.asked', 'of this.asked.slice(0, 1)']],
    /and has not answered its request/,
    /^A proposer may have several requests/,
  ],
  [
    'F7',
    'patience that doubles at each Alive',
    [[PATIENT, 'if (this.suspected.delete(other))', 'this.suspected.delete(other);']],
    /One of its timers fires only at/,
    /once for each mistake/,
  ],
  [
    'E6',
    'a used slot that is not saved',
    [[OWNER, "save(this.disk, 'index', this.index);", '']],
    /r1 crashed at #\d+, and then gave slot 1 to .* It had used that slot/,
    /^Save your next unused slot/,
  ],
  [
    'E15',
    'a skip that is not saved',
    [[OWNER, "crash.\n    save(this.disk, 'index', this.index);", 'crash.']],
    /r2 passed that slot at #\d+, before any time-out could end/,
    /^Save your next unused slot/,
  ],
  [
    'E6',
    'a vote that is dropped when its slot is applied',
    [[OWNER, 'const slot = this.applied;', '$& this.keep(slot, { promised: 0, vote: null });']],
    /r1 counted its own vote for slot 1, .* its promise named no vote/,
    /Keep it after you have applied the slot/,
  ],
  [
    'D19',
    'clients that are forgotten at a change',
    [[MOVABLE, 'this.since = this.applied;', '$& this.latest.clear();']],
    /it is the same command, sent again/,
    /^A client sends a command again under its old number/,
  ],
])('%s names %s', async (id, _, edits, sentence, advice) => {
  const finding = await findingWith('paxos', edits, id);
  expect(finding.sentence).toMatch(sentence);
  expect(finding.advice).toMatch(advice);
});

test.each<[string, string, Edit[]]>([
  ['D3', 'a leader that hands over eagerly', HANDS_OVER_EAGERLY],
  ['D8 D25', 'a leader that keeps its promises', KEEPS_ITS_PROMISES],
  [
    'F14',
    'patience that begins at one heartbeat and grows in the smallest steps',
    [
      [PATIENT, '2 * this.patienceOf(other)', '5 + this.patienceOf(other)'],
      [PATIENT, '?? 2 * HEARTBEAT_MS', '?? HEARTBEAT_MS + 5'],
      [PATIENT, 'ballotMs *= 2', 'ballotMs += 20'],
    ],
  ],
])('%s passes %s', async (id, _, edits) => {
  expect(sentencesOf(await failuresWith('paxos', edits, id))).toEqual([]);
});

test('B71 blames no ballot for a client that numbers each try anew', async () => {
  const edit: Edit = ['client.ts', 'tryAnother();\n    this.ask();', 'tryAnother(); this.begin();'];
  expect((await findingWith('paxos', [edit], 'B71')).advice).toMatch(/^A client sends a command/);
});
