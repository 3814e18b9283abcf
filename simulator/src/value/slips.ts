// Node.js runs TypeScript without checking its types. These checks refuse the slips that would let a test check nothing.
// Where a working program may mean what it says, they only warn.

/** The names of all options. The compiler keeps them complete. */
export type OptionNames<Options> = Readonly<Record<keyof Options, true>>;

const warned = new Set<string>();

/** A property repeats a slip in each of its cases. */
export function warnOnce(sentence: string): void {
  if (!warned.has(sentence)) console.warn(`netsplit: ${sentence}`);
  warned.add(sentence);
}

/** Warns of an unknown option. @throws {RangeError} for a name that is nearly that of a missing option */
export function expectOptions<Options extends object>(
  owner: string,
  given: Options,
  known: OptionNames<NoInfer<Options>>,
): void {
  expectNoNearMiss(owner, given, known);
  for (const name of Object.keys(given)) {
    if (!Object.hasOwn(known, name)) warnOnce(noOption(owner, name, known).message);
  }
}

/**
 * For options that may carry other fields of their caller.
 *
 * @param inner the options that belong one level down, by the option that holds them
 * @throws {RangeError} for a name that is nearly that of a missing option, or belongs one level down
 */
export function expectNoNearMiss<Options extends object>(
  owner: string,
  given: Options,
  known: OptionNames<NoInfer<Options>>,
  inner: Readonly<Record<string, object>> = {},
): void {
  for (const name of Object.keys(given)) {
    if (Object.hasOwn(known, name)) continue;
    for (const [place, names] of Object.entries(inner)) {
      if (Object.hasOwn(names, name))
        throw new RangeError(`${owner} has no option "${name}": it belongs in ${place}`);
    }
    if (Object.keys(known).some((option) => !(option in given) && isNear(name, option)))
      throw noOption(owner, name, known);
  }
}

/** @throws {RangeError} for a value that is none of the choices */
export function expectOneOf(what: string, given: unknown, choices: readonly string[]): void {
  if (choices.includes(given as string)) return;
  throw new RangeError(`${what} is ${JSON.stringify(given)}: give one of ${choices.join(', ')}`);
}

/** Returns the result of a user's function. @throws {RangeError} for a promise, which would count as true */
export function atOnce<Result>(what: string, result: Result): Result {
  if (typeof result !== 'object' || !(result instanceof Promise)) return result;
  // Its rejection would end the process before anybody reads the error below.
  result.catch(() => {});
  throw new RangeError(
    `${what} returned a promise, and nothing waits for it: write it without async`,
  );
}

function noOption(owner: string, name: string, known: object): RangeError {
  return new RangeError(
    `${owner} has no option "${name}": it has ${Object.keys(known).join(', ')}`,
  );
}

/** Whether two names differ in one letter, or in the order of two. */
function isNear(one: string, other: string): boolean {
  let at = 0;
  while (at < one.length && one[at] === other[at]) at += 1;
  const agreeAfter = (skipped: number, otherSkipped: number) =>
    one.slice(at + skipped) === other.slice(at + otherSkipped);
  const isSwapped = one[at] === other[at + 1] && one[at + 1] === other[at] && agreeAfter(2, 2);
  return isSwapped || agreeAfter(0, 1) || agreeAfter(1, 0) || agreeAfter(1, 1);
}
