// Part C: tells a node that has not asked for a text from one that has got no answer.
// Students design the messages. So we only compare their kinds: most messages to a node that lacks a text are digests.

import type { DeliveredAct, StallCause } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import type { Group } from '../broadcasts.ts';

type Arrival = DeliveredAct<TreeBroadcast>;

export const ASK_AGAIN =
  'Each digest with a missing text must lead to a graft, also on a link of the tree, and also after an earlier wait has ended or an earlier graft was lost. If a flag says that the graft timer runs, clear it whenever you do not set that timer again.';

function kindOf({ message }: Pick<Arrival, 'message'>): string | undefined {
  if (typeof message !== 'object' || message === null || !('kind' in message)) return undefined;
  return String(message.kind);
}

/** The most frequent kind. Undefined if the messages name none. */
function usualKind(arrivals: readonly Arrival[]): string | undefined {
  const counts = new Map<string | undefined, number>();
  for (const kind of arrivals.map(kindOf)) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  return [...counts].toSorted((a, b) => b[1] - a[1])[0]?.[0];
}

/**
 * Returns a test of whether a message may be a graft: it is no digest and no prune, and carries no text.
 *
 * @param words the messages from nodes that have a text to nodes that lack it
 */
export function mayAskAfter(cluster: Group, words: readonly Arrival[]): (act: Arrival) => boolean {
  const digest = usualKind(words);
  // The empty text may also stand for anything else.
  const texts = cluster.operations.flatMap(({ request }) =>
    request.kind === 'broadcast' && request.text !== '' ? [JSON.stringify(request.text)] : [],
  );
  const hasText = ({ message }: Pick<Arrival, 'message'>): boolean => {
    const json = JSON.stringify(message);
    return texts.some((text) => json.includes(text));
  };
  // A node sends a prune only when a text arrives, and a graft at other times, too.
  const textEvents = new Set(cluster.delivered(hasText).map(({ event }) => event));
  const unprompted = new Set(cluster.sent(({ event }) => !textEvents.has(event)).map(kindOf));
  return (act) =>
    (digest === undefined || kindOf(act) !== digest) &&
    unprompted.has(kindOf(act)) &&
    !hasText(act);
}

/**
 * Finds the step that is missing after the last of the `words`. Undefined if the messages name no kinds.
 *
 * @param words the messages since `sinceMs` from nodes that have a text to nodes that lack it
 */
export function stepAfterWord(
  cluster: Group,
  words: readonly Arrival[],
  sinceMs: number,
): StallCause<TreeBroadcast> | undefined {
  const word = words.at(-1);
  const digest = usualKind(words);
  if (word === undefined || digest === undefined) return undefined;
  const { node } = word;
  const holders = new Set(words.map(({ from }) => from));
  const mayAsk = mayAskAfter(cluster, words);
  const [question] = cluster.delivered(
    (act) => act.from === node && holders.has(act.node) && act.atMs > sinceMs && mayAsk(act),
  );
  if (question !== undefined) {
    return {
      sentence: `${question.node} has it, got ${kindOf(question)} from ${node}, and has not sent the text`,
      at: question,
      advice: `A graft must carry the digest of its sender, ${node}. The answer must have all texts that this digest lacks, whichever node broadcast them: also those of an earlier life of ${node}.`,
    };
  }
  const sentence = `${word.from} has it, and ${node} still hears from ${word.from}. ${node} has not asked: in the last ${Math.round(cluster.nowMs - sinceMs)} ms no graft has come from it, only messages such as ${digest}`;
  const fired = new Set(
    cluster.acts.flatMap((act) =>
      act.kind === 'timer' && act.node === node && act.atMs > sinceMs ? [act.name] : [],
    ),
  );
  const [idle] = cluster
    .pending()
    .flatMap((one) =>
      one.kind === 'timer' && one.node === node && !fired.has(one.name ?? '') ? [one.name] : [],
    );
  if (idle !== undefined) {
    return {
      sentence: `${sentence}. The timer '${idle}' of ${node} is set, and has not fired in that time`,
      at: word,
      advice:
        'setTimer replaces a timer of the same name. If each digest sets the graft timer, it never fires: set it only if it is not running. If your wait grows after each graft, give it a limit.',
    };
  }
  return {
    sentence,
    at: word,
    advice: `The digest must show the text. ${ASK_AGAIN} ThriftyBroadcaster passes all timers but its own to super.onTimer.`,
  };
}
