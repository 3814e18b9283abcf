// A service's machine has one idle processor. Its figures never change, so that a seed repeats its run.

import { NotSimulated } from './promise.ts';

const MEMORY_BYTES = 2 ** 32;
const USED_BYTES = 2 ** 26;

/** The members of `node:os`. */
export function osMembers(hostname: string) {
  const times = { user: 0, nice: 0, sys: 0, idle: 1, irq: 0 };
  return {
    hostname: () => hostname,
    EOL: '\n',
    platform: () => 'linux',
    type: () => 'Linux',
    arch: () => 'x64',
    release: () => '6.0.0',
    cpus: () => [{ model: 'simulated', speed: 1000, times }],
    availableParallelism: () => 1,
    loadavg: () => [0, 0, 0],
    totalmem: () => MEMORY_BYTES,
    freemem: () => MEMORY_BYTES - USED_BYTES,
    homedir: () => '/',
    tmpdir: () => '/tmp',
    networkInterfaces: () => ({}),
  };
}

/** The global `navigator`. */
export const NAVIGATOR = Object.freeze({
  hardwareConcurrency: 1,
  language: 'en-US',
  languages: Object.freeze(['en-US']),
  platform: 'Linux x86_64',
  userAgent: navigator.userAgent,
  get locks(): never {
    throw new NotSimulated('navigator.locks', 'keep the waiting callers in a list of your own');
  },
});

/** The members of `process` that measure its use of the machine. */
export const usageMembers = {
  cpuUsage: () => ({ user: 0, system: 0 }),
  threadCpuUsage: () => ({ user: 0, system: 0 }),
  availableMemory: () => MEMORY_BYTES - USED_BYTES,
  memoryUsage: Object.assign(
    () => ({
      rss: USED_BYTES,
      heapTotal: USED_BYTES / 2,
      heapUsed: USED_BYTES / 4,
      external: 0,
      arrayBuffers: 0,
    }),
    { rss: () => USED_BYTES },
  ),
};
