import type { Encoded, EncodedFields } from '@netsplit/simulator/trace';

/** A trace holds an instance as an object, with the name of its class under this key. */
export const CLASS_KEY = '@class';

/** Undefined if the value is no instance of a class. */
export function classOf(value: Encoded): string | undefined {
  const name = (value as EncodedFields | null)?.[CLASS_KEY];
  return typeof name === 'string' ? name : undefined;
}
