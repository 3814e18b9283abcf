import type { HostedNode, NodeContext } from '@netsplit/simulator';
import { warnOnce } from '@netsplit/simulator/parts';
import { chunkSize, LARGEST_CHUNK_BYTES } from './world/chunk-size.ts';
import { rescueBy } from './world/error-listeners.ts';
import { jobs, type Rescue } from './world/jobs.ts';
import { loopWatch } from './world/loop-watch.ts';
import type { Launch } from './world/process.ts';
import { refusals } from './world/promise.ts';
import { World } from './world/world.ts';

/** An endless loop that prints would fill the memory with its trace. */
const MOST_LINES = 10_000;
const TOO_MANY_LINES = `this event printed more than ${MOST_LINES.toLocaleString('en')} lines, and the rest is left out`;

/** The function that a bundle's script evaluates to. */
export type Main = (globals: object, module: (name: string) => unknown) => unknown;

/** All that a node needs to run a service. */
interface Program extends Omit<Launch, 'print'> {
  readonly main: Main;
  readonly chunkBytes: number;
  /** Makes the stacks in a printed text name the service's own files. */
  readonly withPlaces: (text: string) => string;
  /** Words an error that a listener of `process` has taken. */
  readonly toldTaken: (error: unknown) => string;
}

/**
 * A service as a node of a simulation: one process, from its start to its crash. Each event runs the service until it waits
 * for another one.
 */
export class HostedService implements HostedNode {
  readonly hasMonotonicTimers = true;
  readonly #world: World;
  readonly #program: Program;
  readonly #rescue: Rescue;
  readonly #context: NodeContext;
  readonly #refusals = new Set<string>();
  /** The lines of the present event. */
  #printed = 0;

  constructor(program: Program, context: NodeContext) {
    this.#program = program;
    this.#context = context;
    this.#world = new World(context, { ...program, print: (text) => this.#print(text) });
    this.#rescue = rescueBy(this.#world.globals.process, (error) => {
      const sentence = program.toldTaken(error);
      context.log(sentence);
      return sentence;
    });
  }

  get fields(): Readonly<Record<string, unknown>> {
    return this.#world.here.state;
  }

  start(): void {
    const { main } = this.#program;
    this.#run(() => main(this.#world.globals, (name) => this.#world.module(name)));
  }

  message(from: string, message: unknown): void {
    this.#run(() => this.#world.message(from, message));
  }

  timer(name: string): void {
    this.#run(() => this.#world.timers.fire(name));
  }

  request(id: string, request: unknown): void {
    this.#run(() =>
      this.#world.request(request, (response) => this.#context.respond(id, response)),
    );
  }

  copy(): never {
    throw new Error(
      'a service may wait in the middle of an async function, and JavaScript cannot copy that: a run of services has no forks, and explore cannot search it. Search many random runs instead, with clusterProperty',
    );
  }

  #run(event: () => void): void {
    const { chunkBytes } = this.#program;
    chunkSize.bytes = chunkBytes;
    this.#printed = 0;
    try {
      loopWatch.run(() => jobs.run(event, this.#rescue));
    } catch (error) {
      // The report shows each message as a whole.
      if (chunkBytes < LARGEST_CHUNK_BYTES)
        this.#context.log(`chunkBytes is ${chunkBytes}: this service gets its data in pieces`);
      throw error;
    } finally {
      this.#printRefusals();
    }
    this.#world.flush();
  }

  #print(text: string): void {
    if (++this.#printed <= MOST_LINES) this.#context.log(this.#program.withPlaces(text));
    else if (this.#printed === MOST_LINES + 1) this.#context.log(TOO_MANY_LINES);
  }

  /** Prints each refusal once, in the output of the service. A run that passes shows no output, so it also warns. */
  #printRefusals(): void {
    for (const refusal of refusals.splice(0)) {
      if (this.#refusals.has(refusal)) continue;
      this.#refusals.add(refusal);
      this.#context.log(refusal);
      warnOnce(`in a service, ${refusal}`);
    }
  }
}
