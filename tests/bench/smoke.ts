// `npm run bench:smoke`: runs each benchmark once at a tiny size, so that CI notices a broken one.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { format } from 'node:util';

const ROOT = join(import.meta.dirname, '../..');
const OPTIONS: Readonly<Record<string, string>> = {
  bench: '--quick --nodes 5 --rounds 1',
  'bench:class': 'first-contact 1 1 1',
  'bench:jail': 'first-contact 1',
  'bench:real': 'kills',
  'bench:limits': 'first-contact --every 1000',
  'bench:locate': 'first-contact --every 1000 --seconds 1',
  'bench:reports': 'first-contact --every 25',
  'bench:swim': '--members 100',
  'bench:gossip': '--members 100',
  'bench:growth': '',
  'bench:faults': '--seeds 1',
};
/** These may end their process, or handle its signals. */
const IN_OWN_PROCESS = new Set(['bench:proposals', 'bench:real', 'bench:viewer']);

interface Ended {
  readonly hasFailed: boolean;
  readonly output: string;
}

function inOwnProcess(script: string, options: string): Ended {
  const how = { cwd: ROOT, shell: true, encoding: 'utf8' } as const;
  const { status, stdout, stderr } = spawnSync(`${script} ${options}`, how);
  return { hasFailed: status !== 0, output: stderr + stdout };
}

/** The benchmarks share this process, because loading the packages takes longer than most of them run. */
async function inThisProcess(script: string, options: string): Promise<Ended> {
  const file = `./${script.split(' ').at(-1) ?? ''}.ts`;
  const { log } = console;
  let output = '';
  console.log = (...parts: unknown[]) => void (output += `${format(...parts)}\n`);
  process.argv = [process.execPath, file, ...(options.match(/\S+/g) ?? [])];
  process.exitCode = 0;
  try {
    await import(file);
    return { hasFailed: process.exitCode !== 0, output };
  } catch (error) {
    return { hasFailed: true, output: output + format(error) };
  } finally {
    console.log = log;
  }
}

process.env['NETSPLIT_BENCH_SMOKE'] = '1';
const { scripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
  readonly scripts: Readonly<Record<string, string>>;
};
let haveAllRun = true;
for (const [name, script] of Object.entries(scripts)) {
  if (!name.startsWith('bench') || name === 'bench:smoke') continue;
  const began = performance.now();
  const run = IN_OWN_PROCESS.has(name) ? inOwnProcess : inThisProcess;
  const { hasFailed, output } = await run(script, OPTIONS[name] ?? '--quick');
  const hasRun = !hasFailed && /\d/.test(output);
  const seconds = ((performance.now() - began) / 1000).toFixed(1);
  console.log(hasRun ? `✓ ${name}  ${seconds} s` : `✗ ${name}\n${output}`);
  haveAllRun &&= hasRun;
}
// A benchmark that has failed may leave a timer or a child process behind.
process.exit(haveAllRun ? 0 : 1);
