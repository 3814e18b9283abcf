import { faultSentence } from '@netsplit/simulator/trace';
import type { FaultSpan } from './fault-spans.ts';

/** The words on a fault's bar. Those of a link say what it does: `n1 → n2 loses 30 %`. */
export function barWords({ fault, label }: FaultSpan): string {
  if (fault.kind !== 'link') return label;
  const effect = faultSentence(fault, 'begin').replace(/^.*? now | of its messages/g, '');
  return `${fault.from} → ${fault.to} ${effect}`;
}

/** A sentence for each fault that is active after the event at this position. */
export function faultSentencesAt(spans: readonly FaultSpan[], at: number): readonly string[] {
  return spans
    .filter(({ from, to = Infinity }) => from <= at && at < to)
    .map(({ fault, label }) => (fault.kind === 'crash' ? label : faultSentence(fault, 'begin')));
}
