import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { asked, typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

const RIGHT = `INFO  jepsen.util - 0	:invoke	:write	1
INFO  jepsen.util - 1	:invoke	:read	nil
INFO  jepsen.util - 0	:ok	:write	1
INFO  jepsen.util - 1	:ok	:read	nil
INFO  jepsen.util - 1	:invoke	:cas	[1 2]
INFO  jepsen.util - 1	:ok	:cas	[1 2]
`;
const STALE = `${RIGHT}INFO  jepsen.util - 0	:invoke	:read	nil
INFO  jepsen.util - 0	:ok	:read	1
`;

function withFiles(files: Readonly<Record<string, string>>) {
  const lab = new LoneLab();
  for (const [name, text] of Object.entries(files)) lab.write(name, text);
  return { lab, paths: Object.keys(files).map((name) => `${lab.dir}/${name}`) };
}

describe('netsplit check', () => {
  test('says of each file whether it is linearizable, and exits with 1 when one is not', async () => {
    const { lab, paths } = withFiles({ 'right.log': RIGHT, 'stale.log': STALE });
    const { exitCode, stdout } = await typed(lab, 'check', ...paths, '--model', 'cas-register');
    expect(stdout).toMatch(/^linearizable +.*right\.log {2}3 operations, \d+ steps, \d+ ms$/m);
    expect(stdout).toMatch(/^not linearizable +.*stale\.log/m);
    expect(stdout).toContain('has room for read → 1 (process 0, id 7).');
    expect(stdout).toContain('0: read → 1 is not possible while the state is 2');
    expect(exitCode).toBe(1);
  });

  test('says when a violation rests on the order of one client at equal times', async () => {
    const table = (reader: string, from: number) =>
      `client,op,value,start,end\napp,write,1,0,1\napp,write,2,2,5\n${reader},read,1,${from},8\n`;
    const { lab, paths } = withFiles({ 'tie.csv': table('app', 5), 'late.csv': table('app', 6) });
    const [tie = '', late = ''] = paths;
    const said = await typed(lab, 'check', tie, '--model', 'register');
    expect(said.stdout).toContain('The violation rests on equal times');
    expect(said.exitCode).toBe(1);
    expect((await typed(lab, 'check', late, '--model', 'register')).stdout).not.toContain('rests');
    expect(await asked(lab, 'check', tie, late, '--model', 'register')).toMatchObject({
      files: [{ restsOnEqualTimes: true }, { verdict: 'not-linearizable' }],
    });
  });

  const HEAD = 'client,op,key,value,start,end\n';
  const TIED = 'app,put,x,1,0,1\napp,put,x,2,2,5\napp,get,x,1,5,8\n';

  test('shows a certain violation before one that rests on equal times', async () => {
    const stale = 'b,put,y,1,10,11\nb,put,y,2,12,13\nc,get,y,1,14,15\n';
    const { lab, paths } = withFiles({ 'both.csv': HEAD + TIED + stale });
    const { stdout } = await typed(lab, 'check', ...paths, '--model', 'kv');
    expect(stdout).toMatch(/operations on "y" has room for .*\(process c, id 6\)/);
  });

  test('keeps each client’s own order in the story of a certain violation', async () => {
    const rows = 'a,get,x,1,0,2\na,put,x,2,2,4\nb,put,x,3,1,3\n';
    const { lab, paths } = withFiles({ 'early.csv': HEAD + rows });
    const { stdout } = await typed(lab, 'check', ...paths, '--model', 'kv');
    expect(stdout).toContain('The longest order found has 1 operation');
  });

  test('says when a name counts as several clients, so that equal times overlap', async () => {
    const shared = 'app,put,y,1,10,13\napp,put,y,2,11,14\n';
    const { lab, paths } = withFiles({ 'shared.csv': HEAD + TIED + shared });
    const { stdout, exitCode } = await typed(lab, 'check', ...paths, '--model', 'kv');
    expect(stdout).toContain('Operations of app overlap, so that name counts as several clients');
    expect(exitCode).toBe(0);
  });

  test('counts one operation in the singular', async () => {
    const { lab, paths } = withFiles({ 'one.csv': 'client,op,value,start,end\na,write,1,0,1\n' });
    const { stdout } = await typed(lab, 'check', ...paths, '--model', 'register');
    expect(stdout).toMatch(/ 1 operation, 1 step, /);
  });

  test('answers in JSON: a verdict, time and steps per file', async () => {
    const { lab, paths } = withFiles({ 'right.log': RIGHT, 'stale.log': STALE });
    const document = await asked(lab, 'check', ...paths, '--model', 'cas-register');
    expect(document).toMatchObject({
      files: [
        { file: paths[0], verdict: 'linearizable', ms: expect.any(Number) as number, steps: 3 },
        { file: paths[1], verdict: 'not-linearizable', culprit: { id: 7 }, state: '2' },
      ],
    });
    const [right = ''] = paths;
    const { exitCode } = await typed(lab, 'check', right, '--model', 'cas-register');
    expect(exitCode).toBe(0);
  });

  test('takes sequential consistency for what every history has to be', async () => {
    const { lab, paths } = withFiles({
      'lag.log': STALE,
      'back.log': `${RIGHT}INFO  jepsen.util - 1	:invoke	:read	nil
INFO  jepsen.util - 1	:ok	:read	1
`,
    });
    const args = ['check', ...paths, '--model', 'cas-register', '--consistency', 'sequential'];
    expect(await asked(lab, ...args)).toMatchObject({
      consistency: 'sequential',
      files: [{ verdict: 'sequential' }, { verdict: 'not-sequential', state: '2' }],
    });
    const { exitCode, stdout } = await typed(lab, ...args);
    expect(stdout).toMatch(/^not sequential +.*back\.log/m);
    expect(stdout).toContain('1: read → 1 is not possible while the state is 2');
    expect(exitCode).toBe(1);
  });

  test('takes causal consistency and session guarantees, and tells what cannot be ordered', async () => {
    const event = (process: number, kind: 'put' | 'get', key: string, value: string) =>
      ['invoke', 'ok'].map((type) =>
        JSON.stringify({
          process,
          type,
          f: kind,
          key,
          value: type === 'ok' || kind === 'put' ? value : null,
        }),
      );
    const back = [
      ...event(0, 'put', 'x', '1'),
      ...event(0, 'put', 'x', '2'),
      ...event(1, 'get', 'x', '2'),
      ...event(1, 'get', 'x', '1'),
    ];
    const { lab, paths } = withFiles({
      'back.json': `${back.join('\n')}\n`,
      'twice.json': `${[...back, ...event(2, 'put', 'x', '1')].join('\n')}\n`,
    });
    const [file = '', twice = ''] = paths;
    const checked = async (path: string, consistency: string) =>
      typed(lab, 'check', path, '--model', 'kv', '--consistency', consistency);
    const causal = await checked(file, 'causal');
    expect(causal.stdout).toMatch(/^violated +.*back\.json/m);
    expect(causal.stdout).toContain('WriteCORead: A read returns a value that another one');
    expect(causal.stdout).toMatch(/put "x" "2" \(process 0, id \d+\) is read by get "x" → "2"/);
    expect(causal.exitCode).toBe(1);
    const codes = [
      'read-your-writes',
      'monotonic-reads',
      'monotonic-writes',
      'writes-follow-reads',
    ];
    const exits = await Promise.all(
      codes.map(async (code) => (await checked(file, code)).exitCode),
    );
    expect(exits).toEqual([0, 0, 1, 0]);
    const unclear = await checked(twice, 'causal');
    expect(unclear.stdout).toContain('values repeat');
    expect(unclear.exitCode).toBe(2);
    const args = ['check', file, '--model', 'kv', '--consistency', 'monotonic-writes'];
    expect(await asked(lab, ...args)).toMatchObject({
      consistency: 'monotonic-writes',
      files: [
        {
          verdict: 'violated',
          operations: 4,
          links: [{ from: { process: 0 } }, { from: { process: 1 } }],
        },
      ],
    });
  });

  test('draws the first history that does not hold', async () => {
    const { lab, paths } = withFiles({ 'right.log': RIGHT, 'stale.log': STALE });
    const svg = `${lab.dir}/out.svg`;
    const { stdout } = await typed(lab, 'check', ...paths, '--model', 'cas-register', '--svg', svg);
    expect(stdout).toContain(`A picture of ${paths[1]}: ${svg}`);
    expect(lab.read('out.svg')).toContain(
      '<g class="bar unplaced culprit"><title>read → 1 ✗</title>',
    );
  });

  test('exits with 2 when a bound is reached first', async () => {
    const { lab, paths } = withFiles({ 'stale.log': STALE });
    const args = ['check', ...paths, '--model', 'cas-register', '--max-steps', '1'];
    const { exitCode, stdout } = await typed(lab, ...args);
    expect(exitCode).toBe(2);
    expect(stdout).toMatch(/^unknown/);
    expect(await asked(lab, ...args)).toMatchObject({ files: [{ verdict: 'unknown', steps: 1 }] });
  });

  test('exits with 3 for a line that makes no sense, and names it', async () => {
    const { lab, paths } = withFiles({ 'broken.log': RIGHT.replace(':write	1', ':wrote	1') });
    const { exitCode, trouble, stdout } = await typed(
      lab,
      'check',
      ...paths,
      '--model',
      'register',
    );
    expect(trouble?.message).toContain(
      'broken.log, line 1: :wrote is none of :read, :write, :cas.',
    );
    expect([exitCode, stdout]).toEqual([3, '']);
    const missing = await typed(lab, 'check', 'nowhere.log', '--model', 'kv');
    expect([missing.exitCode, missing.trouble?.message]).toEqual([
      3,
      'There is no file nowhere.log.',
    ]);
  });

  describe("a model of one's own", () => {
    const COUNTER = `export const model = {
  name: 'counter',
  initial: () => ({ count: 0 }),
  step({ count }, { kind, by }, output) {
    if (kind === 'add') return { count: count + by };
    return output === undefined || output === count ? { count } : undefined;
  },
};
`;
    const event = (process: number, type: string, rest: object) =>
      JSON.stringify({ process, type, ...rest });
    const run = (found: number) =>
      [
        event(0, 'invoke', { f: 'add', by: 2 }),
        event(0, 'ok', { f: 'add' }),
        event(1, 'invoke', { f: 'get' }),
        event(1, 'ok', { f: 'get', value: found }),
      ].join('\n');

    test('decides what it allows', async () => {
      const files = { 'counter.ts': COUNTER, 'right.json': run(2), 'wrong.json': run(1) };
      const { lab, paths } = withFiles(files);
      const [model = '', right = '', wrong = ''] = paths;
      expect((await typed(lab, 'check', right, '--model', model)).exitCode).toBe(0);
      const { exitCode, stdout } = await typed(lab, 'check', wrong, '--model', model);
      expect(stdout).toContain('{"kind":"get"} → 1 is not possible while the state is {"count":2}');
      expect(exitCode).toBe(1);
    });

    test.each([
      ['export const other = 1', 'the model is missing'],
      ["export const model = { name: 'x', initial: () => 0 }", 'the model has no function step'],
      [
        COUNTER.replace('({ count: 0 })', 'new Map()'),
        'initial() returned a state with a Map in it',
      ],
      [COUNTER.replace('return { count: count + by }', 'return oops'), 'oops is not defined'],
      [
        'const s = {}; s.s = s; export const model = { name: "x", initial: () => s, step: () => s }',
        'itself in it',
      ],
      [COUNTER.replace('step(', 'async step('), 'returned a state with a Promise in it'],
      [
        COUNTER.replace('step({ count }', 'step(state').replace(
          'count: count',
          'count: state.count++',
        ),
        "Cannot assign to read only property 'count'",
      ],
      ['export const model = {', 'line 1'],
    ])('is refused in words when it is ill-formed: %s', async (text, says) => {
      const { lab, paths } = withFiles({ 'model.ts': text, 'right.json': run(2) });
      const [model = '', right = ''] = paths;
      const { exitCode, trouble } = await typed(lab, 'check', right, '--model', model);
      expect([exitCode, trouble?.kind]).toEqual([3, 'input']);
      expect(trouble?.message).toContain(says);
    });

    test('names the line of its file that threw', async () => {
      const text = COUNTER.replace('return { count: count + by }', 'return oops');
      const { lab, paths } = withFiles({ 'model.ts': text, 'right.json': run(2) });
      const [model = '', right = ''] = paths;
      const { trouble } = await typed(lab, 'check', right, '--model', model);
      expect(trouble?.hint).toMatch(/model\.ts, line 5\./);
    });
  });

  test('takes what a register holds at first', async () => {
    const { lab, paths } = withFiles({
      'zero.log': 'INFO jepsen.util - 0 :invoke :read nil\nINFO jepsen.util - 0 :ok :read 0\n',
    });
    const args = ['check', ...paths, '--model', 'cas-register'];
    expect((await typed(lab, ...args)).exitCode).toBe(1);
    expect((await typed(lab, ...args, '--initial', '0')).exitCode).toBe(0);
    const refused = await typed(lab, 'check', ...paths, '--model', 'kv', '--initial', '0');
    expect(refused.trouble?.message).toContain('--initial is for register and cas-register');
  });

  test('asks whether all agree in the end', async () => {
    const read = (found: number) =>
      `INFO jepsen.util - 0 :invoke :read nil\nINFO jepsen.util - 0 :ok :read ${found}\n`;
    const write = 'INFO jepsen.util - 1 :invoke :write 2\nINFO jepsen.util - 1 :ok :write 2\n';
    const { lab, paths } = withFiles({
      'agree.log': `${write}${read(1)}${read(1)}`,
      'split.log': `${write}${read(1)}${read(2)}`,
    });
    const args = ['--model', 'register', '--consistency', 'convergence'];
    expect(await asked(lab, 'check', ...paths, ...args)).toMatchObject({
      files: [{ verdict: 'holds' }, { verdict: 'violated', pattern: 'Divergence' }],
    });
    const late = await typed(lab, 'check', ...paths, ...args, '--quiet-time', '100');
    expect(late.exitCode).toBe(2);
  });

  test('measures the quiet time by the times of a log in EDN', async () => {
    const operation = (time: number, f: string, value: number) =>
      `{:time ${time} :type :invoke :f :${f} :value ${value}}\n{:time ${time + 1} :type :ok :f :${f} :value ${value}}\n`;
    const log = operation(0, 'write', 2) + operation(1000, 'read', 1) + operation(2000, 'read', 2);
    const { lab, paths } = withFiles({ 'late.edn': log });
    const args = ['--model', 'register', '--consistency', 'convergence', '--quiet-time', '100'];
    expect(await asked(lab, 'check', ...paths, ...args)).toMatchObject({
      files: [{ verdict: 'violated' }],
    });
  });

  test('knows what the requests of lab raft ask of its store', async () => {
    const raft = { dir: join(import.meta.dirname, '../../../labs/raft') };
    const trace = join(mkdtempSync(join(tmpdir(), 'netsplit-check-')), 'run.trace');
    const run = ['simulate', 'raft', '--solution', '--scenario', 'cut-off-leader'];
    await typed(raft, ...run, '--trace', trace);
    expect(await asked(raft, 'check', trace, '--model', 'kv')).toMatchObject({
      files: [{ verdict: 'linearizable', operations: 5 }],
    });
    const { trouble } = await typed(raft, 'check', trace, '--model', 'queue');
    expect(trouble?.hint).toContain('Write a model of them: --model ./my-model.ts');
  });

  test('leaves out the requests to shard masters', async () => {
    const lab = { dir: join(import.meta.dirname, '../../../labs/sharded-store') };
    const trace = join(new LoneLab().dir, 'run.trace');
    await typed(lab, 'simulate', 'sharded-store', '--solution', '--trace', trace);
    expect(await asked(lab, 'check', trace, '--model', 'kv')).toMatchObject({
      files: [{ verdict: 'linearizable' }],
    });
  });

  test('says that it checked nothing in an empty history', async () => {
    const { lab, paths } = withFiles({ 'empty.json': '[]' });
    const args = ['check', ...paths, '--model', 'kv'];
    expect((await typed(lab, ...args)).stdout).toContain('The history is empty');
    expect(await asked(lab, ...args)).toMatchObject({
      files: [{ notes: [expect.stringContaining('proves nothing')] }],
    });
  });

  test('says what --isolation does not check', async () => {
    const { lab, paths } = withFiles({
      'one.edn': '{:process 0, :type :ok, :f :txn, :value [[:w "x" 1]]}',
    });
    const args = ['check', ...paths, '--isolation'];
    expect((await typed(lab, ...args)).stdout).toContain('may hide');
    const { trouble } = await typed(lab, ...args, '--consistency', 'linearizable');
    expect(trouble?.message).toBe('--isolation takes no --consistency.');
    expect((await typed(lab, ...args, '--max-bytes', '9')).stderr).toContain(
      'Without effect: --max-bytes.',
    );
  });

  test('--isolation names a value that it takes for the initial one, and obeys --initial', async () => {
    const { lab, paths } = withFiles({
      'one.edn': `{:process 0, :type :ok, :f :txn, :value [[:r "x" 3]]}
{:process 0, :type :ok, :f :txn, :value [[:w "x" 1]]}`,
    });
    const args = ['check', ...paths, '--isolation'];
    expect((await typed(lab, ...args)).stdout).toMatch(
      /read 3 in x before any wrote it.*--initial/,
    );
    expect((await typed(lab, ...args, '--initial', 'null')).stdout).toContain('nobody wrote it');
    const { exitCode, stdout } = await typed(lab, ...args, '--initial', '3');
    expect([exitCode, stdout.includes('before any wrote')]).toEqual([0, false]);
    expect((await typed(lab, ...args, '--initial', '1')).exitCode).toBe(2);
  });

  test('--isolation says if a read from the future may be one of the initial value', async () => {
    const transaction = (found: number, written: number): string =>
      `{:process 0, :type :invoke, :f :txn, :value [[:r "x" nil] [:w "x" ${written}]]}
{:process 0, :type :ok, :f :txn, :value [[:r "x" ${found}] [:w "x" ${written}]]}`;
    const { lab, paths } = withFiles({
      'one.edn': `${transaction(100, 90)}\n${transaction(90, 100)}`,
    });
    const args = ['check', ...paths, '--isolation'];
    const hint = 'If a register began with a value that was written again later';
    expect((await typed(lab, ...args)).stdout).toContain(hint);
    expect((await typed(lab, ...args, '--initial', 'null')).stdout).not.toContain(hint);
  });

  test('gives a lock without a name none', async () => {
    const acquired = (process: number) =>
      ['invoke', 'ok'].map((type) => `{:process ${process}, :type :${type}, :f :acquire}`);
    const { lab, paths } = withFiles({ 'lock.edn': [...acquired(0), ...acquired(1)].join('\n') });
    const { stdout } = await typed(lab, 'check', ...paths, '--model', 'lock');
    expect(stdout).toContain('No order of the operations has room for acquire by 1');
  });

  test('refuses a folder, and a model that there is not', async () => {
    const { lab, paths } = withFiles({ 'right.log': RIGHT });
    const folder = await typed(lab, 'check', lab.dir, '--model', 'register');
    expect(folder.exitCode).toBe(3);
    expect(folder.trouble?.message).toContain('is a folder');
    const unknown = await typed(lab, 'check', ...paths, '--model', 'stack');
    expect(unknown.trouble?.message).toContain('There is no model "stack"');
  });

  test('says how it is called, when it is called wrongly', async () => {
    const { lab, paths } = withFiles({ 'right.log': RIGHT });
    const none = await typed(lab, 'check', ...paths);
    expect([none.exitCode, none.trouble?.kind]).toEqual([2, 'usage']);
    const other = await typed(lab, 'check', ...paths, '--model', 'stack');
    expect(other.trouble?.hint).toContain('cas-register');
  });

  test('checks the others when one of the files cannot be read, and tells the worst', async () => {
    const { lab, paths } = withFiles({ 'a.log': RIGHT, 'b.log': 'hello', 'c.log': STALE });
    const files = [...paths, `${lab.dir}/nowhere.log`];
    const { exitCode, stdout } = await typed(lab, 'check', ...files, '--model', 'register');
    expect(stdout.match(/^(linearizable|unreadable|not linearizable) /gm)).toEqual([
      'linearizable ',
      'unreadable ',
      'not linearizable ',
      'unreadable ',
    ]);
    expect(stdout).toMatch(/^unreadable .*b\.log, line 1: "hello" begins no history/m);
    expect(exitCode).toBe(3);
    expect(await asked(lab, 'check', ...files, '--model', 'register')).toMatchObject({
      files: [
        { verdict: 'linearizable', format: 'jepsen' },
        { verdict: 'unreadable', why: expect.stringContaining('line 1') as string },
        { verdict: 'not-linearizable' },
        { verdict: 'unreadable' },
      ],
    });
  });

  test('says what a failed compare-and-set was taken for, and is told otherwise', async () => {
    const { lab, paths } = withFiles({
      'cas.log': '0 :invoke :cas [nil 1]\n0 :fail :cas [nil 1]\n',
    });
    const args = ['check', ...paths, '--model', 'cas-register'];
    const taken = await typed(lab, ...args);
    expect([taken.exitCode, taken.stderr]).toEqual([
      0,
      expect.stringContaining('add --failed-cas mismatch'),
    ]);
    expect((await typed(lab, ...args, '--failed-cas', 'mismatch')).exitCode).toBe(1);
  });

  test('tells the order of two versions, which need not be the order of the writes', async () => {
    const { lab, paths } = withFiles({
      'cycle.edn': `{:process 0, :type :ok, :value [[:append :x 1] [:append :y 1]]}
{:process 1, :type :ok, :value [[:append :x 2] [:append :y 2]]}
{:process 2, :type :ok, :value [[:r :x [1 2]] [:r :y [2 1]]]}`,
    });
    const { stdout } = await typed(lab, 'check', ...paths, '--isolation');
    expect(stdout).toContain('made an earlier version of x than transaction 2');
  });

  test('tells the isolation of transactions, with the cycle that shows an anomaly', async () => {
    const { lab, paths } = withFiles({
      'skew.edn': `{:process 0, :type :ok, :value [[:r :x nil] [:append :y 1]]}
{:process 1, :type :ok, :value [[:r :y nil] [:append :x 2]]}`,
    });
    const svg = `${lab.dir}/skew.svg`;
    const args = ['check', ...paths, '--isolation'];
    const { exitCode, stdout } = await typed(lab, ...args, '--svg', svg);
    expect(stdout).toMatch(/^not serializable +.*skew\.edn {2}2 transactions, \d+ ms$/m);
    expect(stdout).toContain('Kept: read-uncommitted, read-committed, snapshot-isolation.');
    expect(stdout).toMatch(/write-skew: .*\n.*read x without what was written by transaction 2/);
    expect(lab.read('skew.svg')).toContain('read x without what was written by 2');
    expect(exitCode).toBe(1);
    expect((await typed(lab, ...args, '--level', 'snapshot-isolation')).exitCode).toBe(0);
    expect(await asked(lab, ...args)).toMatchObject({
      files: [
        {
          verdict: 'violated',
          anomalies: [{ name: 'write-skew', links: [{ from: 1, to: 2 }, {}] }],
        },
      ],
    });
  });
});

test('a guarantee that holds alone points to the four together, which find a stale read', async () => {
  const { lab, paths } = withFiles({
    'run.csv': 'client,op,value,start,end\na,write,1,1,2\na,write,2,3,4\na,read,1,5,6',
  });
  const checked = (consistency: string) =>
    typed(
      lab,
      'check',
      ...paths,
      '--model',
      'register',
      '--max-ms',
      '9',
      '--consistency',
      consistency,
    );
  const alone = await checked('read-your-writes');
  expect(alone.exitCode).toBe(0);
  expect(alone.stdout).toContain('see --consistency session-guarantees');
  expect(alone.stderr).toContain('Without effect: --max-ms');
  expect((await checked('session-guarantees')).exitCode).toBe(1);
});

test.each(['causal', 'read-your-writes', 'session-guarantees'])(
  '--initial applies to %s',
  async (consistency) => {
    const exitCodeOf = async (rows: string): Promise<number> => {
      const { lab, paths } = withFiles({ 'run.csv': `client,op,value,start,end\n${rows}` });
      const options = ['--model', 'register', '--initial', '0', '--consistency', consistency];
      return (await typed(lab, 'check', ...paths, ...options)).exitCode;
    };
    expect(await exitCodeOf('a,read,0,1,2\na,write,1,3,4')).toBe(0);
    expect(await exitCodeOf('a,write,1,1,2\na,read,0,3,4')).toBe(1);
    expect(await exitCodeOf('a,read,0,1,2\na,write,0,3,4')).toBe(2);
  },
);

test.skipIf(process.platform === 'win32')('reads all of a history from a pipe', async () => {
  const { lab } = withFiles({ 'stale.log': STALE });
  execFileSync('mkfifo', ['pipe'], { cwd: lab.dir });
  // A second reader gets an empty text, and does not wait for ever.
  const script = 'cat stale.log > pipe; sleep 2; : > pipe';
  const writer = spawn('sh', ['-c', script], { cwd: lab.dir, stdio: 'ignore' });
  const { stdout } = await typed(lab, 'check', `${lab.dir}/pipe`, '--model', 'cas-register');
  writer.kill();
  expect(stdout).toMatch(/^not linearizable .* 4 operations/);
});
