import type { Fault, NodeId, Trace, TraceEvent } from '@netsplit/simulator';
import { listedNodes } from '../words/node-names.ts';

type Link = readonly [from: NodeId, to: NodeId];

const OPEN = 'messages pass only';

/** Other words name only cuts, and a reader would add those to the earlier ones. */
const NAMES_OPEN_LINKS = new RegExp(`^${OPEN}| with `);

/** Keeps track of the links that partitions and cuts block. */
export class Separation {
  readonly #nodes: readonly NodeId[];
  /** The links that each lasting fault cuts, by the fault's index. */
  readonly #cuts = new Map<number, readonly Link[]>();
  #said = '';
  #saidCut: ReadonlySet<string> = new Set();

  constructor(trace: Trace) {
    this.#nodes = trace.header.nodes.map(({ id }) => id);
  }

  /** Takes the begin or end of a fault into account. Returns false if this kind of fault blocks and heals no links. */
  sees(event: Extract<TraceEvent, { readonly kind: 'fault' }>, fault: Fault): boolean {
    switch (fault.kind) {
      case 'heal':
        this.#cuts.clear();
        return true;
      case 'partition':
      case 'cut':
        if (event.phase === 'end') this.#cuts.delete(event.fault);
        else this.#cuts.set(event.fault, linksOf(fault));
        return true;
      default:
        return false;
    }
  }

