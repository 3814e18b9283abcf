// Histories as other tools write them, and as people save them.
import { describe, expect, test } from 'vitest';
import {
  checkLinearizability,
  HistoryFileError,
  keyed,
  type Model,
  type ModelName,
  models,
  readHistoryFile,
  readTransactions,
} from '../src/index.ts';

const verdictOf = (source: string | Uint8Array, model: ModelName) => {
  const { history, isKeyed } = readHistoryFile(source, model);
  const plain = models[model]();
  const whole = isKeyed ? (keyed(plain as Model<unknown, object>) as Model) : plain;
  return checkLinearizability(history, whole).verdict;
};

const problemOf = (read: () => unknown): string => {
  try {
    read();
  } catch (error) {
    if (error instanceof HistoryFileError) return `${error.line}: ${error.message}`;
    throw error;
  }
  return 'it was read without a complaint';
};

/** The same four events of a register, which reads `found` after 3 was written, as each tool has them. */
const WRITTEN: Readonly<Record<string, (found: number) => string>> = {
  'history.edn, a map a line': (
    found,
  ) => `{:type :invoke, :f :write, :value 3, :process 0, :time 10, :index 0}
{:type :ok, :f :write, :value 3, :process 0, :time 20, :index 1}
{:type :info, :f :kill, :value {"n1" "done"}, :process :nemesis, :time 25, :index 2}
{:type :invoke, :f :read, :value nil, :process 1, :time 30, :index 3}
{:type :ok, :f :read, :value ${found}, :process 1, :time 40, :index 4}`,
  'a vector of maps over several lines, with comments': (found) => `; a register
[{:process 0, :type :invoke,
  :f :write, :value 3} #_{:process 9}
 {:process 0 :type :ok :f :write :value 3}
 {:process 1, :type :invoke, :f :read, :value nil}
 {:process 1, :type :ok, :f :read, :value ${found}}]`,
  'records with a tag': (
    found,
  ) => `#jepsen.history.Op{:process 0, :type :invoke, :f :write, :value 3}
#jepsen.history.Op{:process 0, :type :ok, :f :write, :value 3}
#jepsen.history.Op{:process 1, :type :invoke, :f :read, :value nil}
#jepsen.history.Op{:process 1, :type :ok, :f :read, :value ${found}}`,
  'history.txt': (found) => `0\t:invoke\t:write\t3
0\t:ok\t:write\t3
:nemesis\t:info\t:start\t{n1 #{n2}}
1\t:invoke\t:read\tnil
1\t:ok\t:read\t${found}`,
  'jepsen.log of before 2016': (found) => `INFO  jepsen.core - Running test
WARN  jepsen.core - a client crashed
java.lang.RuntimeException: timed out
\tat jepsen.core(core.clj:1)
INFO  jepsen.util - 0\t:invoke\t:write\t3
INFO  jepsen.util - 0\t:ok\t:write\t3
INFO  jepsen.util - :nemesis\t:info\t:start\tnil
INFO  jepsen.util - 1\t:invoke\t:read\tnil
INFO  jepsen.util - 1\t:ok\t:read\t${found}`,
  'jepsen.log since': (
    found,
  ) => `INFO [2026-03-01 00:02:07,906] jepsen worker 0 - jepsen.util 0\t:invoke\t:write\t3
2026-03-01 00:02:07,944{GMT}\tINFO\t[jepsen worker 0] jepsen.util: [ 1350999542 ] 0\t:ok\t:write\t3
INFO [2026-03-01 00:02:08,000] jepsen nemesis - jepsen.util :nemesis\t:info\t:start\tnil
INFO [2026-03-01 00:02:08,001] jepsen worker 1 - jepsen.util 1\t:invoke\t:read\tnil
INFO [2026-03-01 00:02:08,002] jepsen worker 1 - jepsen.util 1\t:ok\t:read\t${found}`,
  'a register a key': (found) => `{:process 0, :type :invoke, :f :write, :value [7 3]}
{:process 0, :type :ok, :f :write, :value [7 3]}
{:process 0, :type :invoke, :f :write, :value [8 ${found}]}
{:process 0, :type :ok, :f :write, :value [8 ${found}]}
{:process 1, :type :invoke, :f :read, :value [7 nil]}
{:process 1, :type :ok, :f :read, :value [7 ${found}]}`,
  'JSON with other names, and a field for the key': (found) =>
    [
      { p: 0, type: 'invoke', f: 'write', k: 'a', v: 3, t: 1 },
      { p: 0, type: 'ok', f: 'write', k: 'a', t: 2 },
      { p: 0, type: 'invoke', f: 'write', k: 'b', v: found, t: 3 },
      { p: 0, type: 'ok', f: 'write', k: 'b', t: 4 },
      { p: 1, type: 'invoke', f: 'read', k: 'a', t: 5 },
      { p: 1, type: 'ok', f: 'read', k: 'a', v: found, t: 6 },
    ]
      .map((event) => JSON.stringify(event))
      .join('\n'),
  'JSON documents over several lines, out of order but with times': (found) =>
    [
      { process: 1, type: 'invoke', f: 'read', time: 3 },
      { process: 1, type: 'ok', f: 'read', value: found, time: 4 },
      { process: 0, type: 'invoke', f: 'write', value: 3, time: 1 },
      { process: 0, type: 'ok', f: 'write', time: 2 },
    ]
      .map((event) => JSON.stringify(event, undefined, 2))
      .join('\n'),
  'a JSON document with the history in it': (found) =>
    JSON.stringify({
      name: 'a register',
      history: [
        { process: 0, type: 'invoke', f: 'write', value: 3 },
        { process: 0, type: 'ok', f: 'write' },
        { process: 1, type: 'invoke', f: 'read' },
        { process: 1, type: 'ok', f: 'read', value: found },
      ],
    }),
  'operations of porcupine, as Go writes them': (found) =>
    [
      { ClientId: 0, Input: { kind: 'write', value: 3 }, Call: 1, Output: null, Return: 2 },
      { ClientId: 1, Input: { kind: 'read' }, Call: 3, Output: found, Return: 4 },
    ]
      .map((operation) => JSON.stringify(operation))
      .join('\n'),
  'porcupine, with fields as Go names them': (found) =>
    [
      { ClientId: 0, Input: { Op: 'write', Value: 3 }, Call: 1, Output: null, Return: 2 },
      { ClientId: 1, Input: { Op: 'READ' }, Call: 3, Output: found, Return: 4 },
    ]
      .map((operation) => JSON.stringify(operation))
      .join('\n'),
  'an object an operation, with a request and a response': (found) =>
    [
      { client_id: 1, op: 'write', args: { value: 3 }, invoke_ts: 0.1, return_ts: 0.2 },
      { client_id: 2, op: 'read', invoke_ts: 0.3, return_ts: 0.4, response: { value: found } },
    ]
      .map((operation) => JSON.stringify({ ...operation, outcome: 'ok', status: 200 }))
      .join('\n'),
  'an object an operation, with an output and a result': (found) =>
    [
      { client: 0, op: 'write', value: 3, invoke_ts: 1, complete_ts: 2, result: 'ok', output: {} },
      { client: 0, op: 'write', value: found, invoke_ts: 3, complete_ts: 4, result: 'failed' },
      { client: 1, op: 'read', invoke_ts: 5, complete_ts: 6, result: 'ok', output: found },
    ]
      .map((operation) => JSON.stringify(operation))
      .join('\n'),
  'a compare-and-set beside its key': (found) => `[
 {:process 1 :type :invoke :f :write :value ["k" 7]}
 {:process 1 :type :ok :f :write :value ["k" 7]}
 {:process 1 :type :invoke :f :cas :value ["k" 7 3]}
 {:process 1 :type :ok :f :cas :value ["k" 7 3]}
 {:process 0 :type :invoke :f :read :value ["k" nil]}
 {:process 0 :type :ok :f :read :value ["k" ${found}]}]`,
  'a table with a key a register, in nanoseconds': (found) =>
    `client,op,key,value,start_ns,end_ns,result
a,WRITE,x,3,1,2,ok
a,write,y,${found},3,4,ok
a,write,x,9,5,6,failed
b,read,x,,7,8,${found}`,
  'a table with a row an operation': (found) => `sep=;
Client;Operation;Value;Start;End;Result
a;write;3;2026-03-01T10:00:00Z;2026-03-01T10:00:01Z;ok
b;read;;2026-03-01T10:00:02Z;2026-03-01T10:00:03Z;${found}`,
  'a table with a row an event': (found) => `time,process,type,f,value
4,1,ok,read,${found}
1,0,invoke,write,3
2,0,ok,write,3
3,1,invoke,read,`,
};

