/** Values by the integer of a part. These integers are small, so a list finds them faster than a Map. */
export class ByPart<Value> {
  readonly #values: (Value | undefined)[] = [];

  get(part: number): Value | undefined {
    return part < this.#values.length ? this.#values[part] : undefined;
  }

  /** Returns the value. */
  set(part: number, value: Value): Value {
    // V8 keeps a list without large gaps as an array.
    while (this.#values.length < part) this.#values.push(undefined);
    this.#values[part] = value;
    return value;
  }
}
