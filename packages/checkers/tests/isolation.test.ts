import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  checkIsolation,
  describeSteps,
  type IsolationLevel,
  type Step,
  type Transaction,
  type Value,
} from '../src/index.ts';
import { has } from './isolation-oracle.ts';

/** `ISOLATION_RUNS=50000 ISOLATION_SEED=7` looks further. */
const RUNS = {
  numRuns: Number(process.env['ISOLATION_RUNS'] ?? 1_500),
  seed: Number(process.env['ISOLATION_SEED'] ?? 1),
};

interface Drawn {
  readonly kind: 'lists' | 'registers';
  readonly transactions: readonly {
    readonly outcome: Transaction['outcome'];
    readonly at: number;
    readonly length: number;
    readonly steps: readonly {
      readonly isRead: boolean;
      readonly key: string;
      readonly lag: number;
    }[];
  }[];
}

const drawn = (kind: Drawn['kind']): fc.Arbitrary<Drawn> =>
  fc.record({
    kind: fc.constant(kind),
    transactions: fc.array(
      fc.record({
        outcome: fc.constantFrom('ok', 'ok', 'ok', 'ok', 'ok', 'ok', 'info', 'fail'),
        at: fc.nat(6),
        length: fc.nat(6),
        steps: fc.array(
          fc.record({
            isRead: fc.boolean(),
            key: fc.constantFrom('x', 'y'),
            lag: fc.constantFrom(0, 0, 0, 1, 2),
          }),
          { minLength: 1, maxLength: 3 },
        ),
      }),
      { minLength: 2, maxLength: 4 },
    ),
  });

/** A store that takes one step after the other, transactions in the order of their drawing, and reads what was there some writes ago. */
function run({ kind, transactions }: Drawn): Transaction[] {
  const versions = new Map<string, Value[]>();
  let next = 1;
  return transactions.map(({ outcome, at, length, steps }, id) => {
    const own = new Map<string, Value>();
    const told = steps.map(({ isRead, key, lag }): Step => {
      const known = versions.get(key) ?? [null];
      versions.set(key, known);
      const latest = known[Math.max(0, known.length - 1 - (own.has(key) ? 0 : lag))] ?? null;
      const now = own.has(key) ? (own.get(key) ?? null) : latest;
      if (isRead) {
        own.set(key, now);
        return { kind: 'read', key, ...(outcome === 'ok' ? { value: now } : {}) };
      }
      const value = next++;
      const after = kind === 'lists' ? [...((now ?? []) as Value[]), value] : value;
      own.set(key, after);
      if (outcome !== 'fail' || lag > 0) {
        const whole = kind === 'lists' ? [...((known.at(-1) ?? []) as Value[]), value] : value;
        known.push(whole);
      }
      return { kind: kind === 'lists' ? 'append' : 'write', key, value };
    });
    return { id, process: id, steps: told, outcome, invokedAt: at, returnedAt: at + length };
  });
}

/** Whether two transactions appended to one key what nobody read. */
function hasUnreadAppends(transactions: readonly Transaction[]): boolean {
  const steps = transactions.flatMap((one, by) => one.steps.map((step) => ({ ...step, by })));
  return ['x', 'y'].some((name) => {
    const own = steps.filter(({ key }) => key === name);
    const read = new Set(own.flatMap(({ kind, value }) => (kind === 'read' ? (value ?? []) : [])));
    const unread = own.filter(({ kind, value }) => kind === 'append' && !read.has(value ?? null));
    return new Set(unread.map(({ by }) => by)).size > 1;
  });
}

const LEVELS = ['snapshot-isolation', 'serializable', 'strict-serializable'] as const;

