import { format } from 'node:util';

const PRINTING =
  'log info warn error debug trace dir table group groupCollapsed count timeLog timeEnd'.split(' ');
const SILENT = ['time', 'groupEnd', 'countReset', 'clear'];

/** A `console` that writes to the trace. It prints its arguments, and neither measures nor draws tables. */
export function consoleOf(log: (text: string) => void): object {
  const print = (...args: unknown[]) => log(format(...args));
  return {
    ...Object.fromEntries(PRINTING.map((name) => [name, print])),
    ...Object.fromEntries(SILENT.map((name) => [name, () => {}])),
    assert: (holds: unknown, ...args: unknown[]) => {
      if (!holds) print('Assertion failed', ...args);
    },
  };
}
