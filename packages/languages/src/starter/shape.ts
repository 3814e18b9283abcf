/** The type of a JSON value, in terms that every language has. */
export type Shape =
  | { readonly kind: 'text' | 'integer' | 'number' | 'boolean' | 'any' }
  | { readonly kind: 'literals'; readonly values: readonly (string | boolean)[] }
  | { readonly kind: 'list' | 'map' | 'nullable'; readonly of: Shape }
  | { readonly kind: 'named'; readonly name: string };

export interface Field {
  readonly name: string;
  readonly doc: string;
  readonly shape: Shape;
  readonly isOptional: boolean;
}

/** A type with a name. The members of a union are structs. */
export type Definition = { readonly name: string; readonly doc: string } & (
  | { readonly kind: 'struct'; readonly fields: readonly Field[] }
  | { readonly kind: 'union'; readonly members: readonly string[] }
  | { readonly kind: 'alias'; readonly shape: Shape }
);

export interface Signature {
  readonly name: string;
  readonly doc: string;
  readonly parameters: readonly Pick<Field, 'name' | 'shape'>[];
  readonly result: Shape;
}

/** The parts of a lab from which a starter is made. */
export interface LabOutline {
  readonly lab: string;
  /** Role → the name of its class. */
  readonly roles: Readonly<Record<string, string>>;
  /** The classes that extend `Replica` in the lab's own starter. */
  readonly replicas: readonly string[];
  /** Each comes after the definitions that it uses. */
  readonly definitions: readonly Definition[];
  readonly functions: readonly Signature[];
  readonly constants: readonly {
    readonly name: string;
    readonly doc: string;
    readonly value: string | number;
  }[];
}

/** The only value that a field can have, such as its struct's `kind`; undefined if it can have others. */
export function fixedValue({ shape, isOptional }: Field): string | boolean | undefined {
  return !isOptional && shape.kind === 'literals' && shape.values.length === 1
    ? shape.values[0]
    : undefined;
}

/** The shape of a field in a language where an absent value is a null. */
export function storedShape({ shape, isOptional }: Field): Shape {
  return isOptional && shape.kind !== 'nullable' ? { kind: 'nullable', of: shape } : shape;
}

/** Says what a class needs in a language whose library has no `Replica`. */
export function replicaDoc(name: string, { replicas }: LabOutline): string {
  return replicas.includes(name)
    ? 'In the handout, this is a Replica. Write that part yourself:\nsee "A replicated log" in docs/guides/student/any-language.md.'
    : '';
}

/** Comment lines that begin with `mark`. They list the values of a shape that has only a few. */
export function comment(mark: string, doc: string, shape?: Shape): string {
  const values =
    shape?.kind === 'literals' ? shape.values.map((value) => JSON.stringify(value)) : [];
  const text = `${doc}\n${values.length > 1 ? `One of ${values.join(', ')}.` : ''}`.trim();
  return text === ''
    ? ''
    : text
        .split('\n')
        .map((line) => `${`${mark} ${line}`.trimEnd()}\n`)
        .join('');
}
