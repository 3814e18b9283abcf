import { parseArgs, type ParseArgsConfig } from 'node:util';
import { AsyncLocalStorage, AsyncResource } from './async-hooks.ts';
import { consumersMembers } from './consumers.ts';
import { debounceOn } from './debounce.ts';
import { diagnosticsMembers } from './diagnostics.ts';
import { lookup, promisedLookup } from './dns.ts';
import { eventsModule } from './events.ts';
import { osMembers } from '../machine.ts';
import type { Process } from '../process.ts';
import { NotSimulated } from '../promise.ts';
import { createInterface } from './readline.ts';
import { throttleOn } from './throttle.ts';
import { timerPromises } from './timer-promises.ts';
import type { Timers } from '../timers.ts';
import { typesModule, utilModule } from './promisify.ts';
import { zlibMembers } from './zlib.ts';

type Members = Readonly<Record<string, unknown>>;

/** The parts of a service's world that replace modules of Node.js. */
interface Parts {
  readonly id: string;
  readonly timers: Timers;
  readonly net: object;
  readonly http: object;
  readonly crypto: object;
  readonly globals: Readonly<
    Record<'setTimeout' | 'setInterval' | 'setImmediate' | 'clearTimeout', unknown>
  > & { readonly process: Process; readonly performance: { readonly now: () => number } };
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
]);

const ADVICE: Readonly<Record<string, string>> = {
  fs: 'what a service keeps on a disk goes to disk of netsplit/services/here, and is lost or torn as a crash has it',
  stream: 'listen to the events of sockets, requests and responses',
  zlib: 'use its functions for whole buffers, such as gzipSync',
  worker_threads: 'a service has one thread',
  child_process: 'a service starts no program',
  async_hooks: 'use AsyncLocalStorage',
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
        promises: timerPromises(timers),
      };
    case 'timers/promises':
      return timerPromises(timers);
    case 'events':
      return eventsModule;
    case 'util': {
      const promised = timerPromises(timers);
      return {
        ...utilModule(
          new Map<unknown, unknown>([
            [setTimeout, promised.setTimeout],
            [setImmediate, promised.setImmediate],
          ]),
        ),
        // Node.js would read the arguments of the test program.
        parseArgs: (config?: ParseArgsConfig) =>
          parseArgs({ ...config, args: config?.args ?? globals.process.argv.slice(2) }),
        debounce: debounceOn(timers),
        throttle: throttleOn(timers, globals.performance.now),
      };
    }
    case 'util/types':
      return typesModule;
    case 'async_hooks':
      return Object.assign(absent(name), { AsyncLocalStorage, AsyncResource });
    case 'stream': {
      // The module is a class. Frameworks test bodies with `instanceof`, and old subclasses begin with `Stream.call(this)`.
      const Stream = refusing('Stream', name);
      return Object.assign(Object.setPrototypeOf(Stream, absent(name)) as object, { call: Stream });
    }
    case 'zlib':
      return Object.assign(absent(name), zlibMembers);
    case 'stream/consumers':
      return Object.assign(absent(name), consumersMembers);
    case 'diagnostics_channel':
      return Object.assign(absent(name), diagnosticsMembers);
    case 'dns':
      return Object.assign(absent(name), { lookup, promises: moduleFor('dns/promises', world) });
    case 'dns/promises':
      return Object.assign(absent(name), { lookup: promisedLookup });
    case 'readline':
      return Object.assign(absent(name), { createInterface });
    case 'tty':
      return Object.assign(absent(name), { isatty: () => false });
    case 'os':
      return osMembers(world.id);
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
  const members: object = new Proxy(
    {},
    {
      has: () => true,
      get: (_target, member) =>
        typeof member === 'symbol' || member === '__esModule' || member === 'then'
          ? undefined
          : member === 'promises'
            ? absent(`${name}/promises`)
            : refusing(member, name),
    },
  );
  // A bundle copies a module's own members, of which there are none, and keeps its prototype.
  return Object.create(members) as Members;
}

function refusing(member: string, name: string): () => never {
  const [family = name] = name.split('/');
  function refused(): never {
    throw new NotSimulated(`${member} of node:${name}`, ADVICE[family]);
  }
  if (!/^(Readable|Writable|Duplex)$/.test(member)) return refused;
  const makers = ['from', 'fromWeb', 'toWeb'].map((maker) => [
    maker,
    refusing(`${member}.${maker}`, name),
  ]);
  return Object.assign(refused, Object.fromEntries(makers) as Members);
}
