import type { Fault, NodeId } from '@netsplit/simulator';
import type { Arbitrary } from 'fast-check';

/** The cluster of a case, in which a fault finds its nodes. It is known only after the case's sizes are drawn. */
export interface Place {
  readonly nodes: readonly NodeId[];
  /** Role → its nodes. */
  readonly byRole: Readonly<Record<string, readonly NodeId[]>>;
  /** Identifies a node while the case shrinks: its name changes when other nodes are removed. */
  readonly identities: ReadonlyMap<NodeId, number>;
}

/**
 * Gives a drawn fault its nodes. Returns a list for a fault of several steps, and undefined if the cluster is too small for
 * the fault.
 */
export type PlacedFault = (place: Place) => Fault | readonly Fault[] | undefined;

/**
 * A kind of fault that a case may have.
 *
 * A fault is drawn without its nodes and gets them later, so that the size of the cluster and the faults shrink independently.
 */
export interface FaultArbitrary {
  /** The name of the kind in a failure report: `partition`. */
  readonly kind: string;
  /** The roles that it is limited to. A scene warns if it lacks one. */
  readonly roles?: readonly string[] | undefined;
  /** Crashed nodes stay down, also when the network heals. */
  readonly crashStop?: boolean;
  /** A storm may have dozens of these faults, and may move them. Default false: storms leave the kind out. */
  readonly isRepeatable?: boolean;
  /** @param withinMs faults begin between 0 and this */
  draw(withinMs: number): Arbitrary<PlacedFault>;
}

/** From the least to the most, both included. */
export type Range = readonly [least: number, most: number];
