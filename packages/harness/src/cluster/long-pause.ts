import type { NodeId } from '@netsplit/simulator';
import type { Protocol } from '../contract/contract.ts';
import type { Cluster } from './cluster.ts';

/**
 * Six minutes, which outlast the usual expiry times. A timer of right code may make up for every tick that it has missed:
 * so a cluster needs this limit of events, and a longer pause could fail such code.
 */
export const LONG_PAUSE = { forMs: 360_000, maxEvents: 1_000_000 } as const;

/** The options of {@link pauseAll}. */
export interface PauseOptions {
  /** The default is that of {@link LONG_PAUSE}. */
  readonly forMs?: number;
  /** These nodes stay paused for twice the time, because the test no longer needs them. */
  readonly gone?: readonly NodeId[];
}

/** Pauses all nodes that are up, and waits until they resume. That catches records that expire, and costs few events. */
export async function pauseAll<P extends Protocol>(
  cluster: Cluster<P>,
  { forMs = LONG_PAUSE.forMs, gone = [] }: PauseOptions = {},
): Promise<void> {
  for (const node of cluster.nodes.filter((one) => cluster.isUp(one))) {
    const ownMs = gone.includes(node) ? 2 * forMs : forMs;
    cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node, forMs: ownMs });
  }
  await cluster.runFor(forMs);
}
