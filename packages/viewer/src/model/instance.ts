import { CLASS_KEY, type Encoded, type EncodedFields } from '@netsplit/simulator/trace';

/** Undefined if the value is no instance of a class. */
export function classOf(value: Encoded): string | undefined {
  const name = (value as EncodedFields | null)?.[CLASS_KEY];
  return typeof name === 'string' ? name : undefined;
}
