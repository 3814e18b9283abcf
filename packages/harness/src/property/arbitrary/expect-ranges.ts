import { expectOptions, type OptionNames, warnOnce } from '@netsplit/simulator/parts';

/** The numeric options of scenes and faults that are no ranges. */
const SINGLE_NUMBERS = new Set([
  'afterEffects',
  'longestMs',
  'maxFaults',
  'nth',
  'times',
  'withinMs',
]);

const LISTS = new Set(['delayShapes', 'messages', 'roles', 'verdicts']);

/** @throws {RangeError} for a misspelt option of a scene or a fault, or a single value in the place of a range or a list */
export function expectRanges<Options extends object>(
  owner: string,
  given: Options,
  known: OptionNames<NoInfer<Options>>,
): void {
  if (given === undefined)
    throw new RangeError(`${owner} needs options: ${Object.keys(known).join(', ')}`);
  expectOptions(owner, given, known);
  for (const [name, value] of Object.entries(given)) {
    if (name.endsWith('Probability') && roundsToZero(value)) {
      warnOnce(
        `${name} of ${owner} is always 0, because it is drawn in hundredths: let its range reach 0.01`,
      );
    }
    if (typeof value === 'string' && LISTS.has(name))
      throw new RangeError(`${name} of ${owner} is a list: write ['${value}']`);
    if (typeof value !== 'number' || SINGLE_NUMBERS.has(name) || !Object.hasOwn(known, name))
      continue;
    throw new RangeError(
      `${name} of ${owner} is a single number: a range is written [${value}, ${value}]`,
    );
  }
}

function roundsToZero(range: unknown): boolean {
  return Array.isArray(range) && range[1] > 0 && Math.round(range[1] * 100) === 0;
}
