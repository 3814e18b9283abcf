// The warden: a thread that starts the jail's process and watches it. The grader itself waits for replies in a
// system call and has no timers. Bundled, and run from its text.

import { type ChildProcess, spawn } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { parentPort } from 'node:worker_threads';
import { END_SIGNAL } from '../supervisor.ts';
import { AT, KILLED, type Watch } from './ledger.ts';

const LOOK_EVERY_MS = 20;
/** Linux's unit of processor time on all platforms of Node.js. */
const TICK_MS = 10;

parentPort?.on('message', (watch: Watch) => begin(watch));

function begin(watch: Watch): void {
  const { ledger: shared, command, args, fds, eventCpuMs, eventWallMs, memory } = watch;
  const { standard = ['ignore', 'ignore'] as const } = watch;
  const ledger = new Int32Array(shared);
  const child = spawn(command, args, { stdio: [...standard, 'ignore', ...fds] });
  Atomics.store(ledger, AT.started, 1);
  Atomics.notify(ledger, AT.started);
  let pid: number | undefined;
  let exchange = 0;
  let sinceMs = 0;
  let sinceCpuMs = 0;
  let ownKiB = 0;
  const look = (): void => {
    pid ??= descendant(child, watch.depth);
    const cpuMs = pid === undefined ? 0 : (cpuOf(pid) ?? Atomics.load(ledger, AT.cpuMs));
    Atomics.store(ledger, AT.cpuMs, cpuMs);
    if (Atomics.load(ledger, AT.mustEnd) === 1) return kill(KILLED.onRequest);
    if (memory !== undefined && pid !== undefined) {
      const grownKiB = memoryKiBOf(pid) - ownKiB;
      ownKiB += grownKiB;
      const usedKiB = Atomics.add(new Int32Array(memory.usedKiB), 0, grownKiB) + grownKiB;
      if (usedKiB > memory.mostKiB) return kill(KILLED.memory);
    }
    const busy = Atomics.load(ledger, AT.busy);
    if (busy === 0 || busy !== exchange) {
      exchange = busy;
      sinceMs = performance.now();
      sinceCpuMs = cpuMs;
      return;
    }
    const isLong = cpuMs - sinceCpuMs > eventCpuMs || performance.now() - sinceMs > eventWallMs;
    if (isLong) kill(KILLED.time);
  };
  const kill = (why: number): void => {
    if (Atomics.load(ledger, AT.killed) === KILLED.no) Atomics.store(ledger, AT.killed, why);
    child.kill(END_SIGNAL);
  };
  const timer = setInterval(look, LOOK_EVERY_MS);
  const end = (code: number): void => {
    clearInterval(timer);
    Atomics.store(ledger, AT.code, code);
    Atomics.store(ledger, AT.ended, 1);
    Atomics.notify(ledger, AT.ended);
  };
  child.once('error', () => end(-1));
  child.once('exit', (code, signal) =>
    end(code ?? 128 + (signal === null ? 0 : constants.signals[signal])),
  );
}

/** The process so many levels below the child; undefined until it exists. */
function descendant(child: ChildProcess, depth: number): number | undefined {
  let pid = child.pid;
  for (let level = 0; level < depth && pid !== undefined; level++) pid = childOf(pid);
  return pid;
}

function childOf(pid: number): number | undefined {
  try {
    const [first] = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ');
    return first === undefined || first === '' ? undefined : Number(first);
  } catch {
    return undefined;
  }
}

/** The resident memory of a process, without the files that it has mapped. */
function memoryKiBOf(pid: number): number {
  try {
    // A thread that has ended reports no memory, and the first thread may end before the others.
    for (const thread of readdirSync(`/proc/${pid}/task`)) {
      const status = readFileSync(`/proc/${pid}/task/${thread}/status`, 'utf8');
      const sizes = [...status.matchAll(/\nRss(?:Anon|Shmem):\s+(\d+) kB/g)];
      if (sizes.length > 0) return sizes.reduce((sum, [, size]) => sum + Number(size), 0);
    }
  } catch {
    // The process has ended.
  }
  return 0;
}

/** Processor time of a process and all of its threads. */
function cpuOf(pid: number): number | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    return (Number(fields[11]) + Number(fields[12])) * TICK_MS;
  } catch {
    return undefined;
  }
}
