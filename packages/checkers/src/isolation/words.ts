import { isSame, textOf, type Value } from '../value.ts';
import { type Edge, RT, RW, STALE, UPDATE, WR } from './graph.ts';
import { keyText, type Transaction } from './transaction.ts';

/** Why one transaction comes before another, in words that fit between the two. */
export function wordsFor(
  { kind, key }: Edge,
  from: Transaction,
  to: Transaction,
  keys: readonly string[],
): string {
  const name = keys[key] ?? '';
  switch (kind) {
    case WR: {
      const written = writesOf(from, name).findLast((value) => reads(to, name, value));
      const verb = from.steps.some((step) => step.kind === 'append') ? 'appended' : 'wrote';
      return `${verb} ${written === undefined ? 'something' : textOf(written)} to ${keyText(name)}, which was read by`;
    }
    case RW:
    case UPDATE:
      return `read ${keyText(name)} without what was written by`;
    case STALE:
      return `read a value of ${keyText(name)} that is older in real time than the one written by`;
    case RT:
      return 'was over before the beginning of';
    default:
      return `made an earlier version of ${keyText(name)} than`;
  }
}

function writesOf({ steps }: Transaction, name: string): Value[] {
  return steps.flatMap((step) => (step.kind !== 'read' && step.key === name ? [step.value] : []));
}

function reads({ steps }: Transaction, name: string, written: Value): boolean {
  return steps.some(({ kind, key, value }) => {
    if (kind !== 'read' || key !== name || value === undefined) return false;
    return (
      isSame(value, written) || (Array.isArray(value) && value.some((one) => isSame(one, written)))
    );
  });
}
