import util from 'node:util';
import { NotSimulated, SimulatedPromise } from './promise.ts';
import { eventsModule } from './events.ts';
import { jobs } from './jobs.ts';
import { createInterface } from './readline.ts';
import { Steps } from './steps.ts';
import type { Timers } from './timers.ts';
import { type Abortable, abortable } from './abortable.ts';

type Members = Readonly<Record<string, unknown>>;

/** The parts of a service's world that replace modules of Node.js. */
interface Parts {
  readonly id: string;
  readonly timers: Timers;
  readonly net: object;
  readonly http: object;
  readonly crypto: object;
  readonly globals: Readonly<
    Record<
      'setTimeout' | 'setInterval' | 'setImmediate' | 'clearTimeout' | 'process' | 'performance',
      unknown
    >
  >;
}

/** Modules that only compute, synchronously and deterministically. */
const HARMLESS = new Set([
  'assert',
  'assert/strict',
  'buffer',
  'path',
  'path/posix',
  'punycode',
  'querystring',
  'string_decoder',
  'url',
  'util/types',
]);

const ADVICE: Readonly<Record<string, string>> = {
  fs: 'what a service keeps on a disk goes to disk of netsplit/services/here, and is lost or torn as a crash has it',
  stream: 'listen to the events of sockets, requests and responses',
  worker_threads: 'a service has one thread',
  child_process: 'a service starts no program',
  async_hooks: 'hand what belongs to a request from function to function',
};

/** Returns a module of Node.js for a service: a simulated one, the real one, or a stub whose use throws. */
export function moduleFor(name: string, world: Parts): unknown {
  const { timers, globals } = world;
  const { setTimeout, setInterval, setImmediate, clearTimeout } = globals;
  switch (name) {
    case 'timers':
      return {
        setTimeout,
        setInterval,
        setImmediate,
        clearTimeout,
        clearInterval: clearTimeout,
        clearImmediate: clearTimeout,
      };
    case 'timers/promises': {
      const waiting =
        (kind: 'timeout' | 'immediate') =>
        (delayMs?: number, value?: unknown, options: Abortable = {}) =>
          abortable(options, (resolve) => {
            const timer = timers.set(kind, () => resolve(value), delayMs);
            return () => timer.close();
          });
      const wait = waiting('timeout');
      const waitImmediate = (value: unknown, options?: Abortable) =>
        waiting('immediate')(0, value, options);
      const every = (delayMs?: number, value?: unknown, options?: Abortable) => ({
        [Symbol.asyncIterator]: () =>
          new Steps((steps) => {
            const timer = timers.set('interval', () => steps.add(value), delayMs);
            return () => timer.close();
          }, options),
      });
      return {
        setTimeout: wait,
        setImmediate: waitImmediate,
        setInterval: every,
        scheduler: {
          wait: (delayMs?: number, options?: Abortable) => wait(delayMs, undefined, options),
          yield: waitImmediate,
        },
      };
    }
    case 'events':
      return eventsModule;
    case 'util':
      return {
        ...util,
        callbackify,
        promisify: Object.assign(promisifyWith(timers, setTimeout), {
          custom: util.promisify.custom,
        }),
      };
    case 'readline':
      return Object.assign(absent(name), { createInterface });
    case 'tty':
      return Object.assign(absent(name), { isatty: () => false });
    case 'os':
      return {
        hostname: () => world.id,
        EOL: '\n',
        platform: () => 'linux',
        cpus: () => [],
        tmpdir: () => '/tmp',
        networkInterfaces: () => ({}),
      };
    case 'process':
      return globals.process;
    case 'perf_hooks':
      return { performance: globals.performance };
    case 'crypto':
      return world.crypto;
    case 'net':
      return world.net;
    case 'http':
    case 'https':
      return world.http;
    default:
      return HARMLESS.has(name) ? process.getBuiltinModule(name) : absent(name);
  }
}

/** Returns a stub. Packages import much that they never use, and extend its classes, so only a use throws. */
function absent(name: string): Members {
  const [family = name] = name.split('/');
  const refuse = (member: string) =>
    function refused() {
      throw new NotSimulated(`${member} of node:${name}`, ADVICE[family]);
    };
  const members: object = new Proxy(
    {},
    {
      has: () => true,
      get: (_target, member) =>
        typeof member === 'symbol' || member === '__esModule' || member === 'then'
          ? undefined
          : refuse(member),
    },
  );
  // A bundle copies a module's own members, of which there are none, and keeps its prototype.
  return Object.create(members) as Members;
}

function callbackify(call: (...args: unknown[]) => PromiseLike<unknown>) {
  return function callingBack(this: unknown, ...args: unknown[]): void {
    const tell = args.pop() as (error: unknown, value?: unknown) => void;
    call.apply(this, args).then(
      (value) => jobs.addTick(() => tell(null, value)),
      (error: unknown) => jobs.addTick(() => tell(error)),
    );
  };
}

/** `promisify(setTimeout)` takes the delay first, as in Node.js. */
function promisifyWith(timers: Timers, setTimeout: unknown) {
  return (call: (...args: unknown[]) => unknown) =>
    call === setTimeout
      ? (delayMs: number, value?: unknown) =>
          new SimulatedPromise((resolve) => timers.set('timeout', () => resolve(value), delayMs))
      : ((Reflect.get(call, util.promisify.custom) as unknown) ?? promisify(call));
}

function promisify(call: (...args: unknown[]) => unknown) {
  return function promised(this: unknown, ...args: unknown[]) {
    return new SimulatedPromise((resolve, reject) => {
      const done = (error: unknown, value: unknown) => (error ? reject(error) : resolve(value));
      call.call(this, ...args, done);
    });
  };
}
