// Tests of raft's reports on terms, votes and commits that go wrong on one path only.

import { expect, test } from 'vitest';
import { type Edit, failuresWith, findingWith } from './edited-reference.ts';

const GOES_TO_CONFLICT_INDEX: Edit = [
  'leader.ts',
  'lastOfTerm === undefined ? (conflictIndex ?? prevLogIndex) : lastOfTerm + 1',
  'conflictIndex ?? prevLogIndex',
];

test('A25 names the reply whose term did not free the vote', async () => {
  const keeps: Edit = [
    'server.ts',
    'if (!isGrantedPreVote) meetTerm(step, message.term);',
    `const { votedFor } = step.state; $& if ('success' in message) step.state.votedFor = votedFor;`,
  ];
  const found = await findingWith('raft', [keeps], 'A25');
  expect(found.sentence).toMatch(/learned term \d+ from a reply .* has given no vote in that term/);
  expect(found.advice).toMatch(/Clear it whenever you take a later term/);
});

test('C11 says that one message may change both the term and the log', async () => {
  const entriesOnly: Edit = [
    'follower.ts',
    'if (firstNew === -1) return;',
    '$& step.records.length = 0;',
  ];
  const sendsAtOnce: Edit = ['leader.ts', 'isProbing: true', 'isProbing: false'];
  expect(await failuresWith('raft', [sendsAtOnce], 'C11')).toEqual([]);
  const found = await findingWith('raft', [sendsAtOnce, entriesOnly], 'C11');
  expect(found.advice).toMatch(/both the term and the log/);
});

test('D7 names a server that has no timer after its restart', async () => {
  const noTimer: Edit = [
    'server.ts',
    "this.step((step) => step.effects.push({ kind: 'election timer' }));",
    'if (this.state.log.snapshotIndex === 0) $&',
  ];
  const found = await findingWith('raft', [noTimer], 'D7');
  expect(found.sentence).toMatch(/restarted, and has no timer/);
  expect(found.advice).toMatch(/set the election timer in onStart/);
});

test('D36 accepts a leader that goes back into the snapshot of its follower', async () => {
  expect(await failuresWith('raft', [GOES_TO_CONFLICT_INDEX], 'D36')).toEqual([]);
});

test('D36 rejects a follower that then acknowledges its whole log', async () => {
  const acknowledges: Edit = [
    'follower.ts',
    'success: true, matchIndex,',
    'success: true, matchIndex: request.prevLogIndex < state.log.snapshotIndex ? lastIndex(state.log) : matchIndex,',
  ];
  const found = await findingWith('raft', [GOES_TO_CONFLICT_INDEX, acknowledges], 'D36');
  expect(found.sentence).toMatch(/It replied matchIndex \d+, but the messages of s\d reach only/);
});
