// Part C: explains an entry without a later word of some peer, by the last message that had come from it.

import type { Act, OutputAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Mutex } from '../../contract.ts';
import { handedOver, transmitted } from './payloads.ts';

type Entry = OutputAct<Mutex, 'entered'>;

const RULE =
  'Rule 5 (ii): you need a message of each of this.peers with a later time than your request.';
const NO_COUNT = 'Keep one time for each peer: a number of messages will not do.';

/** Says that a process entered although it had heard nothing later than its request from `other`. */
export function notHeard(
  acts: readonly Act<Mutex>[],
  entry: Entry,
  other: NodeId,
): { readonly entry: Entry; readonly why: string; readonly advice?: string } {
  const { node, event, data } = entry;
  const word = handedOver(acts, other, node).findLast(({ act }) => act.event <= event);
  const latest =
    word === undefined ? 'nothing yet' : `nothing later than time ${word.payload.time}`;
  const why = `It was ${node} that entered too early, at #${event}: its request has the time ${data.time}, and it had heard ${latest} from ${other}`;
  const now = acts.filter((act) => act.event === event);
  const isLeaving = now.some((act) => act.kind === 'output' && act.output === 'left');
  // Another timer may be a timeout, which the general advice names.
  if (!isLeaving && now.some(({ kind }) => kind === 'timer')) return { entry, why };
  if (word === undefined) {
    const advice = `${RULE} A peer that has sent nothing yet counts too, with the time 0. ${NO_COUNT}`;
    return { entry, why, advice };
  }
  const request = transmitted(acts, node, other).find(
    ({ payload }) => payload.kind === 'request' && payload.time === data.time,
  );
  // An equal time may be enough, so then the mistake may be in the queue.
  if (request === undefined || word.payload.time === data.time) return { entry, why };
  const arrived = `${why}. That message arrived at #${word.act.event}`;
  if (word.act.event < request.act.event) {
    return {
      entry,
      why: `${arrived}, before the request was made`,
      advice: `${RULE} A message of an earlier turn says nothing of the requests that its sender has made since. Compare the times as numbers, anew for each request. ${NO_COUNT}`,
    };
  }
  return {
    entry,
    why: `${arrived}, after the request was made`,
    advice: `${RULE} The time in the message says whether it is later: its arrival and its kind do not, nor does your clock at its receipt. Note that time, and compare it with the time of the request that is first in your queue. ${NO_COUNT}`,
  };
}
