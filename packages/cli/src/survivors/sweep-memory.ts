import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Trial } from '@netsplit/harness/mutation';
import { SIMULATOR_REVISION } from '@netsplit/simulator/parts';
import type { MutationResult } from './try-mutation.ts';

/** A trial, with the version of the solution, the test and the simulator that it was made with. */
type KeptTrial = Trial & { readonly of: string };

interface Line {
  /** The id of a mistake. */
  readonly id: string;
  readonly trials?: readonly KeptTrial[];
  /** The version of the solution in which the mistake does not compile or load. */
  readonly refusedIn?: string;
}

/**
 * Keeps the trials of sweeps in a file, so that a sweep runs only new and changed tests, and continues after an
 * interruption. An outdated failure still tells which test to run first.
 */
export class SweepMemory {
  readonly #file: string;
  readonly #solution: string;
  readonly #versions: ReadonlyMap<string, string>;
  readonly #trials = new Map<string, readonly KeptTrial[]>();
  readonly #failures = new Map<string, KeptTrial>();
  readonly #refused = new Set<string>();

  /**
   * @param solution the hash of the solution
   * @param versions test → the hash of its code
   */
  constructor(file: string, solution: string, versions: ReadonlyMap<string, string>) {
    this.#file = file;
    this.#solution = solution;
    this.#versions = versions;
    for (const line of readLines(file)) this.#learn(line);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, this.#neededLines().map(textOf).join(''));
  }

  /** The trials of a mistake with today's solution and tests. */
  trialsOf(id: string): readonly Trial[] {
    return this.#trials.get(id) ?? [];
  }

  isRefused(id: string): boolean {
    return this.#refused.has(id);
  }

  /** The trial that last caught this mistake, perhaps in an earlier version of the solution or the test. */
  lastFailureOf(id: string): Trial | undefined {
    return this.#failures.get(id);
  }

  add(id: string, { trials, refused }: MutationResult): void {
    const line: Line = {
      id,
      trials: trials.map((trial) => ({ ...trial, of: this.#versionOf(trial) })),
      ...(refused !== undefined && { refusedIn: this.#solution }),
    };
    this.#learn(line);
    appendFileSync(this.#file, textOf(line));
  }

  #learn({ id, trials = [], refusedIn }: Line): void {
    if (refusedIn === this.#solution) this.#refused.add(id);
    const failure = trials.findLast((trial) => trial.failure !== undefined);
    if (failure !== undefined) this.#failures.set(id, failure);
    const current = trials.filter((trial) => trial.of === this.#versionOf(trial));
    if (current.length > 0) this.#trials.set(id, [...(this.#trials.get(id) ?? []), ...current]);
  }

  #neededLines(): readonly Line[] {
    const outdated = [...this.#failures].filter(([, trial]) => trial.of !== this.#versionOf(trial));
    return [
      ...[...this.#refused].map((id) => ({ id, refusedIn: this.#solution })),
      ...outdated.map(([id, trial]) => ({ id, trials: [trial] })),
      ...[...this.#trials].map(([id, trials]) => ({ id, trials })),
    ];
  }

  #versionOf({ test }: Trial): string {
    return `${this.#solution} ${this.#versions.get(test)} ${SIMULATOR_REVISION}`;
  }
}

const textOf = (line: Line): string => `${JSON.stringify(line)}\n`;

function readLines(file: string): readonly Line[] {
  if (!existsSync(file)) return [];
  return readFileSync(file, 'utf8')
    .split('\n')
    .flatMap((text) => {
      try {
        return JSON.parse(text) as Line;
      } catch {
        // Half a line: the process was ended while it wrote.
        return [];
      }
    });
}
