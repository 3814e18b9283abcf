import { expectOptions, type OptionNames } from '@netsplit/simulator/parts';

/** The numeric options of scenes and faults that are no ranges. */
const SINGLE_NUMBERS = new Set([
  'afterEffects',
  'longestMs',
  'maxFaults',
  'nth',
  'times',
  'withinMs',
]);

/** @throws {RangeError} for a misspelt option of a scene or a fault, or a number in the place of a range */
export function expectRanges<Options extends object>(
  owner: string,
  given: Options,
  known: OptionNames<NoInfer<Options>>,
): void {
  expectOptions(owner, given, known);
  for (const [name, value] of Object.entries(given)) {
    if (typeof value !== 'number' || SINGLE_NUMBERS.has(name) || !Object.hasOwn(known, name))
      continue;
    throw new RangeError(
      `${name} of ${owner} is a single number: a range is written [${value}, ${value}]`,
    );
  }
}
