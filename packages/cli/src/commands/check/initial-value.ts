import {
  type History,
  type Operation,
  type Ordering,
  type RegisterInput,
  textOf,
} from '@netsplit/checkers';

/**
 * Runs a checker that takes null for the initial value on a register that begins with another one. The two values change places in
 * the history, and the result gets the real operations back.
 */
export function checkFrom(
  initial: unknown,
  history: History,
  check: (history: History) => Ordering,
): Ordering {
  if (initial === null || initial === '') return check(history);
  const first = textOf(initial);
  const swapped = (value: unknown): unknown =>
    value === null ? initial : value !== undefined && textOf(value) === first ? null : value;
  const originals = new Map<Operation, Operation>();
  for (const operation of history) {
    const { id, process, output, outcome } = operation;
    const input = operation.input as RegisterInput;
    if (input.kind !== 'write') {
      originals.set({ ...operation, output: swapped(output) }, operation);
      continue;
    }
    const value = swapped(input.value);
    if (value === null && outcome !== 'fail') {
      const why = `operation ${id} of process ${process} writes the initial value ${first}, so a read does not tell which of the two it saw`;
      return { verdict: 'unknown', why };
    }
    originals.set({ ...operation, input: { ...input, value } }, operation);
  }
  const result = check([...originals.keys()]);
  if (result.verdict !== 'violated') return result;
  const real = (operation: Operation): Operation => originals.get(operation) ?? operation;
  const links = result.links.map(({ from, to, why }) => ({ from: real(from), to: real(to), why }));
  return { ...result, links, operations: result.operations.map(real) };
}
