import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { create } from 'tar';
import { oldNames } from './old-names.ts';

const PACKAGES = 'packages';
/** The script that `npm init` writes. It always fails. */
const NO_TEST = 'echo "Error: no test specified" && exit 1';

interface Manifest {
  readonly version?: string;
  readonly scripts?: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
  readonly [field: string]: unknown;
}

/**
 * Packs this program into an archive in the course, from which npm installs it. The course then works on
 * other machines, and npm never looks for a package of that name in the registry.
 */
export async function bringProgram(source: string, folder: string): Promise<void> {
  const own = manifestIn(source);
  const packages = join(folder, PACKAGES);
  mkdirSync(packages, { recursive: true });
  const made = join(packages, `.netsplit-${process.pid}.tgz`);
  const content = ['package.json', 'README.md', 'LICENSE', 'bin', 'dist'];
  await create(
    { cwd: source, file: made, gzip: true, portable: true, mtime: new Date(0), prefix: 'package' },
    content.filter((name) => existsSync(join(source, name))),
  );
  // The lock file keeps the hash of an archive beside its name, so changed content needs a new name.
  const hash = createHash('sha256').update(readFileSync(made)).digest('hex').slice(0, 8);
  const name = `netsplit-${own.version ?? '0'}-${hash}.tgz`;
  for (const old of readdirSync(packages)) {
    if (/^netsplit-.*\.tgz$/.test(old)) rmSync(join(packages, old));
  }
  renameSync(made, join(packages, name));
  for (const [path, text] of oldNames()) {
    mkdirSync(dirname(join(packages, path)), { recursive: true });
    writeFileSync(join(packages, path), text);
  }
  writeManifest(folder, own, `file:${PACKAGES}/${name}`);
}

function writeManifest(folder: string, own: Manifest, program: string): void {
  const file = join(folder, 'package.json');
  const { dependencies, scripts, ...rest } = existsSync(file) ? manifestIn(folder) : {};
  const types = Object.fromEntries(
    ['@types/node', 'typescript'].map((name) => [name, own.devDependencies?.[name] ?? '*']),
  );
  const workspaces: readonly unknown[] = Array.isArray(rest['workspaces'])
    ? rest['workspaces']
    : [];
  const ownScripts = Object.entries(scripts ?? {}).filter(([, script]) => script !== NO_TEST);
  const manifest = {
    name: 'netsplit-course',
    private: true,
    ...rest,
    type: 'module',
    workspaces: [...new Set([`${PACKAGES}/*`, ...workspaces])],
    scripts: { start: 'netsplit', test: 'netsplit test', ...Object.fromEntries(ownScripts) },
    dependencies: { ...types, ...dependencies, netsplit: program },
  };
  writeFileSync(file, `${JSON.stringify(manifest, undefined, 2)}\n`);
}

const manifestIn = (folder: string): Manifest =>
  JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest;
