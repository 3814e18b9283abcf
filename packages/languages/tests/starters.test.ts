import { spawnSync } from 'node:child_process';
import {
  appendFileSync,
  existsSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { runTests } from '@netsplit/harness';
import { contract } from '../../../labs/first-contact/contract.ts';
import { tests } from '../../../labs/first-contact/tests/index.ts';
import { adviceIn, openProgram, writeStarter } from '../src/index.ts';
import { type Language, LANGUAGES } from '../src/language.ts';
import { isInstalled, LABS, removeStarters, starterOf } from './programs.ts';

afterAll(removeStarters);

const labs = readdirSync(LABS).filter((lab) => existsSync(join(LABS, lab, 'contract.ts')));

/** Puts the starters of all labs below one starter, so that one run of the compiler checks them all. */
async function allStarters(language: Language): Promise<string> {
  const folder = await starterOf(language, 'first-contact');
  for (const lab of labs) await writeStarter(language, join(LABS, lab), join(folder, lab));
  return folder;
}

const runTool = (language: Language, cwd: string, ...args: string[]) =>
  spawnSync(LANGUAGES[language].tool, args, { cwd, encoding: 'utf8' });

const QUIET = { status: 0, stderr: '' };

test.skipIf(!isInstalled('python'))('every lab’s starter in Python runs', async () => {
  const script = `import runpy, sys
for lab in sys.argv[1:]:
    sys.path.insert(0, lab)
    runpy.run_path(lab + "/node.py")
    del sys.modules["contract"]`;
  expect(runTool('python', await allStarters('python'), '-c', script, ...labs)).toMatchObject(
    QUIET,
  );
});

test.each([
  ['python', /class ShardServer\(Replica\):\n {4}def on_entry.*class Client\(Node\)/s],
  ['go', /any-language\.md.*\ntype ShardServer struct/],
  ['rust', /any-language\.md.*\ndata! {\n.*\n +struct ShardServer/],
] as const)('a starter in %s leads a server to its replicated log', async (language, expected) => {
  const folder = await starterOf(language, 'sharded-store');
  expect(readFileSync(join(folder, LANGUAGES[language].main), 'utf8')).toMatch(expected);
});

test.skipIf(!isInstalled('go'))('every lab’s starter in Go compiles', async () => {
  const folder = await allStarters('go');
  for (const lab of labs) {
    rmSync(join(folder, lab, 'go.mod'));
    // A package that is not main is not linked.
    for (const file of ['node.go', 'contract.go'].map((name) => join(folder, lab, name))) {
      writeFileSync(file, readFileSync(file, 'utf8').replace('package main', 'package starter'));
    }
  }
  expect(runTool('go', folder, 'build', ...labs.map((lab) => `./${lab}`))).toMatchObject(QUIET);
});

test.skipIf(!isInstalled('rust'))('every lab’s starter in Rust compiles', async () => {
  const folder = await allStarters('rust');
  for (const [at, lab] of labs.entries()) {
    const file = join(folder, lab, 'node.rs');
    writeFileSync(
      file,
      readFileSync(file, 'utf8').replace('#[macro_use]\nmod netsplit;', 'use crate::netsplit;'),
    );
    appendFileSync(join(folder, 'node.rs'), `#[path = "${lab}/node.rs"] mod lab${at};\n`);
  }
  expect(
    runTool('rust', folder, '--edition=2021', '--emit=metadata', '-Adead_code', 'node.rs'),
  ).toMatchObject(QUIET);
});

test.skipIf(!isInstalled('go'))(
  'a program that does not compile is refused with the line',
  async () => {
    const cwd = await starterOf('go', 'first-contact');
    appendFileSync(join(cwd, 'node.go'), 'func {');
    expect(() => openProgram({ command: '.', cwd, contract })).toThrow(
      /does not compile.*node\.go:\d+/s,
    );
  },
);

async function firstFailure(cwd: string): Promise<string | undefined> {
  const subject = openProgram({ command: '.', cwd, contract });
  onTestFinished(() => subject.close());
  return (await runTests({ tests: tests.slice(0, 1), subject, twice: true }))[0]?.failure?.text;
}

test.skipIf(!isInstalled('python'))('a starter fails with advice in its own language', async () => {
  const text = await firstFailure(await starterOf('python', 'first-contact'));
  expect(text).toContain('on_request');
  expect(text).not.toMatch(/onRequest|onMessage/);
});

test.skipIf(!isInstalled('python'))(
  'running twice names the node that makes a random UUID',
  async () => {
    const file = join(await starterOf('python', 'first-contact', 'first_contact'), 'node.py');
    writeFileSync(
      file,
      `import uuid\n${readFileSync(file, 'utf8').replace('self.send(client, {', '$&"at": uuid.uuid4().hex, ')}`,
    );
    expect(await firstFailure(join(file, '..'))).toMatch(
      /run twice: event #\d+ \(s1 got .*message\.at/,
    );
  },
);

test.each([
  [
    'python',
    'In on_timer: self.set_timer(self.id, self.random.randint(1, 2)), self.sync(). Do this. a dict',
  ],
  ['go', 'In OnTimer: n.SetTimer(n.ID, n.Random.Integer(1, 2)), n.Sync(). Do this. a map'],
  [
    'rust',
    'In on_timer: node.set_timer(node.id, node.random.integer(1, 2)), node.sync(). Do this. a BTreeMap',
  ],
] as const)('advice has the names of the library for %s', (language, expected) => {
  expect(
    adviceIn(
      language,
      'In onTimer: this.setTimer(this.id, this.random.integer(1, 2)), this.disk.sync(). Do this. a Map',
    ),
  ).toBe(expected);
});

test('advice has the names of Python’s Replica', () => {
  expect(adviceIn('python', 'onEntry, onMessageFrom, onTick')).toBe(
    'on_entry, on_message_from, on_tick',
  );
});

test('advice quotes an argument as a string of Go or Rust', () => {
  const advice = "Call this.cancelTimer('9') for the client's timer.";
  expect(adviceIn('go', advice)).toBe(`Call n.CancelTimer("9") for the client's timer.`);
  expect(adviceIn('rust', advice)).toContain('cancel_timer("9")');
  expect(adviceIn('python', advice)).toContain("cancel_timer('9')");
});

test('each member of a union has the fields that an intersection adds', async () => {
  const types = readFileSync(join(await starterOf('python', 'crdts'), 'contract.py'), 'utf8');
  expect(types).toContain('MapUpdate = Union[MapUpdateAddOrRemove, MapUpdateClear]');
  expect(types).toContain('MapUpdateClear(TypedDict):\n    kind: Literal["clear"]\n    key: str');
});

test('the Replica of paxos is not taken for the reader of a replicated log', async () => {
  const program = readFileSync(join(await starterOf('python', 'paxos'), 'node.py'), 'utf8');
  expect(program).toContain('class MovableReplica(Node)');
});

test('advice names the shuffle of Go', () => {
  expect(adviceIn('go', 'with this.random.shuffle.')).toBe('with n.Random.Shuffle.');
});
