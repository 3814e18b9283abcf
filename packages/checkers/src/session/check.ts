import { expectOneOf } from '@netsplit/simulator/parts';
import { type AnyHistory, asHistory } from '../readers/client-history.ts';
import { type Access, type Accesses, accessesOf } from '../accesses.ts';
import { cycleAmong, type Link, type Ordering, violation, type Violation } from '../ordering.ts';
import { type Edge, FIRST, versionOrder, type Vertex } from './version-order.ts';

/**
 * The four guarantees that a store with differing replicas can give to a single process.
 *
 * @see Terry et al. 1994, "Session guarantees for weakly consistent replicated data".
 */
export const sessionGuarantees = [
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
] as const;

/** The name of one of the four {@link sessionGuarantees}. */
export type SessionGuarantee = (typeof sessionGuarantees)[number];

/** The kinds of the earlier and the later access that each guarantee is about. */
const KINDS: Readonly<Record<SessionGuarantee, readonly [Access['kind'], Access['kind']]>> = {
  'read-your-writes': ['write', 'read'],
  'monotonic-reads': ['read', 'read'],
  'monotonic-writes': ['write', 'write'],
  'writes-follow-reads': ['read', 'write'],
};

interface NamedEdge extends Edge {
  readonly guarantee: SessionGuarantee;
}

/**
 * Decides whether each process, as a session, had a guarantee: whether the versions of every key can be put
 * into one order, the same for all processes, in which
 * - read your writes: what a process reads is not older than what it wrote before;
 * - monotonic reads: what a process reads is not older than what it read before;
 * - monotonic writes: what a process writes is newer than what it wrote before;
 * - writes follow reads: what a process writes is newer than what it read before.
 *
 * The last two are about the order in which writes are applied, and only reads show that. So they are
 * checked together with monotonic reads: violated means that no order satisfies both. If monotonic reads is
 * violated already, or values repeat, the verdict is `unknown`. Each key is checked alone: {@link
 * checkCausalConsistency} finds writes to different keys that are applied in the wrong order.
 *
 * Each guarantee may choose its own order. So `write 1; write 2; read → 1` of one process has each of them, but not all
 * four: {@link checkAllSessionGuarantees} checks that.
 *
 * @throws {HistoryError} for an invalid history, or a process with two operations under way at once
 * @see Terry et al. 1994, "Session guarantees for weakly consistent replicated data", on the four guarantees.
 * @see Viotti and Vukolić 2016, "Consistency in non-transactional distributed storage systems", on session guarantees.
 */
export function checkSessionGuarantee(
  operations: AnyHistory,
  guarantee: SessionGuarantee,
): Ordering {
  expectOneOf('the guarantee', guarantee, sessionGuarantees);
  const accesses = versionsIn(operations);
  if ('verdict' in accesses) return accesses;
  const edges = edgesOf(accesses, guarantee);
  const alone = cycleIn(edges);
  if (alone !== undefined) return violated(guarantee, alone);
  if (guarantee === 'read-your-writes' || guarantee === 'monotonic-reads') {
    return { verdict: 'holds' };
  }
  const ofReads = edgesOf(accesses, 'monotonic-reads');
  if (cycleIn(ofReads) !== undefined) {
    const why = 'a process reads backwards (monotonic reads is violated), so that reads do not';
    return { verdict: 'unknown', why: `${why} show in which order writes were applied` };
  }
  const shown = cycleIn([...edges, ...ofReads]);
  return shown === undefined ? { verdict: 'holds' } : violated(guarantee, shown);
}

/**
 * Decides whether one order of the versions of every key gives each process all four {@link sessionGuarantees}. The links of a
 * violation name the guarantees that contradict each other. If values repeat, the verdict is `unknown`.
 *
 * @throws {HistoryError} for an invalid history, or a process with two operations under way at once
 * @see Terry et al. 1994, "Session guarantees for weakly consistent replicated data", on the order of writes.
 */