  /**
   * The groups of connected nodes, if they changed since the last call: `s1 alone, s2 with s3`.
   *
   * @param isHealingTold the script has just said that the network heals, so it must name a cut again
   */
  change(isHealingTold: boolean): string | undefined {
    const cut = new Set([...this.#cuts.values()].flat().map(([from, to]) => `${from}>${to}`));
    const words = this.#words(cut);
    if (words === this.#said && !(isHealingTold && words !== '')) return undefined;
    this.#said = words;
    const hasReopened = !isHealingTold && [...this.#saidCut].some((link) => !cut.has(link));
    this.#saidCut = cut;
    if (words === '') return 'all reach each other again';
    return hasReopened && !NAMES_OPEN_LINKS.test(words) ? `${words}; no other link is cut` : words;
  }

  #words(cut: ReadonlySet<string>): string {
    if (cut.size === 0) return '';
    const isCut = (from: NodeId, to: NodeId): boolean => cut.has(`${from}>${to}`);
    const groups = this.#groups((one, other) => !(isCut(one, other) && isCut(other, one)));
    const groupOf = new Map(groups.flatMap((group) => group.map((node) => [node, group] as const)));
    const within = cutWords(
      this.#nodes,
      (from, to) => isCut(from, to) && groupOf.get(from) === groupOf.get(to),
    );
    const clauses = [...(groups.length === 1 ? [] : [groupWords(groups)]), ...within];
    const blocked = clauses.join('; ');
    if (clauses.length < 2) return blocked;
    const open = openWords(this.#nodes, isCut);
    // Groups with cuts inside them are hard to picture, so the open links may take a few more words.
    const spare = groups.length > 1 ? OPEN.length : 0;
    return open.length - spare < blocked.length ? open : blocked;
  }

  /** Groups of nodes that can reach each other, directly or through other nodes. */
  #groups(areLinked: (one: NodeId, other: NodeId) => boolean): readonly (readonly NodeId[])[] {
    const left = new Set(this.#nodes);
    const groups: NodeId[][] = [];
    for (const node of left) {
      left.delete(node);
      const group = [node];
      // `group` grows during this loop: each new member may reach further nodes.
      for (const member of group) {
        for (const other of left) {
          if (!areLinked(member, other)) continue;
          left.delete(other);
          group.push(other);
        }
      }
      groups.push(group);
    }
    return groups;
  }
}

/** The directions that a fault blocks. */
function linksOf(fault: Extract<Fault, { readonly kind: 'partition' | 'cut' }>): readonly Link[] {
  if (fault.kind === 'cut') return fault.links;
  return fault.groups.flatMap((group, index) =>
    fault.groups.flatMap((other, at) =>
      at === index ? [] : group.flatMap((from) => other.map((to): Link => [from, to])),
    ),
  );
}

/** Describes cut links. The largest set of nodes that are all cut from each other gets one clause, and so do other senders with the same cut links. */
function cutWords(
  nodes: readonly NodeId[],
  isCut: (from: NodeId, to: NodeId) => boolean,
): readonly string[] {
  const sets = nodes.map((first, at) => {
    const set = [first];
    for (const next of nodes.slice(at + 1)) {
      if (set.every((node) => isCut(node, next) && isCut(next, node))) set.push(next);
    }
    return set;
  });
  const [apart = []] = sets
    .filter((set) => set.length > 2)
    .toSorted((one, other) => other.length - one.length);
  const isLeft = (from: NodeId, to: NodeId): boolean =>
    isCut(from, to) && !(apart.includes(from) && apart.includes(to));
  const bothWays = sidesOf(
    nodes,
    (from, to) => isLeft(from, to) && isCut(to, from) && nodes.indexOf(from) < nodes.indexOf(to),
  );
  const oneWay = sidesOf(nodes, (from, to) => isLeft(from, to) && !isCut(to, from));
  return [
    ...(apart.length === 0 ? [] : [`all links between ${listedNodes(apart)} are cut`]),
    ...bothWays.map(({ from, to }) =>
      from.length + to.length === 2
        ? `all links between ${listedNodes([...from, ...to])} are cut`
        : `${listedNodes(from)} ${from.length === 1 ? 'is' : 'are'} cut off from ${listedNodes(to)}`,
    ),
    ...oneWay.map(({ from, to }) => `nothing gets from ${listedNodes(from)} to ${listedNodes(to)}`),
  ];
}

/** Groups the senders whose chosen links lead to the same nodes. */
function sidesOf(
  nodes: readonly NodeId[],
  isChosen: (from: NodeId, to: NodeId) => boolean,
): readonly { readonly from: NodeId[]; readonly to: NodeId[] }[] {
  const sides = new Map<string, { from: NodeId[]; to: NodeId[] }>();
  for (const sender of nodes) {
    const to = nodes.filter((node) => isChosen(sender, node));
    if (to.length > 0)
      sides.set(to.join(), { from: [...(sides.get(to.join())?.from ?? []), sender], to });
  }
  return [...sides.values()];
}

/** Describes the links that are not cut: `messages pass only between s1 and s2, and from s3 to s1`. */
function openWords(nodes: readonly NodeId[], isCut: (from: NodeId, to: NodeId) => boolean): string {
  const partnersOf = (node: NodeId): readonly NodeId[] =>
    nodes.filter((other) => other !== node && !isCut(node, other) && !isCut(other, node));
  // The node in the middle of a star names all its links in one clause.
  const hubs = nodes
    .map((node) => ({ node, partners: partnersOf(node) }))
    .toSorted((one, other) => other.partners.length - one.partners.length);
  const told = new Set<NodeId>();
  const bothWays = hubs.flatMap(({ node, partners }) => {
    told.add(node);
    const left = partners.filter((other) => !told.has(other));
    const each = left.length > 1 ? 'each of ' : '';
    return left.length === 0 ? [] : [`between ${node} and ${each}${listedNodes(left)}`];
  });
  const oneWay = sidesOf(nodes, (from, to) => !isCut(from, to) && isCut(to, from));
  const clauses = [
    ...bothWays,
    ...oneWay.map(({ from, to }) => `from ${listedNodes(from)} to ${listedNodes(to)}`),
  ];
  const last = clauses.pop();
  return `${OPEN} ${[...clauses, clauses.length === 0 ? last : `and ${last}`].join(', ')}`;
}

function groupWords(groups: readonly (readonly NodeId[])[]): string {
  if (groups.every((group) => group.length === 1)) return 'every node alone';
  const bySize = groups.toSorted((one, other) => one.length - other.length);
  // If one of two groups is a single node, naming that node is enough.
  const shown = bySize.length === 2 && bySize[0]?.length === 1 ? bySize.slice(0, 1) : bySize;
  return shown
    .map(([first = '', ...others]) =>
      others.length === 0 ? `${first} alone` : `${first} with ${listedNodes(others)}`,
    )
    .join(', ');
}
