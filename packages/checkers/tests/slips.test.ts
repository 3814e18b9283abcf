// A slip in a history or a model must not let a stale read pass.
import { expect, onTestFinished, test, vi } from 'vitest';
import {
  checkAgreement,
  checkConvergence,
  checkEventualStrongAccuracy,
  checkIsolation,
  checkLinearizability,
  checkNoCreation,
  checkSequentialConsistency,
  checkSessionGuarantee,
  checkStrongAccuracy,
  type History,
  lock,
  type Model,
  readHistory,
  readHistoryFile,
  register,
} from '../src/index.ts';

const stale = (value: unknown = 1, read: object = {}): History => [
  {
    id: 1,
    process: 'a',
    input: { kind: 'write', value },
    invokedAt: 0,
    returnedAt: 1,
    outcome: 'ok',
  },
  {
    id: 2,
    process: 'a',
    input: { kind: 'read' },
    invokedAt: 2,
    returnedAt: 3,
    outcome: 'ok',
    output: 0,
    ...read,
  },
];
const verdictOf = (history: History, model: Model = register()) =>
  checkLinearizability(history, model).verdict;
const own = <State>(
  initial: State,
  step: (state: State, input: { value?: number }, output: unknown) => unknown,
) => ({ name: 'own', initial: () => initial, step }) as Model;
const isolationOf = (more: object) =>
  checkIsolation([{ id: 1, process: 1, outcome: 'ok', steps: [], ...more }]);
const table = (...rows: string[]) =>
  ['client,operation,value,start,end,status', ...rows].join('\n');
const run = (event: object) => ({ processes: ['p', 'q'], events: [event as never], endMs: 1 });

test('a Map is a state like any other', () => {
  const model = own(new Map([['x', 0]]), (state, { value }, output) => {
    if (value !== undefined) return new Map([['x', value]]);
    return state.get('x') === output ? state : undefined;
  });
  expect(verdictOf(stale(), model)).toBe('not-linearizable');
  expect(verdictOf(stale(0), model)).toBe('linearizable');
});

test('dates and sets are compared by content', () => {
  expect(verdictOf(stale(new Date(1), { output: new Date(2) }))).toBe('not-linearizable');
  expect(verdictOf(stale(new Set([1]), { output: new Set([2]) }))).toBe('not-linearizable');
  expect(verdictOf(stale(new Set([1, 2]), { output: new Set([2, 1]) }))).toBe('linearizable');
});

test('a register may hold false', () => {
  expect(verdictOf(stale(false, { output: false }))).toBe('linearizable');
});

test.each<[string, () => unknown]>([
  ['"success"', () => verdictOf(stale(1, { outcome: 'success' }))],
  ['"write" is no operation', () => verdictOf(stale(), lock())],
  [
    'returned false',
    () =>
      verdictOf(
        stale(),
        own(0, () => false),
      ),
  ],
  [
    'returned [false,0]',
    () =>
      verdictOf(
        stale(),
        own(0, () => [false, 0]),
      ),
  ],
  [
    'returned false',
    () => checkSequentialConsistency(stale(), { ...own(0, () => false), partition: () => 1 }),
  ],
  [
    'Promise',
    () =>
      verdictOf(
        stale(),
        own(0, async () => undefined),
      ),
  ],
  [
    'changed the state',
    () =>
      verdictOf(
        stale(),
        own([0], (state) => [state.push(1)]),
      ),
  ],
  ['"read-your-write"', () => checkSessionGuarantee(stale(), 'read-your-write' as never)],
  ['"committed"', () => isolationOf({ outcome: 'committed' })],
  ['"r"', () => isolationOf({ steps: [{ kind: 'r', key: 'x' }] })],
  ['"serialisable"', () => checkIsolation([], { level: 'serialisable' as never })],
  ['a unique text', () => checkNoCreation(run({ kind: 'deliver', process: 'p', message: {} }))],
  ['"delivered"', () => checkNoCreation(run({ kind: 'delivered', process: 'p', message: 'm' }))],
  [
    '"suspected"',
    () => checkStrongAccuracy(run({ kind: 'suspected', observer: 'p', subject: 'q', atMs: 0 })),
  ],
  [
    'no "subject"',
    () => checkStrongAccuracy(run({ kind: 'suspect', observer: 'p', target: 'q', atMs: 0 })),
  ],
  ['no "process"', () => checkStrongAccuracy(run({ kind: 'crash', node: 'q', atMs: 0 }))],
  ['no "message"', () => checkAgreement(run({ kind: 'deliver', process: 'p', msg: 'm' }))],
  ['{ uniform: true }', () => checkAgreement(run({ kind: 'crash', process: 'p' }), true as never)],
  [
    '{ stableMs: 1 }',
    () => checkEventualStrongAccuracy(run({ kind: 'crash', process: 'p', atMs: 0 }), 1 as never),
  ],
  [
    '"stableMS"',
    () =>
      checkEventualStrongAccuracy(run({ kind: 'crash', process: 'p', atMs: 0 }), {
        stableMS: 1,
      } as never),
  ],
  ['quietTime is undefined', () => checkConvergence(stale(), undefined as never)],
  ['when it returned', () => readHistory(table('a,read,1,0,,ok'), 'register')],
  ['when it returned', () => readHistory(table('a,read,1,0,3ms,'), 'register')],
])('refuses: %s', (words, check) => {
  expect(check).toThrow(words);
});

