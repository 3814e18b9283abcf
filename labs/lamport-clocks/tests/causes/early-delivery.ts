// Part E: explains a wrong order of deliveries by the first delivery that came before its turn.

import type { Cluster, OutputAct, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { TotalOrderBroadcast } from '../../contract.ts';
import { handedOver, transmitted } from './payloads.ts';

type Processes = Cluster<TotalOrderBroadcast>;
type Cause = StallCause<TotalOrderBroadcast> | undefined;
type Delivery = OutputAct<TotalOrderBroadcast, 'delivered'>;

const WAIT_FOR_ALL =
  'Deliver a broadcast, your own too, only when every other process, its sender aside, has sent you something with a later time. Note for each process the time in its latest message, not your clock at the receipt. A process that has sent nothing yet counts too. If your code does that, check that the broadcast has the same time in the queue as in its message.';
const SORT_THE_QUEUE =
  'Queue each broadcast, your own too, under the time in its message. Sort the queue by time, as numbers, and deliver only its first.';
const BREAK_TIES =
  'Where times are equal, let the name of the sender decide, alike at every process. Deliver only the first of the queue: if that is not settled, stop, even if a later one is. If your code does that, check the times in the queue: each broadcast, your own too, needs exactly the time in its message.';

/** Finds a delivery for which a word was missing, or that passed over a smaller time. If there is none, a tie is the cause. */
export function deliveredBeforeItsTurn(cluster: Processes): Cause {
  const deliveries = cluster.outputs('delivered');
  for (const delivery of deliveries) {
    const time = broadcastsOf(cluster, delivery.data.from)[delivery.data.number - 1]?.time;
    if (time === undefined) return undefined;
    const cause = wordMissing(cluster, delivery, time) ?? passedOver(cluster, delivery, time);
    if (cause !== undefined) return cause;
  }
  if (isInOrderOfArrival(cluster)) {
    return {
      sentence:
        'Only broadcasts with equal times are out of order, and each process delivered them as they came to it',
      at: deliveries.at(-1),
      advice: `The order of arrival differs from process to process. Sort the queue by time, and equal times by the name of the sender. If your code does that, check that it sorts before each delivery, and that each broadcast, your own too, has exactly the time in its message.`,
    };
  }
  return {
    sentence: 'Only broadcasts with equal times are out of order',
    at: deliveries.at(-1),
    advice: BREAK_TIES,
  };
}

/**
 * Finds a delivery before which another process could still have made a broadcast with a smaller time. The next
 * broadcast of a process has at least the time after that of its latest message, and the names may decide a tie.
 */
export function deliveredOnAGuess(cluster: Processes): Cause {
  for (const delivery of cluster.outputs('delivered')) {
    const time = broadcastsOf(cluster, delivery.data.from)[delivery.data.number - 1]?.time;
    const cause = time === undefined ? undefined : wordMissing(cluster, delivery, time, time - 1);
    if (cause !== undefined) return cause;
  }
  return undefined;
}

/** @param enough the smallest time that will do as a word. After a word with an equal time, nothing earlier can come. */
function wordMissing(
  { acts, nodes }: Processes,
  delivery: Delivery,
  time: number,
  enough = time,
): Cause {
  const { node, event, data } = delivery;
  const before = acts.filter((act) => act.event <= event);
  for (const peer of nodes.filter((other) => other !== node && other !== data.from)) {
    const heard = handedOver(before, peer, node).at(-1)?.payload.time;
    if ((heard ?? 0) >= enough) continue;
    const word = heard === undefined ? 'nothing' : `only the time ${heard}`;
    const sentence = `${told(delivery, time)}, and had heard ${word} from ${peer}`;
    return { sentence, at: delivery, advice: WAIT_FOR_ALL };
  }
  return undefined;
}

function passedOver(cluster: Processes, delivery: Delivery, time: number): Cause {
  const all = cluster.outputs('delivered');
  const earlier = all.slice(0, all.indexOf(delivery)).filter(({ node }) => node === delivery.node);
  for (const from of cluster.nodes) {
    const count = earlier.filter(({ data }) => data.from === from).length;
    const next = broadcastsOf(cluster, from)[count];
    if (next === undefined || next.time >= time) continue;
    const sentence = `${told(delivery, time)}, before '${next.text}' with the time ${next.time}`;
    return { sentence, at: delivery, advice: SORT_THE_QUEUE };
  }
  return undefined;
}

/** Whether every process has delivered the broadcasts in the order in which it made or got them. */
function isInOrderOfArrival(cluster: Processes): boolean {
  const { acts, nodes } = cluster;
  return nodes.every((node) => {
    const arrivals = cluster
      .outputs('delivered')
      .filter((act) => act.node === node)
      .map(({ data: { from, number } }) => {
        const came =
          from === node
            ? acts.filter((act) => act.kind === 'requested' && act.node === node)
            : handedOver(acts, from, node).flatMap(({ act, payload }) =>
                payload.kind === 'broadcast' ? [act] : [],
              );
        return came[number - 1]?.event ?? NaN;
      });
    return arrivals.every((event, index) => event >= (arrivals[index - 1] ?? 0));
  });
}

function told({ node, event, data }: Delivery, time: number): string {
  return `At #${event} ${node} delivered '${data.text}' with the time ${time}`;
}

/** The broadcasts that a process has sent, in order. */
function broadcastsOf(
  { acts, nodes }: Processes,
  from: NodeId,
): readonly { readonly time: number; readonly text: string }[] {
  const peer = nodes.find((other) => other !== from) ?? from;
  return transmitted(acts, from, peer).flatMap(({ payload }) =>
    payload.kind === 'broadcast' ? [payload] : [],
  );
}
