import type { Operation } from './history.ts';

/** Why one operation has to come before another, in words that fit between the two. */
export interface Link {
  readonly from: Operation;
  readonly to: Operation;
  readonly why: string;
}

/** The verdict of a checker that looks for operations which cannot be ordered. */
export type Ordering =
  | {
      readonly verdict: 'holds';
      /** The part of the property that the history could not show. */
      readonly caveat?: string;
    }
  | {
      readonly verdict: 'violated';
      /** The name of the contradiction. */
      readonly pattern: string;
      /** The contradiction in a sentence. */
      readonly why: string;
      /** The operations that contradict each other, and the reason why each must come before the next. */
      readonly links: readonly Link[];
      readonly operations: readonly Operation[];
    }
  | { readonly verdict: 'unknown'; readonly why: string };

export type Violation = Extract<Ordering, { readonly verdict: 'violated' }>;

export function violation(
  pattern: string,
  why: string,
  links: readonly Link[],
  others: readonly Operation[] = [],
): Violation {
  const operations = [...new Set([...links.flatMap(({ from, to }) => [from, to]), ...others])];
  return { verdict: 'violated', pattern, why, links, operations };
}

/** Finds a cycle among the nodes that a topological sort has left. Each of them is on a cycle or after one. */
export function cycleAmong<Node, Edge extends { readonly to: Node }>(
  nodes: readonly Node[],
  edgesOf: (node: Node) => readonly Edge[],
): readonly Edge[] | undefined {
  const before = new Map<Node, Node>();
  for (const node of nodes) for (const { to } of edgesOf(node)) before.set(to, node);
  // Each node has a predecessor, so a walk backwards comes to a cycle.
  const seen = new Set<Node>();
  for (let [node] = nodes; node !== undefined; node = before.get(node)) {
    if (seen.has(node)) return pathBetween<Node, Edge>(node, node, edgesOf);
    seen.add(node);
  }
  return undefined;
}

/** Finds the shortest path from one node to another, or from a node back to itself. */
export function pathBetween<Node, Edge extends { readonly to: Node }>(
  from: Node,
  to: Node,
  edgesOf: (node: Node) => readonly Edge[],
): readonly Edge[] | undefined {
  const cameBy = new Map<Node, { readonly edge: Edge; readonly before: Node }>();
  const queue = [from];
  // `queue` grows during this loop: each node adds its unvisited neighbours.
  for (const node of queue) {
    for (const edge of edgesOf(node)) {
      if (cameBy.has(edge.to)) continue;
      cameBy.set(edge.to, { edge, before: node });
      if (edge.to === to) return trail(to);
      queue.push(edge.to);
    }
  }
  return undefined;

  function trail(end: Node): Edge[] {
    const edges: Edge[] = [];
    let node = end;
    do {
      const step = cameBy.get(node);
      if (step === undefined) break;
      edges.push(step.edge);
      node = step.before;
    } while (node !== from);
    return edges.toReversed();
  }
}
