import { expectOneOf } from '@netsplit/simulator/parts';
import { type AnyHistory, asHistory } from '../readers/client-history.ts';
import { type Access, type Accesses, accessesOf, isOpen } from '../accesses.ts';
import type { Operation } from '../history.ts';
import { type Ordering, pathBetween, violation, type Violation } from '../ordering.ts';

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

/** A version of a key: the write that made it, or FIRST for the initial value. */
type Version = Access | typeof FIRST;
const FIRST = 'first';

interface Edge {
  readonly from: Version;
  readonly to: Version;
  readonly guarantee: SessionGuarantee;
  /** The two operations of a process that require this order. */
  readonly by: readonly [Operation, Operation];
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
 * @throws {HistoryError} for an invalid history, or a process with two operations under way at once
 * @see Terry et al. 1994, "Session guarantees for weakly consistent replicated data", on the four guarantees.
 * @see Viotti and Vukolić 2016, "Consistency in non-transactional distributed storage systems", on session guarantees.
 */
export function checkSessionGuarantee(
  operations: AnyHistory,
  guarantee: SessionGuarantee,
): Ordering {
  expectOneOf('the guarantee', guarantee, sessionGuarantees);
  const history = asHistory(operations);
  const accesses = accessesOf(history);
  if ('unclear' in accesses) return { verdict: 'unknown', why: accesses.unclear };
  const [invented] = accesses.thinAir;
  if (invented !== undefined) {
    const { id, process } = invented.operation;
    return {
      verdict: 'unknown',
      why: `operation ${id} of process ${process} read what nobody wrote: it has no place among the versions`,
    };
  }
  const edges = edgesOf(accesses);
  const alone = cycleIn(edges, [guarantee]);
  if (alone !== undefined) return violated(guarantee, alone);
  if (guarantee === 'read-your-writes' || guarantee === 'monotonic-reads') {
    return { verdict: 'holds' };
  }
  if (cycleIn(edges, ['monotonic-reads']) !== undefined) {
    const why = 'a process reads backwards (monotonic reads is violated), so that reads do not';
    return { verdict: 'unknown', why: `${why} show in which order writes were applied` };
  }
  const shown = cycleIn(edges, [guarantee, 'monotonic-reads']);
  return shown === undefined ? { verdict: 'holds' } : violated(guarantee, shown);
}

function violated(guarantee: SessionGuarantee, cycle: readonly Edge[]): Violation {
  const key = cycle.flatMap(({ from }) => (from === FIRST ? [] : [from.key]))[0] ?? '';
  const of = key === '' ? '' : ` of ${JSON.stringify(key)}`;
  return violation(
    guarantee,
    `The versions${of} would have to come before themselves.`,
    cycle.map(({ by: [from, to], guarantee: name }) => ({ from, to, why: WORDS[name] })),
  );
}

const WORDS: Readonly<Record<SessionGuarantee, string>> = {
  'read-your-writes': 'may not be newer, as its process did it first, than',
  'monotonic-reads': 'may not be newer, as its process did it first, than',
  'monotonic-writes': 'is older, as its process did it first, than',
  'writes-follow-reads': 'is older, as its process did it first, than',
};

/** The order of versions that each guarantee requires, from consecutive accesses of a process. */
function edgesOf({ lines, sources }: Accesses): Edge[] {
  const edges: Edge[] = [];
  for (const line of lines) {
    const reads = new Map<string, Access[]>();
    const writes = new Map<string, Access[]>();
    for (const access of line) {
      const isRead = access.kind === 'read';
      const to = isRead ? (sources.get(access) ?? FIRST) : access;
      const require = (before: Access, guarantee: SessionGuarantee) => {
        const from = before.kind === 'read' ? (sources.get(before) ?? FIRST) : before;
        // The same version twice requires nothing, unless it was read before it was written.
        const isSame = from === to && guarantee !== 'writes-follow-reads';
        // The first version comes before all others anyway.
        if (isSame || from === FIRST) return;
        edges.push({ from, to, guarantee, by: [before.operation, access.operation] });
      };
      const earlierReads = reads.get(access.key) ?? [];
      const earlierWrites = writes.get(access.key) ?? [];
      if (isRead) {
        // Comparing neighbours is enough for two reads or two writes, whose order is transitive.
        for (const before of earlierReads.slice(-1)) require(before, 'monotonic-reads');
        for (const before of earlierWrites) require(before, 'read-your-writes');
        earlierReads.push(access);
        reads.set(access.key, earlierReads);
      } else {
        for (const before of earlierWrites.slice(-1)) require(before, 'monotonic-writes');
        for (const before of earlierReads) require(before, 'writes-follow-reads');
        if (isOpen(access)) continue;
        earlierWrites.push(access);
        writes.set(access.key, earlierWrites);
      }
    }
  }
  return edges;
}

function cycleIn(
  edges: readonly Edge[],
  guarantees: readonly SessionGuarantee[],
): readonly Edge[] | undefined {
  const leaving = new Map<Version, Edge[]>();
  for (const edge of edges) {
    if (!guarantees.includes(edge.guarantee)) continue;
    // No version can come before the first one.
    if (edge.to === FIRST) return [edge];
    const list = leaving.get(edge.from) ?? [];
    leaving.set(edge.from, list);
    list.push(edge);
  }
  for (const version of onCycles(leaving)) {
    const cycle = pathBetween(version, version, (at) => leaving.get(at) ?? []);
    if (cycle !== undefined) return cycle;
  }
  return undefined;
}

/**
 * Returns the versions that are on cycles or after them, by removing versions without a predecessor until
 * none is left.
 */
function onCycles(leaving: ReadonlyMap<Version, readonly Edge[]>): Version[] {
  // Version → the number of its direct predecessors that are not removed yet.
  const before = new Map<Version, number>();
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
