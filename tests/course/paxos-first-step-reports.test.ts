// Mistakes in paxos that break a rule long after their first wrong step. The report has to name that step.

import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

type Case = [id: string, mistake: string, edits: Edit[], sentence: RegExp, advice: RegExp];

/** The reference without steps 6 and 7. */
const NOTHING_SAVED: Edit[] = [
  ['replica.ts', 'const CATCH_UP = 50', 'const CATCH_UP = 0'],
  ['log-acceptor.ts', 'save(this.disk, `slot/${slot}`, accepted);', ''],
  ['log-acceptor.ts', "save(this.disk, 'promised', ballot);", ''],
  ['log-learner.ts', "save(this.disk, 'state', this.state());", ''],
];

test.each<Case>([
  [
    'A2',
    'an acceptor that keeps its first vote',
    [['acceptor.ts', 'accepted: { ballot, value }', 'accepted: accepted ?? { ballot, value }']],
    /sent Accepted at #\d+, and has not restarted since/,
    /^Each Accept that you answer/,
  ],
  [
    'A6',
    'an acceptor whose vote is no promise',
    [['acceptor.ts', 'promised: ballot, accepted: {', 'promised, accepted: {']],
    /which it had not promised\. At #\d+ it accepted the lower ballot/,
    /^Accepting a ballot is also a promise/,
  ],
  [
    'B4',
    'a follower whose wait goes on at a heartbeat',
    [
      [
        'replica.ts',
        'this.heed(from, message.ballot);\n        this.collect',
        'this.leader = from; this.collect',
      ],
      ['replica.ts', "this.tell(client, { kind: 'not-leader', number, leader: this.leader });", ''],
    ],
    /began a ballot at #\d+, only \d+ ms after a message of the leader/,
    /^A follower begins its wait for a leader anew/,
  ],
  [
    'B5',
    'a leader that takes a vote for an applied slot',
    [
      [
        'replica.ts',
        'const proposal = this.proposals.get(slot);',
        'this.has.set(from, Math.max(slot, this.has.get(from) ?? 0)); $&',
      ],
      ['replica.ts', 'Math.min(message.everywhere, this.applied)', 'message.everywhere'],
    ],
    /off its disk at #\d+, and r\d had not applied slot/,
    /its last slot before a gap/,
  ],
  [
    'B30',
    'a leader that gives a request the slot of its own vote',
    [
      ['replica.ts', 'set(from, accepted)', 'set(from, from === this.id ? [] : accepted)'],
      ['replica.ts', 'Math.max(this.applied, ...highest.keys())', 'this.applied'],
    ],
    /gave that slot to a request of c\d+, after its vote/,
    /^A candidate that counts its own promise/,
  ],
  [
    'B26',
    'a leader that counts an answer of its earlier ballot',
    [
      [
        'replica.ts',
        'if (message.ballot === this.ballot) this.onAccepted',
        'if (this.leader === this.id) this.onAccepted',
      ],
    ],
    /when an answer arrived that r\d had sent at #\d+/,
    /^Votes of different ballots/,
  ],
  [
    'B36',
    'ballots that begin anew after a restart',
    [
      ['replica.ts', 'Math.max(this.highest, this.promised)', 'this.highest'],
      ['replica.ts', 'this.promises = new Map();', 'this.highest = this.ballot; $&'],
      ['replica.ts', 'this.giveUp(message.promised)', 'this.giveUp(0)'],
    ],
    /have asked for promises \d+ times, and none has come to lead/,
    /above your own saved promise/,
  ],
  [
    'B77',
    'a replica that is never sent what it has missed',
    [['replica.ts', 'const CATCH_UP = 50', 'const CATCH_UP = 0']],
    /r7 has applied neither that slot nor a later one/,
    /^Every replica has to learn/,
  ],
  [
    'B3',
    'a slot that is deleted while a replica has a gap there',
    [
      [
        'replica.ts',
        'applied: this.applied,\n          asked',
        'applied: Math.max(this.applied, ...this.log.keys()), asked',
      ],
    ],
    /It had taken the command off its disk at #\d+/,
    /^A promise cannot name a deleted slot/,
  ],
  [
    'B12',
    'a leader that takes the majority of the others',
    [
      [
        'replica.ts',
        '!this.isMajority(proposal.by)',
        'proposal.by.size < majority(this.replicas().length - 1)',
      ],
    ],
    /That needs \d of \d votes, and it can have known only of/,
    /majority\(…\) of all replicas, the leader included/,
  ],
  [
    'B50',
    'a promise that leaves out no-ops',
    [
      [
        'log-acceptor.ts',
        '([slot]) => slot >= first',
        "([slot, { entry }]) => slot >= first && entry.kind !== 'no-op'",
      ],
    ],
    /As the new leader, it passed over that vote/,
    /^A new leader’s own promise names its votes/,
  ],
  [
    'B50',
    'a promise to another replica that leaves out no-ops',
    [
      [
        'log-acceptor.ts',
        '([slot]) => slot >= first',
        "([slot, { entry }]) => slot >= first && (from === this.id || entry.kind !== 'no-op')",
      ],
    ],
    /Its promise of #\d+ names another slot, but not slot \d/,
    /^A promise names each vote .* also a vote for a command that does nothing/,
  ],
  [
    'B76',
    'a replaced leader that goes on',
    [
      ['replica.ts', 'this.giveUp(message.promised)', 'void 0'],
      ['replica.ts', 'if (from === this.id ||', '$& this.ballot > 0 ||'],
      // Two replicas stand at nearly the same time, and each client asks the loser first.
      [
        'replica.ts',
        'this.random.integer(LEADER_TIMEOUT_MIN_MS, LEADER_TIMEOUT_MAX_MS)',
        'LEADER_TIMEOUT_MIN_MS + ({ r1: 0, r2: 4 }[this.id] ?? 100)',
      ],
    ],
    /r\d leads instead, and has applied that command \(#\d+\)\. r\d still repeats its proposal/,
    /^A leader that learns of a higher ballot/,
  ],
  ...['B76', 'B83'].map((id): Case => [
    id,
    'replicas that save nothing yet',
    NOTHING_SAVED,
    /no replica has saved anything/,
    /Do step 6/,
  ]),
])('%s names %s', async (id, _, edits, sentence, advice) => {
  const finding = await findingWith('paxos', edits, id);
  expect(finding.sentence).toMatch(sentence);
  expect(finding.advice).toMatch(advice);
});
