// Mistakes in paxos that break a rule long after their first wrong step. The report has to name that step.

import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

test.each<[string, string, Edit[], RegExp, RegExp]>([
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
])('%s names %s', async (id, _, edits, sentence, advice) => {
  const finding = await findingWith('paxos', edits, id);
  expect(finding.sentence).toMatch(sentence);
  expect(finding.advice).toMatch(advice);
});
