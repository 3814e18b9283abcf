import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { create } from 'tar';
import { describe, expect, onTestFinished, test } from 'vitest';
import { clusterExploration, labTest } from '@netsplit/harness';
import { writeStarter } from '@netsplit/languages';
import { type Language, LANGUAGE_NAMES, LANGUAGES } from '@netsplit/languages/language';
import { type GradeOptions, gradeSubmission } from '../../src/grade/grade.ts';
import { takeIn } from '../../src/intake/intake.ts';
import { canJail } from './can-jail.ts';

const lab = 'first-contact';
const labDir = join(import.meta.dirname, '../../../../labs', lab);

const canGrade = (language: Language): boolean =>
  canJail && existsSync(`/usr/bin/${LANGUAGES[language].tool}`);

function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-program-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

/** Grades with a test that asks c1, c2, and c1 again after a crash. Returns the verdict and the responses. */
async function grade(submission: string, options: Partial<GradeOptions> = {}) {
  const responses: unknown[] = [];
  const asking = labTest({
    id: 'A1',
    part: 'A',
    title: 'nodes are asked',
    reading: { work: '', section: '' },
    run: async (subject) => {
      const cluster = subject.cluster({
        nodes: { c1: 'client', c2: 'client' },
        faults: [{ kind: 'crash', node: 'c1', atMs: 15, forMs: 1 }],
      });
      for (const node of ['c1', 'c2', 'c1']) {
        const asked = cluster.request(node, 'secret input');
        await cluster.runFor(10);
        responses.push(asked.response);
      }
    },
  });
  const { verdicts } = await gradeSubmission({
    submission,
    lab,
    labDir,
    tests: [asking],
    seeds: [1],
    languages: LANGUAGE_NAMES,
    ...options,
  });
  return { ...verdicts[0], responses };
}

/** A submission in Python whose nodes respond with the value of an expression. */
async function responding(expression: string): Promise<string> {
  const folder = folderWith({});
  await writeStarter('python', labDir, folder);
  writeFileSync(
    join(folder, 'node.py'),
    `import os, time
from netsplit import Node, run
shared = []
def fails(work):
    try:
        work()
    except OSError:
        return True
class Client(Node):
    def on_request(self, id, request):
        self.respond(id, ${expression})
run({"client": Client})
`,
  );
  return folder;
}

describe('the intake', () => {
  test('takes the sources of this lab’s program from a repository with several', async () => {
    const paths = [
      'raft-go/node.go',
      ...['node.go', 'go.mod', 'plot.py'].map((name) => `${lab}-go/${name}`),
    ];
    const { files, ignored } = await takeIn(
      folderWith(Object.fromEntries(paths.map((path) => [path, '']))),
      lab,
    );
    expect(files.map(({ path }) => path)).toEqual(['go.mod', 'node.go']);
    expect(ignored.toSorted()).toEqual([`${lab}-go/plot.py`, 'raft-go/node.go']);
  });

  test('takes a package of Python with the name of Rust’s builds', async () => {
    const folder = folderWith({ 'node.py': '', 'target/host.py': '' });
    expect((await takeIn(folder, lab)).files).toHaveLength(2);
  });

  test('leaves out the packages of a virtual environment with any name', async () => {
    const folder = folderWith({ 'node.py': '', 'env/lib/python3.11/site-packages/six.py': '' });
    expect((await takeIn(folder, lab)).files).toEqual([{ path: 'node.py', text: '' }]);
  });

  test('prefers a packed solution in TypeScript to a script beside it', async () => {
    const folder = folderWith({ 'node.py': '' });
    await create({ file: join(folder, 'mine.tar'), cwd: folderWith({ 'index.ts': '' }) }, [
      'index.ts',
    ]);
    expect((await takeIn(folder, lab)).files).toEqual([{ path: 'index.ts', text: '' }]);
  });

  test('ignores scripts beside a solution in TypeScript', async () => {
    const folder = folderWith({ 'index.ts': '', 'node.py': '', 'large.py': '#'.repeat(600_000) });
    symlinkSync('node.py', join(folder, 'link.py'));
    expect((await takeIn(folder, lab)).files).toEqual([{ path: 'index.ts', text: '' }]);
  });
});

