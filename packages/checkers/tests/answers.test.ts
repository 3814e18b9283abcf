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

/** Events of a write of 1, a read of 1, and a write of 2. If it is wrong, the times put the read last. */
const events = (isRight: boolean, head: string, timeOf: (at: number) => string, comma = ',') =>
  [
    `${head},process,type,f,key,value`.replaceAll(',', comma),
    ...[
      'invoke,write,x,1',
      'ok,write,x,1',
      'invoke,read,x,',
      'ok,read,x,1',
      'invoke,write,x,2',
      'ok,write,x,2',
    ].map(
      (row, at) =>
        timeOf(isRight ? at : ([0, 1, 4, 5, 2, 3][at] ?? 0)) + `,0,${row}`.replaceAll(',', comma),
    ),
  ].join('\n');
/** A trace of one request and its response. */
const trace = (request: object, response: unknown): string =>
  [
    { netsplitTrace: 1, nodes: [{ id: 'n1' }], seed: '1', network: {}, faults: [] },
    { n: 1, t: 0, node: 'n1', kind: 'start', incarnation: 0, cause: [0, 0] },
    {
      n: 2,
      t: 1,
      node: 'n1',
      kind: 'request',
      id: 'r1',
      request,
      cause: [0, 1],
      effects: [{ do: 'respond', id: 'r1', response }],
    },
    { end: 2, t: 2, fingerprint: '976f4ed14f70521a', reason: 'over' },
  ]
    .map((line) => `${JSON.stringify(line)}\n`)
    .join('');
