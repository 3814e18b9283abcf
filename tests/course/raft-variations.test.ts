import { runTests } from '@netsplit/harness';
import { describe, expect, test } from 'vitest';
import { type Edit, editedReference, failuresWith, testsOf } from './edited-reference.ts';

// Each case edits the reference a little, and runs only the tests that look at the edited behaviour.

const tests = await testsOf('raft');
const SEEDS = [1, 2, 3, 4, 5];

/** For each seed, the sentence with which the edited reference fails a test, or `passed`. */
async function verdictsWith(edits: readonly Edit[], id: string, seeds = SEEDS): Promise<string[]> {
  const subject = await editedReference('raft', edits, 'replaceAll');
  const chosen = tests.filter((one) => one.id === id);
  const verdicts = [];
  for (const seed of seeds) {
    const [result] = await runTests({ tests: chosen, subject, seed, twice: false });
    verdicts.push(result?.failure?.violation.sentence ?? String(result?.status));
  }
  return verdicts;
}

const PASSED = SEEDS.map(() => 'passed');
const failedWith = (sentence: RegExp): unknown[] =>
  SEEDS.map(() => expect.stringMatching(sentence));

const ENTRIES_WITH_HEARTBEATS: readonly Edit[] = [
  ['leader.ts', 'sendEntries(step, leader, follower, progress);', 'void [follower, sendEntries];'],
  ['leader.ts', 'sendEntries(step, leader, from, progress);', 'void from;'],
  [
    'replication.ts',
    'sendAppendEntries(step, leader, follower, progress.nextIndex, []);',
    'sendEntries(step, leader, follower, progress);',
  ],
];

test('null counts as an absent field, as programs in other languages write it', async () => {
  const noIndex: Edit = ['follower.ts', 'conflictIndex: lastIndex(log) + 1', 'conflictIndex: null'];
  expect(await verdictsWith([noIndex], 'B21', [1])).toEqual(['passed']);
  const noRound: Edit = ['follower.ts', 'request, term), round', 'request, term), round: null'];
  expect(await verdictsWith([noRound], 'F2.17', [1])).toEqual([
    expect.stringContaining('without a round'),
  ]);
});

const NO_PIPELINE: Edit = [
  'replication.ts',
  'if (!progress.isProbing) progress.nextIndex += entries.length;',
  '',
];

const ONE_ENTRY_A_MESSAGE: Edit = ['replication.ts', 'progress.isProbing ? 1 : Infinity', '1'];

const SNAPSHOT_OVERRIDES_MEMBERS: Edit = [
  'installation.ts',
  'restore(state.machine, machine);',
  'state.members = members; state.membersIndex = index; restore(state.machine, machine);',
];

describe.each([
  ['only with heartbeats', ENTRIES_WITH_HEARTBEATS],
  ['with each heartbeat until they are acknowledged', [...ENTRIES_WITH_HEARTBEATS, NO_PIPELINE]],
  ['one with each heartbeat', [...ENTRIES_WITH_HEARTBEATS, ONE_ENTRY_A_MESSAGE]],
])('if the leader sends entries %s, E2.23', (_how, edits) => {
  test('accepts a right follower', async () => {
    expect(await verdictsWith(edits, 'E2.23')).toEqual(PASSED);
  });

  test('rejects a follower that takes the members of the snapshot', async () => {
    const verdicts = await verdictsWith([...edits, SNAPSHOT_OVERRIDES_MEMBERS], 'E2.23');
    expect(verdicts).toEqual(failedWith(/acknowledged the removal/));
  });
});

describe('B3', () => {
  test('lets a heartbeat repeat entries that are not acknowledged', async () => {
    const repeats: Edit = [
      'replication.ts',
      'follower, progress.nextIndex, []);',
      'follower, progress.matchIndex + 1, entriesFrom(step.state.log, progress.matchIndex + 1));',
    ];
    // So short that a heartbeat falls into each round trip.
    const often: Edit = ['replication.ts', 'step.state.times.heartbeatMs', '15'];
    expect(await verdictsWith([repeats, often], 'B3')).toEqual(PASSED);
  });

  test('rejects a leader whose nextIndex goes back with each reply', async () => {
    const edit: Edit = [
      'leader.ts',
      'Math.max(progress.nextIndex, progress.matchIndex + 1)',
      'matchIndex + 1',
    ];
    expect(await verdictsWith([edit], 'B3')).toEqual(failedWith(/allows 5 times/));
  });

  test('rejects heartbeats that carry the whole log', async () => {
    const edit: Edit = [
      'replication.ts',
      'progress.nextIndex, []);',
      '1, step.state.log.entries);',
    ];
    expect(await verdictsWith([edit], 'B3')).toEqual(failedWith(/had acknowledged it/));
  });
});

