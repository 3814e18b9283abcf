import { compareTraces, type TraceDifference } from '@netsplit/simulator/trace';
import type { RunModel } from './run-model.ts';

/** The permanent id of a fork, also used in addresses: `a` is the run that was opened first, then `b`, … */
export type ForkId = string;

/** A run, its parent, and the last event that they share. */
export interface Fork {
  readonly id: ForkId;
  /** The run from which the fork began. Undefined for the run that was opened first. */
  readonly parent: ForkId | undefined;
  /** The number of the last event that it has in common with its parent; 0 if there is none. */
  readonly after: number;
  /** Its name for readers: a file's name, or the choice that it begins with. */
  readonly label: string;
  readonly model: RunModel;
}

/** The open runs. The tree is immutable: each change makes a new tree, so that views notice it. */
export class ForkTree {
  static readonly empty = new ForkTree([]);

  /** In the order in which they were opened. */
  readonly forks: readonly Fork[];

  private constructor(forks: readonly Fork[]) {
    this.forks = forks;
  }

  static of(model: RunModel, label: string): ForkTree {
    return new ForkTree([{ id: idOf(0), parent: undefined, after: 0, label, model }]);
  }

  get root(): Fork | undefined {
    return this.forks[0];
  }

  get last(): Fork | undefined {
    return this.forks.at(-1);
  }

  get(id: ForkId | undefined): Fork | undefined {
    return this.forks.find((fork) => fork.id === id);
  }

  /** The run without a parent that a fork comes from. A live session may have several. */
  rootOf(id: ForkId | undefined): Fork | undefined {
    const fork = this.get(id);
    return fork?.parent === undefined ? fork : this.rootOf(fork.parent);
  }

  childrenOf(id: ForkId): readonly Fork[] {
    return this.forks.filter(({ parent }) => parent === id);
  }

  /** Returns a tree with an additional fork, which is its {@link last}. */
  with(fork: Omit<Fork, 'id'>): ForkTree {
    return new ForkTree([...this.forks, { ...fork, id: idOf(this.forks.length) }]);
  }

  /** Returns a tree with a new recording of a fork, after the run continued or was repeated. */
  replacing(id: ForkId, model: RunModel): ForkTree {
    return new ForkTree(this.forks.map((fork) => (fork.id === id ? { ...fork, model } : fork)));
  }

  /** The forks in the order of a printed tree, each below its parent, with their depth. */
  get rows(): readonly { readonly fork: Fork; readonly depth: number }[] {
    const rows: { fork: Fork; depth: number }[] = [];
    const add = (fork: Fork, depth: number): void => {
      rows.push({ fork, depth });
      for (const child of this.childrenOf(fork.id)) add(child, depth + 1);
    };
    for (const fork of this.forks) if (fork.parent === undefined) add(fork, 0);
    return rows;
  }

  /** The fork to compare with: the parent, or the first child. */
  otherOf(id: ForkId): Fork | undefined {
    return this.get(this.get(id)?.parent) ?? this.childrenOf(id)[0];
  }

  /** The first difference between a fork and its parent. Undefined for a root and for equal runs. */
  differenceOf(id: ForkId): TraceDifference | undefined {
    const fork = this.get(id);
    const parent = this.get(fork?.parent);
    return fork === undefined || parent === undefined ? undefined : differenceOf(parent, fork);
  }
}

const known = new WeakMap<RunModel, WeakMap<RunModel, { difference?: TraceDifference }>>();

/** Compares two runs. The result is cached, because long runs take a while. */
function differenceOf(parent: Fork, fork: Fork): TraceDifference | undefined {
  const ofParent = known.get(parent.model) ?? new WeakMap();
  known.set(parent.model, ofParent);
  const found = ofParent.get(fork.model) ?? {
    difference: compareTraces(parent.model.trace, fork.model.trace, {
      planOrder: false,
      names: [`run ${parent.id}`, `run ${fork.id}`],
    }),
  };
  ofParent.set(fork.model, found);
  return found.difference;
}

/** `a` to `z`, then `aa`: short in an address, and easy to say. */
export function idOf(index: number): ForkId {
  const letter = String.fromCharCode(97 + (index % 26));
  return index < 26 ? letter : idOf(Math.floor(index / 26) - 1) + letter;
}