describe('isolation', () => {
  test.each(LEVELS)('of lists is %s when trying every order finds one', (level) => {
    const seen = { holds: 0, violated: 0, unknown: 0 };
    fc.assert(
      fc.property(drawn('lists').map(run), (transactions) => {
        const { verdict } = checkIsolation(transactions, { level });
        seen[verdict] += 1;
        const isKept = has(level, transactions);
        // The order of appends that nobody read is not known; any could be the one that keeps the level.
        const isOpen = level === 'snapshot-isolation' && hasUnreadAppends(transactions);
        if (isKept || !isOpen) expect(verdict).toBe(isKept ? 'holds' : 'violated');
      }),
      RUNS,
    );
    expect(Math.min(seen.holds, seen.violated)).toBeGreaterThan(RUNS.numRuns / 20);
  });

  test.each(LEVELS)(
    'of registers is never said to be less than %s when an order has that',
    (level) => {
      const seen = { found: 0, missed: 0 };
      fc.assert(
        fc.property(drawn('registers').map(run), (transactions) => {
          const { verdict } = checkIsolation(transactions, { level });
          if (has(level, transactions)) expect(verdict).toBe('holds');
          else seen[verdict === 'violated' ? 'found' : 'missed'] += 1;
        }),
        RUNS,
      );
      expect(seen.found).toBeGreaterThan(10 * seen.missed);
    },
  );

  const lists = (...lines: string[]) => lines.map((line, id) => transaction(line, id));

  test.each([
    [
      'write skew, where another key shows the order of two writes',
      'write-skew',
      ['x:1 y:2', 'y~2 x:3', 'x~1 y:4'],
    ],
    [
      'the same through a chain of reads',
      'write-skew',
      ['x:1 y:2 a:5', 'a~5 b:6', 'b~6 z~0 x:3', 'x~1 z:4'],
    ],
    ['a read of halves of two blind writes', 'G-single', ['x:1 y:2', 'x:3 y:4', 'x~1 y~4']],
  ])('of registers finds %s', (_, name, lines) => {
    const { verdict, anomalies } = checkIsolation(lists(...lines));
    expect([verdict, ...anomalies.map((one) => one.name)]).toEqual(['violated', name]);
    expect(anomalies[0]?.links.map(({ why }) => why).join()).toMatch(/transaction \d/);
  });

  test.each([
    ['read-committed', 'G1c', ['x+1 x=1,3', 'x+3']],
    ['repeatable-read', 'lost-update', ['x= x+1 x=3,1', 'x+3']],
    ['read-committed', 'incompatible-order', ['x= x+1 x=1', 'x+3 x=3']],
    ['read-uncommitted', 'unwritten-read', ['x:1 x~99']],
    ['read-uncommitted', 'unwritten-read', ['x~3 x:3']],
  ] as const)(
    'a transaction that reads and writes one key breaks %s by %s',
    (level, name, lines) => {
      const { verdict, anomalies } = checkIsolation(lists(...lines), { level, initial: null });
      expect(verdict).toBe('violated');
      expect(anomalies.map((one) => one.name)).toContain(name);
    },
  );

  test('an initial value that may be written again gives no cycle', () => {
    expect(checkIsolation(lists('x~2 x:2', 'x~2')).verdict).toBe('unknown');
  });

  test.each([
    ['G-single', ['x= y+2', 'x+1 y+1', 'x=1 y=1,2'], /missed .* but wrote after it/],
    ['G1c', ['x+1 y+2', 'x=1 y+1', 'y=1,2'], /saw or overwrote/],
    ['G-single', ['x= y=1', 'x+1 y+1', 'x=1'], /saw a part/],
    ['G1c', ['x+1 y=1', 'x=1 y+1'], /saw what each other wrote/],
  ])('%s says "saw" only of a link that is a read: %j', (name, lines, words) => {
    const { anomalies } = checkIsolation(lists(...lines));
    expect(anomalies.find((one) => one.name === name)?.why).toMatch(words);
  });

  test('a conflict of two writers is not called read skew', () => {
    const { anomalies } = checkIsolation(lists('z= y+2 z+3', 'y= z+8'));
    expect(anomalies.find(({ name }) => name === 'G-single')?.why).toContain('write conflict');
  });

  test.each([
    [['x+1 y+3', 'x+2 x=2 y+4', 'x=1,2 y=3,4']],
    [['x+1 y+3', 'x+2 x+5 y+4', 'x=1', 'x=2,5 y=3,4']],
  ])('a read that fits no order of a list gives no false write cycle: %j', (lines) => {
    const history = lists(...lines);
    const { verdict, anomalies } = checkIsolation(history, { level: 'read-uncommitted' });
    expect([verdict, ...anomalies.map(({ name }) => name)]).toEqual([
      'holds',
      'incompatible-order',
    ]);
  });

  /** `x+1 y=1,2` appends 1 to x and reads 1 and 2 in y; `x:1` writes 1, `x~1` reads it; `!` aborted, `?` was never answered. */
  function transaction(line: string, id: number): Transaction {
    const steps = line.split(' ').flatMap((text): Step[] => {
      const [, key = '', sign, value = ''] = /^(\w)([+=:~])(.*)$/.exec(text) ?? [];
      if (sign === '+') return [{ kind: 'append', key, value: Number(value) }];
      if (sign === ':') return [{ kind: 'write', key, value: Number(value) }];
      if (sign === '~') return [{ kind: 'read', key, value: Number(value) }];
      const found = value === '' ? [] : value.split(',').map(Number);
      return sign === '=' ? [{ kind: 'read', key, value: found }] : [];
    });
    const outcome = line.endsWith('!') ? 'fail' : line.endsWith('?') ? 'info' : 'ok';
    return { id, process: id, steps, outcome, invokedAt: 0, returnedAt: 1 };
  }

  test.each<[name: string, weakest: IsolationLevel | undefined, ...lines: string[]]>([
    ['', undefined, 'x+1', 'x=1 y+1', 'x=1 y=1'],
    ['G0', 'read-uncommitted', 'x+1 y+1', 'x+2 y+2', 'x=1,2 y=2,1'],
    ['G1a', 'read-committed', 'x+1 !', 'x=1'],
    ['G1b', 'read-committed', 'x+1 x+2', 'x=1'],
    ['G1c', 'read-committed', 'x+1 y=1', 'y+1 x=1'],
    ['internal', 'snapshot-isolation', 'x+1 x='],
    ['unwritten-read', 'read-uncommitted', 'x=7'],
    // A transaction reads its own later write. The register of the third may have begun with 1.
    ['unwritten-read', 'read-uncommitted', 'x=1 x+1'],
    ['unwritten-read', 'read-uncommitted', 'x~7', 'x~1 x:1'],
    ['', undefined, 'x~1 x:1'],
    ['', undefined, 'x:1', 'x~7', 'x~1'],
    ['unwritten-read', 'read-uncommitted', 'x:1', 'x~7', 'x~8'],
    ['duplicate-elements', 'read-uncommitted', 'x+1', 'x=1,1'],
    ['incompatible-order', 'read-committed', 'x+1', 'x+2', 'x=1,2', 'x=2,1'],
    ['incompatible-order', 'read-committed', 'x+1 x+2 x+3', 'x=2,1,3'],
    ['G-single', 'snapshot-isolation', 'x+1 y+1', 'x=1 y='],
    ['lost-update', 'snapshot-isolation', 'x= x+1', 'x= x+2'],
    ['long-fork', 'snapshot-isolation', 'x+1', 'y+1', 'x=1 y=', 'x= y=1'],
    ['write-skew', 'repeatable-read', 'x= y+1', 'y= x+1'],
    ['G2-item', 'repeatable-read', 'x= y+1', 'y= z+1', 'z= x+1'],
  ])('tells %j', (name, weakest, ...lines) => {
    const { anomalies, broken } = checkIsolation(lists(...lines));
    expect(anomalies.map((one) => one.name)).toEqual(name === '' ? [] : [name]);
    expect(broken[0]).toBe(weakest);
    for (const { links } of anomalies) {
      expect(links.map(({ to }) => to.id)).toEqual(
        links.map((_, at) => links[(at + 1) % links.length]?.from.id),
      );
    }
  });

  test.each<[level: IsolationLevel, name: string, ...lines: string[]]>([
    ['repeatable-read', 'G-single', 'x+1', 'x= x=1'],
    ['repeatable-read', 'G-single', 'x:1', 'x~0 x~1'],
    ['repeatable-read', 'G-single', 'x:1', 'x:2', 'x~1 x~2'],
    ['read-committed', 'G1a', 'x+1 !', 'x= x=1'],
    ['read-committed', 'G1a', 'x+1 !', 'x+2 x=1'],
    ['read-committed', 'G1a', 'x:1 !', 'x~0 x~1'],
    ['read-committed', 'G1a', 'x:1 !', 'x:2 x~1'],
    ['read-committed', 'G1b', 'x+1 x+2', 'x= x=1'],
    ['read-uncommitted', 'unwritten-read', 'x+1 x=7'],
  ])('a later read of a key breaks %s by %s: %s, %s', (level, name, ...lines) => {
    const { verdict, anomalies } = checkIsolation(lists(...lines), { level });
    expect(verdict).toBe('violated');
    expect(anomalies.map((one) => one.name)).toContain(name);
  });

  test.each(['', 'a b', 'a,b', 'a;b', '"a"'])('every sentence quotes the key <%s>', (key) => {
    const histories = [
      ['x+1', 'x+1'],
      ['x:1', 'x:1'],
      ['x+1 !', 'x=1'],
      ['x:1 !', 'x~1'],
      ['x+1 x+2', 'x=1'],
      ['x+1 x='],
      ['x:1 x~2'],
      ['x=7'],
      ['x~0', 'x~7'],
      ['x=1 x+1'],
      ['x+1', 'x+2', 'x=1', 'x=2'],
      ['x= x+1', 'x= x+2'],
      ['x~0 x:1', 'x~0 x:2'],
      ['x+1 y=1', 'y+1 x=1'],
      ['x= y+1', 'y= x+1'],
      ['x+1 y+1', 'x+2 y+2', 'x=1,2 y=2,1'],
    ];
    const told = (lines: string[], name: string) => {
      const history = lists(...lines).map((one) => ({
        ...one,
        steps: one.steps.map((step) => (step.key === 'x' ? { ...step, key: name } : step)),
      }));
      const { why, anomalies } = checkIsolation(history);
      const reasons = anomalies.flatMap((one) => [one, ...one.links].map((part) => part.why));
      return [why, ...reasons, ...history.map(describeSteps)].join('\n');
    };
    for (const lines of histories) {
      const plain = told(lines, 'user:7/x');
      expect(told(lines, key)).toBe(plain.replaceAll('user:7/x', JSON.stringify(key)));
    }
  });

  test('a stale read of a register breaks the order in time', () => {
    const inTurn = lists('x:1', 'x:2', 'x~1').map((one, at) => ({
      ...one,
      invokedAt: at,
      returnedAt: at,
    }));
    expect(checkIsolation(inTurn)).toMatchObject({
      broken: ['strict-serializable'],
      anomalies: [{ name: 'realtime' }],
    });
  });

  test('tells an order in time that was not kept', () => {
    const [first, second] = lists('x+1', 'x=');
    const late = { ...second, invokedAt: 2, returnedAt: 3 } as Transaction;
    const { anomalies, broken, kept } = checkIsolation([first as Transaction, late]);
    expect([anomalies[0]?.name, broken, kept.length]).toEqual([
      'realtime',
      ['strict-serializable'],
      5,
    ]);
  });

  test('counts a transaction without an answer as committed where somebody read what it wrote', () => {
    expect(checkIsolation(lists('x+1 y+1 ?', 'x=1 y=')).verdict).toBe('violated');
    expect(checkIsolation(lists('x+1 y+1 ?', 'x= y=')).verdict).toBe('holds');
  });

  test('is unknown, with the reason, where a value was written twice or the budget is too small', () => {
    const twice = checkIsolation(lists('x+1', 'x+1'));
    expect([twice.verdict, twice.why]).toEqual([
      'unknown',
      expect.stringContaining('both append 1 to x'),
    ]);
    const short = checkIsolation(lists('x+1', 'x=1', 'x=1'), { maxSteps: 1 });
    expect([short.verdict, short.why]).toEqual(['unknown', 'the budget was used up first']);
    // The time to read the history counts.
    expect(checkIsolation(lists('x+1', 'x=1'), { maxMs: 0 }).verdict).toBe('unknown');
  });
});

