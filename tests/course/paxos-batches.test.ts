// Code that collects commands, sends several messages in one, or counts the ticks of one timer.

import { expect, test } from 'vitest';
import { type Edit, failuresWith, findingWith, sentencesOf } from './edited-reference.ts';
import { collectsCommands } from './paxos-edits.ts';

const OWNER = 'rotating-replica.ts';
const SYNODS = 'slot-synods.ts';
const PATIENT = 'patient-proposer.ts';

const COLLECTS = collectsCommands('if (ballot !== this.ballot) continue;');

test('D25 judges a leader that collects commands', async () => {
  expect(sentencesOf(await failuresWith('paxos', COLLECTS, 'D20 D25'))).toEqual([]);
  const allAtOnce: Edit = [
    'replica.ts',
    'this.propose(slot, highest.get(slot)?.entry ??',
    'this.propose(slot, (slot === this.applied + 1 ? highest.get(slot)?.entry : undefined) ??',
  ];
  expect(await failuresWith('paxos', [...COLLECTS, allAtOnce], 'D25')).toHaveLength(1);
});

/** The messages of one event travel together, and have their names in the field `type`. */
const ENVELOPES: Edit[] = [
  [
    OWNER,
    'suspected = new Set<NodeId>();',
    `$& outbox = [];
    send(to, { kind, ...rest }) { this.outbox.push([to, { type: kind, ...rest }]); }
    flush() {
      const all = this.outbox.splice(0);
      for (const [to, some] of Map.groupBy(all, ([one]) => one))
        super.send(to, { kind: 'batch', items: some.map(([, item]) => item) });
    }`,
  ],
  [OWNER, 'this.reach(slot);\n  }', 'this.reach(slot); this.flush(); }'],
  [OWNER, 'this.revoke(open);\n    }', '$& this.flush();'],
  [
    OWNER,
    'override onTimer(timer: TimerName): void {',
    '$& this.fire(timer); this.flush(); } fire(timer) {',
  ],
  [
    OWNER,
    'override onMessage(from: NodeId, message: Message): void {',
    `$&
      for (const { type, ...rest } of message.items) this.handle(from, { kind: type, ...rest });
      this.flush();
    }
    handle(from, message) {`,
  ],
];

test('a replica of part E may send several messages in one', async () => {
  expect(sentencesOf(await failuresWith('paxos', ENVELOPES, 'E4 E7 E53'))).toEqual([]);
});

test.each<[string, string, Edit, RegExp]>([
  [
    'E4',
    'a vote of ballot 0 that is overlooked',
    [SYNODS, 'phase.highest?.ballot ?? -1', 'phase.highest?.ballot ?? 0'],
    /asked to accept a no-op for slot 1 in ballot \d+, .* voted for x ← a of ballot 0/,
  ],
  [
    'E7',
    'a promise that is not loaded',
    [SYNODS, 'if (state !== undefined)', 'if (state?.vote)'],
    /r3 promised ballot \d+ in slot 1 at #\d+, and crashed/,
  ],
])('%s finds %s inside a batch', async (id, _, mistake, sentence) => {
  expect((await findingWith('paxos', [...ENVELOPES, mistake], id)).sentence).toMatch(sentence);
});

/** The time-outs for other proposers have no timers of their own. */
const COUNTS_BEATS: Edit[] = [
  [PATIENT, 'suspected = new Set<NodeId>();', '$& leftMs = new Map();'],
  [
    PATIENT,
    'this.setTimer(other, this.patienceOf(other));',
    'this.leftMs.set(other, this.patienceOf(other));',
  ],
  [
    PATIENT,
    "this.setTimer('alive', HEARTBEAT_MS);",
    `$& for (const [other, ms] of this.leftMs) {
      this.leftMs.set(other, ms - HEARTBEAT_MS);
      if (ms === 0) this.onTimer(other);
    }`,
  ],
];

test('a proposer may count its heartbeats in place of a time-out', async () => {
  expect(sentencesOf(await failuresWith('paxos', COUNTS_BEATS, 'F7 F8'))).toEqual([]);
});

test.each<[string, string, Edit[], RegExp]>([
  [
    'C2',
    'a proposer that asks only those that have not promised',
    [
      [
        'proposer.ts',
        'this.send(acceptor, message);',
        "if (message.kind !== 'Accept' || !this.promises.has(acceptor)) $&",
      ],
    ],
    /^A promise is no acceptance/,
  ],
  [
    'E3',
    'a time-out that each message sets anew',
    [[OWNER, "if (message.kind === 'progress') {", '$& this.awaitProgress();']],
    /no message or request may set it anew/,
  ],
  [
    'F7',
    'a counted time-out that grows at each Alive',
    [
      ...COUNTS_BEATS,
      [PATIENT, 'if (this.suspected.delete(other))', 'this.suspected.delete(other);'],
    ],
    /grows only at an Alive that ends a suspicion/,
  ],
])('the advice of %s fits %s', async (id, _, edits, advice) => {
  expect((await findingWith('paxos', edits, id)).advice).toMatch(advice);
});
