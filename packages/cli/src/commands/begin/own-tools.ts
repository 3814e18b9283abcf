import { execFile, type ExecFileException } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { MachineError } from '../../errors.ts';

interface Ended {
  readonly error: ExecFileException | null;
  readonly text: string;
}

function run(folder: string, command: string, args: readonly string[]): Promise<Ended> {
  return new Promise((resolve) => {
    execFile(
      command,
      args,
      { cwd: folder, shell: command.endsWith('.cmd'), maxBuffer: 64 * 1024 * 1024 },
      (error, stdout, stderr) => resolve({ error, text: stdout + stderr }),
    );
  });
}

/** Runs `npm install`. @throws {MachineError} with the end of npm's output */
export async function npmInstall(folder: string): Promise<void> {
  const args = ['install', '--prefer-offline', '--no-audit', '--no-fund'];
  const own = process.env['npm_execpath'];
  const isOurs = own !== undefined && /^npm-cli\.c?js$/.test(basename(own)) && existsSync(own);
  const { error, text } = isOurs
    ? await run(folder, process.execPath, [own, ...args])
    : await run(folder, process.platform === 'win32' ? 'npm.cmd' : 'npm', args);
  if (error === null) return;
  const output = text.trim().split('\n').slice(-8).join('\n');
  throw new MachineError(
    `The packages could not be installed. npm said:\n${output}`,
    `The course is in ${folder}. Type there: npm install, then npx netsplit.`,
  );
}

/** Makes the folder a git repository with one commit. Returns the reason if that failed. */
export async function beginHistory(folder: string): Promise<string | undefined> {
  const git = (...args: string[]): Promise<Ended> => run(folder, 'git', args);
  // A repository that the student has made needs it, too.
  const ignored = join(folder, '.gitignore');
  if (!existsSync(ignored)) writeFileSync(ignored, 'node_modules/\n.netsplit/\n');
  const around = await git('rev-parse', '--is-inside-work-tree');
  if (around.error?.code === 'ENOENT') return 'git was not found';
  if (around.error === null) return 'the folder is in a git repository already';
  const email = await git('config', 'user.email');
  const author =
    email.text.trim() === ''
      ? ['-c', 'user.name=Netsplit', '-c', 'user.email=course@netsplit.invalid']
      : [];
  for (const args of [
    ['init', '--quiet'],
    ['add', '.'],
    [...author, '-c', 'commit.gpgSign=false', 'commit', '-qnm', 'Begin the course'],
  ]) {
    const { error, text } = await git(...args);
    if (error !== null) return text.trim();
  }
  return undefined;
}
