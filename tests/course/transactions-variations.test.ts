import { describe, expect, test } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';

/** Both coordinators wait this long after a try. `tries` counts the earlier tries of the same message. */
function retriesAfter(ms: string): Edit[] {
  return [
    [
      'two-phase.ts',
      'this.setTimer(transaction, RETRY_MS);',
      `const tries = voting.tries ?? 0; voting.tries = tries + 1;
       this.setTimer(transaction, Math.min(voting.deadlineMs - this.now(), ${ms}));`,
    ],
    ['saga.ts', '  running = ', '  tries = {}; running = '],
    [
      'saga.ts',
      'this.setTimer(`retry ${saga}`, RETRY_MS);',
      `const key = [saga, at, command].join(); const tries = this.tries[key] ?? 0; this.tries[key] = tries + 1;
       this.setTimer('retry ' + saga, ${ms});`,
    ],
  ];
}

const BACKOFF = retriesAfter('RETRY_MS * 2 ** tries');
const VOTES_ONCE: Edit = [
  'two-phase.ts',
  'private vote(transaction: string): void {',
  "private vote(transaction: string): void { if (this.stateOf(transaction) === 'prepared') return;",
];

describe('A3 and E1', { timeout: 120_000 }, () => {
  test('accept coordinators that double the time between their tries', async () => {
    expect(sentencesOf(await failuresWith('transactions', BACKOFF, 'A3 A19 E1'))).toEqual([]);
  });

  test('reject coordinators that try only four times', async () => {
    const edits = retriesAfter('tries < 3 ? RETRY_MS : 2 * PATIENCE_MS');
    expect(sentencesOf(await failuresWith('transactions', edits, 'A3 E1'))).toEqual([
      expect.stringMatching(/silent for only 400 ms/),
      expect.stringMatching(/no step was without a reply/),
    ]);
  });
});

test('A3 rejects a participant that votes only once, also with backoff', async () => {
  const edits: Edit[] = [...BACKOFF, VOTES_ONCE];
  expect(sentencesOf(await failuresWith('transactions', edits, 'A3'))).toEqual([
    expect.stringMatching(/silent for only 190 ms/),
  ]);
}, 120_000);

test(
  'clients that double their interval up to half a second outlast the long cuts',
  { timeout: 120_000 },
  async () => {
    const doubling: Edit[] = [
      [
        'spanner.ts',
        'this.setTimer(transaction, RETRY_MS);',
        'own[phase] = Math.min(500, 2 * (own[phase] ?? RETRY_MS / 2)); this.setTimer(transaction, own[phase]);',
      ],
      ['groups.ts', '  open = new', '  waits = {}; open = new'],
      [
        'groups.ts',
        'this.setTimer(id, 2 * RETRY_MS);',
        'this.waits[id] = Math.min(500, 2 * (this.waits[id] ?? RETRY_MS / 2)); this.setTimer(id, this.waits[id]);',
      ],
    ];
    expect(
      sentencesOf(await failuresWith('transactions', doubling, 'F12 F13 F18 G25 G37')),
    ).toEqual([]);
  },
);

test('F18 accepts a store with one safe time for all of its keys', async () => {
  const edits: Edit[] = [
    [
      'spanner.ts',
      'cell.lock !== null && cell.lock.timestamp <= timestamp',
      '[...this.cells.values()].some(({ lock }) => lock !== null && lock.timestamp <= timestamp)',
    ],
    [
      'spanner.ts',
      'cell.latest + INSTANT_MS',
      'Math.max(...[...this.cells.values()].map(({ latest }) => latest)) + INSTANT_MS',
    ],
  ];
  expect(sentencesOf(await failuresWith('transactions', edits, 'F18'))).toEqual([]);
}, 120_000);

test('D26 and D29 accept a client that leaves its locks to readers when its patience ends', async () => {
  const edits: Edit[] = [
    [
      'percolator.ts',
      'own.tasks = own.written',
      "this.setTimer('quit ' + own.id, PATIENCE_MS); $&",
    ],
    ['percolator.ts', "if (purpose === 'patience')", "if (purpose === 'quit') own.tasks = []; $&"],
  ];
  const doubling: Edit = [
    'percolator.ts',
    'this.setTimer(`retry ${own.id}`, RETRY_MS);',
    "own.ms = own.last === call ? 2 * own.ms : RETRY_MS; own.last = call; this.setTimer('retry ' + own.id, own.ms);",
  ];
  for (const client of [edits, [...edits, doubling]])
    expect(sentencesOf(await failuresWith('transactions', client, 'D26 D29'))).toEqual([]);
}, 120_000);

