// Part C: explains why a process does not enter although it may, by runs in which further requests reach it.

import type { Cluster, OutputAct, StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Mutex } from '../../contract.ts';
import { whyNotServed } from './not-served.ts';

type Entry = OutputAct<Mutex, 'entered'>;

/** Long enough for a request and its acknowledgements, also if heartbeats stand for them. */
const ANSWERED_MS = 300;

/**
 * Runs a scene for `forMs`. If a process then waits although rule 5 lets it in, finds out what wakes it.
 *
 * @param scene makes the same run each time. It has no invariants, so that only the test itself reports.
 */
export async function whatLetsItIn(
  scene: () => Cluster<Mutex>,
  forMs: number,
): Promise<Omit<StallCause<Mutex>, 'at'> | undefined> {
  const stalled = scene();
  await stalled.runFor(forMs);
  if (stalled.operations.every(({ answered }) => answered)) return undefined;
  const waiting = whyNotServed(stalled)?.mayEnter;
  const left = stalled.outputs('left').at(-1);
  if (waiting === undefined || left === undefined) return undefined;
  const { node, time } = waiting;

  const entryAfter = async (asked: readonly NodeId[]): Promise<Entry | undefined> => {
    const cluster = scene();
    await cluster.runFor(forMs);
    for (const one of asked) cluster.request(one, { kind: 'use', forMs: 1 });
    await cluster.runFor(ANSWERED_MS);
    return cluster.outputs('entered')[stalled.outputs('entered').length];
  };
  const isOwn = left.node === node;
  const peers = stalled.nodes.filter((peer) => peer !== node);
  const bystander = peers.filter((peer) => peer !== left.node).slice(0, 1);
  const afterOne = await entryAfter(bystander);
  if (afterOne?.node === node) {
    return {
      sentence: `In a run in which one more request of ${bystander.join()} reaches it, ${node} does enter`,
      advice: isOwn
        ? 'Look at rule 5 again when you leave, at the end of onAlarm: the next request may be your own, and no message will come to remind you.'
        : 'Look at rule 5 after a release too, once you have taken the request out of the queue. If your code does that, see whether the queue is sorted at that moment.',
    };
  }
  // Another process wins the tie, so these runs say nothing of this one.
  if (afterOne !== undefined) return undefined;
  if ((await entryAfter(peers))?.node === node) {
    return {
      sentence: `In a further run, ${node} enters when each other process has sent it a new request, and that of ${bystander.join()} alone is not enough`,
      advice: `${node} seems to have forgotten what it had heard. Keep the latest time of each process ${isOwn ? 'when you enter and when you leave' : 'when its release comes'}: it counts for every request of yours with a smaller time.`,
    };
  }
  const afterOwn = await entryAfter([node]);
  if (afterOwn?.node === node && afterOwn.data.time > time) {
    return {
      sentence: `In a further run, ${node} makes a new request, and enters for that one, of time ${afterOwn.data.time}, while the request of time ${time} still waits`,
      advice: `The request of time ${time} seems to be gone from the queue of ${node}. ${isOwn ? 'When you leave, take out only the request that was granted: a process may have several in the queue.' : 'A release takes out one request of its sender, and no other: another process may have a request with the same time.'}`,
    };
  }
  if (afterOwn?.node === node) {
    return {
      sentence: `In further runs, new requests of the others do not let ${node} in, and a new request of its own with its acknowledgements does`,
      advice:
        'Look at rule 5 after every kind of message, and when you leave: not only after an acknowledgement. If your code does that, keep what you have heard, and each request that still waits, when you leave or get a release.',
    };
  }
  if (afterOwn !== undefined) return undefined;
  return {
    sentence: `In further runs, no new request of any process lets ${node} in`,
    advice: isOwn
      ? `So look at the fields of ${node}. When you leave, note that you are no longer inside, and take the request that was granted out of the queue, and no other.`
      : `So look at what is first in the queue of ${node}. Rule 4: a release takes out the earliest request of its sender, and no other. Find that by the name: a release carries the time of its own sending, not that of the request. If the first request is its own, see whether ${node} still takes itself to be inside, and whether a release spoils what it has heard.`,
  };
}
