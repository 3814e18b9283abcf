import { createHash } from 'node:crypto';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { inspect } from 'node:util';
import { Script } from 'node:vm';
import type { NodeFactory } from '@netsplit/simulator';
import { expectOptions, warnOnce } from '@netsplit/simulator/parts';
import { bundleService } from './bundle.ts';
import { HostedService, type Main } from './hosted-service.ts';
import { Places } from './places.ts';
import { withWatchedLoops } from './watched-loops.ts';
import { LARGEST_CHUNK_BYTES } from './world/chunk-size.ts';
import { GLOBAL_NAMES } from './world/world.ts';

/** A service's start options, like those of a process. */
export interface ServiceOptions {
  /** Returns the environment of a node, `process.env`. */
  readonly env?: (node: {
    readonly id: string;
    readonly peers: readonly string[];
  }) => Readonly<Record<string, string>>;
  /**
   * The most bytes that the service gets in one chunk of a socket or of an HTTP body. A real network may cut data anywhere:
   * with 1, code fails that takes a chunk for a whole message, or for whole characters. Default 65,536.
   */
  readonly chunkBytes?: number;
}

/** A service, ready to run on any number of nodes. */
export interface Service {
  /** Makes a node of a simulation: `new Simulation({ nodes: [{ id: 'n1', create: service.create }] })`. */
  readonly create: NodeFactory;
  /** A hash of the code. */
  readonly codeHash: string;
  /**
   * The place in the service's own files where an error was thrown: `src/store.ts:12:5`. Undefined if it was
   * elsewhere.
   */
  placeOf(error: unknown): string | undefined;
}

/**
 * Loads an async service from its own code: the file that `node` would be given. Its promises, timers, clocks, random
 * numbers, `fetch`, `node:http` and `node:net` are those of the simulation that runs it; each start evaluates the code
 * afresh, as a process does.
 *
 * @param place a path, or a `file:` URL
 * @throws {ServiceError} for code that cannot be bundled
 * @throws {RangeError} for a wrong option
 * @example
 * const store = await loadService('src/store.ts', {
 *   env: ({ peers }) => ({ PORT: '80', PEERS: peers.join(',') }),
 * });
 */
export async function loadService(
  place: string | URL,
  options: ServiceOptions = {},
): Promise<Service> {
  const file = String(place).startsWith('file:') ? fileURLToPath(place) : String(place);
  expectOptions('loadService()', options, { env: true, chunkBytes: true });
  const { env = () => ({}), chunkBytes = LARGEST_CHUNK_BYTES } = options;
  if (!Number.isInteger(chunkBytes) || chunkBytes < 1 || chunkBytes > LARGEST_CHUNK_BYTES) {
    throw new RangeError(
      `chunkBytes is ${JSON.stringify(chunkBytes)}, and must be a whole number from 1 to ${LARGEST_CHUNK_BYTES.toLocaleString('en')}`,
    );
  }
  const { script, map } = await bundleService(file, GLOBAL_NAMES);
  const path = resolve(file);
  const watched = withWatchedLoops(script);
  const places = new Places(path, watched, map);
  const main = new Script(watched, { filename: places.filename }).runInThisContext() as Main;
  const placeOf = (error: unknown) => places.ofError(error);
  const withPlaces = (text: string) => places.inText(text);
  const toldTaken = takenErrors(placeOf);
  return {
    codeHash: createHash('sha256').update(script).digest('hex').slice(0, 16),
    create: (context) => {
      const { id, peers } = context;
      return new HostedService(
        { main, path, env: env({ id, peers }), chunkBytes, toldTaken, withPlaces },
        context,
      );
    },
    placeOf,
  };
}

/** Words an error that a listener has taken. It may still be a bug, and a run that passes shows no output: so each place warns once. */
function takenErrors(placeOf: Service['placeOf']): (error: unknown) => string {
  const warned = new Set<string | undefined>();
  return (error) => {
    const place = placeOf(error);
    const where = place === undefined ? '' : ` from ${place}`;
    const text = error instanceof Error ? error.message : inspect(error);
    const sentence = `a listener on process took an error${where}: ${text}`;
    if (!warned.has(place)) warnOnce(`in a service, ${sentence}`);
    warned.add(place);
    return sentence;
  };
}
