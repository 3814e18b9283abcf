import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

// Each case makes one mistake in the parts from D on, and reads the report of one example.

test.each<[mistake: string, id: string, edit: Edit, cause: RegExp, advice: RegExp]>([
  [
    'a take-snapshot without news that gets no answer',
    'D17',
    ['server.ts', "case 'take-snapshot':", '$& if (state.lastApplied === 0) return;'],
    /s1 had applied nothing when it was asked/,
    /^Every server answers take-snapshot/,
  ],
  [
    'a pre-vote that is refused for a vote of the present term',
    'E1.3',
    ['election.ts', 'request.term > state.currentTerm || ', ''],
    /refused s\d a pre-vote/,
    /votedFor/,
  ],
  [
    'a newcomer that ignores a snapshot without its name',
    'E2.4',
    [
      'installation.ts',
      'followLeader(step, from);',
      '$& if (!request.members?.includes(state.id)) return;',
    ],
    /commits nothing until n1 acknowledges it\. n1 got a snapshot \(#\d+\), and has never replied/,
    /^A newcomer installs a snapshot/,
  ],
  [
    'a leader that sends a newcomer no snapshot',
    'E2.4',
    [
      'compaction.ts',
      'const { currentTerm: term, log, snapshot } = step.state;',
      "$& if (follower === 'n1') return;",
    ],
    /commits nothing until n1 acknowledges it/,
    /snapshot/,
  ],
  [
    'a follower that answers take-snapshot with not-leader',
    'D2',
    [
      'server.ts',
      "case 'take-snapshot':",
      "$& if (state.role.kind !== 'leader') return asLeader(step, asker, () => {});",
    ],
    /answered take-snapshot with .*not-leader/,
    /a follower too/,
  ],
  [
    'a snapshot for a follower that lacks none of its entries',
    'D2',
    [
      'replication.ts',
      'progress.nextIndex <= log.snapshotIndex',
      'log.snapshotIndex > 0 && $& + 1',
    ],
    /acknowledged the snapshot up to index \d+ .* more snapshots since/,
    /only if nextIndex is snapshotIndex or lower/,
  ],
  [
    'a snapshot with one new entry that is taken for old news',
    'D26',
    ['installation.ts', 'index > state.commitIndex', '$& + 1'],
    /has not said that it installed it/,
    /only one entry/,
  ],
  [
    'a pre-vote that a former candidate refuses',
    'E1.18',
    [
      'election.ts',
      '// 1. "Reply false',
      'if (request.preVote && state.votedFor !== null) return false;\n$&',
    ],
    /refused a pre-vote to s\d/,
    /whatever votedFor is/,
  ],
  [
    'a follower that ignores the snapshot of a leader outside its configuration',
    'E2.9',
    ['installation.ts', 'followLeader(step, from);', 'if (state.members.length < 3) return; $&'],
    /has replied to none/,
    /not in your configuration/,
  ],
  [
    'a change that is refused while a command waits',
    'E2.10',
    [
      'membership.ts',
      'state.membersIndex > state.commitIndex',
      'lastIndex(state.log) > state.commitIndex',
    ],
    /refused to remove itself while a command waited/,
    /not with the end of the log/,
  ],
  [
    'a leader that sends no heartbeats during a transfer',
    'E3.3',
    [
      'transfer.ts',
      'delayMs: ELECTION_TIMEOUT_MIN_MS }',
      "delayMs: 300 }, { kind: 'cancel', name: 'heartbeat' }",
    ],
    /after the transfer was given up/,
    /heartbeats to all followers/,
  ],
  [
    'a lease that counts from a round without replies',
    'F2.5',
    ['reads.ts', 'get(confirmedRound(state, leader))', 'get(confirmedRound(state, leader) + 1)'],
    /No order of the commands/,
    /latest round that a majority has answered/,
  ],
  [
    'a record that counts its index from the end of the snapshot',
    'D7',
    [
      'records.ts',
      'of records) applyRecord(state, record)',
      'of records) applyRecord(state, { ...record, after: record.after - state.log.snapshotIndex })',
    ],
    /the entries after that snapshot have not come back at their indices/,
    /not log\.entries\.length/,
  ],
  [
    'entries that only the next snapshot syncs',
    'D7',
    ['server.ts', 'step.records.length > 0', "step.records.some(({ kind }) => kind === 'term')"],
    /had not synced its write of #\d+ when it began the snapshot/,
    /^Sync an entry before you count/,
  ],
  [
    'a leader that answers refusals with no snapshot',
    'D32',
    [
      'replication.ts',
      'return sendSnapshot(step, follower, progress);',
      'return void sendSnapshot;',
    ],
    /lacks index \d+, and has said so in \d+ refusals.* It has sent no snapshot/,
    /paused for ever/,
  ],
  [
    'a follower that gets no heartbeat while its next entry is discarded',
    'D32',
    [
      'replication.ts',
      '// A heartbeat asks',
      'if (progress.matchIndex < step.state.log.snapshotIndex) continue;\n$&',
    ],
    /heartbeats only to the others/,
    /that reply may never come/,
  ],
  [
    'a late copy that is not the last command of its client',
    'F.4',
    ['machine.ts', 'served.sequence >= sequence', 'served.sequence === sequence'],
    /applied index \d+, a copy of index \d+: both entries are of client/,
    /not above the last one/,
  ],
])('the report on %s names the cause', async (_mistake, id, edit, cause, advice) => {
  const found = await findingWith('raft', [edit], id);
  expect(found.sentence).toMatch(cause);
  expect(found.advice).toMatch(advice);
});

test('D8 names the end of the snapshot when prevLogTerm is undefined', async () => {
  const edits = [
    ['replication.ts', 'nextIndex <= log.snapshotIndex', 'nextIndex < log.snapshotIndex'],
    ['replication.ts', 'Math.max(nextIndex - 1, log.snapshotIndex)', 'nextIndex - 1'],
    ['replication.ts', 'termAt(log, prevLogIndex) ?? 0', 'termAt(log, prevLogIndex)'],
  ] as const;
  expect((await findingWith('raft', edits, 'D8')).advice).toContain('also if the two are equal');
});
