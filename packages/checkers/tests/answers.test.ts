// A reader must give the checker each answer that a file records. A lost answer turns the verdict.
import { expect, test } from 'vitest';
import {
  checkLinearizability,
  keyed,
  type Model,
  type ModelName,
  models,
  readHistoryFile,
  type ReadingOptions,
  readTransactions,
} from '../src/index.ts';

function holds(text: string, name: ModelName, options?: ReadingOptions): boolean {
  const { history, isKeyed } = readHistoryFile(text, name, options);
  const plain = models[name]();
  const model = isKeyed ? (keyed(plain as Model<unknown, object>) as Model) : plain;
  return checkLinearizability(history, model).verdict === 'linearizable';
}

/** Operations that follow each other, as a table. */
const table = (head: string, ...rows: string[]): string =>
  [`start,end,${head}`, ...rows.map((row, at) => `${2 * at},${2 * at + 1},${row}`)].join('\n');
const json = (...records: object[]): string => JSON.stringify(records);
/** Operations that follow each other, as JSON. */
const timed = (...records: object[]): string =>
  json(
    ...records.map((one, at) => ({
      process: 0,
      invokedAt: 2 * at,
      returnedAt: 2 * at + 1,
      ...one,
    })),
  );

/** A model, and a file with the right or with a wrong answer. */
const FILES: Record<string, [ModelName, (isRight: boolean) => string]> = {
  'a row of a compare-and-set that did not swap': [
    'cas-register',
    (isRight) =>
      table(
        'client,op,value,from,to,result',
        'a,write,1,,,ok',
        `a,cas,,${isRight ? 5 : 1},2,false`,
      ),
  ],
  'a row of a refused lock': [
    'lock',
    (isRight) => table('client,op,result', 'a,acquire,true', `b,acquire,${!isRight}`),
  ],
  'a row that asks a set': [
    'set',
    (isRight) => table('client,op,value,result', 'a,add,1,', `a,contains,1,${isRight}`),
  ],
  'a row that a spreadsheet has saved': [
    'set',
    (isRight) =>
      table('client,op,value,result', 'a,add,1,', `a,contains,1,${isRight ? 'TRUE' : 'FALSE'}`),
  ],
  'a row with the new count': [
    'counter',
    (isRight) => table('client,op,value,result', 'a,add,1,1', `a,add,1,${isRight ? 2 : 1}`),
  ],
  'a compare-and-set that says only ok': [
    'cas-register',
    (isRight) => timed({ input: { kind: 'cas', from: isRight ? null : 1, to: 2 }, outcome: 'ok' }),
  ],
  'an event of a compare-and-set that says only ok': [
    'cas-register',
    (isRight) =>
      `client,type,op,from,to,result\na,invoke,cas,${isRight ? null : 1},2,\na,ok,cas,,,ok`,
  ],
  'a read that also says whether it found its key': [
    'kv',
    (isRight) =>
      timed(
        { op: 'get', key: 'x', value: '', found: false },
        { op: 'put', key: 'x', value: 'a' },
        { op: 'get', key: 'x', value: isRight ? 'a' : 'b', found: true },
      ),
  ],
  'a row that also says whether it found its key': [
    'kv',
    (isRight) =>
      table('client,op,key,value,found', 'a,put,x,1,', `a,get,x,${isRight ? 1 : 2},true`),
  ],
  'a register of truth values with a column found': [
    'register',
    (isRight) => table('client,op,value,found', 'a,write,true,', `a,read,,${isRight}`),
  ],
  'a write that says ok: false': [
    'register',
    (isRight) =>
      timed({ op: 'write', value: 1, ok: !isRight }, { op: 'read', value: null, ok: true }),
  ],
  'a row with an error': [
    'register',
    (isRight) =>
      table(
        'client,op,value,error',
        'a,write,1,timeout',
        'a,read,1,',
        `a,read,,${isRight ? 'timeout' : ''}`,
      ),
  ],
  'a read whose error says that the key is missing': [
    'kv',
    (isRight) =>
      table('client,op,key,value,error', 'a,put,x,1,', `a,get,${isRight ? 'y' : 'x'},,ErrNoKey`),
  ],
  'an end that does not repeat its operation': [
    'register',
    (isRight) => json({ type: 'invoke', f: 'read' }, { type: 'ok', value: isRight ? null : 7 }),
  ],
  'an end that does not repeat its key': [
    'register',
    (isRight) =>
      `0 :invoke :write [7 1]\n0 :info :write :timed-out\n1 :invoke :read [7 nil]\n1 :ok :read [7 ${isRight ? 1 : 2}]`,
  ],
  'an end with an empty output beside its value': [
    'register',
    (isRight) =>
      json(
        { type: 'invoke', f: 'read' },
        { type: 'ok', f: 'read', value: isRight ? null : 7, output: null },
      ),
  ],
  'times that are called invoked and returned': [
    'register',
    (isRight) =>
      json({ client: 0, op: 'read', value: isRight ? null : 7, invoked: 1, returned: 2 }),
  ],
  "porcupine's output, as Go writes a struct": [
    'kv',
    (isRight) =>
      json(
        {
          ClientId: 0,
          Input: { Op: 'put', Key: 'x', Value: 'a' },
          Call: 1,
          Output: { Value: '' },
          Return: 2,
        },
        {
          ClientId: 0,
          Input: { Op: 'get', Key: 'x' },
          Call: 3,
          Output: { Value: isRight ? 'a' : 'b' },
          Return: 4,
        },
      ),
  ],
  'a response with a Value': [
    'register',
    (isRight) => timed({ op: 'read', response: { Value: isRight ? null : 7 } }),
  ],
  'the logger jepsen.print': [
    'register',
    (isRight) =>
      `INFO [2026-03-01 00:02:11,257] jepsen worker 1 - jepsen.print 1\t:invoke\t:read\tnil
2026-03-01 00:02:11,276{GMT}\tINFO\t[jepsen worker 1] jepsen.print: 1\t:ok\t:read\t${isRight ? 'nil' : 7}`,
  ],
  'lines whose processes have names': [
    'register',
    (isRight) =>
      `a :invoke :write 1\nb :invoke :read nil\na :ok :write 1\nb :ok :read ${isRight ? 1 : 7}`,
  ],
};

test.each(Object.entries(FILES))('the verdict follows %s', (_, [model, file]) => {
  expect([holds(file(true), model), holds(file(false), model)]).toEqual([true, false]);
});

test('failedCas also applies to whole operations', () => {
  for (const text of [
    table('client,op,from,to,status', 'a,cas,null,2,fail'),
    timed({ input: { kind: 'cas', from: null, to: 2 }, outcome: 'fail' }),
  ]) {
    expect(holds(text, 'cas-register')).toBe(true);
    expect(holds(text, 'cas-register', { failedCas: 'mismatch' })).toBe(false);
  }
});

test('a note says that no transaction committed', () => {
  expect(readTransactions('{:type :fail, :value [[:append 1 2]]}').notes.join()).toContain(
    'proves nothing',
  );
});

test('transactions that end in one line get different ids', () => {
  const end = { type: 'ok', value: [] };
  expect(readTransactions(json(end, end)).transactions.map(({ id }) => id)).toEqual([1, 2]);
});

test('a question to a set needs its answer', () => {
  expect(() => holds(table('client,op,value', 'a,contains,1'), 'set')).toThrow('true or false');
});
