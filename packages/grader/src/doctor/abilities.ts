import { spawnSync } from 'node:child_process';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import {
  bubblewrapVersion,
  canForbidNamespaces,
  confine,
  findTool,
  isAtLeast,
  OLDEST_BUBBLEWRAP,
} from '../jail/confinement.ts';
import { JAIL_LIMITS } from '../jail/limits.ts';
import { END_SIGNAL } from '../jail/supervisor.ts';
import { unnamedFile, unnamedOutput } from '../jail/unnamed-file.ts';
import { PROBE, type ProbeResult } from './probe.ts';

/** A requirement of the jail, and whether this machine meets it. */
export interface Ability {
  /** The requirement: `network`. */
  readonly what: string;
  readonly holds: boolean;
  /** The finding: `no address can be reached`. */
  readonly found: string;
  /** The remedy, if the requirement is not met. */
  readonly todo?: string;
}

const TOOLS = {
  bwrap: 'apt-get install bubblewrap, or the like',
  prlimit: 'apt-get install util-linux, or the like',
  setpriv: 'apt-get install util-linux, or the like',
  ldd: 'apt-get install libc-bin, or the like',
  mkfifo: 'apt-get install coreutils, or the like',
} as const;

/** Whether the jail's tools are installed. {@link examineJail} tests the jail itself. */
export function hasJailTools(): boolean {
  return process.platform === 'linux' && missingTools().length === 0;
}

function missingTools(): readonly (keyof typeof TOOLS)[] {
  const needed = Object.keys(TOOLS) as (keyof typeof TOOLS)[];
  const isRoot = process.getuid?.() === 0;
  return needed.filter((name) => (isRoot || name !== 'setpriv') && findTool(name) === undefined);
}

/**
 * Examines the jail on this machine: looks for its tools, then runs a program inside that tries to get out. Do not grade on a
 * machine that fails one of these checks.
 */
export async function examineJail(): Promise<readonly Ability[]> {
  if (process.platform !== 'linux') {
    return [
      {
        what: 'Linux',
        holds: false,
        found: process.platform,
        todo: 'The jail needs Linux. Grade in the container, from a clone: packages/grader/containers/linux/README.md',
      },
    ];
  }
  const missing = missingTools();
  const tools: Ability = {
    what: 'tools',
    holds: missing.length === 0,
    found: missing.length === 0 ? 'bubblewrap, prlimit and setpriv' : `no ${missing.join(', no ')}`,
    ...(missing[0] === undefined ? {} : { todo: TOOLS[missing[0]] }),
  };
  if (!tools.holds) return [tools];
  const bubblewrap = bubblewrapAbility();
  return bubblewrap.holds ? [tools, bubblewrap, ...(await probe())] : [tools, bubblewrap];
}

function bubblewrapAbility(): Ability {
  const version = bubblewrapVersion();
  const what = 'bubblewrap';
  // Some builds do not report their version. The probe shows whether they work.
  if (version === undefined) return { what, holds: true, found: 'of an unknown version' };
  const found = version.join('.');
  if (!isAtLeast(version, OLDEST_BUBBLEWRAP)) {
    const todo = `Install bubblewrap ${OLDEST_BUBBLEWRAP.join('.')} or newer, or grade in the container.`;
    return { what, holds: false, found: `${found} is too old`, todo };
  }
  return {
    what,
    holds: true,
    found: canForbidNamespaces(version)
      ? found
      : `${found}: code in the jail can make namespaces, which 0.8 and newer forbid`,
  };
}

async function probe(): Promise<readonly Ability[]> {
  // The program in the jail tries to reach this server.
  const server = createServer((socket) => socket.end());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  try {
    // Files without a name cannot stay behind if this process is killed.
    const program = unnamedFile(`const PORT = ${port};\n${PROBE}`);
    const answer = unnamedOutput();
    const { command, args } = confine(JAIL_LIMITS);
    const nothing = openSync('/dev/null', 'r');
    const ran = spawnSync(command, args, {
      stdio: ['ignore', 'ignore', 'pipe', nothing, answer.write, program],
      env: { ...process.env, NETSPLIT_SECRET: 'to be seen by nobody' },
      timeout: 30_000,
      killSignal: END_SIGNAL,
    });
    const text = readFileSync(answer.read, 'utf8');
    for (const fd of [program, answer.write, answer.read, nothing]) closeSync(fd);
    return abilitiesFrom(text, ran.status, ran.stderr.toString());
  } finally {
    server.close();
  }
}

const START_TODO =
  'Are unprivileged user namespaces allowed (sysctl kernel.unprivileged_userns_clone, kernel.apparmor_restrict_unprivileged_userns)? In a container, run it with --security-opt seccomp=unconfined, or grade in a virtual machine.';

function abilitiesFrom(text: string, status: number | null, stderr: string): readonly Ability[] {
  let probed: ProbeResult | undefined;
  try {
    probed = JSON.parse(text) as ProbeResult;
  } catch {
    // The program did not start.
  }
  const lastLine = stderr.trim().split('\n').at(-1) ?? '';
  const started: Ability = {
    what: 'the jail',
    holds: probed !== undefined,
    found:
      probed === undefined
        ? `does not start (${lastLine === '' ? `exit code ${String(status)}` : lastLine})`
        : 'starts',
    ...(probed === undefined ? { todo: START_TODO } : {}),
  };
  if (probed === undefined) return [started];
  const { uid, files, wrote, connected, listened, environment, pids, spawned, memory } = probed;
  const ability = (what: string, holds: boolean, good: string, bad: string): Ability => ({
    what,
    holds,
    found: holds ? good : bad,
    ...(holds ? {} : { todo: 'Do not grade strangers on this machine.' }),
  });
  const limit = JAIL_LIMITS.processes;
  return [
    started,
    ability('user', uid !== 0, `code runs as user ${uid}`, 'code runs as root'),
    ability(
      'files',
      files.every((name) => ['jail.cjs', 'lib', 'lib64', 'node', 'usr'].includes(name)) && !wrote,
      'only Node.js can be read, and nothing can be written',
      `${wrote ? 'code can write files' : `code sees ${files.join(', ')}`}`,
    ),
    ability('network', !connected, 'no address can be reached', 'code can reach this machine'),
    ability('ports', !listened.outside, 'no port of this machine can be taken', 'code can listen'),
    ability(
      'environment',
      environment.every((name) => ['TZ', 'LC_ALL', 'PWD'].includes(name)),
      'is empty',
      `code sees ${environment.join(', ')}`,
    ),
    ability('processes', !pids, 'no other can be seen or signalled', 'code sees other processes'),
    ability(
      'forks',
      spawned < limit,
      `end at ${limit} processes and threads`,
      `code started ${spawned} processes`,
    ),
    ability(
      'memory',
      memory !== 'mapped',
      `ends at ${JAIL_LIMITS.addressSpaceMiB} MiB, the heap at ${JAIL_LIMITS.heapMiB}`,
      'code can use all memory',
    ),
  ];
}