const READS_WAIT_FOR_THE_TIMER: readonly Edit[] = [
  ['reads.ts', 'else sendHeartbeats(step, leader);', 'else void sendHeartbeats;'],
  // A leader that is the only member gets no reply, so it confirms the round itself.
  [
    'replication.ts',
    'import { sendSnapshot }',
    "import { confirmedReads } from './reads.ts';\nimport { sendSnapshot }",
  ],
  [
    'replication.ts',
    'beginRound(step, leader);',
    'beginRound(step, leader); confirmedReads(step, leader);',
  ],
];

describe('if a read waits for the next regular heartbeat', () => {
  test.each(tests.filter(({ part, kind }) => part === 'F2' && kind === 'example'))(
    '$id passes',
    async ({ id }) => {
      expect(await verdictsWith(READS_WAIT_FOR_THE_TIMER, id)).toEqual(PASSED);
    },
  );

  test.each([
    [
      'counts an earlier round',
      'leader.round',
      /no majority had replied to it since that read arrived|before anybody could have told it/,
    ],
    ['lets several rounds pass', 'leader.round + 4', /took \d+ ms for a read/],
  ])('F2.1 rejects a leader that %s', async (_name, round, sentence) => {
    const edits: Edit[] = [...READS_WAIT_FOR_THE_TIMER, ['reads.ts', 'leader.round + 1', round]];
    expect(await verdictsWith(edits, 'F2.1')).toEqual(failedWith(sentence));
  });
});

const TRAILING_LOG = `
export function wholeLog({ log, snapshot: { trailing } }: State) {
  return trailing ? { ...trailing, entries: [...trailing.entries, ...log.entries] } : log;
}
function trailingLog(state: State, index: number, kept: number) {
  const log = wholeLog(state);
  const snapshotIndex = Math.max(log.snapshotIndex, index - kept);
  const entries = entriesFrom(log, snapshotIndex + 1, index - snapshotIndex);
  return { snapshotIndex, snapshotTerm: termAt(log, snapshotIndex) ?? 0, entries };
}
export function takeSnapshot(step: Step, kept = 0)`;

/** A server that takes a snapshot by itself keeps so many of the covered entries, and sends them to followers. */
const keepsEntries = (count: number): readonly Edit[] => [
  ['compaction.ts', 'export function takeSnapshot(step: Step)', TRAILING_LOG],
  ['compaction.ts', 'snapshot = {', 'snapshot = { trailing: trailingLog(state, index, kept),'],
  ['commit.ts', 'takeSnapshot(step)', `takeSnapshot(step, ${count})`],
  ['replication.ts', 'import { sendSnapshot }', 'import { sendSnapshot, wholeLog }'],
  ['replication.ts', 'const { log } = step.state;', 'const log = wholeLog(step.state);'],
  ['replication.ts', 'term, log, commitIndex', 'term, commitIndex'],
  ['replication.ts', 'const prevLogIndex', 'const log = wholeLog(step.state); const prevLogIndex'],
];