describe('a history', () => {
  test.each(Object.entries(WRITTEN))('is read from %s', (_, written) => {
    expect(verdictOf(written(3), 'cas-register')).toBe('linearizable');
    expect(verdictOf(written(4), 'cas-register')).toBe('not-linearizable');
  });

  test.each(Object.entries(WRITTEN))('is the same as people save it: %s', (_, written) => {
    const text = written(4).replaceAll('\n', '\r\n');
    const little = Buffer.from(`\uFEFF${text}`, 'utf16le');
    const big = Buffer.from(little).swap16();
    for (const bytes of [Buffer.from(`\uFEFF${text}`), little, big, little.subarray(2)]) {
      expect(verdictOf(bytes, 'cas-register')).toBe('not-linearizable');
    }
  });

  test.each([
    ['hello', '1: "hello" begins no history that is known'],
    [
      'INFO  jepsen.core - done\nINFO  jepsen.util - nothing',
      '1: none of its lines is about an operation',
    ],
    ['0 :invoke :read nil\n0 :ok :read', '2: the line ends without a value'],
    ['{:process 0, :type :invoke', '1: the text is cut off'],
    ['{:process 0, :type :invoke, :f}', '1: a map has a key without a value'],
    ['time,client,op,key,value,result\n1,a,write,x,1,ok', '1: an operation lasts from its request'],
    ['client,op,value,start,end\na,write,1,noon,2', '2: it does not say when it was invoked'],
    [
      '[{"process":0,"type":"invoke","f":"read","time":1},\n{"process":0,"type":"ok","f":"read"}]',
      '2: it has no time',
    ],
    [
      '{:process 0, :type :invoke, :f :txn, :value []}',
      'transactions are checked with --isolation',
    ],
    [
      '{:process 0, :type :invoke, :f :get, :key 1}',
      '1: :get is none of :read, :write, :cas; use the model kv',
    ],
  ])('is refused with its line and a way out: %j', (text, problem) => {
    expect(problemOf(() => readHistoryFile(text, 'cas-register'))).toContain(problem);
  });

  test('in another encoding is refused with the line, not misread', () => {
    const bytes = Buffer.from('0 :invoke :write 1\n0 :ok :write "\xe9"', 'latin1');
    expect(problemOf(() => readHistoryFile(bytes, 'register'))).toBe(
      '2: a character is not encoded as UTF-8: save the file as UTF-8',
    );
  });

  test('of a counter is of no set', () => {
    const log = (found: number) =>
      `0 :invoke :add 2\n0 :ok :add 2\n0 :invoke :read nil\n0 :ok :read ${found}`;
    expect([2, 3].map((found) => verdictOf(log(found), 'counter'))).toEqual([
      'linearizable',
      'not-linearizable',
    ]);
  });

  test('in one line has operations with names of their own', () => {
    const events = ['invoke', 'ok', 'invoke', 'ok'].map((type) => ({
      process: 0,
      type,
      f: 'read',
    }));
    const { history } = readHistoryFile(JSON.stringify(events), 'register');
    expect(history.map(({ id }) => id)).toEqual([1, 2]);
  });
});

