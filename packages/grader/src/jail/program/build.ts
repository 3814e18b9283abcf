import { spawnSync } from 'node:child_process';
import { closeSync } from 'node:fs';
import { ProgramFailed } from '@netsplit/languages';
import { type Language, LANGUAGES } from '@netsplit/languages/language';
import type { SubmittedFile } from '../../intake/intake.ts';
import { bubblewrapVersion, isAtLeast, jailCommand } from '../confinement.ts';
import { JailUnavailable } from '../jail-ended.ts';
import { END_SIGNAL, SUPERVISOR_FD } from '../supervisor.ts';
import { unnamedFile } from '../unnamed-file.ts';
import { environment, mountsOf, type Toolchain, toolchainsOf } from './toolchain.ts';

/** A submission as one file: an executable, or a zip archive that Python runs. */
export interface BuiltProgram {
  readonly toolchain: Toolchain;
  readonly content: Buffer;
}

export const PROGRAM_MIB = 32;
const MEBIBYTE = 1024 * 1024;
const BUILD_LIMITS = {
  addressSpaceMiB: 4096,
  processes: 256,
  fileMiB: 128,
  openFiles: 1024,
  cpuSeconds: 120,
};
const BUILD_WALL_MS = 10 * 60_000;
const WORK_MIB = 512;
const MOST_MESSAGE_CHARACTERS = 2000;

/** The smallest programs. If one cannot be built, the fault is the machine's. */
const PROBES: Readonly<Record<Language, Readonly<Record<string, string>>>> = {
  python: { 'node.py': '' },
  go: { 'node.go': 'package main\nfunc main() {}\n', 'go.mod': 'module lab\n' },
  rust: { 'node.rs': 'fn main() {}\n' },
};

const working = new Map<Language, Toolchain>();

/** The first installation of a language that can build a program in the jail. @throws {JailUnavailable} */
export function workingToolchain(language: Language): Toolchain {
  const known = working.get(language);
  if (known !== undefined) return known;
  const probe = Object.entries(PROBES[language]).map(([path, text]) => ({ path, text }));
  const problems: string[] = [];
  for (const toolchain of toolchainsOf(language)) {
    const built = build(toolchain, probe);
    if (typeof built !== 'string') {
      working.set(language, toolchain);
      return toolchain;
    }
    problems.push(`\n${toolchain.tool}: ${built.split('\n', 3).join('\n')}`);
  }
  const { title, tool } = LANGUAGES[language];
  throw new JailUnavailable(
    `The jail cannot build programs in ${title}. Install ${tool} where all users can read it, and put it on the PATH.${problems.join('')}`,
  );
}

/**
 * Builds a submission. The compiler runs in a jail too, because source code can make it read files.
 *
 * @throws {ProgramFailed} with the compiler's messages
 * @throws {JailUnavailable}
 */
export function buildInJail(language: Language, files: readonly SubmittedFile[]): BuiltProgram {
  const toolchain = workingToolchain(language);
  const content = build(toolchain, files);
  if (typeof content === 'string')
    throw new ProgramFailed(`The program does not compile:\n${content}`);
  return { toolchain, content };
}

const OUT = '/work/program';
const FIRST_FILE_FD = SUPERVISOR_FD + 1;
const UNUSED_FDS = Array.from({ length: FIRST_FILE_FD - 3 }, () => 'ignore' as const);

const PACK_PYTHON = `
import compileall, pathlib, sys, zipapp
if not compileall.compile_file("node.py", quiet=1):
    sys.exit(1)
pathlib.Path("__main__.py").write_text('''import linecache, runpy
# Tracebacks and inspect would not find the lines of node.py in the archive.
linecache.cache["/program/node.py"] = (lambda: __loader__.get_data("node.py").decode(errors="replace"),)
runpy.run_module("node", run_name="__main__", alter_sys=True)
''')
zipapp.create_archive(".", "${OUT}")
`;

/** Returns the program, or the reason why there is none. */
function build(toolchain: Toolchain, files: readonly SubmittedFile[]): Buffer | string {
  const { language, home, tool } = toolchain;
  const compile = LANGUAGES[language].compile?.(OUT) ?? ['-I', '-c', PACK_PYTHON];
  const { command, args } = jailCommand(BUILD_LIMITS, [
    ...mountsOf(toolchain),
    ...environment({
      HOME: '/work',
      TMPDIR: '/work',
      ...(language === 'go' && { GOROOT: home, ...GO_OFFLINE }),
    }),
    ...(isAtLeast(bubblewrapVersion() ?? [0, 0], [0, 8])
      ? ['--size', String(WORK_MIB * MEBIBYTE)]
      : []),
    ...'--tmpfs /work --dev-bind /dev/null /dev/null'.split(' '),
    ...(language === 'rust' ? procForRust(toolchain) : []),
    ...files.flatMap(({ path }, at) => ['--file', String(FIRST_FILE_FD + at), `/src/${path}`]),
    ...'--chdir /src /bin/sh -c'.split(' '),
    `"$0" "$@" >&2 && cat ${OUT} || exit 1`,
    tool,
    ...compile,
    // One build serves all seeds, so optimizing pays. Overflows still panic, as on the student's machine.
    ...(language === 'rust' ? ['-Copt-level=1', '-Cdebug-assertions'] : []),
  ]);
  const fds = files.map(({ text }) => unnamedFile(text));
  try {
    const { pid, status, stdout, stderr, error } = spawnSync(command, args, {
      stdio: ['ignore', 'pipe', 'pipe', ...UNUSED_FDS, ...fds],
      maxBuffer: PROGRAM_MIB * MEBIBYTE,
      timeout: BUILD_WALL_MS,
      killSignal: END_SIGNAL,
    });
    if (status === 0 && error === undefined) return stdout;
    // A compiler that fails gives 1. No status, or one above 128, means that a signal has ended the jail: Ctrl-C, say.
    if (!pid || ((status === null || status > 128) && error === undefined))
      throw new JailUnavailable('The compiler’s jail did not run to its end.');
    // Newer versions of Go complain of the missing /proc before each build.
    const said = printable(stderr.subarray(0, MOST_MESSAGE_CHARACTERS)).replace(
      /^.*failed to start telemetry sidecar.*\n/,
      '',
    );
    return error === undefined && said !== ''
      ? said
      : 'The compiler exceeded its limit of time, memory or output.';
  } finally {
    for (const fd of fds) closeSync(fd);
  }
}

/** Removes control characters from a text that a submission can choose, because it may reach a terminal. */
export function printable(output: Buffer): string {
  return output
    .toString()
    .replace(/[^\P{Cc}\n]/gu, ' ')
    .trim();
}

/**
 * rustc looks for its own file in /proc, which a container may not let a jail mount. A link is enough for the system's rustc.
 * Other installations bring a linker that looks there too.
 */
function procForRust({ home, tool }: Toolchain): readonly string[] {
  return home === '/usr' ? ['--symlink', tool, '/proc/self/exe'] : ['--proc', '/proc'];
}

const GO_OFFLINE = { CGO_ENABLED: '0', GOPROXY: 'off', GOTOOLCHAIN: 'local', GOMAXPROCS: '2' };