/** Operations of porcupine that follow each other, each as its input and its output. */
const porcupine = (...pairs: [object, object][]): string =>
  json(
    ...pairs.map(([Input, Output], at) => ({
      ClientId: 0,
      Input,
      Output,
      Call: 2 * at,
      Return: 2 * at + 1,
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
  'times of day': ['register', (isRight) => events(isRight, 'time', (at) => `9:00:0${at}`)],
  'times with a decimal comma': [
    'register',
    (isRight) => events(isRight, 'time', (at) => `0,${at}`, ';'),
  ],
  'the index in a table of a store': ['kv', (isRight) => events(isRight, 'index', String)],
  'events in capitals': ['register', (isRight) => events(isRight, 'time', String).toUpperCase()],
  'a lock that answers 1 and 0': [
    'lock',
    (isRight) => table('client,op,result', 'a,acquire,1', `b,acquire,${isRight ? 0 : 1}`),
  ],
  'the number of a lock': [
    'lock',
    (isRight) => table('Client,Op,Lock', 'a,acquire,1', `b,acquire,${isRight ? 2 : 1}`),
  ],
  'a response that says swapped': [
    'cas-register',
    (isRight) => timed({ op: 'cas', from: null, to: 2, result: { swapped: isRight } }),
  ],
  'a rejected write': [
    'register',
    (isRight) =>
      table('client,op,value,result', 'a,write,1,rejected', `a,read,,${isRight ? '' : 1}`),
  ],
  'a write whose result is an error, or false': [
    'register',
    (isRight) =>
      table(
        'client,op,value,result',
        'a,write,1,error',
        'a,write,2,false',
        `a,read,,${isRight ? '' : 3}`,
      ),
  ],
  'a write whose success is 0': [
    'register',
    (isRight) => table('client,op,value,success', `a,write,1,${isRight ? 0 : 1}`, 'a,read,,1'),
  ],
  'a count in quotes': [
    'counter',
    (isRight) => timed({ op: 'add', value: 1, result: isRight ? '1' : '2' }),
  ],
  'a count with a decimal point': [
    'counter',
    (isRight) => table('client,op,value,result', `a,add,1,${isRight ? 1 : 2}.0`),
  ],
  'values that are objects': [
    'register',
    (isRight) =>
      timed({ op: 'write', value: { n: 1 } }, { op: 'read', result: { n: isRight ? 1 : 2 } }),
  ],
  'a read that finds nothing for its object of arguments': [
    'register',
    (isRight) => timed({ op: 'read', args: { fresh: true }, result: isRight ? null : 7 }),
  ],
  'a value that looks like an outcome': [
    'kv',
    (isRight) =>
      table(
        'client,op,key,value,result',
        'a,put,x,open,ok',
        'a,put,x,done,ok',
        `a,get,x,,${isRight ? 'done' : 'open'}`,
      ),
  ],
  'a read that timed out among writes without results': [
    'register',
    (isRight) =>
      table('client,op,value,result', 'a,write,1,', `a,read,,${isRight ? 'timeout' : 2}`),
  ],
  'an event that has a value beside the result ok': [
    'register',
    (isRight) =>
      `client,type,op,value,result\na,invoke,read,,\na,ok,read,${isRight ? 'null' : 7},ok`,
  ],
  'the status of an operation with an input': [
    'register',
    (isRight) =>
      timed(
        { input: { kind: 'write', value: 1 }, status: isRight ? 'ok' : 'fail' },
        { input: { kind: 'read' }, output: 1 },
      ),
  ],
  'the error of an operation with an input': [
    'register',
    (isRight) =>
      timed(
        { input: { kind: 'write', value: 1 }, error: isRight ? 'timeout' : '' },
        { input: { kind: 'read' }, output: null },
      ),
  ],
  "porcupine's outputs, with all fields of their struct": [
    'cas-register',
    (isRight) => {
      const zero = { Ok: false, Exists: false, Value: 0, Unknown: false };
      return porcupine(
        [
          { Op: 'write', Value: 1 },
          { ...zero, Unknown: true },
        ],
        [{ Op: 'read' }, zero],
        [{ Op: 'write', Value: 1 }, zero],
        [
          { Op: 'cas', From: 1, To: 2 },
          { ...zero, Ok: isRight },
        ],
      );
    },
  ],
  'the result of a compare-and-set in a trace': [
    'cas-register',
    (isRight) => trace({ kind: 'cas', from: null, to: 1 }, { result: isRight }),
  ],
  'the new count in a trace': [
    'counter',
    (isRight) => trace({ kind: 'add', value: 1 }, { value: isRight ? 1 : 7 }),
  ],
  'a result of null in a trace': [
    'register',
    (isRight) => trace({ kind: 'read' }, { result: isRight ? null : 7 }),
  ],
  'a compare-and-set that answers false without success': [
    'cas-register',
    (isRight) =>
      timed({
        input: { kind: 'cas', from: isRight ? 1 : null, to: 2 },
        output: false,
        success: false,
      }),
  ],
  'a read of the word done beside an empty value': [
    'register',
    (isRight) =>
      json(
        { type: 'invoke', f: 'write', value: 'done' },
        { type: 'ok', f: 'write', value: 'done' },
        { type: 'invoke', f: 'read' },
        { type: 'ok', f: 'read', value: null, output: isRight ? 'done' : 'ok' },
      ),
  ],
  'a response that leaves out its empty value': [
    'register',
    (isRight) =>
      timed(
        { op: 'read', result: { revision: 0 } },
        { op: 'write', value: 1 },
        { op: 'read', result: { value: isRight ? 1 : 2, revision: 1 } },
      ),
  ],
  'a lock whose result is always 0': [
    'lock',
    (isRight) => table('client,op,result', 'a,acquire,0', `a,${isRight ? 'release' : 'acquire'},0`),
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

test.each([
  ['times cannot be read', events(true, 'time', (at) => `step ${at}`)],
  [
    'times cannot be read',
    events(true, 'time', (at) => (at < 3 ? `23:59:5${at}` : `00:00:0${at}`)),
  ],
  [
    'times cannot be read',
    events(true, 'time', (at) => (at < 3 ? `12:59:5${at}` : `01:00:0${at}`)),
  ],
  ['an answer and without an end', 'client,op,value,start,end\na,read,7,1,n/a'],
  ['a result that is not understood', table('client,op,value,result', 'a,write,1,denied')],
  ['a spreadsheet has rounded', 'client,op,value,start,end\na,write,1,1.7E+12,1.7E+12'],
  ['above 2^53', timed({ op: 'write', value: 2 ** 60 })],
])('a note says: %s', (words, text) => {
  expect(readHistoryFile(text, 'register').notes.join()).toContain(words);
});

test('results that are revisions, values or true need no note', () => {
  const text = table('client,op,value,result', 'a,write,x,17', 'a,write,y,y', 'a,write,z,true');
  expect(readHistoryFile(text, 'register').notes).toEqual([]);
});

test('a model of the user gets the same rows from JSON as from a table', () => {
  for (const text of [table('client,op', 'a,getBalance'), timed({ op: 'getBalance' })])
    expect(readHistoryFile(text, 'own').history[0]?.input).toMatchObject({ kind: 'getbalance' });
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

test('the end of a compare-and-set may have its answer as its value', () => {
  const log = (value: boolean) =>
    json(
      { process: 0, type: 'invoke', f: 'cas', value: [null, 1] },
      { process: 0, type: 'ok', f: 'cas', value },
    );
  expect([true, false].map((value) => holds(log(value), 'cas-register'))).toEqual([true, false]);
});

test('the end of an acquire may have its answer as its value', () => {
  const log = [0, 1].flatMap((process) => [
    { process, type: 'invoke', f: 'acquire' },
    { process, type: 'ok', f: 'acquire', value: process === 0 },
  ]);
  expect(holds(json(...log), 'lock')).toBe(true);
});

test('a note names an unknown column that has answers', () => {
  const notesOn = (title: string, cell: string) =>
    readHistoryFile(table(`client,op,from,to,${title}`, `a,cas,1,2,${cell}`), 'cas-register').notes;
  expect(notesOn('swapped', 'false').join()).toContain('the column swapped is not read');
  expect(notesOn('aborted', 'true').join()).toContain('the column aborted is not read');
  expect(notesOn('region', 'north')).toEqual([]);
});

test('a note names a read whose result is null beside a value', () => {
  const read = timed({ op: 'read', value: 1, result: null });
  expect(readHistoryFile(read, 'register').notes.join()).toContain('its value counts');
});

test('a table whose start and end have different units is refused', () => {
  const text = 'client,op,value,start_ms,end_us\na,write,1,1,2000';
  expect(() => readHistoryFile(text, 'register')).toThrow(/start_ms and end_us have different/);
  expect(holds(text.replace('end_us', 'end_millis'), 'register')).toBe(true);
});

test('a read may return the NaN that was written', () => {
  const common = { process: 0, outcome: 'ok' } as const;
  const history = [
    { ...common, id: 1, input: { kind: 'write', value: NaN }, invokedAt: 0, returnedAt: 1 },
    { ...common, id: 2, input: { kind: 'read' }, output: NaN, invokedAt: 2, returnedAt: 3 },
  ];
  expect(checkLinearizability(history, models.register()).verdict).toBe('linearizable');
});

const notesOf = (text: string, name: ModelName): string =>
  readHistoryFile(text, name).notes.join('\n');

test('a note names an unread field that may be the key', () => {
  const rows = ['a,write,A,1,', 'a,write,B,2,', 'b,read,A,,2'];
  const noteFor = (title: string) =>
    notesOf(table(`client,operation,${title},value,result`, ...rows), 'register');
  expect(noteFor('account')).toMatch(/account is not read.*call it key/);
  expect(noteFor('key')).toBe('');
  expect(noteFor('server')).toBe('');
  const log = ['A', 'B', 'A'].flatMap((account) =>
    ['invoke', 'ok'].map((type) => ({ process: 0, type, f: 'write', value: 1, account })),
  );
  expect(notesOf(json(...log), 'register')).toContain('account is not read');
});

const readWith = (error: string): string =>
  table('client,operation,key,value,error', 'a,put,x,1,', `b,get,x,,${error}`);

test.each([
  '404',
  '404 Not Found',
  'HTTP 404',
  'key x not found',
  "key 'x' does not exist",
  'no such key: x',
  'etcdserver: key not found',
  'redis: nil',
  'sql: no rows in result set',
])('a read with the error "%s" shows a lost write', (error) => {
  expect(holds(readWith(error), 'kv')).toBe(false);
});

test('a read whose error may mean a missing key counts as unknown, and a note quotes it', () => {
  expect(holds(readWith('leader not found'), 'kv')).toBe(true);
  expect(notesOf(readWith('leader not found'), 'kv')).toMatch(/"leader not found".*missing/);
  expect(notesOf(readWith('connection refused'), 'kv')).not.toContain('missing');
});

test.each(['NULL', 'null', 'None', '(nil)', '\\N'])(
  'a read of %s in a table found nothing, unless a row wrote that text',
  (none) => {
    const head = 'client,operation,key,value,result';
    for (const [model, read, write] of [
      ['kv', 'get', 'put'],
      ['register', 'read', 'write'],
    ] as const) {
      const reading = `b,${read},x,,${none}`;
      expect(holds(table(head, reading, `a,${write},x,1,`), model)).toBe(true);
      expect(holds(table(head, `a,${write},x,1,`, reading), model)).toBe(false);
      expect(holds(table(head, `a,${write},x,${none},`, reading), model)).toBe(true);
    }
  },
);

test('a model of one’s own gets the result of an event as its output', () => {
  const call = { process: 0, f: 'acquire' };
  const log = json({ ...call, type: 'invoke' }, { ...call, type: 'ok', result: 5 });
  expect(readHistoryFile(log, 'own').history[0]?.output).toBe(5);
});

test.each([
  ['success', 'yes', 'no'],
  ['success', 'Y', 'N'],
  ['ok', 't', 'f'],
  ['succeeded', 'true', 'false'],
  ['timeout', 'false', 'true'],
  ['timed_out', '', 'yes'],
  ['failed', '0', '1'],
  ['exception', '', 'SocketTimeoutException'],
  ['error_message', '', 'connection reset'],
  ['http_status', '200', '503'],
  ['http_status', '200 OK', '503 Service Unavailable'],
  ['http_code', '200', '0'],
  ['http_status', '200', ''],
  ['timeout', '0', '1'],
  ['timeout', '', '1'],
  ['status_code', 'ok', 'timeout'],
  ['succeeded', 'ok', 'fail'],
  ['success', 'ok', 'error'],
  ['failed', '', 'timed out'],
  ['statusCode', '204', '409'],
])('a write whose %s is not %j but %j may have had no effect', (column, good, bad) => {
  const log = (end: string): string =>
    table(
      `client,op,key,value,${column}`,
      `a,put,x,1,${good}`,
      `a,put,x,2,${end}`,
      `b,get,x,1,${good}`,
    );
  expect(holds(log(bad), 'kv')).toBe(true);
  expect(readHistoryFile(log(bad), 'kv').notes.join()).toContain('counts as unknown');
  expect(holds(log(good), 'kv')).toBe(false);
});

test('an empty status is no failure if only failures, or only reads, have a status', () => {
  const lost = (...rows: string[]): boolean =>
    holds(table('client,op,key,value,http_status', ...rows), 'kv');
  expect(lost('a,put,x,1,', 'a,put,y,2,503', 'b,get,x,,')).toBe(false);
  expect(lost('a,put,x,1,', 'b,get,x,,200')).toBe(false);
  expect(lost('a,put,x,1,200', 'a,put,x,2,200', 'b,get,x,2,200', 'b,get,x,1,')).toBe(false);
  const said = ['a,put,x,1,200,true', 'a,put,x,2,,true', 'b,get,x,1,200,true'];
  expect(holds(table('client,op,key,value,http_status,success', ...said), 'kv')).toBe(false);
  const missing = ['a,put,x,1,200,', 'b,get,x,1,200,', 'b,get,x,,,not found'];
  expect(holds(table('client,op,key,value,http_status,error', ...missing), 'kv')).toBe(false);
});

test('a limit in a field timeout, and a read with the status 404, are no failures', () => {
  const lost = (more: object): boolean =>
    holds(
      timed({ f: 'put', key: 'x', value: '1', ...more }, { f: 'get', key: 'x', ...more }),
      'kv',
    );
  expect(lost({ timeout: 1 })).toBe(false);
  expect(lost({ timeout: 500 })).toBe(false);
  const rows = ['a,put,x,1,200', 'b,get,x,,404'];
  expect(holds(table('client,op,key,value,http_status', ...rows), 'kv')).toBe(false);
});

test.each([
  ['http_status,failed', '200,false', '404,true'],
  ['http_status,exception', '200,', '404 Not Found,HTTPError'],
  ['error_message', 'N/A', 'N/A'],
  ['error_message', 'Success', 'no error'],
  ['status_code', '0', '0'],
])('a lost write is found although its %s says %j, and that of the read %j', (head, put, get) => {
  const log = table(`client,op,key,value,${head}`, `a,put,x,1,${put}`, `b,get,x,,${get}`);
  expect(holds(log, 'kv')).toBe(false);
});

test('a note quotes a KeyError, which may mean a missing key', () => {
  const log = table('client,op,key,value,exception', 'a,put,x,1,', 'b,get,x,,KeyError');
  expect(readHistoryFile(log, 'kv').notes.join()).toContain('"KeyError" is not checked');
});

test('a row that failed without an end took no effect', () => {
  const head = 'client,op,value,from,to,start,end,outcome';
  expect(holds(`${head}\na,write,1,,,0,,fail\nb,read,1,,,5,6,ok`, 'register')).toBe(false);
  const cas = `${head}\na,write,1,,,0,1,ok\na,cas,,1,2,2,,fail\nb,write,3,,,4,5,ok`;
  expect(holds(`${cas}\nb,read,2,,,6,7,ok`, 'cas-register')).toBe(false);
  // It may have found another value long after its start.
  expect(holds(cas, 'cas-register', { failedCas: 'mismatch' })).toBe(true);
});

test('an index that repeats gives way to the times', () => {
  const head = 'index,client,type,op,value,time';
  const ofClients = '0,b,invoke,read,,5\n1,b,ok,read,,6\n0,a,invoke,write,1,1\n1,a,ok,write,1,2';
  expect(holds(`${head}\n${ofClients}`, 'register')).toBe(false);
  const ofOperations =
    '0,b,invoke,read,,0\n1,a,invoke,write,1,1\n1,a,ok,write,1,2\n0,b,ok,read,1,3';
  expect(holds(`${head}\n${ofOperations}`, 'register')).toBe(true);
});

test.each([
  [
    'repeats',
    '0,b,invoke,read,\n1,b,ok,read,\n0,a,invoke,read,\n1,a,ok,read,',
    'repeats (2 in all',
  ],
  [
    'contradicts the times',
    '0,b,invoke,read,5\n1,b,ok,read,6\n2,a,invoke,read,1\n3,a,ok,read,2',
    'times go back in it (1 in all, the first in line 4)',
  ],
])('a note names an index that %s, if it gives the order', (_, rows, note) => {
  const { notes } = readHistoryFile(`index,client,type,op,time\n${rows}`, 'register');
  expect(notes).toEqual([expect.stringContaining(note)]);
});

test('an empty status is no success where others say ok', () => {
  const rows = ['a,put,x,1,ok', 'b,put,x,2,', 'a,get,x,1,ok'];
  const text = table('client,op,key,value,status', ...rows);
  expect(holds(text, 'kv')).toBe(true);
  expect(readHistoryFile(text, 'kv').notes.join()).toContain('counts as unknown');
  expect(holds(text.replaceAll(',ok', ','), 'kv')).toBe(false);
});

test('keys that are objects name different registers', () => {
  const write = { kind: 'write', key: { id: 1 }, value: 1 };
  const read = { kind: 'read', key: { id: 2 } };
  expect(holds(timed(write, { ...read, output: null }), 'register')).toBe(true);
  expect(holds(timed({ input: write }, { input: read, output: 1 }), 'register')).toBe(false);
});

test('a read of a set that returns nothing found it empty', () => {
  const read = { kind: 'read', output: null };
  expect(holds(timed(read), 'set')).toBe(true);
  expect(holds(table('client,op,value,result', 'a,read,,'), 'set')).toBe(true);
  expect(holds(timed({ kind: 'add', value: 1 }, read), 'set')).toBe(false);
});

test.each([
  ['read_value is not read', table('client,op,value,read_value', 'a,write,1,', 'b,read,,1')],
  [
    'got is not read',
    json(
      { type: 'invoke', f: 'write', value: 1 },
      { type: 'ok' },
      { type: 'invoke', f: 'read' },
      { type: 'ok', f: 'read', got: 1 },
    ),
  ],
  ['its result counts', table('client,op,value,response', 'a,write,1,200', 'b,read,1,200')],
  [
    'tells of a failure',
    json({ type: 'invoke', f: 'cas', value: [1, 2] }, { type: 'ok', success: false }),
  ],
  [
    'tells of a failure',
    'client,type,op,value,result\na,invoke,write,1,\na,ok,write,1,timeout\nb,invoke,read,,\nb,ok,read,,',
  ],
])('a note points to an answer that is not read: %s', (note, text) => {
  expect(readHistoryFile(text, 'cas-register').notes).toEqual([expect.stringContaining(note)]);
});

test('an outcome that only single rows have leaves the others as they are', () => {
  const rows = ['a,put,x,1,ok', 'b,put,x,2,', 'b,put,x,3,', 'a,get,x,1,'];
  expect(holds(table('client,op,key,value,outcome', ...rows), 'kv')).toBe(false);
});

test('a note says if a table may be cut off before its last answer', () => {
  const notesOn = (...rows: string[]) =>
    readHistoryFile(table('client,op,key,value,result', ...rows), 'kv').notes;
  expect(notesOn('a,put,x,1,ok', 'b,get,x').join()).toContain('line 3 has fewer cells');
  expect(notesOn('a,get,x', 'b,get,x')).toEqual([]);
});
