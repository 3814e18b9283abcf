// Reports of raft for mistakes at a start, an election or a step down.

import { expect, test } from 'vitest';
import { type Edit, failuresWith, findingWith } from './edited-reference.ts';

const NO_PRE_VOTE: Edit = [
  'election.ts',
  "state.times.asksFirst ? 'pre-vote' : 'election'",
  "'election'",
];

const NO_PATIENCE: Edit = ['election.ts', 'if (transfer) return false;', 'return false;'];

const NO_NO_OP: Edit = [
  'leader.ts',
  "appendEntry(step, state.role, { kind: 'no-op', term: state.currentTerm });",
  '',
];

const KEEPS_ITS_VOTE: Edit = ['terms.ts', 'votedFor: null', 'votedFor: step.state.votedFor'];

const STOPS_ITS_HEARTBEATS = "effects.push({ kind: 'cancel', name: 'heartbeat' });";

type Case = [mistake: string, id: string, edits: Edit[], cause: RegExp, advice: RegExp];

test.each<Case>([
  ...['A3', 'A6', 'B6', 'C1'].map((id): Case => [
    'a vote that a later term does not clear',
    id,
    [KEEPS_ITS_VOTE],
    /its pre-vote for term \d+ \(#\d+\), and then refused the vote\. Its last vote was in term/,
    /^Clear votedFor whenever you take a later term/,
  ]),
  [
    'a deposed leader with a short timeout',
    'A25',
    [
      NO_PRE_VOTE,
      NO_PATIENCE,
      NO_NO_OP,
      [
        'terms.ts',
        STOPS_ITS_HEARTBEATS,
        "$& effects.push({ kind: 'timer', name: 'election', delayMs: 50 });",
      ],
    ],
    /stands for election only 50 ms later/,
    /^A leader that steps down sets its election timer/,
  ],
  [
    'a second term as leader without a heartbeat timer',
    'A14',
    [
      NO_PRE_VOTE,
      NO_NO_OP,
      ['terms.ts', STOPS_ITS_HEARTBEATS, '$& state.hasLed = true;'],
      [
        'leader.ts',
        "effects.push({ kind: 'election timer' });",
        "effects.push({ kind: 'cancel', name: 'election' });",
      ],
      ['replication.ts', "step.effects.push({ kind: 'timer'", 'if (!step.state.hasLed) $&'],
    ],
    /was elected in term \d+ \(#\d+\), and has no timer/,
    /^Set the heartbeat timer after every election/,
  ],
  [
    'a new leader that deletes its uncommitted entries',
    'B9',
    [
      NO_NO_OP,
      [
        'leader.ts',
        'const next = lastIndex(state.log) + 1;',
        "remember(step, { kind: 'append', after: state.commitIndex, entries: [] }); $&",
      ],
    ],
    /was elected with a log that ends at index \d+/,
    /^A new leader keeps its whole log/,
  ],
  [
    'a new leader that puts its no-op in the place of an uncommitted entry',
    'B9',
    [
      [
        'leader.ts',
        'const next = lastIndex(state.log) + 1;',
        "remember(step, { kind: 'append', after: state.commitIndex, entries: [] }); $&",
      ],
    ],
    /was elected with a log that ends at index \d+/,
    /^A new leader keeps its whole log/,
  ],
  [
    'a candidate that ignores a command',
    'B32',
    [
      [
        'server.ts',
        'const { role, transfer } = step.state;',
        "$& if (role.kind === 'candidate') return;",
      ],
    ],
    /Then it was asked for a command, and has not answered/,
    /^Every server that does not lead answers/,
  ],
  [
    'a follower that gets no heartbeats until it stands for election',
    'B36',
    [
      NO_PRE_VOTE,
      NO_PATIENCE,
      [
        'leader.ts',
        'if (!progress.isProbing) sendEntries',
        'if (progress.matchIndex === after) sendEntries',
      ],
      [
        'leader.ts',
        '// A cluster of one has its majority already.',
        "step.effects.push({ kind: 'timer', name: 'heartbeat', delayMs: 50 });",
      ],
    ],
    /and has sent none to s\d for \d+ ms/,
    /AppendEntries every HEARTBEAT_MS/,
  ],
  [
    'a restarted server that stands at once',
    'C1',
    [
      NO_PRE_VOTE,
      NO_PATIENCE,
      [
        'server.ts',
        "this.step((step) => step.effects.push({ kind: 'election timer' }));",
        '$& if (end > 0) this.step(onElectionTimeout);',
      ],
    ],
    /stood for election 0 ms after its start/,
    /^A server starts as a follower/,
  ],
])('the report on %s (%s) names the cause', async (_mistake, id, edits, cause, advice) => {
  const found = await findingWith('raft', edits, id);
  expect(found.sentence).toMatch(cause);
  expect(found.advice).toMatch(advice);
});

test('A4 accepts a deposed leader whose election timer fires soon after it steps down', async () => {
  const soon: Edit = [
    'terms.ts',
    STOPS_ITS_HEARTBEATS,
    "$& effects.push({ kind: 'timer', name: 'election', delayMs: 50 });",
  ];
  expect(await failuresWith('raft', [NO_PRE_VOTE, NO_PATIENCE, NO_NO_OP, soon], 'A4')).toEqual([]);
});
