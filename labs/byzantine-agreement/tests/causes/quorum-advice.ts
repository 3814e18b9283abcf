// Fits the advice for a step without a quorum to the votes that the replica had. It never decides a verdict.

import { type Objection, RULES } from '../pbft-rule-texts.ts';

const TIMER =
  'A timer sent this message, and it is no copy of an earlier one. To retransmit, keep the signed message and send it unchanged.';

const BY_FLAW = [
  [
    'has another view',
    'Keep the votes of each view apart: a new view counts from zero, also for the same request.',
  ],
  [
    'has an invalid signature',
    'Call verify() on every message, also if you have seen its signature or its other fields before.',
  ],
] as const;

/** Other objections, and those with advice of their own, stay as they are. */
export function withQuorumAdvice(objection: Objection, isFromTimer: boolean): Objection {
  const [rule, deed, advice] = objection;
  if (advice !== undefined || (rule !== 'prepared' && rule !== 'committed')) return objection;
  const leads = BY_FLAW.filter(([flaw]) => deed.includes(flaw)).map(([, lead]) => lead);
  return [rule, deed, [...(isFromTimer ? [TIMER] : []), ...leads, RULES[rule][1]].join(' ')];
}
