import type { HostedNode, NodeContext } from '@netsplit/simulator';
import { warnOnce } from '@netsplit/simulator/parts';
import { jobs } from './world/jobs.ts';
import type { Launch } from './world/process.ts';
import { refusals } from './world/promise.ts';
import { World } from './world/world.ts';

/** The function that a bundle's script evaluates to. */
export type Main = (globals: object, module: (name: string) => unknown) => unknown;

/**
 * A service as a node of a simulation: one process, from its start to its crash. Each event runs the service until it waits
 * for another one.
 */
export class HostedService implements HostedNode {
  readonly hasMonotonicTimers = true;
  readonly #world: World;
  readonly #main: Main;
  readonly #context: NodeContext;
  readonly #refusals = new Set<string>();

  constructor(main: Main, context: NodeContext, launch: Launch) {
    this.#main = main;
    this.#context = context;
    this.#world = new World(context, launch);
  }

  get fields(): Readonly<Record<string, unknown>> {
    return this.#world.here.state;
  }

  start(): void {
    this.#run(() => this.#main(this.#world.globals, (name) => this.#world.module(name)));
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
    try {
      jobs.run(event);
    } finally {
      this.#printRefusals();
    }
    this.#world.flush();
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
