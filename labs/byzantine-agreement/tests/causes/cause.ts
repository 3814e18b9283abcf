// Parts A and B trace a wrong decision back to a message. The search words a failure, and never decides a verdict.

import type { Act, Cluster } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Generals } from '../../contract.ts';
import { type Order, ROUND_MS } from '../../given.ts';

/** A sentence, the act at which the report's events end, and advice that replaces the test's. */
export type Cause = readonly [
  sentence: string,
  at: Act<Generals> | undefined,
  advice?: string | undefined,
];

export interface Outcome {
  readonly cluster: Cluster<Generals>;
  /** The loyal lieutenants. */
  readonly loyal: readonly NodeId[];
  readonly decided: ReadonlyMap<NodeId, Order>;
}

export function lateness(atMs: number, round: number): string | undefined {
  return atMs > round * ROUND_MS ? `it came after the end of round ${round}` : undefined;
}
