import type { FaultOf } from '@netsplit/simulator';
import fc from 'fast-check';
import type { FaultArbitrary, Range } from './fault-arbitrary.ts';
import { duration, moment } from './moment.ts';
import { choice, pickDirection } from './pick.ts';
import { expectRanges } from './expect-ranges.ts';

type Verdict = FaultOf<'rule'>['verdict'];

/** The messages that rules apply to, and the effects on them. Times are virtual milliseconds. */
export interface RuleOptions {
  /** The kinds of message that rules apply to. Default: any message. */
  readonly messages?: readonly string[];
  /** The possible effects, the gentlest first. Default: delay, duplicate, drop. */
  readonly verdicts?: readonly Verdict[];
  /** A rule may apply to the n-th message only, with n up to this. Default 5. */
  readonly nth?: number;
  /** How much longer a delayed message takes. Default: 1 to 200 ms. */
  readonly byMs?: Range;
  /** How long a rule holds; default: from 1 ms to as long as the case runs. */
  readonly forMs?: Range;
}

/**
 * Certain messages are delayed, duplicated or dropped: for example the second AppendEntries to n3. Shrinks to the first message
 * of one direction.
 */
export function rules(options: RuleOptions = {}): FaultArbitrary {
  expectRanges('rules()', options, {
    messages: true,
    verdicts: true,
    nth: true,
    byMs: true,
    forMs: true,
  });
  const { messages = [], verdicts = ['delay', 'duplicate', 'drop'] } = options;
  const { nth = 5, byMs = [1, 200], forMs } = options;
  return {
    kind: 'rule',
    isRepeatable: true,
    draw: (withinMs) =>
      fc
        .record({
          atMs: moment(withinMs),
          forMs: duration(forMs, withinMs),
          verdict: fc.constantFrom(...verdicts),
          message: messages.length === 0 ? fc.constant(undefined) : fc.constantFrom(...messages),
          // The gentlest first: one message before all, one direction before all messages to or from a node.
          nth: fc
            .integer({ min: 1, max: nth + 1 })
            .map((which) => (which > nth ? undefined : which)),
          scope: fc.constantFrom('direction' as const, 'to' as const, 'from' as const),
          from: choice(),
          to: choice(),
          byMs: fc.integer({ min: byMs[0], max: byMs[1] }),
        })
        .map(({ atMs, forMs, verdict, message, nth, scope, byMs, ...chosen }) => (place) => {
          const direction = pickDirection(place, chosen.from, chosen.to);
          if (direction === undefined) return undefined;
          const [from, to] = direction;
          return {
            kind: 'rule',
            atMs,
            ...(message === undefined ? {} : { message }),
            ...(scope === 'to' ? {} : { from }),
            ...(scope === 'from' ? {} : { to }),
            ...(nth === undefined ? {} : { nth }),
            verdict,
            ...(verdict === 'delay' ? { byMs } : {}),
            forMs,
          };
        }),
  };
}
