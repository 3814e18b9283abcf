import { transform } from 'esbuild';
import { cpSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Newcomer } from '../course/newcomer.ts';
import { hasChanged } from '../course/recent-changes.ts';
import { CONSUMER } from './consumer.ts';
import { ours, Outsider } from './outsider.ts';

const outsider = new Outsider();
const PACKAGE = 'node_modules/netsplit';
const GUIDE = 'docs/guides/engineer/install.md';

// For a git address, npm installs all tools of the repository, packs it, and installs the archive. That takes a minute longer.
beforeAll(() =>
  hasChanged('package.json', 'package-lock.json', 'packages/netsplit/build/', GUIDE)
    ? outsider.install(...optionsOfTheGuide(), `git+${pathToFileURL(ours()).href}`)
    : installArchive(),
);

function optionsOfTheGuide(): string[] {
  const guide = readFileSync(ours(GUIDE), 'utf8');
  return /^npm install (.*)git\+/m.exec(guide)?.[1]?.match(/\S+/g) ?? [];
}

async function installArchive(): Promise<void> {
  const newcomer = new Newcomer();
  try {
    const packed = await newcomer.npm('pack', '--silent');
    if (packed.exitCode !== 0) throw new Error(packed.text);
    await outsider.install(join(newcomer.folder, packed.stdout.trim()));
  } finally {
    newcomer.leave();
  }
}

afterAll(() => outsider.leave());

/** A TypeScript program, run by Node in the folder of the project. */
async function run(name: string, source: string, exitCode = 0): Promise<string> {
  const { code } = await transform(source, { loader: 'ts', target: 'es2025' });
  outsider.write(`${name}.mjs`, code);
  const ended = await outsider.node(`${name}.mjs`);
  expect(ended.stderr).toBe('');
  expect(ended.exitCode).toBe(exitCode);
  return ended.stdout;
}

const program = (name: string): string =>
  readFileSync(ours('tests/package/programs', `${name}.ts`), 'utf8');