export function checkAllSessionGuarantees(operations: AnyHistory): Ordering {
  const accesses = versionsIn(operations);
  if ('verdict' in accesses) return accesses;
  const cycle = cycleIn(sessionGuarantees.flatMap((guarantee) => edgesOf(accesses, guarantee)));
  return cycle === undefined ? { verdict: 'holds' } : violated('session-guarantees', cycle);
}

/** The accesses of a history, or the reason why their versions are unknown. */
function versionsIn(operations: AnyHistory): Accesses | Ordering {
  const accesses = accessesOf(asHistory(operations));
  if ('unclear' in accesses) return { verdict: 'unknown', why: accesses.unclear };
  const [invented] = accesses.thinAir;
  if (invented === undefined) return accesses;
  const { id, process } = invented.operation;
  return {
    verdict: 'unknown',
    why: `operation ${id} of process ${process} read what nobody wrote: it has no place among the versions`,
  };
}

function violated(pattern: string, cycle: readonly NamedEdge[]): Violation {
  const key = cycle.flatMap(({ from }) => (typeof from === 'object' ? [from.key] : []))[0] ?? '';
  const of = key === '' ? '' : ` of ${JSON.stringify(key)}`;
  const why =
    cycle[0]?.to === FIRST
      ? `A read returns the initial value${of}, which is older than every write.`
      : `No order of the versions${of} meets all of these demands.`;
  return violation(pattern, why, linksOf(cycle));
}

/** The edges into a group, through it and out of it become one link. */
function linksOf(cycle: readonly NamedEdge[]): Link[] {
  let from = cycle.findLast(({ earlier }) => earlier !== undefined)?.earlier;
  return cycle.flatMap(({ earlier, later: to, guarantee }) => {
    from = earlier ?? from;
    return from === undefined || to === undefined ? [] : [{ from, to, why: WORDS[guarantee] }];
  });
}

const WORDS: Readonly<Record<SessionGuarantee, string>> = {
  'read-your-writes': 'came first, so read-your-writes allows no older version in',
  'monotonic-reads': 'came first, so monotonic-reads allows no older version in',
  'monotonic-writes': 'came first, so monotonic-writes demands a newer version of',
  'writes-follow-reads': 'came first, so writes-follow-reads demands a newer version of',
};

function edgesOf(accesses: Accesses, guarantee: SessionGuarantee): NamedEdge[] {
  return versionOrder(accesses, ...KINDS[guarantee]).map(({ from, to, earlier, later }) => ({
    from,
    to,
    earlier,
    later,
    guarantee,
  }));
}

function cycleIn(edges: readonly NamedEdge[]): readonly NamedEdge[] | undefined {
  const leaving = new Map<Vertex, NamedEdge[]>();
  for (const edge of edges) {
    // No version can come before the first one.
    if (edge.to === FIRST) return [edge];
    const list = leaving.get(edge.from) ?? [];
    leaving.set(edge.from, list);
    list.push(edge);
  }
  return cycleAmong(onCycles(leaving), (at) => leaving.get(at) ?? []);
}

/**
 * Returns the versions that are on cycles or after them, by removing versions without a predecessor until
 * none is left.
 */
function onCycles(leaving: ReadonlyMap<Vertex, readonly Edge[]>): Vertex[] {
  // Version → the number of its direct predecessors that are not removed yet.
  const before = new Map<Vertex, number>();
  for (const [from, edges] of leaving) {
    before.set(from, before.get(from) ?? 0);
    for (const { to } of edges) before.set(to, (before.get(to) ?? 0) + 1);
  }
  const free = [...before.keys()].filter((version) => before.get(version) === 0);
  // `free` grows during this loop: a version is added when its last predecessor is removed.
  for (const version of free) {
    for (const { to } of leaving.get(version) ?? []) {
      const left = (before.get(to) ?? 0) - 1;
      before.set(to, left);
      if (left === 0) free.push(to);
    }
  }
  return [...before.keys()].filter((version) => (before.get(version) ?? 0) > 0);
}
