import { expect, onTestFinished, test } from 'vitest';
import { liveLab } from '../src/commands/view/live-lab.ts';
import { runToShow } from '../src/runs/run-to-show.ts';
import { Terminal } from '../src/terminal/terminal.ts';
import { Desk } from '../src/workspace/desk.ts';
import { asked, streams, typed } from './in-process.ts';
import { LoneLab } from './lone-lab.ts';

/** The echo lab, solved by a program that speaks the protocol itself. It sends nothing again. */
const PROGRAM = `
import { createInterface } from 'node:readline';
for await (const text of createInterface({ input: process.stdin })) {
  const { type, from, id, message, request, node } = JSON.parse(text);
  const effects = [];
  if (type === 'request') effects.push({ do: 'send', to: 's1', message: { id, request } });
  if (type === 'message' && from === 'c1') effects.push({ do: 'send', to: from, message });
  if (type === 'message' && from === 's1') {
    effects.push({ do: 'respond', id: message.id, response: message.request });
  }
  const answers = { hello: { protocol: 1 }, state: { state: { node } } };
  console.log(JSON.stringify(answers[type] ?? { effects }));
}
`;

test('tests run on a program in another language, and name it in what to type next', async () => {
  const lab = new LoneLab();
  lab.write('node.mjs', PROGRAM);
  const bin = `'${process.execPath}' node.mjs`;
  const found = await asked(lab, 'test', '.', '--bin', bin, '--jobs', '1');
  expect(found).toMatchObject({
    subject: `program:${bin}`,
    tests: [
      { id: 'A1', status: 'passed' },
      { id: 'B1', status: 'failed' },
    ],
  });
  const { stdout } = await typed(lab, 'test', '.', 'B1', '--bin', bin, '--jobs', '1');
  expect(stdout).toContain('node.mjs, seed 1');
  expect(stdout).toMatch(/Run it again .*echo-B1.*--bin /s);

  expect((await typed(lab)).stdout).toMatch(/Your code: your program\.[^]*next one to run is B1/);

  const trace = '.netsplit/failures/echo-B1.trace.ndjson';
  const unnamed = await typed(lab, 'replay', trace);
  expect(unnamed.trouble?.message).toContain('was recorded on a program');
  expect((await typed(lab, 'replay', trace, '--bin', bin)).exitCode).toBe(0);
  expect((await typed(lab, 'simulate', '.', '--bin', bin)).stdout).toContain('answered r1: hello');
});

test('replay names a handler as the program’s language does', async () => {
  const lab = new LoneLab();
  lab.write(
    'node.mjs',
    PROGRAM.replace(
      'protocol: 1 }',
      "protocol: 1, language: 'python' }, request: { error: { message: 'no' } }",
    ),
  );
  const bin = `'${process.execPath}' node.mjs`;
  await typed(lab, 'test', '.', 'A1', '--bin', bin, '--jobs', '1');
  const { stdout } = await typed(lab, 'replay', 'A1', '--bin', bin);
  expect(stdout).toContain('It failed again: c1 failed in on_request');
});

test('a program and the reference are not tested at once, and no program is no bug of ours', async () => {
  const lab = new LoneLab();
  const both = await typed(lab, 'test', '.', '--bin', 'true', '--solution');
  expect(both.trouble).toMatchObject({ kind: 'usage' });
  const none = await typed(lab, 'test', '.', '--bin', './nothing-there');
  expect(none.trouble).toMatchObject({ kind: 'code' });
  expect(none.trouble?.message).toContain('nothing-there');
});

test('a test that the program cannot take is no success', async () => {
  const lab = new LoneLab();
  lab.write('node.mjs', PROGRAM);
  const tests = lab.read('tests/index.ts');
  // Of the kind that tries every run: it has to copy nodes.
  lab.write(
    'tests/index.ts',
    tests
      .replace('labTest({', '({ ...labTest({')
      .replace('  }),\n  labTest({', "  }), kind: 'exhaustive' }),\n  labTest({"),
  );
  const bin = `'${process.execPath}' node.mjs`;
  const { trouble } = await typed(lab, 'test', '.', 'A1', '--bin', bin);
  expect(trouble?.message).toContain(
    'No test was run, because the program cannot copy its nodes: A1',
  );
});

