// Reports of raft for elections that nobody can win, and for errors that an earlier message caused.

import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

const NO_PRE_VOTE: Edit = [
  'election.ts',
  "state.times.asksFirst ? 'pre-vote' : 'election'",
  "'election'",
];

test('a report names a candidate that stays in its term', async () => {
  const stays: Edit = [
    'election.ts',
    'if (!isPreVote) {',
    "if (!isPreVote && state.role.kind !== 'candidate') {",
  ];
  const { sentence, advice } = await findingWith('raft', [NO_PRE_VOTE, stays], 'A7');
  expect(sentence).toMatch(/ms later it still asks in that term/);
  expect(advice).toMatch(/^A candidate whose election timer fires adds one/);
});

test('a report names a vote that a later term does not clear', async () => {
  const keeps: Edit = ['terms.ts', 'votedFor: null', 'votedFor: step.state.votedFor'];
  const { sentence, advice } = await findingWith('raft', [keeps], 'A4');
  expect(sentence).toMatch(/in which it had not voted\. Its last vote was in term/);
  expect(advice).toMatch(/^Clear votedFor whenever you take a later term/);
});

test('an error names the leaderCommit that lay beyond the message', async () => {
  const edits: Edit[] = [
    ['follower.ts', 'Math.min(request.leaderCommit, matchIndex)', 'request.leaderCommit'],
    ['follower.ts', 'applyCommitted(step);', 'state.log.entries[commitIndex - 1].term; $&'],
  ];
  const { advice } = await findingWith('raft', edits, 'B2');
  expect(advice).toMatch(/leaderCommit \d+ in an AppendEntries that ends at index/);
});

test('an error names the earlier term from which a leader has kept nextIndex', async () => {
  const edits: Edit[] = [
    [
      'terms.ts',
      "effects.push({ kind: 'cancel', name: 'heartbeat' });",
      '$& state.kept = role.followers;',
    ],
    ['leader.ts', 'newProgress(next)]', 'newProgress(state.kept?.get(member)?.nextIndex ?? next)]'],
    ['replication.ts', 'prevLogIndex) ?? 0', 'prevLogIndex) + 0'],
  ];
  const { advice } = await findingWith('raft', edits, 'B7');
  expect(advice).toMatch(/has led before, in term \d+.*Set nextIndex anew/);
});