describe(
  'E11, with a coordinator that compensates all steps after a restart',
  { timeout: 120_000 },
  () => {
    const turnsBack: Edit = [
      'saga.ts',
      'this.disk.read(saga) as Progress',
      "{ ...this.disk.read(saga), at: this.disk.read(saga).steps.length - 1, command: 'compensate' }",
    ];

    test('passes', async () => {
      expect(sentencesOf(await failuresWith('transactions', [turnsBack], 'E11'))).toEqual([]);
    });

    test('does not blame the journal for a mistake of a service', async () => {
      const edit: Edit = ['saga.ts', "before === 'in-effect'", "kind === 'compensate'"];
      const [failure] = await failuresWith('transactions', [turnsBack, edit], 'E11');
      expect(failure?.violation.advice).toContain('there is nothing to undo');
    });
  },
);

test('D27 and D28 point to D4 if a clean-up always rolls back', async () => {
  const edit: Edit = ['percolator.ts', 'commit: commitOf(row, start)', 'commit: null'];
  const failures = await failuresWith('transactions', [edit], 'D27 D28');
  expect(failures.map(({ violation }) => violation.advice)).toEqual([
    expect.stringContaining('D4'),
    expect.stringContaining('D4'),
  ]);
}, 120_000);

test('F20 does not claim that a writer used x if it aborted at y first', async () => {
  const edits: Edit[] = [
    ['spanner.ts', 'of own.missing)', 'of [...own.missing].slice(-1))'],
    ['spanner.ts', 'cell.latest = Math.max(cell.latest, timestamp);', ''],
  ];
  expect(sentencesOf(await failuresWith('transactions', edits, 'F20'))).toEqual([
    expect.stringContaining('may have held the lock'),
  ]);
}, 120_000);

test("B12 and B17 accept a participant that outputs 'prepared' again when it becomes committable", async () => {
  const edit: Edit = [
    'three-phase.ts',
    'share.state = kind;',
    "{ $& this.output('prepared', { transaction }); }",
  ];
  expect(sentencesOf(await failuresWith('transactions', [edit], 'B12 B17'))).toEqual([]);
}, 120_000);

const joinsACall = (kind: string): Edit => [
  'percolator.ts',
  'own.calls += 1;',
  `own.calls += 1;
  for (const other of [...this.running.values()]) {
    if (reply.kind !== 'timestamp' || other === own || other.tasks[0]?.kind !== '${kind}-timestamp') continue;
    other.calls += 1;
    this.onTimestamp(other, other.tasks[0], reply.timestamp + 0.5);
  }`,
];

test.each(['start', 'commit'])(
  'D33 rejects a %s timestamp from a call that was under way',
  async (kind) => {
    const [failure] = await failuresWith('transactions', [joinsACall(kind)], 'D33');
    expect(failure?.text).toContain(`A ${kind} timestamp must come from`);
  },
);

const sharedLocks = (counts: string): Edit => [
  'shard.ts',
  'shard.queue.find(({ steps }) => steps.some(({ key }) => keys.includes(key)))',
  `shard.queue.find((one, at) => one.id === transaction.id || (${counts} && one.steps.some((step) =>
    keys.includes(step.key) && [step, ...transaction.steps].some(({ kind, key }) => kind === 'append' && key === step.key))))`,
];

test('G41 accepts shared locks, unless only the first holder counts', async () => {
  expect(await failuresWith('transactions', [sharedLocks('true')], 'G41')).toEqual([]);
  const failures = await failuresWith('transactions', [sharedLocks('at === 0')], 'G41');
  expect(sentencesOf(failures).join()).toContain('G-single');
});

test('A10 rejects a coordinator that syncs on a timer, and answers a repeated request before that', async () => {
  const edits: Edit[] = [
    [
      'two-phase.ts',
      'this.disk.sync();',
      "this.setTimer('sync ' + transaction, 10); } tell(transaction, outcome) { this.disk.sync();",
    ],
    [
      'two-phase.ts',
      'override onTimer(transaction: string): void {',
      "onTimer(transaction) { const [, due] = transaction.split(' '); if (due) return this.tell(due, this.outcomeOf(due));",
    ],
    [
      'two-phase.ts',
      'if (outcome !== undefined) return this.send(',
      'this.disk.sync(); if (outcome !== undefined) return this.send(',
    ],
  ];
  const [failure] = await failuresWith('transactions', edits, 'A10');
  expect(failure?.text).toContain('only after the sync');
});