test('a read of only the text of a written value returns what nobody wrote', () => {
  const steps: Step[] = [
    { kind: 'write', key: 'x', value: { n: 1 } },
    { kind: 'read', key: 'x', value: '{"n":1}' },
  ];
  const { anomalies } = checkIsolation(
    steps.map((step, id) => ({ id, process: id, outcome: 'ok', steps: [step] })),
    { initial: null },
  );
  expect(anomalies.map(({ name }) => name)).toEqual(['unwritten-read']);
});

test('a history with both lists and registers is unknown', () => {
  const steps: Step[] = [
    { kind: 'write', key: 'x', value: [1] },
    { kind: 'append', key: 'y', value: 1 },
    { kind: 'read', key: 'x', value: [1] },
  ];
  const { verdict, why } = checkIsolation(
    steps.map((step, id) => ({ id, process: id, outcome: 'ok', steps: [step] })),
  );
  expect(verdict).toBe('unknown');
  expect(why).toContain('transaction 1 appends to a list, and transaction 0 writes a register');
});

test('a read of its own later write blames no other reader', () => {
  const read = { kind: 'read', key: 'x', value: 1 } as const;
  const { anomalies } = checkIsolation(
    [
      { id: 0, process: 0, outcome: 'ok', steps: [read, { ...read, kind: 'write' }] },
      { id: 1, process: 1, outcome: 'ok', steps: [read] },
    ],
    { initial: null },
  );
  expect(anomalies.map(({ name }) => name)).toEqual(['unwritten-read']);
});
