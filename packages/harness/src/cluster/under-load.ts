import type { Protocol } from '../contract/contract.ts';
import type { Operation } from '../contract/operation.ts';
import type { Cluster } from './cluster.ts';

/** Further requests for a node that still owes an answer. */
export interface Load<P extends Protocol> {
  /** Makes the further requests, which count from 1. */
  readonly request: (count: number) => P['request'];
  /** The time between two requests. Choose less than the node's time between two retries. */
  readonly everyMs: number;
  /** The time limit for the awaited answer. */
  readonly withinMs: number;
  /** A sentence for the report that says why the node needs a timer: `Its first messages were lost`. */
  readonly situation: string;
}

/**
 * Waits for the answer to a node's oldest open request, while the node gets further ones. That catches a timer that each request sets anew.
 * The requests go on until `withinMs` are over, also after the answer.
 */
export async function answeredUnderLoad<P extends Protocol>(
  cluster: Cluster<P>,
  asked: Operation<P>,
  { request, everyMs, withinMs, situation }: NoInfer<Load<P>>,
): Promise<void> {
  if (!(everyMs > 0)) throw new RangeError(`everyMs must be above 0, and is ${everyMs}`);
  for (let count = 1; count * everyMs <= withinMs; count++)
    cluster.request(asked.node, request(count), { atMs: cluster.nowMs + count * everyMs });
  await cluster.runUntil(() => asked.answered, {
    withinMs,
    what: `${asked.node} answers its oldest open request while it gets a further one every ${everyMs} ms. ${situation}`,
  });
}
