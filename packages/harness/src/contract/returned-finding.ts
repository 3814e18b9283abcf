import { warnOnce } from '@netsplit/simulator/parts';
import { reasonIn } from './verdict-reason.ts';

/** The verdicts of checkers that let a run pass, and those that fail it. */
const GOOD_VERDICTS: readonly unknown[] = ['holds', 'linearizable', 'sequential'];
const BAD_VERDICTS: readonly unknown[] = ['violated', 'not-linearizable', 'not-sequential'];

export const isBadVerdict = (value: unknown): boolean => BAD_VERDICTS.includes(value);

/** Skips the assertion that `() => expect(a).toBe(b)` of vitest returns: it throws when an unknown field is read. */
function fieldsOf(value: unknown): { readonly verdict?: unknown; readonly ok?: unknown } {
  const object = Object(value) as object;
  return '__flags' in object ? {} : object;
}

const verdictOf = (value: unknown): unknown => fieldsOf(value).verdict;

/** Describes a result that can only mean a failure: an error, or a checker's bad verdict. A user's data may have a `verdict` too. */
export function sureFinding(returned: unknown): string | undefined {
  if (returned instanceof Error) return String(returned);
  const verdict = verdictOf(returned);
  return isBadVerdict(verdict)
    ? `the verdict ${String(verdict)}${reasonIn(Object(returned))}`
    : undefined;
}

/** The sentence for a `check` of a run that returned a verdict which is not good, such as `unknown`. */
export function doubtOf(returned: unknown): string | undefined {
  const verdict = verdictOf(returned);
  const isGood = typeof verdict !== 'string' || GOOD_VERDICTS.includes(verdict);
  return isGood ? undefined : `check returned the verdict ${verdict}${reasonIn(Object(returned))}`;
}

/** The sentence for a `check` that returned its finding, as a property of the explorer does. */
export function complaintOf(returned: unknown): string | undefined {
  if (typeof returned === 'string') return `check returned "${returned}"`;
  const failure = failureIn(returned);
  if (failure !== undefined) return `check returned ${failure}`;
  const { ok } = fieldsOf(returned);
  const isFinding = (one: unknown) =>
    one === false || typeof one === 'string' || sureFinding(one) !== undefined;
  if (ok === false || (Array.isArray(returned) && returned.some(isFinding)))
    warnOnce('check returned findings that fail no run: report each with cluster.expect');
  if (typeof returned === 'function' && !('__flags' in returned))
    warnOnce('check returned a function, and nothing calls it: only an invariant returns one');
  return undefined;
}

/** Describes a result that fails a test: false, an error, or a checker's result that does not hold, alone or in a list. */
export function failureIn(returned: unknown): string | undefined {
  if (!Array.isArray(returned)) return falseOrFinding(returned) ?? undecided(returned);
  const bad: unknown = returned.find((one) => isBadVerdict(verdictOf(one)));
  const finding = sureFinding(bad) ?? returned.map(undecided).find(Boolean);
  return finding && `a list with ${finding}`;
}

export const isUndecided = (result: unknown): boolean => verdictOf(result) === 'unknown';

function undecided(returned: unknown): string | undefined {
  return isUndecided(returned) ? `the verdict unknown${reasonIn(Object(returned))}` : undefined;
}

/** Like {@link sureFinding}, for a function that returns false only if it fails. */
export function falseOrFinding(returned: unknown): string | undefined {
  return returned === false ? 'false' : sureFinding(returned);
}

/** Whether a result looks like a finding, though it may be other data: a sentence, or `{ ok: false }`. */
export function isLikeFinding(returned: unknown): boolean {
  return typeof returned === 'string' ? returned.includes(' ') : fieldsOf(returned).ok === false;
}
