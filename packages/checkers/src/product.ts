import type { History } from './history.ts';
import type { Model } from './model.ts';
import { nextState } from './next-state.ts';

/**
 * Combines the parts of a model into one object, whose state holds the state of every part. This is for
 * guarantees that are not local: each part may keep them while all together do not. If an operation of the
 * history is about all parts, the model is returned as it is, because its states hold all parts already.
 */
export function productOf(model: Model, history: History): Model {
  const { partition } = model;
  if (partition === undefined || history.some(({ input }) => partition(input) === undefined)) {
    return model;
  }
  return {
    ...model,
    partition: undefined,
    initial: (): Parts => ({}),
    step(state, input, output) {
      const parts = state as Parts;
      const part = String(partition(input));
      const before = Object.hasOwn(parts, part) ? parts[part] : model.initial();
      const after = nextState(model, before, input, output);
      return after === undefined ? undefined : { ...parts, [part]: after };
    },
    describeState: (state) => {
      const parts = Object.entries(state as Parts).map(
        ([part, value]) => `${part}: ${model.describeState?.(value) ?? JSON.stringify(value)}`,
      );
      return parts.length === 0 ? 'as it began' : parts.join(', ');
    },
  };
}

type Parts = Readonly<Record<string, unknown>>;
