import { type AnyHistory, asHistory } from '../readers/client-history.ts';
import { type Accesses, accessesOf, failedWriteOf } from '../accesses.ts';
import { type Budget, DEFAULT_MAX_BYTES } from '../budget.ts';
import { type Link, type Ordering, violation, type Violation } from '../ordering.ts';
import { bytesOfClocks, type CausalEdge, CausalOrder, IN_PROCESS } from './order.ts';

/**
 * Decides whether reads and writes are causally consistent: whether what each read returns agrees with some order of the
 * writes in its causal past. The past of an operation has the earlier operations of its process, the writes that these read, and
 * the pasts of them all.
 * Processes may see concurrent writes in different orders, and even one process may see them first in one order and then in
 * another. This is CC of the paper, weaker than causal memory (CM) and causal convergence (CCv).
 *
 * The verdict is exact if no two writes of a key have the same value. Otherwise it is `unknown`, with the reason. A violation has
 * one of four patterns: `ThinAirRead`, `CyclicCO`, `WriteCOInitRead` or `WriteCORead`. Time and memory are proportional to
 * operations times processes, where a write that never returned, but was read, counts as a process. If that takes more than
 * `maxBytes` (default: 1 GiB), the verdict is `unknown`.
 *
 * @throws {HistoryError} for an invalid history, or a process with two operations under way at once
 * @see Bouajjani, Enea, Guerraoui and Hamza 2017, "On verifying causal consistency", on CC and its bad patterns.
 */
export function checkCausalConsistency(
  operations: AnyHistory,
  { maxBytes = DEFAULT_MAX_BYTES }: Pick<Budget, 'maxBytes'> = {},
): Ordering {
  const history = asHistory(operations);
  const accesses = accessesOf(history);
  if ('unclear' in accesses) return { verdict: 'unknown', why: accesses.unclear };
  const [invented] = accesses.thinAir;
  if (invented !== undefined) {
    const failed = failedWriteOf(invented, history);
    if (failed === undefined)
      return violation(
        'ThinAirRead',
        'A read returns what nobody wrote.',
        [],
        [invented.operation],
      );
    const why =
      'A read returns the value of a write that failed. If such a write may still take effect, its outcome is info.';
    return violation('ThinAirRead', why, [], [failed, invented.operation]);
  }
  const bytes = bytesOfClocks(accesses);
  if (bytes > maxBytes) {
    const why = `the causal order needs ${bytes} bytes, and may take ${maxBytes}: allow more, or split the history`;
    return { verdict: 'unknown', why };
  }
  const order = new CausalOrder(accesses);
  const { cycle } = order;
  if (cycle !== undefined) {
    return violation('CyclicCO', 'An operation is in its own causal past.', linksOf(cycle));
  }
  return stale(accesses, order) ?? { verdict: 'holds' };
}

function stale({ lines, sources }: Accesses, order: CausalOrder): Violation | undefined {
  for (const read of lines.flat()) {
    if (read.kind === 'write') continue;
    const source = sources.get(read);
    for (const write of order.lastWritesBefore(read)) {
      if (write === source || (source !== undefined && !order.precedes(source, write))) continue;
      const seen = linksOf(order.path(write, read));
      if (source === undefined) {
        const why = 'A read finds nothing, though a write of the key is in its causal past.';
        return violation('WriteCOInitRead', why, seen);
      }
      const why = 'A read returns a value that another one, in its causal past, had replaced.';
      const replaced = linksOf(order.path(source, write));
      return violation('WriteCORead', why, [...replaced, ...seen]);
    }
  }
  return undefined;
}

/** Consecutive steps of one process become one link. */
function linksOf(path: readonly CausalEdge[]): Link[] {
  const links: Link[] = [];
  for (const { from, to, why } of path) {
    const last = why === IN_PROCESS && links.at(-1)?.why === why ? links.pop() : undefined;
    links.push({ from: last?.from ?? from.operation, to: to.operation, why });
  }
  return links;
}