describe('if a log keeps entries that its snapshot covers', () => {
  // In these tests, servers take snapshots by themselves.
  test.each(['D1', 'D17', 'D28', 'D31', 'F.14'])('%s accepts a hundred of them', async (id) => {
    expect(await verdictsWith(keepsEntries(100), id)).toEqual(PASSED);
  });

  test('D28 rejects a log that keeps all', async () => {
    const verdicts = await verdictsWith(keepsEntries(Infinity), 'D28');
    expect(verdicts).toEqual(failedWith(/caught up without output/));
  });

  test('D31 rejects a snapshot that has the term of the start of the log', async () => {
    const term: Edit = [
      'compaction.ts',
      'lastIncludedTerm: log.snapshotTerm',
      'lastIncludedTerm: wholeLog(step.state).snapshotTerm',
    ];
    const verdicts = await verdictsWith([...keepsEntries(100), term], 'D31');
    expect(verdicts).toEqual(failedWith(/with lastIncludedTerm/));
  });

  test('D38 rejects covered entries that a restart puts after the snapshot', async () => {
    const shifted: Edit = [
      'server.ts',
      'restartJournal(disk, journalEnd, record)',
      'restartJournal(disk, journalEnd, { ...record, entries: [...(record.snapshot.trailing?.entries ?? []), ...record.entries] })',
    ];
    expect(await verdictsWith([...keepsEntries(10), shifted], 'D38', [1])).toEqual([
      expect.stringMatching(/applied at index/),
    ]);
  });

  test('D40 names a snapshot that has the term of the start of the log', async () => {
    const term: Edit = [
      'compaction.ts',
      'lastIncludedTerm: log.snapshotTerm',
      'lastIncludedTerm: wholeLog(step.state).snapshotTerm',
    ];
    expect(await verdictsWith([...keepsEntries(10), term], 'D40', [1])).toEqual([
      expect.stringMatching(/with lastIncludedTerm/),
    ]);
  });

  test.each([1, 100])('D40 accepts %i of them', async (count) => {
    expect(await verdictsWith(keepsEntries(count), 'D40', [1])).toEqual(['passed']);
  });

  test.each([1, 100])('D40 rejects %i of them after a wrong term on the disk', async (count) => {
    const term: Edit = [
      'records.ts',
      'restore(state.machine,',
      'if (state.snapshot.trailing) state.snapshot = { ...state.snapshot, trailing: { ...state.snapshot.trailing, snapshotTerm: state.log.snapshotTerm } }; $&',
    ];
    expect(await verdictsWith([...keepsEntries(count), term], 'D40', [1])).toEqual([
      expect.stringMatching(/and crashed .* the entry at that index has term/),
    ]);
  });
});

/** After a write, all that leaves the server waits for a timer of 2 ms, which syncs. */
const SYNC_ON_A_TIMER: readonly Edit[] = [
  ['server.ts', '  private write(', '  held: Effect[] | null = null;\n  private write('],
  [
    'server.ts',
    'if (step.records.length > 0) this.disk.sync();',
    `if (step.records.length > 0 && this.held === null) { this.held = []; this.setTimer('sync', 2); }`,
  ],
  [
    'server.ts',
    'of step.effects) this.perform(effect);',
    `of step.effects) {
       if (this.held === null || !/send|respond|output/.test(effect.kind)) this.perform(effect);
       else this.held.push(JSON.parse(JSON.stringify(effect)));
     }`,
  ],
  [
    'server.ts',
    'override onTimer(timer: TimerName): void {',
    `override onTimer(timer: TimerName): void {
       if (timer === 'sync') {
         this.disk.sync();
         for (const effect of this.held ?? []) this.perform(effect);
         return void (this.held = null);
       }`,
  ],
];

test.each([
  'A29',
  'D45',
  'D46',
  'D52',
  'D54',
  'D55',
  'E1.11',
  'E1.12',
  'E1.15',
  'E1.23',
  'E1.24',
  'E2.15',
  'E2.18',
  'E2.29',
  'E2.30',
  'E3.6',
  'E3.21',
  'F2.19',
])('%s accepts late syncs, and entries that wait for a heartbeat', async (id) => {
  for (const edits of [SYNC_ON_A_TIMER, ENTRIES_WITH_HEARTBEATS])
    expect(await verdictsWith(edits, id)).toEqual(PASSED);
});

const SNAPSHOT_AT_ONCE: Edit = [
  'compaction.ts',
  'entriesFrom(state.log, index + 1));',
  `entriesFrom(state.log, index + 1));
   for (const [follower, progress] of state.role.kind === 'leader' ? state.role.followers : [])
     if (progress.isProbing && progress.nextIndex <= index) sendSnapshot(step, follower, progress);`,
];

test.each(['D54', 'E2.18', 'F2.23'])(
  '%s accepts a leader that sends a new snapshot at once',
  async (id) => {
    expect(await verdictsWith([SNAPSHOT_AT_ONCE], id)).toEqual(PASSED);
  },
);

test('A8 accepts a server whose messages of an old term wait for a sync', async () => {
  expect(await verdictsWith(SYNC_ON_A_TIMER, 'A8', [3])).toEqual(['passed']);
});

