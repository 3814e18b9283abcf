import { brief } from '@netsplit/simulator';
import { atOnce, warnOnce } from '@netsplit/simulator/parts';
import type { Act, Observer } from '../contract/act.ts';
import type { Protocol } from '../contract/contract.ts';
import type { Violation } from '../contract/violation.ts';
import type { Cluster, Invariant, Report } from './cluster.ts';
import { isAssertion } from '../contract/condition.ts';
import { isLikeFinding, sureFinding } from '../contract/returned-finding.ts';

/**
 * Makes an invariant. `watch` is called once for each cluster, and returns a function that gets each act, in order, right
 * after the act's event.
 *
 * @param options.longestCutMs the rule holds only if no part of the network is cut off for longer. This matters in runs by hand:
 *   the lab's tests draw no longer cuts
 * @param options.isTimed the rule holds only if timers and messages come when they are due. By hand, they can be held back
 * @param options.advice for a broken rule
 * @example
 * const mutualExclusion = invariant<Mutex>(
 *   'at most one process is inside the critical section',
 *   (report) => {
 *     let inside: NodeId | undefined;
 *     return (act) => {
 *       if (act.kind !== 'output') return;
 *       if (act.output === 'left') inside = undefined;
 *       if (act.output !== 'entered') return;
 *       if (inside !== undefined) report(`${act.node} entered while ${inside} was inside`);
 *       inside = act.node;
 *     };
 *   },
 * );
 */
export function invariant<P extends Protocol>(
  rule: string,
  watch: (report: Report<P>, cluster: Cluster<P>) => Observer<P>,
  options: Pick<Invariant, 'longestCutMs' | 'isTimed' | 'advice'> = {},
): Invariant<P> {
  return { ...options, rule, watch };
}

const HOW_TO_WRITE = 'an invariant is written invariant(rule, (report) => (act) => { … })';

/** Makes an observer that checks an invariant on a cluster and reports violations. */
export function invariantObserver<P extends Protocol>(
  { rule, advice: ownAdvice, watch }: Invariant<P>,
  cluster: Cluster<P>,
  onViolation: (violation: Violation) => void,
): Observer<P> {
  let present: Act<P> | undefined;
  if (typeof watch !== 'function') throw new RangeError(HOW_TO_WRITE);
  const report: Report<P> = (sentence, at = present, advice = ownAdvice) => {
    if (typeof sentence === 'boolean')
      throw new RangeError(
        'report() takes a sentence, and no condition: call it only if the rule is broken',
      );
    const violation = {
      kind: 'invariant',
      rule,
      sentence: sentenceOf(sentence, rule),
      event: at?.event,
      atMs: at?.atMs,
    } as const;
    onViolation(advice === undefined ? violation : { ...violation, advice });
  };
  const observer: (act: Act<P>) => unknown = watch(report, cluster);
  if (typeof observer !== 'function') throw new RangeError(HOW_TO_WRITE);
  let isPredicate: boolean | undefined;
  return (act) => {
    present = act;
    try {
      const returned = observer(act);
      if (returned === undefined) return;
      atOnce('an invariant', returned);
      const finding = sureFinding(returned);
      if (finding !== undefined) return report(`the invariant returned ${finding}`);
      const isAnswer = typeof returned === 'boolean' || typeof returned === 'string';
      if (isLikeFinding(returned) || (isAnswer && (isPredicate ??= cannotComplain(watch))))
        warnOnce(`the result of the invariant "${rule}" is ignored: call report(sentence) to fail`);
    } catch (error) {
      if (isAssertion(error)) return report(error.message);
      const value = valueIn(act);
      if (!(error instanceof TypeError) || value === undefined) throw error;
      const sentence = `the test could not read ${value}`;
      const { event, atMs } = act;
      onViolation({ kind: 'test-error', sentence, stack: error.stack ?? '', event, atMs });
    }
  };
}

/** A test without types may report an error, some data or nothing. */
function sentenceOf(reported: unknown, rule: string): string {
  if (typeof reported === 'string') return reported;
  if (reported instanceof Error) return reported.message;
  return reported === undefined ? `this rule is broken: ${rule}` : brief(reported);
}

/**
 * Whether an invariant seems to have no way to fail but its result. Only its text tells: `isBad && report(…)` also returns false,
 * when all is well.
 */
function cannotComplain(watch: (...args: never[]) => unknown): boolean {
  const text = String(watch);
  if (/(expect|assert|throw)(?![a-z])|native code/.test(text)) return false;
  const report = /^(?:[\w\s]*\(\s*)?([\w$]*)\s*(?:[,)]|=>)/.exec(text)?.[1];
  if (report === undefined) return false;
  if (report === '_') return true;
  return (text.match(/[\w$]+/g) ?? []).filter((word) => word === report).length <= 1;
}

/** Names the value that a node gave in an act. Undefined if the act has none. */
function valueIn(act: Act): string | undefined {
  switch (act.kind) {
    case 'sent':
      return `the message ${brief(act.message)} of ${act.node}`;
    case 'delivered':
      return `the message ${brief(act.message)} of ${act.from}`;
    case 'output':
      return `the output ${act.output} ${brief(act.data)} of ${act.node}`;
    case 'responded':
      return `the response ${brief(act.response)} of ${act.node}`;
    default:
      return undefined;
  }
}
