import type { ClusterAction, ClusterState, ExploredCluster, Property } from '@netsplit/explorer';
import type { NodeId } from '@netsplit/simulator';
import type { Protocol } from '../contract/contract.ts';

/** A cluster to explore, with its requests, faults and properties. */
export interface Exploration<P extends Protocol = Protocol> extends Omit<
  ExploredCluster,
  'nodes' | 'requests' | 'properties' | 'values'
> {
  /** Node → role. */
  readonly nodes: Readonly<Record<NodeId, string>>;
  readonly requests?: readonly { readonly node: NodeId; readonly request: P['request'] }[];
  /** The `advice` of a broken property takes the place of the test's `guide`. */
  readonly properties: readonly (Property<ClusterState> & { readonly advice?: string })[];
  /** Most states of the search: a student's nodes may have more than the reference's. Default 100,000, and 300,000 for the dives that may follow. */
  readonly states?: number;
}

/** A property that a search found broken, and the run that shows it. */
export interface BrokenProperty {
  readonly kind: Property<ClusterState>['kind'];
  readonly name: string;
  readonly why?: string;
  /** The draws of the nodes' first starts, as indexes in `draws`. Default: the first of them. */
  readonly startChoices?: readonly number[];
  readonly run?: {
    readonly steps: readonly { readonly action?: ClusterAction; readonly state?: ClusterState }[];
    readonly loopsTo?: number;
    readonly closingStep?: { readonly action?: ClusterAction; readonly state?: ClusterState };
  };
}

/** The part of an exploration that is needed to play one of its runs. */
export type PlayedCluster<P extends Protocol = Protocol> = Pick<
  Exploration<P>,
  'nodes' | 'requests' | 'network' | 'tickMs' | 'draws'
> & {
  readonly faults?: Pick<NonNullable<Exploration['faults']>, 'disk'>;
  readonly seed?: number | string;
};