// These tests stop the clock of a server, and then wait for its answer.
test.each('A10 A15 A22 A23 A25 B26 B28 C3 C16 C17 C18 C19 D11 D12 D22 D35 D41 E2.9'.split(' '))(
  '%s accepts a server that syncs on a timer',
  async (id) => {
    expect(await verdictsWith(SYNC_ON_A_TIMER, id)).toEqual(PASSED);
  },
);

/** As a student has it before part E1: a timeout begins an election, and nobody ignores a RequestVote. */
const NO_PRE_VOTE: readonly Edit[] = [
  ['election.ts', "state.times.asksFirst ? 'pre-vote' : 'election'", "'election'"],
  ['election.ts', 'if (transfer) return false;', 'if (transfer !== null) return false;'],
];

test('B28 accepts a leader that sends one entry with each heartbeat', async () => {
  expect(await verdictsWith([...ENTRIES_WITH_HEARTBEATS, ONE_ENTRY_A_MESSAGE], 'B28')).toEqual(
    PASSED,
  );
});

test('C16 rejects a server that does not sync what it finds after a restart', async () => {
  const noSync: Edit = [
    'server.ts',
    'readJournal(this.disk)',
    'readJournal({ keys: () => this.disk.keys(), read: (key) => this.disk.read(key), delete: (key) => this.disk.delete(key), sync() {} })',
  ];
  expect(await verdictsWith([noSync], 'C16')).toEqual(failedWith(/index/));
});

describe('without PreVote', () => {
  test.each(['A22', 'A23', 'C18', 'D35'])('%s accepts the reference', async (id) => {
    expect(await verdictsWith(NO_PRE_VOTE, id)).toEqual(PASSED);
  });

  test('D12 accepts a voter that asks for votes just before the network heals', async () => {
    expect(await verdictsWith(NO_PRE_VOTE, 'D12', [231])).toEqual(['passed']);
  });

  // With this seed, the chosen server needs longer than the time limit of an ordinary election.
  test('B27 waits for a server whose voters keep standing for election', async () => {
    const later: Edit = ['server.ts', "setTimer('sync', 2)", "setTimer('sync', 9)"];
    expect(await verdictsWith([...NO_PRE_VOTE, ...SYNC_ON_A_TIMER, later], 'B27', [228])).toEqual([
      'passed',
    ]);
  });

  test('A9 accepts a candidate that hears a leader while its request waits for a sync', async () => {
    const later: Edit = ['server.ts', "setTimer('sync', 2)", "setTimer('sync', 9)"];
    expect(await verdictsWith([...NO_PRE_VOTE, ...SYNC_ON_A_TIMER, later], 'A9', [1])).toEqual([
      'passed',
    ]);
  });
});

/** One of these heartbeats is under way when a scene restarts the follower that needs the snapshot. */
const FAST_HEARTBEATS: Edit = ['replication.ts', 'step.state.times.heartbeatMs', '13'];

test.each(['D14', 'D15', 'D16', 'D20', 'D34'])(
  '%s accepts a leader that sends its snapshot without waiting for a refusal',
  async (id) => {
    const edits = [...ENTRIES_WITH_HEARTBEATS, NO_PIPELINE, FAST_HEARTBEATS];
    expect(await verdictsWith(edits, id)).toEqual(PASSED);
  },
);

