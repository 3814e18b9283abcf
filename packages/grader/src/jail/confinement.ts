import { spawnSync } from 'node:child_process';
import { accessSync, constants, readdirSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { librariesOfNode } from './libraries.ts';
import type { JailLimits } from './limits.ts';
import { supervisor } from './supervisor.ts';

/** A command that runs one program in the jail. */
export interface Confinement {
  readonly command: string;
  readonly args: readonly string[];
  /** The number of processes above the program: the supervisor, bubblewrap, and its init process. */
  readonly depth: number;
}

/** From the range of systemd's dynamic users, which no account has. */
const FIRST_UID = 61_184;
const UIDS = 4_000;

/** The descriptor with the program's text. */
export const PROGRAM_FD = 5;

let jails = 0;

/**
 * The command that runs a program in the jail: as a separate user, within limits, without network, files, devices
 * or other processes. The program's text comes from descriptor 5; the program can use 3 and 4.
 */
export function confine(limits: JailLimits): Confinement {
  const libraries = librariesOfNode().flatMap(({ file, inJail }) => ['--ro-bind', file, inJail]);
  return jailCommand(limits, [
    '--ro-bind',
    process.execPath,
    '/node',
    ...libraries,
    '--ro-bind-data',
    String(PROGRAM_FD),
    '/jail.cjs',
    '--remount-ro',
    '/',
    '--chdir',
    '/',
    '--setenv',
    'TZ',
    'UTC',
    '--setenv',
    'LC_ALL',
    'C',
    '/node',
    `--max-old-space-size=${limits.heapMiB}`,
    '--no-addons',
    '--disallow-code-generation-from-strings',
    '/jail.cjs',
  ]);
}

interface ProcessLimits extends Pick<JailLimits, 'addressSpaceMiB' | 'processes'> {
  readonly fileMiB?: number;
  readonly openFiles?: number;
  readonly cpuSeconds?: number;
}

/** The command of an empty jail. `inside` has bubblewrap's options for its files, and then the command to run. */
export function jailCommand(limits: ProcessLimits, inside: readonly string[]): Confinement {
  const { fileMiB = 8, openFiles = 64, cpuSeconds } = limits;
  const uid = FIRST_UID + ((process.pid * 31 + jails++) % UIDS);
  const isRoot = process.getuid?.() === 0;
  const megabyte = 1024 * 1024;
  const processes = limits.processes + (isRoot ? 0 : ownThreads());
  const above = supervisor();
  // Change the user first, because the process limit does not bind root.
  const command = [
    ...above,
    ...(isRoot ? ['setpriv', `--reuid=${uid}`, `--regid=${uid}`, '--clear-groups'] : []),
    'prlimit',
    `--as=${limits.addressSpaceMiB * megabyte}`,
    `--nproc=${processes}`,
    `--fsize=${fileMiB * megabyte}`,
    `--nofile=${openFiles}`,
    ...(cpuSeconds === undefined ? [] : [`--cpu=${cpuSeconds}`]),
    '--core=0',
    'bwrap',
    '--unshare-all',
    '--unshare-user',
    ...(canForbidNamespaces(bubblewrapVersion()) ? ['--disable-userns'] : []),
    '--cap-drop',
    'ALL',
    '--clearenv',
    '--new-session',
    '--die-with-parent',
    ...inside,
  ];
  return {
    command: command[0] as string,
    args: command.slice(1),
    depth: above.length === 0 ? 2 : 3,
  };
}

/** A version of bubblewrap: `[0, 8]`. */
export type BubblewrapVersion = readonly [major: number, minor: number];

/** The oldest that has all options of the jail but `--disable-userns`: 0.5 brought `--clearenv`. */
export const OLDEST_BUBBLEWRAP: BubblewrapVersion = [0, 5];

const versions = new Map<string, BubblewrapVersion>();

/** The version of the bubblewrap on the path; undefined if there is none, or it does not say. */
export function bubblewrapVersion(): BubblewrapVersion | undefined {
  const tool = findTool('bwrap');
  if (tool === undefined) return undefined;
  const known = versions.get(tool);
  if (known !== undefined) return known;
  const { stdout } = spawnSync(tool, ['--version'], { encoding: 'utf8' });
  const [, major, minor] = /(\d+)\.(\d+)/.exec(stdout) ?? [];
  if (major === undefined) return undefined;
  const version = [Number(major), Number(minor)] as const;
  versions.set(tool, version);
  return version;
}

/** Whether bubblewrap can keep code from making namespaces of its own, which lets it try more of the kernel: since 0.8. */
export function canForbidNamespaces(version: BubblewrapVersion | undefined): boolean {
  return version !== undefined && isAtLeast(version, [0, 8]);
}

export function isAtLeast(version: BubblewrapVersion, least: BubblewrapVersion): boolean {
  return version[0] > least[0] || (version[0] === least[0] && version[1] >= least[1]);
}

/** Threads of this user: unless we are root, the process limit counts them all. */
function ownThreads(): number {
  const uid = process.getuid?.();
  let threads = 0;
  for (const name of readdirSync('/proc')) {
    if (!/^\d+$/.test(name)) continue;
    try {
      const status = readFileSync(`/proc/${name}/status`, 'utf8');
      if (Number(/^Uid:\s+(\d+)/m.exec(status)?.[1]) !== uid) continue;
      threads += Number(/^Threads:\s+(\d+)/m.exec(status)?.[1] ?? 0);
    } catch {
      // The process has ended meanwhile.
    }
  }
  return threads;
}

/** The file of a tool; undefined if it is not on the path. */
export function findTool(name: string): string | undefined {
  for (const folder of (process.env['PATH'] ?? '').split(delimiter)) {
    try {
      accessSync(join(folder, name), constants.X_OK);
      return join(folder, name);
    } catch {
      // Not there.
    }
  }
  return undefined;
}