describe('the package netsplit, installed elsewhere', () => {
  it('has nothing that publint objects to', async () => {
    const publint = ours('node_modules/publint/src/cli.js');
    const linted = await outsider.node(publint, 'run', PACKAGE, '--strict', '--pack', 'false');
    expect(linted.text).toContain('All good!');
  });

  it('names files that are there, in its manifest, in code and in declarations', () => {
    const folder = join(outsider.folder, PACKAGE);
    const { exports } = JSON.parse(outsider.read(`${PACKAGE}/package.json`)) as {
      exports: Record<string, Record<string, string> | string>;
    };
    const entries = Object.values(exports).flatMap((entry) =>
      typeof entry === 'string' ? [entry] : Object.values(entry),
    );
    expect(entries.filter((entry) => !existsSync(join(folder, entry)))).toEqual([]);
    const named = readdirSync(join(folder, 'dist'), { recursive: true, encoding: 'utf8' })
      .filter((name) => /\.(m?js|ts)$/.test(name))
      .flatMap((name) => {
        const text = readFileSync(join(folder, 'dist', name), 'utf8');
        return [
          ...text.matchAll(/(?:^(?:import|export) .*from |import\()['"](\.[^'"]+)['"]/gm),
        ].map(([, target = '']) => ({ name, target }));
      });
    expect(named.length).toBeGreaterThan(1000);
    const missing = named.filter(
      ({ name, target }) => !existsSync(join(folder, 'dist', dirname(name), target)),
    );
    expect(missing).toEqual([]);
  });

  it('finds what breaks a property of a protocol of one’s own', async () => {
    const found = await run('property', program('property'), 1);
    expect(found).toContain('1 asked, and 2 tickets were given');
    const [, trace = ''] = / --replay (\S+)/.exec(found) ?? [];
    const again = await outsider.node('property.mjs', '--replay', trace);
    expect(again.text).toContain('1 asked, and 2 tickets were given');
  });

  it('has a command that npm finds', async () => {
    expect((await outsider.npm('exec', '--', 'netsplit', '--help')).text).toContain('npx netsplit');
  });

  it("names the setting that Yarn needs in place of Plug'n'Play", async () => {
    outsider.write('pnp.mjs', "process.versions.pnp = '3';");
    const ended = await outsider.node('--import=./pnp.mjs', `${PACKAGE}/bin/netsplit.mjs`);
    expect(ended.stderr).toContain('yarn config set nodeLinker node-modules');
    expect(ended.exitCode).toBe(4);
  });

  it('judges a history', async () => {
    expect(await run('history', program('history'))).toBe('not-linearizable\n');
  });

  it('explores a model', async () => {
    expect(await run('exploration', program('exploration'))).toContain(
      'no increment is lost: violated (2 writes, and the counter is 1), after 17 states',
    );
  });

  it('finds the bug of an async service', async () => {
    const shop = 'packages/netsplit/examples/shop';
    for (const service of ['shop.ts', 'warehouse.ts']) {
      outsider.write(service, readFileSync(ours(shop, service), 'utf8'));
    }
    const orders = readFileSync(ours(shop, 'orders.ts'), 'utf8');
    expect(await run('orders', orders, 1)).toContain('2 items were taken for 1 orders');
  });

  it('has one copy of each class, under all names', async () => {
    const names = await run(
      'names',
      `import { Node } from 'netsplit';
       import { Node as again } from 'netsplit/node';
       import { Node as third } from 'netsplit/simulator';
       console.log(Node === again, Node === third);`,
    );
    expect(names).toBe('true true\n');
  });

  it.each([
    ['nodenext', { module: 'nodenext' }],
    ['bundler', { module: 'esnext', moduleResolution: 'bundler' }],
  ])('gives its types to the strictest project, with %s', async (name, resolution) => {
    outsider.write(`${name}/consumer.ts`, CONSUMER);
    for (const one of ['property', 'history', 'exploration']) {
      outsider.write(`${name}/${one}.ts`, program(one));
    }
    outsider.write(`${name}/package.json`, '{ "type": "module" }');
    outsider.write(
      `${name}/tsconfig.json`,
      JSON.stringify({
        compilerOptions: {
          ...resolution,
          target: 'es2025',
          // No types of Node's: the package must do without. The programs need `console`.
          lib: ['es2025'],
          types: [],
          strict: true,
          exactOptionalPropertyTypes: true,
          noPropertyAccessFromIndexSignature: true,
          noUncheckedIndexedAccess: true,
          noImplicitOverride: true,
          noUnusedLocals: true,
          verbatimModuleSyntax: true,
          noEmit: true,
          skipLibCheck: false,
        },
      }),
    );
    outsider.write(
      `${name}/console.d.ts`,
      'declare const console: { log(...all: unknown[]): void };',
    );
    const { exitCode, text } = await outsider.typeCheck(name);
    expect(text).toBe('');
    expect(exitCode).toBe(0);
  });
});

describe('the command in a project that has no course', () => {
  const netsplit = (...args: string[]) => outsider.node(`${PACKAGE}/bin/netsplit.mjs`, ...args);

  it.each([
    ['verify', 3],
    ['update', 3],
    ['course', 3],
    ['hint first-contact', 2],
  ])('answers %s with the way to begin one', async (command, exitCode) => {
    const refused = await netsplit(...command.split(' '));
    expect(refused.text).toContain('npx netsplit begin my-course');
    expect(refused.exitCode).toBe(exitCode);
  });

  it('names a package that a lab imports in vain, and not those of graders', async () => {
    cpSync(ours('packages/cli/templates/lab'), join(outsider.folder, 'own'), { recursive: true });
    outsider.write('own/tests/index.ts', "import 'not-installed';");
    const { text } = await netsplit('test', './own', '--solution');
    expect(text).toContain("'not-installed'");
    expect(text).not.toContain('pg-boss');
  });

  it('gives no example with a file that only a clone has', async () => {
    const { text } = await netsplit('explore', '--help');
    expect(text).toContain('my-model.ts');
    expect(text).not.toContain('packages/');
  });
});

describe('a course that the package begins in an empty folder', () => {
  const inCourse = (...args: string[]) => outsider.node('--eval', IN_COURSE, '--', ...args);
  // The program that was installed there, in the folder of the course.
  const IN_COURSE = `
    const { spawnSync } = require('node:child_process');
    const args = ['node_modules/netsplit/bin/netsplit.mjs', ...process.argv.slice(1)];
    process.exitCode = spawnSync(process.execPath, args, { cwd: 'mon cours', stdio: 'inherit' }).status;`;

  it('shows its first failing test', async () => {
    outsider.pinPackages('mon cours');
    const begun = await outsider.node(`${PACKAGE}/bin/netsplit.mjs`, 'begin', 'mon cours');
    expect(begun.text).toContain('A1 failed');
    expect(begun.exitCode).toBe(0);
  });

  it('passes the first part of a lab with right code, under the old name and the new', async () => {
    const solution = readdirSync(ours('labs/first-contact/solution')).filter((name) =>
      name.endsWith('.ts'),
    );
    for (const name of solution) {
      const text = readFileSync(ours('labs/first-contact/solution', name), 'utf8');
      outsider.write(
        `mon cours/labs/first-contact/src/${name}`,
        name === 'index.ts' ? text.replace('@netsplit/simulator/node', 'netsplit/node') : text,
      );
    }
    const tested = await inCourse('test', 'first-contact', 'A');
    expect(tested.text).toContain('7 of 7 tests pass');
    expect(tested.exitCode).toBe(0);
  });

  it('gives an editor the types of a lab', async () => {
    const { exitCode, text } = await outsider.typeCheck('mon cours/labs/first-contact');
    expect(text).toBe('');
    expect(exitCode).toBe(0);
  });

  it('updates what it has brought, and leaves a student’s code alone', async () => {
    const page = 'mon cours/labs/first-contact/README.md';
    const code = outsider.read('mon cours/labs/first-contact/src/index.ts');
    const text = outsider.read(page);
    outsider.write(page, 'My notes.');
    const updated = await inCourse('update', '--no-install');
    expect(updated.text).toContain('You had changed labs/first-contact/README.md');
    expect(outsider.read(page)).toBe(text);
    expect(outsider.read('mon cours/labs/first-contact/src/index.ts')).toBe(code);
  });

  it('refuses an update that would take away a lab with code', async () => {
    const list = 'mon cours/netsplit-course.json';
    const text = outsider.read(list);
    outsider.write(list, text.replace(/"files": ?\{/, '$&"labs/later/lab.json":"0",'));
    outsider.write('mon cours/labs/later/src/index.ts', '');
    const refused = await inCourse('update', '--no-install');
    outsider.write(list, text);
    expect(refused.text).toContain('lacks later, where you have code');
    expect(refused.exitCode).toBe(3);
  });

  it('names the packages that only graders need', async () => {
    const refused = await inCourse('grade', 'labs', '--lab', 'first-contact', '--out', 'results');
    expect(refused.text).toMatch(/Type once: npm install .*pg-boss@/);
    expect(refused.exitCode).toBe(4);
  });

  it.runIf(process.platform === 'linux')(
    'grades a class once those packages are installed',
    async () => {
      const grade = [
        'grade',
        'class',
        '--lab',
        'first-contact',
        '--tests',
        'A1',
        '--out',
        'results',
      ];
      outsider.write(
        'mon cours/class/ada/index.ts',
        readFileSync(ours('labs/first-contact/solution/index.ts'), 'utf8'),
      );
      const [, wanted = ''] = /npm install (.*)/.exec((await inCourse(...grade)).text) ?? [];
      const flags = ['--prefix', 'mon cours', '--prefer-offline', '--no-audit', '--no-fund'];
      expect((await outsider.npm('install', ...wanted.split(' '), ...flags)).exitCode).toBe(0);
      const graded = await inCourse(...grade, '--jobs', '1', '--seeds', '1');
      expect(graded.exitCode, graded.text).toBe(0);
      expect(outsider.read('mon cours/results/verdicts.jsonl')).toContain('"status":"passed"');
    },
  );

  it('does not begin where there are files', async () => {
    const refused = await outsider.node(`${PACKAGE}/bin/netsplit.mjs`, 'begin', 'mon cours');
    expect(refused.text).toContain('has files in it');
    expect(refused.exitCode).toBe(3);
  });
});
