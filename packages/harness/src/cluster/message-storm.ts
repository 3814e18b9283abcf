// Messages that multiply can make each event slower than the last, so that a run takes minutes to reach its limit of events.

import { inspect } from 'node:util';
import { nameOf, type Simulation } from '@netsplit/simulator';
import type { Act, DeliveredAct, SentAct } from '../contract/act.ts';

/** With fewer messages under way, a run is slow for another reason. */
const FEWEST_UNDER_WAY = 1000;
const RECENT_MESSAGES = 1000;
/** In a storm of copies, at most this share of the recent messages differ. */
const MOST_DIFFERENT = 1 / 5;

/** A run with more messages under way than it has had events. */
export interface Storm {
  readonly sentence: string;
  readonly advice: string;
  /** The handlers answer a few messages with copies of a few messages. A burst of real work does not look like this. */
  readonly isOfCopies: boolean;
}

/** Describes the storm that a run is in, if it is in one. */
export function stormIn(
  acts: readonly Act[],
  { pendingCount, eventCount }: Pick<Simulation, 'pendingCount' | 'eventCount'>,
): Storm | undefined {
  if (pendingCount < Math.max(FEWEST_UNDER_WAY, eventCount)) return undefined;
  const sent = acts.filter((act): act is SentAct => act.kind === 'sent' && !act.lost);
  // Timers and requests are pending, too.
  if (sent.length < Math.max(FEWEST_UNDER_WAY, 2 * eventCount)) return undefined;
  const counts = `The nodes had sent ${sent.length} messages by then, and less than half had arrived`;
  const recent = sent.slice(-RECENT_MESSAGES);
  const copied = copiesIn(recent, acts);
  if (copied === undefined) {
    const advice =
      'The messages multiply. Look for a handler that sends several messages each time it runs';
    return { sentence: counts, advice, isOfCopies: false };
  }
  const { cause, answers } = copied;
  const names = [...new Set(answers.map(({ message }) => nameOf(message)))].join(', ');
  return {
    sentence: `${counts}. Most of the last ${recent.length} are copies. At #${cause.event}, ${cause.node} got ${nameOf(cause.message)} once more, and sent ${answers.length} messages: ${names}`,
    advice: `A node acts on each copy of ${nameOf(cause.message)} as if it were new, so the messages multiply. Let it send only if the message has brought news`,
    isOfCopies: true,
  };
}

/** If most recent messages are copies, returns the latest repeated message that made its receiver send several. */
function copiesIn(
  recent: readonly SentAct[],
  acts: readonly Act[],
): { readonly cause: DeliveredAct; readonly answers: readonly SentAct[] } | undefined {
  const different = new Set(recent.map(({ node, to, message }) => textOf(node, to, message)));
  if (different.size > recent.length * MOST_DIFFERENT) return undefined;
  const first = recent[0]?.event ?? 0;
  const arrived = new Set<string>();
  let found;
  for (const act of acts.slice(acts.findIndex(({ event }) => event >= first))) {
    if (act.kind !== 'delivered') continue;
    const text = textOf(act.from, act.node, act.message);
    const answers = arrived.has(text) ? recent.filter(({ event }) => event === act.event) : [];
    if (answers.length > 1) found = { cause: act, answers };
    arrived.add(text);
  }
  return found;
}

function textOf(from: string, to: string, message: unknown): string {
  return inspect([from, to, message], { depth: null, maxArrayLength: null, maxStringLength: null });
}
