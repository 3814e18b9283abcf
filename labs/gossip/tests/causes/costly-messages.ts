// Part C: says what makes a message long, and what makes a node talk without news. Only the text of a failure depends on this.

import type { OutputAct, SentAct } from '@netsplit/harness';
import type { TreeBroadcast } from '../../contract.ts';
import type { Group } from '../broadcasts.ts';
import { textsIn } from './needless-messages.ts';
import { ASK_AGAIN } from './unasked-text.ts';

type Sent = SentAct<TreeBroadcast>;

interface Cause {
  readonly sentence: string;
  readonly advice: string;
}

/** Twice the time that a repair needs. */
const OVERDUE_MS = 10_000;

/** The first delivery of each old text that the sender of a message lacked. */
function longMissing(
  cluster: Group,
  { node, event, atMs }: Sent,
): OutputAct<TreeBroadcast, 'delivered'>[] {
  const before = cluster.outputs('delivered').filter((act) => act.event <= event);
  return [...Map.groupBy(before, ({ data }) => data.text).values()]
    .filter((deliveries) => deliveries.every((act) => act.node !== node))
    .flatMap((deliveries) => deliveries.slice(0, 1))
    .filter((first) => first.atMs < atMs - OVERDUE_MS);
}

export function whyLong(cluster: Group, longest: Sent): Cause {
  const { node, to, event, message } = longest;
  const named = `The longest, from ${node} to ${to} at #${event},`;
  const texts = textsIn(message);
  if (texts.size === 0) {
    const [oldest, ...others] = longMissing(cluster, longest);
    if (oldest !== undefined) {
      return {
        sentence: `${named} has no text. ${node} then lacked "${oldest.data.text}", which ${oldest.node} had delivered ${Math.round(longest.atMs - oldest.atMs)} ms before${others.length === 0 ? '' : `, and ${others.length} more of the texts older than ${OVERDUE_MS} ms`}`,
        advice: `Each text that a node lacks leaves a gap, and each gap adds a range to its digest. So first find out why ${node} does not fetch that text. ${ASK_AGAIN} After a graft, set the timer again for the other neighbours that have announced texts. The answer to a graft must have all texts that the digest lacks, also those in a gap.`,
      };
    }
    return {
      sentence: `${named} has no text`,
      advice:
        'Announce texts with a digest, not with a list. Keep one source for a whole life, and number your own broadcasts 1, 2, 3: each gap adds a range to the digest.',
    };
  }
  const known = cluster
    .outputs('delivered')
    .filter((act) => act.node === to && act.event < event && texts.has(`"${act.data.text}"`));
  const sentence = `${named} has ${texts.size} texts, and ${to} had ${known.length} of them`;
  return isAnswer(cluster, longest)
    ? {
        sentence: `${sentence}. ${node} sent it when it got a message from ${to}`,
        advice:
          'Answer a graft with only the texts that the neighbour lacks: unknownTo(texts, digest). The graft must bring the whole digest of its sender.',
      }
    : {
        sentence,
        advice:
          'Send on only the texts that are new, and announce texts with a digest. A batch has only the texts that came since the last one: empty it when you send it.',
      };
}

/** `talk` has the messages of a time without news. */
export function whyTalking(cluster: Group, talk: readonly Sent[]): Cause {
  const arrivals = new Set(cluster.delivered().map(({ event }) => event));
  const answers = talk.filter(({ event }) => arrivals.has(event)).length;
  const withTexts = talk.filter(({ message }) => textsIn(message).size > 0).length;
  const sentence = `Of these ${talk.length} messages, ${talk.length - answers} came from timers and ${answers} from onMessage. ${withTexts} had a text`;
  if (withTexts > talk.length / 2) {
    return {
      sentence,
      advice:
        'All nodes have these texts. Empty a batch when you send it, and send on only the texts that are new.',
    };
  }
  return {
    sentence,
    advice:
      answers > talk.length / 3
        ? 'Do not answer a digest that has nothing new, and do not answer a prune. Graft only for a text that you lack.'
        : 'Without news, one digest a second to one neighbour in turn is enough. Send a batch only to a neighbour for which texts wait: an empty batch costs a message, too. Stop the grafts when the text has come.',
  };
}

function isAnswer(cluster: Group, { event, to }: Sent): boolean {
  return cluster.delivered((act) => act.event === event && act.from === to).length > 0;
}