describe('transactions', () => {
  const events = (...ends: string[]) =>
    ends.map((end, at) => `{:process ${at}, :type ${end}}`).join('\n');

  test('are read with what they found, if they committed', () => {
    const { transactions } =
      readTransactions(`{:process 0, :type :invoke, :f :txn, :value [[:append :x 1] [:r 2 nil]]}
{:process 1, :type :invoke, :f :txn, :value [[:w "y" 1] [:r 2 nil]]}
{:process 0, :type :ok, :f :txn, :value [[:append :x 1] [:r 2 [4 5]]]}
{:process 1, :type :info, :f :txn, :value [[:w "y" 1] [:r 2 nil]], :error :timeout}`);
    expect(transactions).toMatchObject([
      {
        id: 1,
        outcome: 'ok',
        steps: [
          { kind: 'append', key: 'x', value: 1 },
          { kind: 'read', key: '2', value: [4, 5] },
        ],
      },
      {
        id: 2,
        outcome: 'info',
        steps: [
          { kind: 'write', key: 'y' },
          { kind: 'read', key: '2' },
        ],
      },
    ]);
    expect(transactions[1]?.steps[1]).not.toHaveProperty('value');
  });

  test('may have their ends alone, and are refused for what is no step', () => {
    const { transactions } = readTransactions(
      events(':ok, :value [[:append 1 2]]', ':fail, :value []'),
    );
    expect(transactions.map(({ outcome, invokedAt }) => [outcome, invokedAt])).toEqual([
      ['ok', undefined],
      ['fail', undefined],
    ]);
    expect(problemOf(() => readTransactions(events(':ok, :value [[:push 1 2]]')))).toContain(
      '1: [":push",1,2] is no step',
    );
  });
});

