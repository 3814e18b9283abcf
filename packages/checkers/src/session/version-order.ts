import { type Access, type Accesses, isOpen } from '../accesses.ts';
import type { Operation } from '../history.ts';

/** The initial value of a key. */
export const FIRST = 'first';
/** A version of a key: the write that made it, or {@link FIRST}. */
type Version = Access | typeof FIRST;

/** A version, or a group of versions. With groups, each of m versions precedes each of n others by about m + n edges. */
export type Vertex = Version | symbol;

/** An order that two operations of a process require. An end at a group has no operation. */
export interface Edge {
  readonly from: Vertex;
  readonly to: Vertex;
  readonly earlier?: Operation;
  readonly later?: Operation;
}

/** The accesses of a process to a key that its next ones must follow. */
interface Past {
  readonly accesses: Map<Version, Access>;
  group?: symbol;
}

/** The order of versions if, in each process, no access of the kind `later` has an older version than one of the kind `earlier`. */
export function versionOrder(
  { lines, sources }: Accesses,
  earlier: Access['kind'],
  later: Access['kind'],
): Edge[] {
  const edges: Edge[] = [];
  for (const line of lines) {
    const pasts = new Map<string, Past>();
    for (const access of line) {
      const past = pasts.get(access.key) ?? { accesses: new Map() };
      pasts.set(access.key, past);
      const version = access.kind === 'read' ? (sources.get(access) ?? FIRST) : access;
      if (access.kind === later) follow(past, version, access);
      // The first version comes before all others anyway.
      if (access.kind !== earlier || isOpen(access) || version === FIRST) continue;
      // Comparing neighbours is enough for two reads or two writes, whose order is transitive.
      if (earlier === later) past.accesses.clear();
      remember(past, version, access);
    }
  }
  return edges;

  function remember(past: Past, version: Version, access: Access): void {
    const before = past.accesses.size > 0 ? past.group : undefined;
    past.accesses.set(version, access);
    if (earlier === later) return;
    past.group = Symbol();
    edges.push({ from: version, to: past.group, earlier: access.operation });
    if (before !== undefined) edges.push({ from: before, to: past.group });
  }

  function follow(past: Past, to: Version, { operation }: Access): void {
    // The same version twice requires nothing, unless it was read before it was written.
    const same = later === 'read' ? past.accesses.get(to) : undefined;
    if (past.group !== undefined && same === undefined && to !== FIRST) {
      edges.push({ from: past.group, to, later: operation });
      return;
    }
    for (const [from, before] of past.accesses) {
      if (before !== same) edges.push({ from, to, earlier: before.operation, later: operation });
      // One such edge is a violation already.
      if (to === FIRST) return;
    }
    if (same === undefined) return;
    // This version follows all the others now, and stands for them.
    past.accesses.clear();
    remember(past, to, same);
  }
}
