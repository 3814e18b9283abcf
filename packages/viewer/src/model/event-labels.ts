import { onlySteers, type Trace, type TraceEvent } from '@netsplit/simulator/trace';
import { fewWords } from './few-words.ts';
import { outputWords } from './row-words.ts';

/** A text at an event's mark. */
export interface EventLabel {
  readonly text: string;
  readonly kind: 'plain' | 'output' | 'client' | 'violation';
  /** Whether it has a frame: effects that clients and tests can see, and errors. */
  readonly isPill: boolean;
  readonly side: 'above' | 'below';
}

/** The labels at an event's mark, the most important first. */
export function eventLabels(event: TraceEvent, trace: Trace): readonly EventLabel[] {
  if (event.kind === 'request' && onlySteers(event.id, trace)) return [];
  const labels: EventLabel[] = [];
  for (const effect of event.effects) {
    if (effect.do === 'output') labels.push(pill('output', outputWords(effect), 'above'));
    if (effect.do === 'respond') {
      labels.push(pill('client', `${effect.id} → ${fewWords(effect.response)}`, 'below'));
    }
  }
  if (event.kind === 'request') {
    labels.push(pill('client', `${event.id}: ${fewWords(event.request)}`, 'above'));
  }
  if (event.kind === 'timer') labels.push(plain(event.timer));
  if (event.error !== undefined) labels.push(pill('violation', event.error, 'below'));
  return labels;
}

function pill(kind: EventLabel['kind'], text: string, side: EventLabel['side']): EventLabel {
  return { kind, text, isPill: true, side };
}

function plain(text: string): EventLabel {
  return { kind: 'plain', text, isPill: false, side: 'below' };
}