describe('no operation of a text log is skipped', () => {
  const written = '0 :invoke :write 1\n0 :ok :write 1\n';

  test('if its client is a keyword', () => {
    const log = `${written}:nemesis :invoke :kill <all>\n:c1 :invoke :read nil\n:c1 :ok :read nil`;
    expect(verdictOf(log, 'register')).toBe('not-linearizable');
  });

  test.each(['INFO my.test - ', 'INFO jepsen.core - Run begins\n[n1] '])(
    'if it follows %j',
    (prefix) => {
      const log = `${written}${prefix}1 :invoke :read nil`;
      expect(problemOf(() => readHistoryFile(log, 'register'))).toContain('is not of the form');
    },
  );
});

describe('a value that makes no sense is an error with its line', () => {
  test.each([
    ['counter', ':add :value nil', '1: add takes a number, not null'],
    ['counter', ':add :value "one"', '1: add takes a number, not "one"'],
    ['kv', ':append :key "x" :value {:a 1}', '1: append takes a text, not {"a":1}'],
    ['kv', ':append :key "x" :value nil', '1: append takes a text, not null'],
  ] as const)('%s: %s', (model, rest, problem) => {
    const log = `{:process 0 :type :invoke :f ${rest}}`;
    expect(problemOf(() => readHistoryFile(log, model))).toBe(problem);
  });

  test.each(['[:append :x]', '[:constructor :x 1]'])('the step %s', (step) => {
    const log = `{:process 0 :type :ok :f :txn :value [${step}]}`;
    expect(problemOf(() => readTransactions(log))).toMatch(/^1: .* is no step/);
  });
});

test('a large integer of EDN is the same with N and without', () => {
  const log = (found: string) =>
    `0 :invoke :write 9007199254740993\n0 :ok :write nil\n0 :invoke :read nil\n0 :ok :read ${found}`;
  expect(verdictOf(log('9007199254740993N'), 'register')).toBe('linearizable');
  expect(verdictOf(log('9007199254740992N'), 'register')).toBe('not-linearizable');
});
