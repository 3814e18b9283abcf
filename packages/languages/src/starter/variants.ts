// Python, Go and Rust have no intersection of types, so their starters get a struct for each combination.

import { pascalCase } from '../spelling.ts';
import type { Field } from './shape.ts';

/** A struct that has no name yet. */
export interface Variant {
  readonly doc: string;
  readonly fields: readonly Field[];
}

/** The fields that `sign` adds. */
export const SIGNATURE: Variant = {
  doc: '',
  fields: ['signer', 'signature'].map((name) => ({
    name,
    doc: '',
    shape: { kind: 'text' },
    isOptional: false,
  })),
};

/** Each way to join one variant of each part. */
export function combinations(parts: readonly (readonly Variant[])[]): readonly Variant[] {
  return parts.reduce((before, part) =>
    before.flatMap((one) => part.map((other) => joined(one, other))),
  );
}

function joined(one: Variant, other: Variant): Variant {
  const fields = new Map([...one.fields, ...other.fields].map((field) => [field.name, field]));
  return { doc: other.doc || one.doc, fields: [...fields.values()] };
}

/** `CommitOrRollback`, from the values of the field `kind`. */
export function kindName({ fields }: Variant): string | undefined {
  const shape = fields.find(({ name }) => name === 'kind')?.shape;
  return shape?.kind === 'literals' ? pascalCase(shape.values.join('-or-')) : undefined;
}
