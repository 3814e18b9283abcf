// A lab's tests run much code for a short time, and Node 20 spends almost a third of that time in its optimizing compiler.
// The compiler is faster without inlining. V8 takes the option safely only at its start, so the command starts Node again.
import { spawn } from 'node:child_process';

const OPTION = '--no-turbo-inlining';
const COMMANDS_THAT_RUN_TESTS = ['test', 'verify', 'hunt'];
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/** Whether the command is faster in a second process. */
export function shouldRelaunch() {
  return (
    COMMANDS_THAT_RUN_TESTS.includes(process.argv[2]) &&
    // Node 24 has a further compiler, and the option makes it slower.
    process.versions.node.startsWith('20.') &&
    // Windows cannot pass Ctrl-C on to a process.
    process.platform !== 'win32' &&
    // A process with options stays: it is the second process itself, or a debugger or profiler is attached to it.
    process.execArgv.length === 0 &&
    !process.env['NODE_OPTIONS']
  );
}

/** Runs the command in a second process, and ends this process in the same way. */
export function relaunch() {
  const child = spawn(process.execPath, [OPTION, ...process.argv.slice(1)], {
    stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
  });
  const passOn = (signal) => child.kill(signal);
  for (const signal of SIGNALS) process.on(signal, passOn);
  child.on('exit', (code, signal) => {
    for (const one of SIGNALS) process.off(one, passOn);
    // The exit code also counts after a signal that this process ignores, such as SIGPIPE.
    process.exitCode = code ?? 1;
    if (signal !== null) process.kill(process.pid, signal);
  });
}

/** In the second process: ends it when the first one is killed. */
export function endWithLauncher() {
  if (!process.execArgv.includes(OPTION) || process.channel === undefined) return;
  process.once('disconnect', () => process.kill(process.pid, 'SIGHUP'));
  process.channel.unref();
}
