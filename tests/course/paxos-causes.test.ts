// A scene of paxos also fails for mistakes that it was not made for. Its report has to tell them apart.

import { expect, test } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';
import { EACH_COPY_TAKES_A_SLOT } from './paxos-edits.ts';

const REPLICA = 'replica.ts';
const ACCEPTOR = 'log-acceptor.ts';

test.each<[string, string, Edit[], RegExp]>([
  [
    'B2',
    'a deletion that leaves out silent replicas',
    [[REPLICA, 'this.has.get(replica) ?? 0', 'this.has.get(replica) ?? this.applied']],
    /off its disk at #\d+, before any message of r\d/,
  ],
  [
    'B72',
    'promises without the chosen slots behind a hole',
    [[ACCEPTOR, 'slot >= first', '$& && (slot <= this.applied || this.isOpen(slot))']],
    /no replica has accepted a no-op .* none of their messages/,
  ],
  [
    'B60',
    'votes that are loaded with the promised ballot',
    [[ACCEPTOR, '.length)), accepted)', '.length)), { ...accepted, ballot: this.promised })']],
    /After its restart it named that vote with ballot/,
  ],
  [
    'B42',
    'a leader that takes the last key for the highest slot',
    [EACH_COPY_TAKES_A_SLOT, [REPLICA, '...highest.keys()', '[...highest.keys()].at(-1) ?? 0']],
    // With a crash in the story, an extra sync would hide the mistake, and the report would recommend it.
    /^(?!.*crashed).*took over only up to slot/,
  ],
  [
    'A7',
    'an acceptor that keeps the first ballot of a value',
    [['acceptor.ts', 'accepted: { ballot, value }', 'accepted: accepted ?? { ballot, value }']],
    /sent Accepted at #\d+, and has not restarted since/,
  ],
  [
    'A9',
    'an acceptor that saves no vote',
    [['acceptor.ts', "'acceptor', memory)", "'acceptor', { ...memory, accepted: null })"]],
    /sent Accepted at #\d+, and crashed at #\d+/,
  ],
  [
    'B1',
    'followers that refuse the ballot that they have promised',
    [
      [
        ACCEPTOR,
        'entry: Entry): void {',
        '$& if (from !== this.id && ballot <= this.promised) return this.tell(from, { kind: "refused", ballot, promised: this.promised });',
      ],
    ],
    /vote for its own proposal\. r\d got the proposal of r\d/,
  ],
  [
    'B1',
    'a request that is passed on without its client',
    [
      ['client.ts', 'client: this.id', "client: ''"],
      [
        REPLICA,
        'this.onRequestOf(from, message)',
        'this.leader === null || this.leader === this.id ? this.onRequestOf(from, { ...message, client: from }) : this.send(this.leader, message)',
      ],
    ],
    /passed that command on at #\d+, without the name c\d/,
  ],
  [
    'B2',
    'promises without the slots that their sender has applied',
    [[ACCEPTOR, 'slot >= first', '$& && this.isOpen(slot)']],
    /no replica had brought it .* has answered r\d since, at #\d+$/,
  ],
  [
    'B4',
    'a leader that takes the request of another client for a copy',
    [[REPLICA, 'entry.client === client && ', '']],
    /had led for the previous command of c\d/,
  ],
  [
    'B1',
    'a client that never asks another replica',
    [
      ['client.ts', 'this.send(this.leader,', "this.send('r1',"],
      [REPLICA, "this.tell(client, { kind: 'not-leader', number, leader: this.leader });", ''],
    ],
    /c1 has sent \d+ messages, all to r1/,
  ],
])('%s names %s', async (id, _, edits, sentence) => {
  expect(sentencesOf(await failuresWith('paxos', edits, id)).join()).toMatch(sentence);
});

test('A26 sends an acceptor that saves no vote to A9 first', async () => {
  const edit: Edit = [
    'acceptor.ts',
    "'acceptor', memory)",
    "'acceptor', { ...memory, accepted: null })",
  ];
  const [failure] = await failuresWith('paxos', [edit], 'A26');
  expect(failure?.advice).toMatch(/^First make A9 pass/);
});

test('B10 says how many votes a leader can have known of', async () => {
  const early: Edit = ['replica.ts', 'if (!this.isMajority(proposal.by)) return;', ''];
  const [failure] = await failuresWith('paxos', [early], 'B10');
  expect(failure?.violation.sentence).toMatch(/needs 2 of 3 votes, and it can have known only of/);
});

test.each<[string, string, Edit[], RegExp]>([
  [
    'A16',
    'acceptances of several ballots that count together',
    [
      ['proposer.ts', 'this.acceptances.clear();', ''],
      [
        'proposer.ts',
        '!== this.ballot || this.value === null',
        '> this.ballot || this.value === null',
      ],
    ],
    /when it had Accepted for ballot \d+ only from a1$/,
  ],
  [
    'B10',
    'a leader that gives an open slot to a second request',
    [
      [
        REPLICA,
        'this.propose(this.next - 1, request);',
        'this.propose(this.applied + 1, request);',
      ],
    ],
    /had accepted .* and gave that slot to a request of c\d+/,
  ],
  [
    'B27',
    'an old vote that is sent as the chosen value',
    [
      [
        'log-learner.ts',
        'this.write(slot, { ballot: this.promised, entry, isChosen: true });',
        'if (this.log.has(slot)) (this.votes ??= new Map()).set(slot, this.log.get(slot).entry); $&',
      ],
      [REPLICA, 'const entry = this.log', 'const entry = this.votes?.get(slot) ?? this.log'],
    ],
    /named its own vote of #\d+ instead$/,
  ],
])('%s traces its failure to %s', async (id, _, edits, sentence) => {
  expect(sentencesOf(await failuresWith('paxos', edits, id)).join()).toMatch(sentence);
});
