import { inspect } from './inspect.ts';
import { errorOfThisRealm } from './own-error.ts';

/** The `console` of a node's code, which writes to the trace. It has every method that the type check accepts. */
export type NodeConsole = Readonly<Record<string, (...values: unknown[]) => void>>;

/** All nodes share this function, so it is frozen. */
const nothing = Object.freeze((): void => {});

/** These methods need a clock, a screen or a memory of their own. */
const SILENT = Object.fromEntries(
  'clear countReset groupEnd profile profileEnd time timeEnd timeLog timeStamp'
    .split(' ')
    .map((name) => [name, nothing]),
);

export function consoleFor(log: (text: string) => void): NodeConsole {
  const print = (...values: unknown[]): void => {
    const text = values
      .map((value) => (typeof value === 'string' ? value : inspect(value)))
      .join(' ');
    try {
      log(text);
    } catch (thrown) {
      throw errorOfThisRealm(thrown);
    }
  };
  return Object.freeze({
    ...SILENT,
    log: print,
    info: print,
    warn: print,
    error: print,
    debug: print,
    trace: print,
    dir: print,
    dirxml: print,
    table: print,
    count: print,
    group: print,
    groupCollapsed: print,
    assert: (condition: unknown, ...values: unknown[]) => {
      if (!condition) print('Assertion failed:', ...values);
    },
  });
}
