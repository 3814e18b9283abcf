// Each evaluation of a bundle has classes of its own, and V8 runs code slowly that meets thousands of classes. So the nodes of a
// test share one evaluation, as long as the code cannot notice it.

import { type Bundle, isOfSimulator, withValue } from './bundle.ts';
import type { Evaluated, LoadedCode } from './context.ts';
import { topLevelNames } from './top-level.ts';

/** One evaluation for many nodes. */
interface Shared {
  readonly code: LoadedCode;
  /** Whether the code has written to something at the top of its files, such as a property of a function. */
  hasChanged(): boolean;
}

/** Loaded code whose nodes share one evaluation during {@link SharedCode.sharing}. */
export class SharedCode {
  readonly #separate: LoadedCode;
  readonly #bundle: Bundle;
  #shared: Shared | 'not yet' | 'never' = 'not yet';
  #sharers = 0;

  /** @param separate the bundle, or a version of it with added code. It must have been evaluated without an error. */
  constructor(separate: LoadedCode, bundle: Bundle) {
    this.#separate = separate;
    this.#bundle = bundle;
  }

  /** The code that makes nodes and calls functions now. */
  get current(): LoadedCode {
    const shared = this.#shared;
    return this.#sharers > 0 && typeof shared === 'object' ? shared.code : this.#separate;
  }

  /** See `Hosting.sharing`. */
  async sharing<Result>(run: () => Promise<Result>): Promise<Result> {
    if (this.#shared === 'not yet') this.#shared = share(this.#separate, this.#bundle) ?? 'never';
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
}

/** Undefined if a change of the code's state could go unnoticed. */
function share(separate: LoadedCode, bundle: Bundle): Shared | undefined {
  const names = topLevelNames(bundle.code, (file) => isOfSimulator(file, bundle));
  if (names === undefined) return undefined;
  const text = withValue(separate.text, 'topLevel', `() => [${names.join()}]`);
  const { code, evaluated } = separate.realm.load(text, bundle.filename).evaluatedOnce();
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