const MISTAKES: readonly [mistake: string, id: string, edits: readonly Edit[], cause: RegExp][] = [
  [
    'a leader that checks the term of its first uncommitted entry',
    'B22',
    [['commit.ts', 'termAt(state.log, index)', 'termAt(state.log, state.commitIndex + 1)']],
    /Nor has it applied index \d+, the last entry that it had when it was elected/,
  ],
  [
    'a leader that sorts indexes as text',
    'B7',
    [['commit.ts', 'sort((one, other) => other - one)', 'sort().reverse()']],
    /no follower had acknowledged that index/,
  ],
  [
    'a voter that wants a log at least as long, whatever its term',
    'B7',
    [
      ...NO_PRE_VOTE,
      [
        'election.ts',
        'return lastLogTerm > lastTerm(log);',
        'if (lastLogTerm < lastTerm(log)) return false;',
      ],
    ],
    /refused s\d in term \d+, in which it had not voted/,
  ],
  [
    'a candidate that names the length of its log',
    'D29',
    [['election.ts', 'lastLogIndex: lastIndex(log)', 'lastLogIndex: log.entries.length']],
    /asks for votes with lastLogIndex \d+, but it has applied index/,
  ],
  [
    'a follower that skips a message that begins in its snapshot',
    'D18',
    [
      [
        'follower.ts',
        '  appendNew(step, request);',
        '  if (request.prevLogIndex >= state.log.snapshotIndex) appendNew(step, request);',
      ],
    ],
    /That AppendEntries had prevLogIndex \d+, and the snapshot of s\d ended/,
  ],
  [
    'a follower that keeps its store when it installs a snapshot',
    'D26',
    [['installation.ts', 'restore(state.machine, machine);', 'void restore;']],
    /installed a snapshot up to index/,
  ],
  [
    'a follower that keeps its store if its log has the end of the snapshot',
    'D8',
    [['installation.ts', 'restore(state.machine,', 'if (!isKnown) restore(state.machine,']],
    /installed a snapshot up to index/,
  ],
  [
    'a follower that compares a snapshot only with its own snapshot',
    'D8',
    [['installation.ts', 'index > state.commitIndex', 'index > state.log.snapshotIndex']],
    /went over to a snapshot that ends at index \d+ after index/,
  ],
  [
    'a follower that writes a late message as the end of its log',
    'C14',
    [
      [
        'follower.ts',
        'if (firstNew === -1) return;',
        `if (entries.length === 0) return;
         if (firstNew === -1) return void step.records.push({ kind: 'append', after: prevLogIndex, entries });`,
      ],
    ],
    /restarted, and now says that its log ends/,
  ],
  [
    'a follower that names the sender of any AppendEntries as its leader',
    'B26',
    [
      [
        'follower.ts',
        'const { round } = request;',
        "const { round } = request; if (state.role.kind === 'follower') state.role = { kind: 'follower', leader: from };",
      ],
    ],
    /an AppendEntries of an earlier term/,
  ],
  [
    'a leader of four that sorts indexes as text',
    'B24',
    [['commit.ts', 'sort((one, other) => other - one)', 'sort().reverse()']],
    /two of four servers/,
  ],
  [
    'a start that rewrites the journal without the vote',
    'C17',
    [
      [
        'server.ts',
        'as JournalRecord[]);',
        "as JournalRecord[]); if (end > 0) this.write({ kind: 'term', term: this.state.currentTerm, votedFor: null }); this.disk.sync();",
      ],
    ],
    /and now votes for/,
  ],
  [
    'a leader without CheckQuorum that refuses a command after a long wait',
    'B22',
    [
      [
        'leader.ts',
        'return becomeFollower(step, null);',
        "if (step.nowMs > 3000) for (const [index, { id }] of leader.proposals) { leader.proposals.delete(index); step.effects.push({ kind: 'respond', id, response: { kind: 'refused', why: 'timeout' } }); }",
      ],
    ],
    /with 'refused', which promises/,
  ],
  [
    'an answer to take-snapshot with the end of the log',
    'D17',
    [['server.ts', 'index: state.log.snapshotIndex', 'index: lastIndex(state.log)']],
    /answered take-snapshot with index/,
  ],
  [
    'a leader without a timer after the reply to its snapshot',
    'D32',
    [
      [
        'server.ts',
        'return onInstallSnapshotReply(',
        "if (step.state.role.kind === 'follower') step.effects.push({ kind: 'cancel', name: 'election' }); return onInstallSnapshotReply(",
      ],
    ],
    /got a reply of a later term/,
  ],
  [
    'a follower that compares commands, under leaders without a no-op',
    'B33',
    [
      [
        'leader.ts',
        "appendEntry(step, state.role, { kind: 'no-op', term: state.currentTerm });",
        '',
      ],
      [
        'follower.ts',
        'termAt(log, index) !== entry.term',
        'log.entries[index - 1]?.command.value !== entry.command.value',
      ],
    ],
    /applied index 2 with term/,
  ],
];

test.each(MISTAKES)('the report on %s names the cause', async (_mistake, id, edits, cause) => {
  expect(await verdictsWith(edits, id, [1])).toEqual([expect.stringMatching(cause)]);
});

test.each(['D5', 'D21'])(
  '%s lets a follower install a snapshot at its commit index',
  async (id) => {
    const edit: Edit = [
      'installation.ts',
      'index > state.commitIndex',
      'index >= state.commitIndex',
    ];
    expect(await verdictsWith([edit], id)).toEqual(PASSED);
  },
);

