import { EventEmitter } from 'node:events';
import type { NodeContext } from '@netsplit/simulator';
import { callbackIn } from './chunk.ts';
import { stopwatchOn } from './clock.ts';
import { jobs } from './jobs.ts';
import { usageMembers } from './machine.ts';

/** A service ended itself with `process.exit`. */
export class ServiceExit extends Error {
  override readonly name = 'ServiceExit';

  constructor(code: unknown) {
    super(`the service called process.exit(${code === undefined ? '' : String(code)})`);
  }
}

/** The main file, the environment and the output of a process. */
export interface Launch {
  readonly path: string;
  readonly env: Readonly<Record<string, string>>;
  readonly print: (text: string) => void;
}

/** The part of `process` that the simulation calls. This module's declarations are published, so they name no type of Node.js. */
export interface Process {
  readonly argv: readonly string[];
  emit(event: string, ...args: unknown[]): boolean;
}

/** `process`, as a service sees it that is alone on its machine. */
export function processOf(context: NodeContext, { path, env, print }: Launch): Process {
  const uptimeMs = stopwatchOn(context);
  const nanoseconds = () => BigInt(Math.round(uptimeMs() * 1e6));
  const hrtime = Object.assign(
    (since: readonly [number, number] = [0, 0]) => {
      const passed = nanoseconds() - BigInt(since[0]) * 1_000_000_000n - BigInt(since[1]);
      return [Number(passed / 1_000_000_000n), Number(passed % 1_000_000_000n)];
    },
    { bigint: nanoseconds },
  );
  const stream = {
    isTTY: false,
    write: (text: unknown, ...rest: unknown[]) => {
      print(String(text).replace(/\n$/, ''));
      const callback = callbackIn(rest);
      if (callback !== undefined) jobs.addTick(callback);
      return true;
    },
  };
  return Object.assign(new EventEmitter(), usageMembers, {
    env: { ...env },
    argv: ['node', path],
    execArgv: [],
    pid: 1,
    platform: 'linux',
    arch: 'x64',
    version: process.version,
    versions: process.versions,
    release: process.release,
    exitCode: undefined,
    stdout: stream,
    stderr: stream,
    hrtime,
    emitWarning: (warning: unknown) => print(String(warning)),
    cwd: () => '/',
    uptime: () => uptimeMs() / 1000,
    nextTick: (callback: (...args: unknown[]) => void, ...args: unknown[]) =>
      jobs.addTick(() => callback(...args)),
    exit: (code?: unknown) => {
      const exit = new ServiceExit(code);
      // The service may catch this error, which it could not do in Node.js.
      jobs.addTick(() => {
        throw exit;
      });
      throw exit;
    },
  });
}
