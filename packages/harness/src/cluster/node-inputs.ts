import type { NodeFactory } from '@netsplit/simulator';
import { withMembers } from './with-members.ts';

/** The time and the random numbers that nodes read, in place of those of their cluster. */
export interface NodeInputs {
  /** The time on the node's clock, in milliseconds. */
  now(): number;
  /** An integer from 0 to 2^32 - 1. */
  draw(): number;
}

/** Makes nodes that read these inputs. Their effects go to the cluster as usual. */
export function withInputs(create: NodeFactory, inputs: NodeInputs | undefined): NodeFactory {
  if (inputs === undefined) return create;
  const now = () => inputs.now();
  // Without `foresee`, a node in another process asks for each value.
  const own = { now, monotonicNow: now, draw: () => inputs.draw(), foresee: undefined };
  return (context) => create(withMembers(context, own));
}
