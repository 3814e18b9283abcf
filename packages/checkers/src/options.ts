import { expectNoNearMiss, type OptionNames } from '@netsplit/simulator/parts';

/** A bare value or a misspelt name would leave the default, which checks less. @throws {RangeError} */
export function expectOptionsObject<Options extends object>(
  options: Options,
  known: OptionNames<NoInfer<Options>>,
): void {
  if (typeof options !== 'object') {
    const [name] = Object.keys(known);
    throw new RangeError(
      `the options are ${String(options)}: give { ${name}: ${String(options)} }`,
    );
  }
  expectNoNearMiss('the checker', options, known);
}