test('microseconds of a date order operations', () => {
  const at = (us: number) => `2026-03-01T10:00:00.000${us}Z`;
  const text = table(`a,write,1,${at(100)},${at(200)},ok`, `b,read,,${at(201)},${at(400)},ok`);
  expect(verdictOf(readHistory(text, 'register'))).toBe('not-linearizable');
});

test('a file without a success says that it proves nothing', () => {
  expect(readHistoryFile(table('a,read,,0,,'), 'register').notes.join()).toContain(
    'proves nothing',
  );
});

/** Operations that follow each other, from 10 to 15, from 100 to 105, and so on. */
const inTurn = (...calls: [unknown, unknown][]): History =>
  calls.map(([input, output], id) => ({
    id,
    process: id,
    input,
    output,
    outcome: 'ok',
    invokedAt: 90 * id + 10,
    returnedAt: 90 * id + 15,
  }));
const withTimes = (timeOf: (time: number) => unknown): History =>
  inTurn([{ kind: 'write', value: 1 }, null], [{ kind: 'read' }, null]).map((one) => ({
    ...one,
    invokedAt: timeOf(one.invokedAt) as number,
    returnedAt: timeOf(one.returnedAt ?? 0) as number,
  }));

test.each<[string, (time: number) => unknown]>([
  ['the text "100" as a time', String],
  ['as a time: give a number', (time) => new Date(time).toISOString()],
  ['is invoked at no time', () => null],
])('a history whose times are no numbers is refused: %s', (words, timeOf) => {
  expect(() => checkLinearizability(withTimes(timeOf), register() as Model)).toThrow(words);
});

test('times of equally many digits may be texts', () => {
  const history = withTimes((time) => String(1000 + time));
  expect(checkLinearizability(history, register() as Model).verdict).toBe('not-linearizable');
});

test('a finding shows an output that should have been true or false', () => {
  const findingOf = (history: History, model: unknown) =>
    JSON.stringify(checkLinearizability(history, model as Model));
  const refusedSwap = inTurn([{ kind: 'cas', from: 5, to: 6 }, { ok: false }]);
  expect(findingOf(refusedSwap, register())).toContain('(neither true nor false)');
  const refusedLock = inTurn(
    [{ kind: 'acquire', owner: 'a' }, true],
    [{ kind: 'acquire', owner: 'b' }, { ok: false }],
  );
  expect(findingOf(refusedLock, lock())).toContain('(only false is a refusal)');
});

/** Two committed transactions that find the same value, and both replace it. */
const lostUpdate = (found: unknown) =>
  [1, 2].map((id) => ({
    id,
    process: id,
    outcome: 'ok' as const,
    steps: [
      { kind: 'read' as const, key: 'balance', value: found as null },
      { kind: 'write' as const, key: 'balance', value: id },
    ],
  }));

test('a lost update names the initial value that both transactions found', () => {
  expect(checkIsolation(lostUpdate(100)).anomalies[0]?.why).toContain('both found 100 in balance');
});

test('a committed read of undefined gets a warning, because it hides anomalies', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  onTestFinished(() => warn.mockRestore());
  checkIsolation(lostUpdate(null));
  expect(warn).not.toHaveBeenCalled();
  checkIsolation(lostUpdate(undefined));
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('give null for a missing key'));
});

test('a model that refuses with null gets a warning, because null is a state', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  onTestFinished(() => warn.mockRestore());
  const step = (state: unknown, input: { value?: number }, output: unknown) =>
    'value' in input ? input.value : output === undefined || output === state ? state : null;
  verdictOf(stale(null, { output: null }), own(5, step));
  const [acquire, release] = stale().map((operation, at) => ({
    ...operation,
    input: { kind: at === 0 ? 'acquire' : 'release', owner: 'a' },
    output: 'ok',
  }));
  verdictOf([acquire, release] as History, lock());
  expect(warn).not.toHaveBeenCalled();
  const careless = (state: unknown, input: { value?: number }, output: unknown) =>
    input.value ?? (output === state ? state : null);
  verdictOf(stale(), { ...own(5, careless), name: 'careless' });
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('careless returned null'));
  verdictOf(stale(), own(5, step));
  expect(warn).toHaveBeenCalledWith(
    expect.stringContaining('own returned null, which counts as a state'),
  );
});

test('a level in the place of the options is refused', () => {
  expect(() => checkIsolation([], 'strict-serializable' as never)).toThrow('{ level:');
  expect(checkIsolation([], 'serializable' as never).verdict).toBe('holds');
});

test.each(['value,value', 'value, Value', 'value,start'])(
  'a table with the further columns %s is refused',
  (titles) => {
    const text = `client,op,start,end,${titles}\na,write,1,2,1,1`;
    expect(() => readHistoryFile(text, 'register')).toThrow(/two columns have the title/);
  },
);

test('a table may repeat a title that is not read, or leave titles empty', () => {
  const text = 'client,op,start,end,value,note,note,,\na,write,1,2,1,b,c,,';
  expect(readHistory(text, 'register')).toHaveLength(1);
});
