import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { type Ended, typed, typedNpm } from '../course/typing.ts';

const ROOT = join(import.meta.dirname, '../..');
const require = createRequire(import.meta.url);

/** A project that is no part of this repository, and knows nothing of it. */
export class Outsider {
  readonly folder = realpathSync(mkdtempSync(join(tmpdir(), 'somebody’s projét ')));

  /** Makes a project whose packages will have the versions of this repository. */
  pinPackages(folder: string): void {
    const lock = JSON.parse(readFileSync(ours('package-lock.json'), 'utf8')) as {
      packages: Record<string, { link?: boolean }>;
    };
    const packages = Object.entries(lock.packages).filter(
      ([path, { link }]) => path.startsWith('node_modules/') && link !== true,
    );
    this.write(`${folder}/package.json`, '{}');
    this.write(
      `${folder}/package-lock.json`,
      JSON.stringify({ lockfileVersion: 3, packages: { '': {}, ...Object.fromEntries(packages) } }),
    );
  }

  /**
   * `npm install <what>`. The versions of packages from the registry are those of this repository, whose installation has put them
   * into npm's cache: no network is needed.
   */
  async install(...what: string[]): Promise<void> {
    this.pinPackages('.');
    const flags = ['--prefer-offline', '--no-audit', '--no-fund'];
    const { exitCode, text } = await this.npm('install', ...what, ...flags);
    if (exitCode !== 0) throw new Error(text);
  }

  leave(): void {
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }

  write(path: string, text: string): void {
    mkdirSync(dirname(join(this.folder, path)), { recursive: true });
    writeFileSync(join(this.folder, path), text);
  }

  read(path: string): string {
    return readFileSync(join(this.folder, path), 'utf8');
  }

  npm(...args: string[]): Promise<Ended> {
    return npm(this.folder, args);
  }

  node(...args: string[]): Promise<Ended> {
    return typed(this.folder, process.execPath, args, environment());
  }

  /** The types of the project in a folder, by the compiler of this repository. */
  typeCheck(project: string): Promise<Ended> {
    const typescript = dirname(require.resolve('typescript/package.json'));
    return this.node(join(typescript, 'bin/tsc'), '--project', project, '--pretty', 'false');
  }
}

/** `npm …` in a folder. */
function npm(folder: string, args: readonly string[]): Promise<Ended> {
  return typedNpm(folder, args, environment());
}

/** A folder of this repository. */
export function ours(...path: string[]): string {
  return join(ROOT, ...path);
}

/** The environment without npm's own variables, which describe this repository. */
function environment(): NodeJS.ProcessEnv {
  const own = Object.entries(process.env).filter(
    ([name]) => !/^npm_(config_)?local_prefix/.test(name),
  );
  // The default of npm 12, also for the older npm that comes with Node.js.
  return { ...Object.fromEntries(own), NO_COLOR: '1', npm_config_allow_git: 'none' };
}
