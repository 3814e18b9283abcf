// A client often invokes its next operation at the very time at which the last one returned. Its own order still holds.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  checkIsolation,
  checkLinearizability,
  checkSequentialConsistency,
  type History,
  models,
  type Operation,
  readHistoryFile,
  register,
  type RegisterInput,
} from '../src/index.ts';
import { bruteForce } from './oracle.ts';
import { calls, randomHistory } from './random-history.ts';

type Times = readonly [invokedAt: number, returnedAt: number];

function op(process: string, what: 'write' | 'stale read', [invokedAt, returnedAt]: Times) {
  const common = { id: `${process} ${what} ${invokedAt}`, process, invokedAt, returnedAt };
  const input: RegisterInput = what === 'write' ? { kind: 'write', value: 1 } : { kind: 'read' };
  return { ...common, input, outcome: 'ok', output: null } as const;
}

const verdictOf = (...history: Operation<RegisterInput>[]) =>
  checkLinearizability(history, register()).verdict;

test.each<[write: Times, read: Times]>([
  [
    [0, 5],
    [5, 8],
  ],
  [
    [0, 5],
    [5, 5],
  ],
  [
    [5, 5],
    [5, 5],
  ],
])('a process must see its own write of %j in a read of %j', (write, read) => {
  const history = [op('a', 'write', write), op('a', 'stale read', read)];
  expect(checkLinearizability(history, register())).toMatchObject({
    verdict: 'not-linearizable',
    culprit: history[1],
    prefix: [history[0]],
    blocked: [{ why: 'read → null is not possible while the state is 1' }],
  });
  expect(verdictOf(op('a', 'write', write), op('b', 'stale read', read))).toBe('linearizable');
});

test('a name that several clients share orders nothing', () => {
  const shared = [op('a', 'write', [0, 5]), op('a', 'write', [1, 5])];
  expect(verdictOf(...shared, op('a', 'stale read', [5, 8]))).toBe('linearizable');
});

test('a list that is not in the order of time does not order operations of one instant', () => {
  const instant = [op('a', 'write', [5, 5]), op('a', 'stale read', [5, 5])];
  expect(verdictOf(...instant, op('a', 'stale read', [0, 1]))).toBe('linearizable');
  expect(verdictOf(op('a', 'stale read', [5, 8]), op('a', 'write', [0, 5]))).toBe(
    'not-linearizable',
  );
});

/** Makes the clock coarse, so that many times are equal. */
function coarse(history: History): History {
  return history.map(({ invokedAt, returnedAt, ...rest }) => ({
    ...rest,
    invokedAt: Math.floor(invokedAt / 5),
    ...(returnedAt !== undefined && { returnedAt: Math.floor(returnedAt / 5) }),
  }));
}

test.each(['register', 'cas-register', 'queue', 'counter'] as const)(
  'with a coarse clock, the search on a %s agrees with trying every order',
  (name) => {
    const model = models[name]();
    fc.assert(
      fc.property(randomHistory(calls[name], 7).map(coarse), (history) => {
        const isRight = bruteForce(history, model);
        const result = checkLinearizability(history, model);
        expect(result.verdict).toBe(isRight ? 'linearizable' : 'not-linearizable');
        if (result.verdict === 'not-linearizable')
          expect(result.blocked.map(({ operation }) => operation)).toContain(result.culprit);
      }),
      { seed: 1, numRuns: 3000 },
    );
  },
);

test('many writes without an answer stay cheap if each follows a read at once', () => {
  const history = Array.from({ length: 40 }, (_, at): Operation<RegisterInput>[] => [
    op(`p${at}`, 'stale read', [0, at + 1]),
    { ...op(`p${at}`, 'write', [at + 1, 0]), outcome: 'info' },
  ]).flat();
  const wrong = { ...op('q', 'stale read', [50, 51]), output: 2 };
  expect(checkLinearizability([...history, wrong], register()).effort.steps).toBeLessThan(10_000);
});

test('a process must see its own transaction, which returned when the next one began', () => {
  const levels = (process: string) =>
    checkIsolation([
      { id: 1, process: 'a', outcome: 'ok', invokedAt: 0, returnedAt: 5, steps: [APPEND] },
      { id: 2, process, outcome: 'ok', invokedAt: 5, returnedAt: 8, steps: [EMPTY_READ] },
    ]).broken;
  expect([levels('a'), levels('b')]).toEqual([['strict-serializable'], []]);
});

