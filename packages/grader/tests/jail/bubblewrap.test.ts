import { chmodSync, existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { examineJail } from '../../src/doctor/abilities.ts';
import { confine } from '../../src/jail/confinement.ts';
import { JAIL_LIMITS } from '../../src/jail/limits.ts';
import { buildInJail, workingToolchain } from '../../src/jail/program/build.ts';
import { canJail } from './can-jail.ts';

const folders: string[] = [];

/** Puts a fake bubblewrap on the path, which prints a version and runs a command of the shell. */
function install(version: string, command = ''): void {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-bwrap-'));
  folders.push(folder);
  writeFileSync(join(folder, 'bwrap'), `#!/bin/sh\necho 'bubblewrap ${version}'\n${command}\n`);
  chmodSync(folder, 0o755);
  chmodSync(join(folder, 'bwrap'), 0o755);
  vi.stubEnv('PATH', `${folder}${delimiter}${process.env['PATH']}`);
}

afterEach(() => {
  vi.unstubAllEnvs();
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true });
});

describe.skipIf(!canJail)('a jail with an older bubblewrap', () => {
  it.each([
    ['0.6.1', false],
    ['0.8.0', true],
    ['0.11.0', true],
    ['1.0.0', true],
  ])('with version %s, forbids code to make namespaces: %s', (version, isForbidden) => {
    install(version);
    expect(confine(JAIL_LIMITS).args.includes('--disable-userns')).toBe(isForbidden);
  });

  it('is refused if bubblewrap lacks other options', async () => {
    install('0.4.1');
    expect(await examineJail()).toContainEqual({
      what: 'bubblewrap',
      holds: false,
      found: '0.4 is too old',
      todo: 'Install bubblewrap 0.5 or newer, or grade in the container.',
    });
  });
});

const canBuild = canJail && existsSync('/usr/bin/python3');

it.skipIf(!canBuild)('a bubblewrap that is killed during a build is no compile error', () => {
  workingToolchain('python');
  install('0.11.0', 'kill -KILL $$');
  expect(() => buildInJail('python', [{ path: 'node.py', text: '' }])).toThrow(
    'The compiler’s jail did not run to its end.',
  );
});
