import type { History, Model, Operation } from '../src/index.ts';

/**
 * Whether the history is linearizable, by trying every order: no memory, no partitions, no numbers. What `isRequired` lets
 * go may be left out.
 */
export function bruteForce(
  history: History,
  model: Model,
  isRequired: (operation: Operation) => boolean = ({ outcome }) => outcome === 'ok',
): boolean {
  return canGoOn(
    model.initial(),
    history.filter(({ outcome }) => outcome !== 'fail'),
  );

  function canGoOn(state: unknown, left: readonly Operation[]): boolean {
    if (!left.some(isRequired)) return true;
    return left.some((operation) => {
      const others = left.filter((other) => other !== operation);
      if (others.some((other) => precedes(other, operation, history))) return false;
      const { input, output, outcome } = operation;
      const after = model.step(state, input, outcome === 'ok' ? (output ?? null) : undefined);
      return after !== undefined && canGoOn(after, others);
    });
  }
}

/** The history lists the operations of each process in their order. */
function precedes(one: Operation, other: Operation, history: History): boolean {
  if (one.outcome !== 'ok') return false;
  if (one.process === other.process) return history.indexOf(one) < history.indexOf(other);
  return (one.returnedAt ?? Infinity) < other.invokedAt;
}
