import { spawnSync } from 'node:child_process';
import { closeSync } from 'node:fs';
import { jailCommand } from '../confinement.ts';
import type { JailLimits } from '../limits.ts';
import { END_SIGNAL } from '../supervisor.ts';
import { unnamedFile } from '../unnamed-file.ts';
import { type BuiltProgram, PROGRAM_MIB, printable } from './build.ts';
import { systemCallFilter } from './system-calls.ts';
import { environment, mountsOf } from './toolchain.ts';

/** The command that runs a program in a jail, and its descriptors from 3 on. The caller closes them. */
export function launchOf({ toolchain, content }: BuiltProgram, limits: JailLimits) {
  return {
    ...jailCommand({ ...limits, fileMiB: PROGRAM_MIB }, [
      ...mountsOf(toolchain),
      ...environment({ PYTHONHASHSEED: '0', GOMAXPROCS: '1' }),
      // Programs switch their debug output off by writing it there.
      ...'--dev-bind /dev/null /dev/null'.split(' '),
      ...'--seccomp 3 --perms 0555 --ro-bind-data 4 /program --remount-ro / --chdir /'.split(' '),
      // -S leaves out installed packages, so that a verdict does not depend on the machine.
      ...(toolchain.language === 'python' ? [toolchain.tool, '-S', '-B'] : []),
      '/program',
    ]),
    fds: [systemCallFilter(), content].map(unnamedFile),
  };
}

const MOST_ERROR_BYTES = 1500;

/** Starts a program without input, and returns the end of its error output. It has seen no test, so the student may read that. */
export function errorAtStart(built: BuiltProgram, limits: JailLimits): string {
  const { command, args, fds } = launchOf(built, limits);
  try {
    const { error, stderr } = spawnSync(command, args, {
      stdio: ['ignore', 'ignore', 'pipe', ...fds],
      timeout: limits.eventCpuMs,
      killSignal: END_SIGNAL,
    });
    if (error !== undefined) return '';
    const said = printable(stderr.subarray(-MOST_ERROR_BYTES));
    return said.replace(/^ +File "(<frozen .*>|\/program\/__main__\.py)".*\n( {4}.*\n)*/gm, '');
  } finally {
    for (const fd of fds) closeSync(fd);
  }
}
