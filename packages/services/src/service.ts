import { createHash } from 'node:crypto';
import { SourceMap, type SourceMapPayload } from 'node:module';
import { relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Script } from 'node:vm';
import type { NodeFactory } from '@netsplit/simulator';
import { expectOptions } from '@netsplit/simulator/parts';
import { bundleService } from './bundle.ts';
import { HostedService, type Main } from './hosted-service.ts';
import { GLOBAL_NAMES } from './world/world.ts';

/** A service's start options, like those of a process. */
export interface ServiceOptions {
  /** Returns the environment of a node, `process.env`. */
  readonly env?: (node: {
    readonly id: string;
    readonly peers: readonly string[];
  }) => Readonly<Record<string, string>>;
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
  expectOptions('loadService()', options, { env: true });
  const { env = () => ({}) } = options;
  const { script, map } = await bundleService(file, GLOBAL_NAMES);
  const path = resolve(file);
  const filename = `${path}.bundle.js`;
  const main = new Script(script, { filename }).runInThisContext() as Main;
  let sourceMap: SourceMap | undefined;
  return {
    codeHash: createHash('sha256').update(script).digest('hex').slice(0, 16),
    create: (context) => {
      const { id, peers } = context;
      return new HostedService(main, context, { path, env: env({ id, peers }) });
    },
    placeOf: (error) => {
      sourceMap ??= new SourceMap(JSON.parse(map) as SourceMapPayload);
      return placeIn(stackOf(error), filename, sourceMap);
    },
  };
}

function stackOf(error: unknown): string {
  return error instanceof Error && typeof error.stack === 'string' ? error.stack : '';
}

function placeIn(stack: string, filename: string, map: SourceMap): string | undefined {
  for (const line of stack.split('\n')) {
    const at = line.lastIndexOf(filename);
    if (at < 0) continue;
    const [row = 0, column = 0] = line
      .slice(at + filename.length + 1)
      .split(/[:)]/)
      .map(Number);
    const entry = map.findEntry(row - 1, column - 1);
    if (!('originalSource' in entry) || entry.originalSource.startsWith('netsplit')) continue;
    const file = relative(process.cwd(), resolve(filename, '..', entry.originalSource));
    return `${file}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
  }
  return undefined;
}
