// Joins the steps of one moment into few lines.

import type { NodeId } from '@netsplit/simulator';
import { listed } from '../words/listed.ts';
import { listedNodes } from '../words/node-names.ts';

/** A request or a fault. `Separation` describes partitions and cuts, and `StoppedClocks` the clocks that stand still. */
export interface Step {
  /** Empty if the step concerns no single node. */
  readonly node: NodeId;
  readonly deed: string;
  /** The link that the step changes. */
  readonly link?: Link;
}

type Link = readonly [from: NodeId, to: NodeId];

/** Describes steps, and joins those that do the same to several nodes: `s1 and s2 are paused`. */
export function together(steps: readonly Step[]): readonly string[] {
  return groupsOf(steps).map(({ deed, names }) => {
    const links = steps.flatMap((step) => (step.deed === deed && step.link ? [step.link] : []));
    if (links.length > 0) return `${linksWords(links)} ${deed}`;
    const different = [...new Set(names)].filter((name) => name !== '');
    const inAll = different.length > 1 ? 'in all ' : '';
    const times =
      names.length > different.length && names.length > 1 ? `, ${inAll}${names.length} times` : '';
    if (different.length === 0) return deed + times;
    return `${listedNodes(different)} ${different.length === 1 ? deed : plural(deed)}${times}`;
  });
}

/** Groups equal steps, as far as each node keeps the order of its own. */
function groupsOf(
  steps: readonly Step[],
): readonly { readonly deed: string; readonly names: NodeId[] }[] {
  const groups: { deed: string; names: NodeId[] }[] = [];
  const placeOfDeed = new Map<string, number>();
  const placeOfNode = new Map<NodeId, number>();
  for (const { node, deed } of steps) {
    const equal = placeOfDeed.get(deed) ?? -1;
    const place = equal >= (placeOfNode.get(node) ?? 0) ? equal : groups.length;
    (groups[place] ??= { deed, names: [] }).names.push(node);
    placeOfDeed.set(deed, place);
    if (node !== '') placeOfNode.set(node, place);
  }
  return groups;
}

/** The subject of a sentence about links: `each link among s1, s2 and c1`. */
export function linksWords(links: readonly Link[]): string {
  const ways = [...new Set(links.map(([from, to]) => `from ${from} to ${to}`))];
  if (ways.length === 1) return `the link ${ways[0]}`;
  const nodes = [...new Set(links.flat())];
  const areAll =
    links.every(([from, to]) => from !== to) && ways.length === nodes.length * (nodes.length - 1);
  if (!areAll) return `each of the links ${listed(ways)}`;
  return `each link ${nodes.length === 2 ? 'between' : 'among'} ${listedNodes(nodes)}`;
}

function plural(deed: string): string {
  return deed
    .replace(/^is /, 'are ')
    .replace(/(^|\band )(crash|restart|resume|need|stay|lose|lie)(es|s)\b/g, '$1$2')
    .replace(/\bits\b/g, 'their')
    .replace(/\bit (resume|change|forge|replay|withhold)s\b/g, 'they $1')
    .replace(/\bit wrote\b/, 'they wrote');
}
