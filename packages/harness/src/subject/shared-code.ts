// Each evaluation of a bundle has classes of its own, and V8 runs code slowly that meets thousands of classes. So the nodes of a
// test share one evaluation, as long as the code cannot notice it.

import type { NodeFactory } from '@netsplit/simulator/host';
import { type Bundle, isOfSimulator, withValue } from './bundle.ts';
import type { Evaluated, LoadedCode, Realm, RunnableCode } from './context.ts';
import { topLevelNames } from './top-level.ts';

/** The text of a bundle, perhaps with added code, and the way to load such a text. */
export interface LoadableScript {
  readonly text: string;
  load(text: string): LoadedCode;
}

/** One evaluation for many nodes. */
interface Shared {
  readonly code: LoadedCode;
  /** Whether the code has written to something at the top of its files, such as a property of a function. */
  hasChanged(): boolean;
}

/** Loaded code whose nodes share one evaluation during {@link SharedCode.sharing}. */
export class SharedCode implements RunnableCode {
  readonly realm: Realm;
  readonly #script: LoadableScript;
  readonly #bundle: Bundle;
  readonly #separate: LoadedCode;
  #shared: Shared | 'not yet' | 'never' = 'not yet';
  #sharers = 0;

  constructor(script: LoadableScript, bundle: Bundle) {
    this.#script = script;
    this.#bundle = bundle;
    this.#separate = script.load(script.text);
    this.realm = this.#separate.realm;
  }

  evaluate(): Evaluated {
    return this.#separate.evaluate();
  }

  call(index: number, args: readonly unknown[], log?: (text: string) => void): unknown {
    return this.#current().call(index, args, log);
  }

  factory(index: number): NodeFactory {
    return this.#current().factory(index);
  }

  /** See `Hosting.sharing`. */
  async sharing<Result>(run: () => Promise<Result>): Promise<Result> {
    if (this.#shared === 'not yet') this.#shared = share(this.#script, this.#bundle) ?? 'never';
    const shared = this.#shared;
    if (shared === 'never') return run();
    this.#sharers += 1;
    const outcome = run();
    await Promise.allSettled([outcome]);
    this.#sharers -= 1;
    if (!shared.hasChanged()) return outcome;
    this.#shared = 'never';
    return run();
  }

  #current(): LoadedCode {
    const shared = this.#shared;
    return this.#sharers > 0 && typeof shared === 'object' ? shared.code : this.#separate;
  }
}

/** Undefined if a change of the code's state could go unnoticed. */
function share(script: LoadableScript, bundle: Bundle): Shared | undefined {
  const names = topLevelNames(bundle.code, (file) => isOfSimulator(file, bundle));
  if (names === undefined) return undefined;
  const text = withValue(script.text, 'topLevel', `() => [${names.join()}]`);
  const { code, evaluated } = script.load(text).evaluatedOnce();
  const { topLevel, Node } = evaluated as Evaluated & { topLevel: () => unknown[] };
  const { random, disk } = Node.prototype as { random: unknown; disk: unknown };
  const state = (): unknown[] => contentsOf([...topLevel(), Node, random, disk]);
  const first = state();
  return {
    code,
    hasChanged: () => {
      const now = state();
      return now.length !== first.length || now.some((one, at) => !Object.is(one, first[at]));
    },
  };
}

/** The roots, and the keys, values and prototypes of all objects below them, as one list. */
function contentsOf(roots: readonly unknown[]): unknown[] {
  const contents = [...roots];
  const seen = new Set<unknown>();
  for (const value of contents) {
    if (Object(value) !== value || seen.has(value)) continue;
    seen.add(value);
    const object = value as object;
    contents.push(Object.isExtensible(object), Object.getPrototypeOf(object));
    for (const key of Reflect.ownKeys(object)) {
      contents.push(key, ...Object.values(Reflect.getOwnPropertyDescriptor(object, key) ?? {}));
    }
  }
  return contents;
}
