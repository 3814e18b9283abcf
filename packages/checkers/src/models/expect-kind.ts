/** @throws {RangeError} for an operation that a model does not have, and would take for another one */
export function expectKind(kind: string, kinds: readonly string[]): void {
  if (kinds.includes(kind)) return;
  throw new RangeError(
    `${JSON.stringify(kind)} is no operation of this model: it has ${kinds.join(', ')}`,
  );
}
