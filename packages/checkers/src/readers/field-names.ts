/** Tools' names for the fields of an operation or an event, the most likely first. */
const NAMES = {
  process: [
    'process',
    'client',
    'clientid',
    'processid',
    'thread',
    'worker',
    'session',
    'user',
    'p',
  ],
  f: ['f', 'op', 'operation', 'kind', 'action', 'method', 'command', 'function', 'request'],
  type: ['type', 'event', 'phase'],
  key: ['key', 'register', 'object', 'k'],
  value: ['value', 'argument', 'arg', 'args', 'input', 'written', 'v'],
  from: ['from', 'expected', 'old'],
  to: ['to', 'new'],
  lock: ['lock'],
  output: ['output', 'returned', 'response', 'found', 'result'],
  // `result` is the outcome only if another field is the output.
  outcome: ['outcome', 'status', 'result'],
  time: ['time', 'timestamp', 'at', 'ts', 't'],
  invokedAt: ['invokedat', 'start', 'started', 'invoked', 'invoke', 'call', 'begin'],
  returnedAt: [
    'returnedat',
    'end',
    'ended',
    'return',
    'returned',
    'complete',
    'completed',
    'finish',
    'finished',
    'stop',
  ],
} as const;

/** A field that {@link fieldNames} recognises. */
export type FieldName = keyof typeof NAMES;

/** The endings of names of times: `start_ns`, `invoke_ts`, `endTime`. */
const UNITS = /(time|at|ts)?(ns|us|ms|ts|sec|secs|seconds|nanos|micros|millis|time|at)$/;
const TIMES: readonly string[] = ['time', 'invokedAt', 'returnedAt'];

/**
 * Translates the titles of a table's columns, or the fields of a JSON object, to the names of this package.
 * Capitals, blanks, underscores and units do not matter. An unknown title stays as it is, and each name is
 * used once.
 *
 * @param isFoundAFlag `found` is no output, and gets the name `isFound`
 */
export function fieldNames(titles: readonly string[], isFoundAFlag = false): readonly string[] {
  const named = titles.map((title) => title.trim());
  const isNamed = titles.map(() => false);
  const letters = titles.map((title) => title.toLowerCase().replaceAll(/[^a-z]/g, ''));
  const give = (at: number, name: string): void => {
    named[at] = name;
    isNamed[at] = true;
  };
  if (isFoundAFlag && letters.includes('found')) give(letters.indexOf('found'), 'isFound');
  for (const [name, aliases] of Object.entries<readonly string[]>(NAMES)) {
    const ranks = letters.map((text, at) => {
      if (isNamed[at] === true) return Infinity;
      const rank = aliases.indexOf(text);
      const bare = rank < 0 && TIMES.includes(name) ? text.replace(UNITS, '') : text;
      const found = rank < 0 ? aliases.indexOf(bare) : rank;
      return found < 0 ? Infinity : found;
    });
    const best = Math.min(...ranks);
    if (best !== Infinity) give(ranks.indexOf(best), name);
  }
  // Beside `invoked`, and without another end, `returned` is a time.
  const returned = letters.indexOf('returned');
  if (returned < 0 || !letters.includes('invoked') || named.includes('returnedAt')) return named;
  return fieldNames(titles.with(returned, 'returnedAt'), isFoundAFlag);
}

export function isFieldName(name: string): boolean {
  return Object.hasOwn(NAMES, name);
}

const UNIT_NAMES = [/(ns|nanos)$/, /(us|micros)$/, /(ms|millis)$/, /(sec|secs|seconds)$/];

/** The unit that the title of a time names, as a number that is the same for all its spellings; -1 if it names none. */
export function unitIn(title: string): number {
  const letters = title.toLowerCase().replaceAll(/[^a-z]/g, '');
  return UNIT_NAMES.findIndex((unit) => unit.test(letters));
}

/** The titles that are recognised for a field, for error messages. */
export function aliasesOf(name: FieldName): string {
  return NAMES[name].filter((alias) => alias.length > 1).join(', ');
}