test.each([{ languages: [] }, { host: 'direct' }] as const)(
  'a program does not run with %j',
  async (options) => {
    expect(await grade(folderWith({ 'node.py': '' }), options)).toMatchObject({
      status: 'not-run',
      why: 'refused',
    });
  },
);

describe.skipIf(!canGrade('python'))('a program in the jail', () => {
  test('is told of an error in the name that its language gives the handler', async () => {
    const { message } = await grade(await responding('1 / 0'));
    expect(message).toMatch(/^Your on_request failed with an error \(node\.py:\d+\)\.$/);
  });

  test('that cannot copy its nodes is told so by an exhaustive test', async () => {
    const folder = await responding('1');
    const library = join(folder, 'netsplit.py');
    writeFileSync(
      library,
      readFileSync(library, 'utf8').replace('"copies": True', '"copies": False'),
    );
    const search = clusterExploration({
      id: 'A1',
      title: 'all runs',
      reading: { work: '', section: '' },
      violates: 'nothing',
      explore: { nodes: { c1: 'client' }, requests: [{ node: 'c1', request: 1 }], properties: [] },
    });
    const { status, message } = await grade(folder, { tests: [search] });
    expect(status).toBe('failed');
    expect(message).toContain('cannot copy its nodes');
  });

  test.each([
    ['prints more than it may send', 'print("x" * 2_000_000) or 1'],
    ['writes to the null device', 'open(os.devnull, "w").write("x")'],
    ['reads its own line', '__import__("inspect").stack()[0].code_context[0].count("respond(")-1'],
  ])('that %s passes, as it does at home', async (_, expression) => {
    const verdict = await grade(await responding(expression), { limits: { clusterMiB: 1 } });
    expect(verdict).toMatchObject({ status: 'passed', responses: [1, 1, 1] });
  });

  test('that ends at its start is shown its error', async () => {
    const { status, message } = await grade(folderWith({ 'node.py': 'open("debug.log", "w")' }));
    expect(status).toBe('failed');
    expect(message).toMatch(/node.py", line 1.*Read-only file system: 'debug.log'/s);
  });

  test('that prints before it imports its library is told that its standard output is for answers', async () => {
    const folder = await responding('1');
    const main = join(folder, 'node.py');
    writeFileSync(main, `print("starting", flush=True)\n${readFileSync(main, 'utf8')}`);
    const { status, why, message } = await grade(folder);
    expect({ status, why }).toEqual({ status: 'failed', why: 'protocol' });
    expect(message).toContain('wrote a line to its standard output that is no valid answer');
  });

  test('shares no variable between nodes, or across a crash', async () => {
    expect(await grade(await responding('shared.append(1) or len(shared)'))).toMatchObject({
      status: 'passed',
      responses: [1, 1, 1],
    });
  });

  test('that was handed in without the starter’s other files gets them', async () => {
    const main = readFileSync(join(await responding('contract.__name__'), 'node.py'), 'utf8');
    const { responses } = await grade(folderWith({ 'node.py': `import contract\n${main}` }));
    expect(responses[0]).toBe('contract');
  });

  test('with a package of the name contract keeps it', async () => {
    const main = readFileSync(join(await responding('own.ONE'), 'node.py'), 'utf8');
    const files = { 'node.py': `from contract import own\n${main}`, 'contract/own.py': 'ONE = 1' };
    expect((await grade(folderWith(files))).responses[0]).toBe(1);
  });

  test('is told of a global variable if a failed test runs differently in a new process', async () => {
    const answersOne = (id: string) =>
      labTest({
        id,
        title: 'the first answer is 1',
        reading: { work: '', section: '' },
        run: async (subject) => {
          const cluster = subject.cluster({ nodes: { c1: 'client' } });
          const asked = cluster.request('c1', 0);
          await cluster.runFor(10);
          cluster.expect(asked.response === 1, 'it is not');
        },
      });
    const messagesOf = async (expression: string) => {
      const submission = await responding(expression);
      const tests = ['A1', 'A2'].map(answersOne);
      const options = { submission, lab, labDir, tests, seeds: [1], languages: LANGUAGE_NAMES };
      const { verdicts } = await gradeSubmission(options);
      return verdicts.flatMap(({ status, message }) => (status === 'failed' ? message : []));
    };
    expect(await messagesOf('shared.append(1) or len(shared)')).toEqual([
      expect.stringContaining('such as a global variable'),
    ]);
    expect(await messagesOf('2')).toEqual(Array(2).fill('One of the checks of this test failed.'));
  });

  test('cannot read the grader’s files, write a file, or fork', async () => {
    const folder = folderWith({ answer: '42' });
    chmodSync(folder, 0o755);
    const tries = `lambda: open("${folder}/answer"), lambda: open("note", "w"), os.fork`;
    const { responses } = await grade(await responding(`[fails(work) for work in (${tries})]`));
    expect(responses[0]).toEqual([true, true, true]);
  });

  test.each([
    ['protocol', `os.write(1, b'{"status":"passed"}\\n')`, {}],
    ['exit', 'os._exit(0)', {}],
    ['threw', 'int(request)', {}],
    ['hang', 'any(iter(int, 1))', { eventCpuMs: 700 }],
    ['memory', '[b"x" * 50_000_000, time.sleep(100)]', { heapMiB: 48 }],
    ['flood', '"x" * 2_000_000', { clusterMiB: 1 }],
    ['not-loaded', ')', {}],
  ])('fails with "%s", and reveals no input', async (why, expression, limits) => {
    const verdict = await grade(await responding(expression), { limits });
    expect(verdict).toMatchObject({ status: 'failed', why });
    expect(verdict.message).not.toContain('secret input');
  });
});

test.skipIf(!canGrade('go'))('a program in Go is built and run in the jail', async () => {
  const folder = folderWith({});
  await writeStarter('go', labDir, folder);
  expect(await grade(folder)).toMatchObject({ status: 'passed', host: 'jail' });
});

test.skipIf(!canGrade('go'))(
  'the files of a program in Go build without their folders',
  async () => {
    const folder = folderWith({});
    await writeStarter('go', labDir, folder);
    const flat = ['node.go', 'netsplit/netsplit.go'].map((path) => [
      basename(path),
      readFileSync(join(folder, path), 'utf8'),
    ]);
    expect(await grade(folderWith(Object.fromEntries(flat)))).toMatchObject({ status: 'passed' });
  },
);

test.skipIf(!canGrade('go')).each([
  ['its library', 'netsplit/netsplit.go', 'netsplit/lib.go', undefined],
  ['its types, and no go.mod,', 'contract.go', 'types.go', 'go.mod'],
])(
  'a program in Go with %s under another name gets no second copy',
  async (_, was, now, lacking) => {
    const folder = folderWith({});
    await writeStarter('go', labDir, folder);
    renameSync(join(folder, was), join(folder, now));
    if (lacking !== undefined) rmSync(join(folder, lacking));
    expect(await grade(folder)).toMatchObject({ status: 'passed' });
  },
);

test.skipIf(!canGrade('go'))('a program in Go that lacks only its types gets them', async () => {
  const folder = folderWith({});
  await writeStarter('go', labDir, folder);
  rmSync(join(folder, 'contract.go'));
  writeFileSync(join(folder, 'own.go'), 'package main\nvar _ Echo\n');
  expect(await grade(folder)).toMatchObject({ status: 'passed' });
  writeFileSync(join(folder, 'own.go'), 'package main\nvar _ Echo\nvar _ Ecco\n');
  expect((await grade(folder)).message).toMatch(/^(?![^]*undefined: Echo)[^]*undefined: Ecco/);
});

test.skipIf(!canGrade('rust'))(
  'a program in Rust runs, and its compiler cannot read the grader’s files',
  async () => {
    const main = `fn main() { for (at, _) in std::io::stdin().lines().enumerate() { println!("{}", if at == 0 { r#"{"protocol":1}"# } else { "{}" }) } }`;
    const folder = folderWith({ 'node.rs': main });
    expect(await grade(folder)).toMatchObject({ status: 'passed' });
    chmodSync(folder, 0o755);
    const including = await grade(folderWith({ 'node.rs': `include!("${folder}/node.rs");` }));
    expect(including.message).toMatch(/does not compile.*No such file/s);
  },
);
