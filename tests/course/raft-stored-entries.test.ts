// Reports of raft for a log that goes wrong in one event, and fails a test in a later one.

import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

const NO_NO_OP: Edit = [
  'leader.ts',
  "appendEntry(step, state.role, { kind: 'no-op', term: state.currentTerm });",
  '',
];

/** Each message has all entries that its receiver has not acknowledged. */
const REPEATS_ENTRIES: Edit[] = [
  ['replication.ts', 'if (!progress.isProbing) progress.nextIndex += entries.length;', ''],
  ['replication.ts', 'progress.isProbing ? 1 : Infinity', 'Infinity'],
  ['leader.ts', 'if (!progress.isProbing) sendEntries', 'sendEntries'],
];

const APPENDS_ALL: Edit = ['follower.ts', 'entries: entries.slice(firstNew)', 'entries'];

const RESTAMPS: Edit = [
  'follower.ts',
  'entries.slice(firstNew)',
  '$&.map((entry) => ({ ...entry, term: step.state.currentTerm }))',
];

test.each<[mistake: string, id: string, edits: Edit[], cause: RegExp, advice: RegExp]>([
  [
    'a follower that appends a command twice',
    'B5',
    [NO_NO_OP, ...REPEATS_ENTRIES, APPENDS_ALL],
    /Before that, s\d accepted x ← .* for index \d twice/,
    /^Look at the log of s\d in #\d+\. A message may bring entries that you have already/,
  ],
  [
    'a follower that appends a no-op twice',
    'B1',
    [...REPEATS_ENTRIES, APPENDS_ALL],
    /Before that, s\d accepted a no-op entry for index 1 twice/,
    /^Check whether the log of s\d has that entry twice/,
  ],
  [
    'a follower that gives old entries its own term',
    'B9',
    [RESTAMPS],
    /is the term of the AppendEntries that brought this entry/,
    /Store each entry as it is/,
  ],
  [
    'a voter that compares no logs until it has a commit',
    'B14',
    [
      [
        'election.ts',
        'isUpToDate(state, request);',
        '(state.commitIndex === 0 || isUpToDate(state, request));',
      ],
    ],
    /s\d voted for s\d, whose log ends at index \d with term \d, but its entry/,
    /^Before you grant a vote/,
  ],
])('the report on %s (%s) names the cause', async (_mistake, id, edits, cause, advice) => {
  const found = await findingWith('raft', edits, id);
  expect(found.sentence).toMatch(cause);
  expect(found.advice).toMatch(advice);
});

test('a follower that saves a repeated entry once and ignores leaderCommit is told of commitIndex', async () => {
  const ignores: Edit = ['follower.ts', 'commitIndex > state.commitIndex', 'commitIndex < 0'];
  const { advice } = await findingWith('raft', [...REPEATS_ENTRIES, ignores], 'B1');
  expect(advice).toMatch(/^A follower raises commitIndex/);
});

test('a candidate that names the term before its own is told of RequestVote', async () => {
  const wrongTerm: Edit = [
    'election.ts',
    'lastLogTerm: lastTerm(log),',
    'lastLogTerm: lastIndex(log) === 0 ? 0 : state.currentTerm - 1,',
  ];
  const noPreVote: Edit = [
    'election.ts',
    "state.times.asksFirst ? 'pre-vote' : 'election'",
    "'election'",
  ];
  const { advice } = await findingWith('raft', [noPreVote, wrongTerm], 'B9');
  expect(advice).toMatch(/^RequestVote names the last entry/);
});