const APPEND = { kind: 'append', key: 'x', value: 1 } as const;
const EMPTY_READ = { kind: 'read', key: 'x', value: [] } as const;

test('a process must read the later of two writes of a register that it made back to back', () => {
  const steps = [
    { kind: 'write', key: 'x', value: 1 },
    { kind: 'write', key: 'x', value: 2 },
    { kind: 'read', key: 'x', value: 1 },
  ] as const;
  const { broken } = checkIsolation(
    steps.map((step, id) => ({
      id,
      process: 'a',
      outcome: 'ok',
      invokedAt: 5 * id,
      returnedAt: 5 * id + 5,
      steps: [step],
    })),
  );
  expect(broken).toEqual(['strict-serializable']);
});

test('a note says when only the order of the rows orders two operations', () => {
  const notesOn = (end: number) =>
    readHistoryFile(`client,op,value,start,end\na,write,1,7,7\na,read,1,7,${end}`, 'register')
      .notes;
  expect(notesOn(7).join()).toMatch(
    /count in the order of their rows \(1 in all, the first in line 3/,
  );
  expect(notesOn(8)).toEqual([]);
});

test('a read may see the unanswered write of another process, although its own process makes the same one next', () => {
  const unanswered = (process: string): Operation<RegisterInput> => ({
    ...op(process, 'write', [5, 5]),
    outcome: 'info',
  });
  const read = { ...op('a', 'stale read', [0, 5]), output: 1 };
  expect(verdictOf(read, unanswered('a'), unanswered('b'))).toBe('linearizable');
});

test('the verdict blames the wrong read, and not the one that waits behind it', () => {
  const wrong = { ...op('a', 'stale read', [0, 5]), output: 1 };
  const result = checkLinearizability([op('a', 'stale read', [5, 5]), wrong], register());
  expect(result).toMatchObject({ culprit: wrong, blocked: [{ operation: wrong }] });
});

test('an operation on another key does not hide a process’s own order', () => {
  const { history } = readHistoryFile(
    'client,op,key,value,start,end\na,put,x,1,0,5\na,get,y,,5,5\na,get,x,,5,6',
    'kv',
  );
  expect(checkLinearizability(history, models.kv()).verdict).toBe('not-linearizable');
});

test.each([
  [2, ['strict-serializable']],
  [1, []],
])(
  'an unanswered write follows its process’s last one only if it was read (%i)',
  (seen, levels) => {
    const at = (id: number, process: string, kind: 'read' | 'write', value: number) =>
      ({
        id,
        process,
        outcome: 'ok',
        invokedAt: id,
        returnedAt: id + 5,
        steps: [{ kind, key: 'x', value }],
      }) as const;
    const unanswered = { ...at(5, 'a', 'write', 2), outcome: 'info' } as const;
    const reads = [at(20, 'b', 'read', seen), at(30, 'c', 'read', 1)];
    expect(checkIsolation([at(0, 'a', 'write', 1), unanswered, ...reads]).broken).toEqual(levels);
  },
);

test('a transaction cannot see the unanswered one that its process began next, whatever follows', () => {
  const read = { ...EMPTY_READ, value: [1] };
  const { broken } = checkIsolation([
    { id: 1, process: 'a', outcome: 'ok', invokedAt: 0, returnedAt: 5, steps: [read] },
    { id: 2, process: 'a', outcome: 'info', invokedAt: 5, steps: [APPEND] },
    { id: 3, process: 'a', outcome: 'ok', invokedAt: 5, returnedAt: 6, steps: [read] },
  ]);
  expect(broken).toEqual(['strict-serializable']);
});

test('in a list with the newest first, an operation that took no time precedes a longer one of the same start', () => {
  const verdict = (...history: Operation<RegisterInput>[]) =>
    checkSequentialConsistency(history, register()).verdict;
  expect(verdict(op('a', 'write', [5, 7]), op('a', 'stale read', [5, 5]))).toBe('sequential');
  expect(verdict(op('a', 'stale read', [5, 7]), op('a', 'write', [5, 5]))).toBe('not-sequential');
});

test('a table with the newest first gets the note on operations of one instant', () => {
  const rows = 'client,op,value,start,end\na,read,1,9,9\na,read,1,7,7\na,write,1,7,7';
  expect(readHistoryFile(rows, 'register').notes.join()).toContain('the order of their rows');
});
