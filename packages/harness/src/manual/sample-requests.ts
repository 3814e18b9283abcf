import fc from 'fast-check';
import type { NodeId } from '@netsplit/simulator';
import type { LabTest } from '../testing/lab-test.ts';
import { kindOf } from './facts.ts';

/** A request that a client may send to a node of this role. */
export interface SampleRequest {
  readonly role: string;
  readonly request: unknown;
  /** The nodes that the request names, if any. Another cluster may lack them. */
  readonly named?: readonly NodeId[];
}

const MOST_SAMPLES = 24;
const MOST_OF_A_KIND = 3;
const CASES_OF_A_PROPERTY = 6;

/**
 * Examples of the requests of a lab's clients, a few of each kind, from its explorations and from some cases of its
 * properties. The same on every call.
 */
export function sampleRequests(tests: readonly LabTest[]): readonly SampleRequest[] {
  const samples = new Map<string, SampleRequest>();
  const counts = new Map<string, number>();
  const add = (
    nodes: Readonly<Record<NodeId, string>>,
    asked: readonly { readonly node: NodeId; readonly request: unknown }[] = [],
  ): void => {
    for (const { node, request } of asked) {
      const role = nodes[node];
      const text = `${role ?? ''} ${JSON.stringify(request)}`;
      const kind = `${role ?? ''} ${kindOf(request)}`;
      const count = counts.get(kind) ?? 0;
      if (role === undefined || samples.has(text)) continue;
      if (count >= MOST_OF_A_KIND || samples.size >= MOST_SAMPLES) continue;
      counts.set(kind, count + 1);
      const named = Object.keys(nodes).filter((id) => text.includes(JSON.stringify(id)));
      samples.set(text, { role, request, ...(named.length > 0 && { named }) });
    }
  };
  for (const { exploration } of tests) {
    if (exploration !== undefined) add(exploration.cluster.nodes, exploration.cluster.requests);
  }
  for (const { property } of tests) {
    if (property === undefined) continue;
    const cases = fc.sample(property.casesUnder('lite'), { seed: 1, numRuns: CASES_OF_A_PROPERTY });
    for (const { nodes, operations } of cases) add(nodes, operations);
  }
  return [...samples.values()];
}
