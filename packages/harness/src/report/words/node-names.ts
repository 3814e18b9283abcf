// Names many nodes in few words.

import type { NodeId } from '@netsplit/simulator';
import { listed } from './listed.ts';

/** So many names, or ranges of names, are written out. */
const MOST_IN_FULL = 10;
const FIRST_PARTS = 8;
const SHORTEST_RANGE = 3;

/** `s1, s2 and s3`. Of many nodes: `c1 and s1–s30`. */
export function listedNodes(nodes: readonly NodeId[]): string {
  const { parts, more } = shortened(nodes);
  return listed(more === 0 ? parts : [...parts, `${more} more`]);
}

/** The same names with one separator between them. */
export function joinedNodes(nodes: readonly NodeId[], separator: string): string {
  const { parts, more } = shortened(nodes);
  return parts.join(separator) + (more === 0 ? '' : ` and ${more} more`);
}

/** `c1 (client), s1 (server)`. Many nodes are grouped by role. */
export function withRoles(roles: Readonly<Record<NodeId, string>>): string {
  const nodes = Object.keys(roles);
  if (nodes.length <= MOST_IN_FULL)
    return nodes.map((node) => `${node} (${roles[node]})`).join(', ');
  return [...new Set(Object.values(roles))]
    .map((role) => `${listedNodes(nodes.filter((node) => roles[node] === role))} (${role})`)
    .join(', ');
}

function shortened(nodes: readonly NodeId[]): { parts: readonly string[]; more: number } {
  if (nodes.length <= MOST_IN_FULL) return { parts: nodes, more: 0 };
  const ranges = rangesOf(nodes);
  const shown = ranges.length <= MOST_IN_FULL ? ranges : ranges.slice(0, FIRST_PARTS);
  return {
    parts: shown.map((range) => [...new Set([range[0], range.at(-1)])].join('–')),
    more: nodes.length - shown.flat().length,
  };
}

/** Groups names whose numbers follow each other. */
function rangesOf(nodes: readonly NodeId[]): readonly (readonly NodeId[])[] {
  const ranges: NodeId[][] = [];
  let next: NodeId | undefined;
  for (const node of nodes.toSorted((one, other) =>
    one.localeCompare(other, 'en', { numeric: true }),
  )) {
    if (node === next) ranges.at(-1)?.push(node);
    else ranges.push([node]);
    next = node.replace(/\d+$/, (digits) => String(Number(digits) + 1));
  }
  return ranges.flatMap((range) =>
    range.length < SHORTEST_RANGE ? range.map((node) => [node]) : [range],
  );
}
