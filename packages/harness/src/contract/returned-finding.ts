import { warnOnce } from '@netsplit/simulator/parts';

/** The verdicts of checkers that let a run pass. */
const GOOD_VERDICTS = new Set(['holds', 'linearizable', 'sequential']);

/** Describes a result that can only mean a failure: an error, or a checker's verdict that is not good. */
export function sureFinding(returned: unknown): string | undefined {
  if (returned instanceof Error) return String(returned);
  const { verdict } = Object(returned) as { readonly verdict?: unknown };
  return typeof verdict === 'string' && !GOOD_VERDICTS.has(verdict)
    ? `the verdict ${verdict}`
    : undefined;
}

/** The sentence for a `check` that returned its finding, as a property of the explorer does. */
export function complaintOf(returned: unknown): string | undefined {
  if (typeof returned === 'string') return `check returned "${returned}"`;
  const { ok } = Object(returned) as { readonly ok?: unknown };
  const isFinding = (one: unknown) =>
    one === false || typeof one === 'string' || sureFinding(one) !== undefined;
  if (ok === false || (Array.isArray(returned) && returned.some(isFinding)))
    warnOnce('check returned findings that fail no run: report each with cluster.expect');
  const finding = returned === false ? 'false' : sureFinding(returned);
  return finding && `check returned ${finding}`;
}
