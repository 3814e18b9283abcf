// The language does not promise that garbage is ever collected. A service never sees it happen, so that a seed repeats its run.

export class WeakRef<Target> {
  readonly #target: Target;

  constructor(target: Target) {
    this.#target = target;
  }

  deref(): Target {
    return this.#target;
  }
}

export class FinalizationRegistry {
  readonly #tokens = new WeakSet<object>();

  register(_target: object, _held: unknown, token?: object): void {
    if (token !== undefined) this.#tokens.add(token);
  }

  unregister(token: object): boolean {
    return this.#tokens.delete(token);
  }
}