test('a program in Python begins with one class for each name in the contract', async () => {
  const lab = new LoneLab();
  const shared = lab
    .read('contract.ts')
    .replace("client: 'Client'", "client: 'Client', proxy: 'Client'");
  lab.write('contract.ts', shared);
  const { stdout } = await typed(lab, 'new', 'python', '.', '--dir', 'mine');
  expect(stdout).toContain('--bin mine');
  const program = lab.read('mine/node.py');
  expect(program.match(/^class \w+/gm)).toEqual(['class Client', 'class Server']);
  expect(program).toContain('run({"client": Client, "proxy": Client, "server": Server})');
  expect(lab.read('mine/netsplit.py')).toContain('def run(');
});

test('conform accepts a program, and names the first wrong line of another', async () => {
  const lab = new LoneLab();
  lab.write('node.mjs', PROGRAM);
  const bin = `'${process.execPath}' node.mjs`;
  expect(await asked(lab, 'conform', bin)).toMatchObject({ conforms: true, protocol: 1 });
  lab.write('node.mjs', PROGRAM.replace("to: 's1'", "dest: 's1'"));
  const { exitCode, stdout } = await typed(lab, 'conform', bin);
  expect(stdout).toMatch(/answered line 4, {"type":"request".*at effects\.0\.to/s);
  expect(exitCode).toBe(1);
});

test('view records a scenario on a program', async () => {
  const lab = new LoneLab();
  lab.write('node.mjs', PROGRAM);
  const terminal = new Terminal(streams(), { json: false });
  const context = { terminal, desk: new Desk(lab.dir, terminal), env: {} };
  const { source } = await runToShow('.', { bin: `'${process.execPath}' node.mjs` }, context);
  expect(source).toEqual({ text: expect.stringContaining('"subject":"program:') as unknown });
});

test('a saved session that a program fails is shown on that program', async () => {
  const lab = new LoneLab();
  lab.write(
    'node.mjs',
    PROGRAM.replace('1 }', "1 }, request: { error: { message: 'not today' } }"),
  );
  const saved = {
    netsplitSession: 1,
    lab: 'echo',
    codeHash: '',
    seed: '1',
    nodes: [{ id: 'c1', role: 'client' }],
    faults: [],
    choices: [
      { do: 'request', node: 'c1', request: 'hello' },
      { do: 'run', forMs: 5 },
    ],
    events: 2,
    fingerprint: '0123456789abcdef',
  };
  lab.write('sessions/hello.json', JSON.stringify(saved));
  const bin = `'${process.execPath}' node.mjs`;
  const { stdout } = await typed(lab, 'test', '.', '--session', '--bin', bin);
  expect(stdout).toMatch(/netsplit view sessions\/hello.json --bin .*node.mjs/);
  const terminal = new Terminal(streams(), { json: false });
  const context = { terminal, desk: new Desk(lab.dir, terminal), env: {} };
  const { source } = await runToShow(`${lab.dir}/sessions/hello.json`, { bin }, context);
  expect(source).toEqual({ text: expect.stringContaining('not today') as unknown });
});

test('a live session gets a new process only when the program has changed', async () => {
  const lab = new LoneLab();
  lab.write('node.mjs', PROGRAM);
  const desk = new Desk(lab.dir, new Terminal(streams(), { json: false }));
  const live = await liveLab(
    desk.lab('.'),
    { bin: `'${process.execPath}' node.mjs`, cwd: lab.dir },
    desk,
  );
  onTestFinished(live.watch(() => {}));
  expect(await live.reload()).toBe(live.subject);
  lab.write('node.mjs', `${PROGRAM}\n`);
  expect((await live.reload()).codeHash).not.toBe(live.subject.codeHash);
});

test('submit packs the sources of a program, and not its builds', async () => {
  const lab = new LoneLab();
  await typed(lab, 'new', 'python', '.', '--dir', 'mine');
  lab.write('mine/.venv/other.py', '');
  expect(await asked(lab, 'submit', '.', '--bin', 'mine')).toMatchObject({
    files: [{ path: 'src/contract.py' }, { path: 'src/netsplit.py' }, { path: 'src/node.py' }],
  });
});
