// Part C: checks that a process enters under the time that it sent with its request.

import { invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Mutex } from '../../contract.ts';
import { transmitted } from '../causes/payloads.ts';

const ONE_TIME =
  "A request has one time: in your queue, in the message to the others, and in output('entered', { time }). Store it when you make the request, because the clock moves on afterwards.";
const KEEP_SORTED =
  "Keep the queue sorted, also when you put in a request of your own, and enter for its first. Say output('entered', { time }) with the time of that request: not that of your latest, nor that of the clock.";
const IN_TURN =
  'A process serves its own requests in their order. When you leave, take only the one that was granted out of the queue.';

export const entersForItsRequest = invariant<Mutex>(
  'a process enters for the request that it sent to the others',
  (report, { acts, nodes }) => {
    const granted = new Map<NodeId, number>();
    return (act) => {
      if (act.kind !== 'output' || act.output !== 'entered') return;
      const { node, data } = act;
      const count = granted.get(node) ?? 0;
      granted.set(node, count + 1);
      const requests = nodes.map((peer) =>
        transmitted(acts, node, peer).filter(({ payload }) => payload.kind === 'request'),
      );
      const told = requests.flatMap((toPeer) => toPeer[count] ?? []);
      const [first] = told;
      if (first === undefined || told.some(({ payload }) => payload.time === data.time)) return;
      const isOfAnother = requests.flat().some(({ payload }) => payload.time === data.time);
      const isInTextOrder =
        data.time > first.payload.time && String(data.time) < String(first.payload.time);
      const ofAnother = isInTextOrder
        ? `See whether your queue compares times as numbers: as texts, ${data.time} comes before ${first.payload.time}. ${IN_TURN}`
        : `${data.time > first.payload.time ? KEEP_SORTED : ONE_TIME} ${IN_TURN}`;
      const later =
        isOfAnother && data.time > first.payload.time
          ? `. A later request of ${node} has the time ${data.time}`
          : '';
      report(
        `${node} says that it entered for a request of time ${data.time}. It sent its earliest waiting request at #${first.act.event}, with the time ${first.payload.time}${later}`,
        act,
        isOfAnother ? ofAnother : undefined,
      );
    };
  },
  { advice: ONE_TIME },
);
