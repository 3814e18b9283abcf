import type { ClusterAction } from '@netsplit/explorer';
import type { NodeInputs } from '../cluster/node-inputs.ts';

/** The time and the random numbers that the nodes read in a search, step by step. */
export class SearchedInputs implements NodeInputs {
  readonly #draws: readonly number[];
  readonly #tickMs: number;
  #ticks = 0;
  #choices: number[];

  /** @param startChoices the draws of the nodes' first starts, as indexes in `draws` */
  constructor(draws: readonly number[] = [], tickMs = 1, startChoices: readonly number[] = []) {
    this.#choices = [...startChoices];
    this.#draws = draws;
    this.#tickMs = tickMs;
  }

  /** Goes on to the next step of the run. */
  begin(action: ClusterAction): void {
    if (action.kind === 'tick') this.#ticks += 1;
    this.#choices = 'choices' in action ? [...(action.choices ?? [])] : [];
  }

  now(): number {
    return this.#ticks * this.#tickMs;
  }

  draw(): number {
    const draw = this.#draws[this.#choices.shift() ?? 0] ?? 0;
    return Math.min(0xffff_ffff, Math.floor(draw * 0x1_0000_0000));
  }
}