test('C6 passes a server that makes a note after each message', { timeout: 120_000 }, async () => {
  const send = 'this.send(effect.to, effect.message);';
  const edit: Edit = ['server.ts', `return ${send}`, `${send} return this.note('sent');`];
  expect(await verdictsWith([edit], 'C6', [1])).toEqual(PASSED.slice(0, 1));
});

test('D45 passes a leader that repeats its snapshot in place of heartbeats', async () => {
  const edits: Edit[] = [
    [
      'replication.ts',
      'if (progress.nextIndex <= log.snapshotIndex)',
      'if (progress.installs) return; progress.installs = progress.nextIndex <= log.snapshotIndex; $&',
    ],
    [
      'replication.ts',
      '    sendAppendEntries(step, leader, follower, progress.nextIndex, []);',
      'if (progress.installs) sendSnapshot(step, follower, progress); else $&',
    ],
    ['leader.ts', 'progress.isActive = true;\n  acknowledge(', 'progress.installs = false; $&'],
  ];
  expect(await verdictsWith(edits, 'D45')).toEqual(PASSED);
});

test('F.6 accepts a leader whose entries are under way when it takes its snapshot', async () => {
  const edits = [...ENTRIES_WITH_HEARTBEATS, NO_PIPELINE];
  const sooner: Edit = ['replication.ts', 'step.state.times.heartbeatMs', '36'];
  const allEntries: Edit = ['replication.ts', 'progress.isProbing ? 1 : Infinity', 'Infinity'];
  expect(await verdictsWith([...edits, sooner, allEntries], 'F.6')).toEqual(PASSED);
});

test.each(['E2.31', 'E3.13', 'E3.14', 'F.18', 'F.19', 'F2.29', 'F2.30'])(
  '%s accepts other timings of syncs, entries and elections',
  async (id) => {
    for (const edits of [SYNC_ON_A_TIMER, ENTRIES_WITH_HEARTBEATS])
      expect(await verdictsWith(edits, id)).toEqual(PASSED);
    // Part F does not need part E1.
    const elections = id.startsWith('F.') ? NO_PRE_VOTE : [FAST_HEARTBEATS];
    expect(await verdictsWith(elections, id)).toEqual(PASSED);
  },
);

test('a timeout of exactly ELECTION_TIMEOUT_MIN_MS passes A9', async () => {
  const oftenTheLeast: Edit = [
    'server.ts',
    'this.random.float() * (most - least)',
    'Math.max(0, this.random.integer(-30, most - least))',
  ];
  expect(await verdictsWith([oftenTheLeast], 'A9', [1])).toEqual(['passed']);
});

test('D1 accepts a server that applies its entries in batches, on a timer', async () => {
  const edits: Edit[] = [
    [
      'commit.ts',
      'export function applyCommitted(step: Step): void {',
      `$&
         if (!step.state.isDue) step.effects.push({ kind: 'timer', name: 'apply', delayMs: 50 });
         step.state.isDue = true;
       }
       export function applyBatch(step: Step): void {
         step.state.isDue = false;`,
    ],
    ['server.ts', 'import { takeSnapshot }', "import { applyBatch } from './commit.ts';\n$&"],
    ['server.ts', 'else onTransferTimer', "else if (timer === 'apply') applyBatch(step); $&"],
  ];
  expect(await verdictsWith(edits, 'D1', [1])).toEqual(['passed']);
});

test('D1 accepts a leader with one small message under way to each follower', async () => {
  const edits: Edit[] = [
    ['replication.ts', 'progress.isProbing ? 1 : Infinity', '6'],
    [
      'replication.ts',
      'if (progress.nextIndex <= log.snapshotIndex)',
      'if (progress.matchIndex > 0 && progress.nextIndex > progress.matchIndex + 1) return; $&',
    ],
  ];
  expect(await verdictsWith(edits, 'D1', [1])).toEqual(['passed']);
});

test.each(['C14', 'C25', 'C26', 'D7', 'D23'])(
  '%s accepts other timings of syncs, entries and elections',
  async (id) => {
    for (const edits of [SYNC_ON_A_TIMER, ENTRIES_WITH_HEARTBEATS, NO_PRE_VOTE])
      expect(await verdictsWith(edits, id)).toEqual(PASSED);
  },
);

const withoutWaiting = (condition: string): Edit => [
  'server.ts',
  'if (this.held === null ||',
  `$& ${condition} ||`,
];

