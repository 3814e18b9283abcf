// Makes `dist/`, which is what the package `netsplit` holds besides its manifest: JavaScript, types, and the course.
// The repository itself runs the sources.

import { execFileSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, extname, join } from 'node:path';
import { writeCourse } from './course.ts';
import { withCompiledNames } from './compiled-names.ts';
import { compiledManifest, type WorkspaceManifest } from './manifest.ts';
import { type Room, ROOMS } from './rooms.ts';

const ROOT = join(import.meta.dirname, '../../..');
const DIST = join(ROOT, 'dist');
const COMPILED = join(DIST, 'compiled');

rmSync(DIST, { recursive: true, force: true });
compile();
for (const room of ROOMS) furnish(room);
renameSync(join(COMPILED, 'packages/netsplit/src'), join(DIST, 'doors'));
rmSync(COMPILED, { recursive: true });
writeCourse(ROOT, join(DIST, 'course'));

function compile(): void {
  const typescript = createRequire(import.meta.url).resolve('typescript/package.json');
  const project = join(import.meta.dirname, 'tsconfig.json');
  // `npm run check` checks the types. Each further thread would compute the same types again.
  const options = ['--project', project, '--noCheck', '--singleThreaded', '--pretty', 'false'];
  execFileSync(process.execPath, [join(dirname(typescript), 'bin/tsc'), ...options], {
    stdio: 'inherit',
  });
}

/**
 * Puts a workspace where its name leads to it: Node, bundlers and compilers look for `@netsplit/…` in the `node_modules` of the
 * folders above, and so find one copy from everywhere in the package.
 */
function furnish({ folder, name, holds, isTyped }: Room): void {
  const source = join(ROOT, folder);
  const target = join(DIST, 'node_modules', name);
  for (const part of holds) {
    mkdirSync(target, { recursive: true });
    const compiled = join(COMPILED, folder, part);
    // A library in another language has no code to compile.
    if (existsSync(compiled)) renameSync(compiled, join(target, part));
    // Scripts and styles that need no compiler.
    cpSync(join(source, part), join(target, part), {
      recursive: true,
      filter: (path) => !/\.(tsx?|md)$/.test(path),
    });
  }
  if (name === '@netsplit/cli')
    cpSync(join(source, 'bin'), join(target, 'bin'), { recursive: true });
  for (const path of filesIn(target)) {
    if (path.endsWith('.d.ts') && !isTyped) rmSync(path);
    else if (['.ts', '.js', '.mjs'].includes(extname(path))) {
      writeFileSync(path, withCompiledNames(readFileSync(path, 'utf8')));
    }
  }
  const manifest = JSON.parse(
    readFileSync(join(source, 'package.json'), 'utf8'),
  ) as WorkspaceManifest;
  const compiled = compiledManifest(manifest, isTyped);
  writeFileSync(join(target, 'package.json'), `${JSON.stringify(compiled, undefined, 2)}\n`);
}

function filesIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
}