test.each<[mistake: string, id: string, edit: Edit, said: RegExp]>([
  [
    'replies at once if it writes nothing',
    'C14',
    withoutWaiting('step.records.length === 0'),
    /did not sync/,
  ],
  [
    'counts its own unsynced copy',
    'C25',
    withoutWaiting("this.state.role.kind === 'leader'"),
    /needs a synced copy on both servers/,
  ],
  [
    'cancels that timer with its heartbeats',
    'C25',
    ['server.ts', 'return this.cancelTimer(effect.name);', "this.cancelTimer('sync'); $&"],
    /neither synced nor replied/,
  ],
  [
    'keeps the records after a gap',
    'C26',
    [
      'server.ts',
      'readJournal(this.disk)',
      'readJournal({ keys: () => this.disk.keys(), read: (key) => this.disk.read(key), sync: () => this.disk.sync(), delete() {} })',
    ],
    /restarted, and now says that its log ends/,
  ],
])('a server that syncs on a timer and %s fails %s', async (_mistake, id, edit, said) => {
  expect(await verdictsWith([...SYNC_ON_A_TIMER, edit], id)).toEqual(failedWith(said));
});

test('D7 fails a server that syncs a snapshot and its deletions together', async () => {
  const edit: Edit = [
    'server.ts',
    'restartJournal(disk,',
    'restartJournal({ keys: () => disk.keys(), write: (key, value) => disk.write(key, value), delete: (key) => disk.delete(key), sync() {} },',
  ];
  expect(await verdictsWith([edit], 'D7')).toEqual(failedWith(/only some of the unsynced/));
});

describe('if a leader appends no no-op', () => {
  const noNoOp: Edit = [
    'leader.ts',
    "appendEntry(step, state.role, { kind: 'no-op', term: state.currentTerm });",
    '',
  ];
  const countsLate: readonly Edit[] = [
    noNoOp,
    ['leader.ts', 'advanceCommitIndex(step, leader);', ''],
    [
      'replication.ts',
      'import { sendSnapshot }',
      "import { advanceCommitIndex } from './commit.ts'; $&",
    ],
    ['replication.ts', 'beginRound(step, leader);', '$& advanceCommitIndex(step, leader);'],
  ];

  test.each(['B29', 'B39'])('%s accepts one that counts copies at each heartbeat', async (id) => {
    expect(await verdictsWith(countsLate, id)).toEqual(PASSED);
  });

  test('F.15 accepts it', async () => {
    expect(await verdictsWith([noNoOp], 'F.15')).toEqual(PASSED);
  });

  test('B29 rejects one that then commits an entry of an earlier term', async () => {
    const anyTerm: Edit = ['commit.ts', ' || termAt(state.log, index) !== state.currentTerm', ''];
    expect(await verdictsWith([...countsLate, anyTerm], 'B29')).toEqual(
      failedWith(/an earlier term/),
    );
  });

  test('B39 rejects a follower that replies with its last index', async () => {
    const last: Edit = [
      'follower.ts',
      'matchIndex, round',
      'matchIndex: lastIndex(state.log), round',
    ];
    expect(await verdictsWith([noNoOp, last], 'B39')).toEqual(failedWith(/replied matchIndex 6/));
  });
});

test('B20 rejects a follower that stores a known entry of the present term anew', async () => {
  const anew: Edit = [
    'follower.ts',
    'termAt(log, index) !== entry.term',
    "($& || (entry.kind === 'command' && entry.term === step.state.currentTerm))",
  ];
  expect(await verdictsWith([anew], 'B20')).toEqual(failedWith(/late AppendEntries/));
});

test.each<[name: string, id: string, Edit, said: RegExp]>([
  [
    'a server that is no member votes for any log',
    'E2.33',
    ['election.ts', 'isUpToDate(state, request)', '(!isMember(state) || $&)'],
    /whose log lacks that command/,
  ],
  [
    'a newcomer does not save its vote',
    'E2.34',
    [
      'election.ts',
      'if (state.votedFor === null) {',
      'if (!isMember(state)) state.votedFor = from; $&',
    ],
    /n1 voted for s1.*now votes for s2/,
  ],
  [
    'a snapshot drops the vote for a candidate that is no member',
    'E2.34',
    [
      'compaction.ts',
      'term, votedFor, snapshot,',
      'term, votedFor: step.state.members.includes(votedFor) ? votedFor : null, snapshot,',
    ],
    /took a snapshot .* n1 is not in its configuration/,
  ],
  [
    'reads keep the majority of the first configuration',
    'F2.32',
    ['reads.ts', 'majority(members.length)', '2'],
    /by index.*members are s1, s2, s3, n1, n2/,
  ],
  [
    'a leader that is removing itself counts for its lease',
    'F2.32',
    [
      'reads.ts',
      'get(confirmedRound(state, leader))',
      'get([leader.round, ...[...leader.followers.values()].map((one) => one.round)].sort((a, b) => b - a)[majority(state.members.length) - 1])',
    ],
    /by lease.*removing itself/,
  ],
  [
    'a server that began alone needs no votes',
    'E2.35',
    ['election.ts', 'votes < majority', 'step.state.snapshot.members.length > 1 && $&'],
    /s1 was elected/,
  ],
  [
    'a refusal confirms the latest round',
    'F2.31',
    ['leader.ts', 'reply.round ?? 0', 'reply.success ? ($&) : leader.round'],
    /AppendEntriesReply of s5 .* is older than the read/,
  ],
  [
    'the reply to a snapshot raises the round of its follower',
    'F2.31',
    ['leader.ts', 'true;\n  acknowledge', 'true; progress.round = leader.round; acknowledge'],
    /InstallSnapshotReply of s5 .* is older than the read/,
  ],
])('%s, and fails %s', async (_name, id, edit, said) => {
  const [failure] = await failuresWith('raft', [edit], id);
  expect(failure?.violation.sentence).toMatch(said);
});

test.each(['E2.33', 'E2.34', 'E2.35', 'F2.31', 'F2.32'])(
  '%s accepts a leader that sends one entry with each heartbeat',
  async (id) => {
    const edits = [...ENTRIES_WITH_HEARTBEATS, ONE_ENTRY_A_MESSAGE];
    expect(await verdictsWith(edits, id)).toEqual(PASSED);
  },
);

test.each(['D40', 'E2.34', 'E2.36', 'E3.9', 'E3.12', 'F.15', 'F2.24'])(
  '%s accepts late syncs, slow entries and elections without a pre-vote',
  async (id) => {
    for (const edits of [SYNC_ON_A_TIMER, ENTRIES_WITH_HEARTBEATS, NO_PRE_VOTE])
      expect(await verdictsWith(edits, id)).toEqual(PASSED);
  },
);

test.each(['D10', 'D12', 'E2.5', 'E2.11', 'E2.17', 'F2.20', 'F2.25', 'F2.27'])(
  '%s accepts late syncs and slow entries, also after a snapshot and in a second term',
  async (id) => {
    for (const edits of [SYNC_ON_A_TIMER, ENTRIES_WITH_HEARTBEATS, NO_PRE_VOTE])
      expect(await verdictsWith(edits, id, [1, 2])).toEqual(['passed', 'passed']);
  },
);

describe.each([100, 256])('if a message has at most %i entries, B23', (most) => {
  const limit: Edit = ['replication.ts', 'progress.isProbing ? 1 : Infinity', String(most)];

  test('accepts a right leader', async () => {
    expect(await verdictsWith([limit], 'B23', [1, 2])).toEqual(['passed', 'passed']);
  });

  test('rejects a leader that checks the term of its last entry', async () => {
    const lastTerm: Edit = [
      'commit.ts',
      'termAt(state.log, index) !==',
      'termAt(state.log, lastIndex(state.log)) !==',
    ];
    const verdicts = await verdictsWith([limit, lastTerm], 'B23');
    expect(verdicts).toEqual(failedWith(/committed an entry of an earlier term/));
  });
});

test.each(['E2.1', 'E2.5', 'E2.7', 'F2.21'])(
  '%s accepts a leader whose first entry repeats the members',
  async (id) => {
    const edit: Edit = [
      'leader.ts',
      "{ kind: 'no-op',",
      "{ kind: 'members', members: state.members,",
    ];
    expect(await verdictsWith([edit], id, [1])).toEqual(['passed']);
  },
);

test('B24 accepts a leader that sends entries only when a follower replies', async () => {
  const edit: Edit = [
    'leader.ts',
    'sendEntries(step, leader, follower, progress);',
    'void follower;',
  ];
  expect(await verdictsWith([edit], 'B24')).toEqual(PASSED);
});
