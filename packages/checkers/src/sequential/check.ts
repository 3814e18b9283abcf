import { type AnyHistory, asHistory } from '../readers/client-history.ts';
import { Allowance, type Bound, type Budget, type Effort } from '../budget.ts';
import { byProcess, type History, type Operation } from '../history.ts';
import { checkLinearizability } from '../linearizability/check.ts';
import type { Model } from '../model.ts';
import { productOf } from '../product.ts';
import { describe, describeState } from '../wording.ts';
import { orderInTime } from './order-in-time.ts';
import { type Line, SequentialSearch } from './search.ts';

/**
 * The result. `verdict` tells the three cases apart: `sequential`, with an order; `not-sequential`, with the longest order
 * that was found; or `unknown`, because the budget ran out.
 */
export type SequentialConsistency =
  | {
      readonly verdict: 'sequential';
      /** One order of all operations. Operations that it leaves out never returned, and took no effect. */
      readonly order: readonly Operation[];
      readonly effort: Effort;
    }
  | {
      readonly verdict: 'not-sequential';
      /** The longest order found that keeps the order of each process. */
      readonly prefix: readonly Operation[];
      /** The object after the prefix, in words. */
      readonly state: string;
      /** Each process's next operation, and why it is impossible or leads nowhere. */
      readonly blocked: readonly { readonly operation: Operation; readonly why: string }[];
      readonly effort: Effort;
    }
  | { readonly verdict: 'unknown'; readonly bound: Bound; readonly effort: Effort };

/** The steps between two checks of the time and the size of the tables. */
const STRETCH = 1 << 14;
/** The steps for each operation that the search in real time gets. */
const STEPS_IN_TIME = 100;

/**
 * Decides whether a history is sequentially consistent: whether the model allows one order of all operations
 * that keeps the order of each process. Times matter only within a process. Sequential consistency is not
 * local, so a store is checked as a whole, not key by key.
 *
 * @throws {HistoryError} for an invalid history, or a process with two operations under way at once
 * @see Lamport 1979, "How to make a multiprocessor computer that correctly executes multiprocess programs".
 */
export function checkSequentialConsistency<State, Input, Output>(
  operations: AnyHistory<Input, Output>,
  model: Model<State, Input, Output>,
  budget: Budget = {},
): SequentialConsistency {
  const history = asHistory(operations);
  const combined = productOf(model, history);
  const lines = linesOf(history);
  const search = new SequentialSearch(lines, combined);
  const allowance = new Allowance(budget);
  let answer: boolean | undefined;
  while (answer === undefined) {
    answer = search.run(allowance.steps(STRETCH, search.taken));
    const bound = allowance.reached(search.taken, search.bytes);
    if (answer === undefined && bound !== undefined) {
      return { verdict: 'unknown', bound, effort: effortOf(search) };
    }
    if (answer !== undefined || search.taken !== STRETCH) continue;
    // The history is hard. If it is linearizable, its times lead to an order much sooner.
    const maxSteps = allowance.steps(STEPS_IN_TIME * history.length, search.taken);
    const timed = checkLinearizability(history, model, { ...budget, maxSteps });
    const order = timed.verdict === 'linearizable' ? orderInTime(timed, lines) : undefined;
    if (order === undefined) continue;
    const effort = { ...effortOf(search), steps: search.taken + timed.effort.steps };
    return { verdict: 'sequential', order, effort };
  }
  if (answer) return { verdict: 'sequential', order: search.order, effort: effortOf(search) };
  const { order, state, candidates } = search.furthest;
  const blocked = candidates.map((operation) => ({
    operation,
    why: whyNot(operation, state, combined),
  }));
  return {
    verdict: 'not-sequential',
    prefix: order,
    state: describeState(combined, state),
    blocked,
    effort: effortOf(search),
  };
}

function whyNot(operation: Operation, state: unknown, model: Model): string {
  const { input, output, outcome } = operation;
  const after = model.step(state, input, outcome === 'ok' ? (output ?? null) : undefined);
  const operationText = describe(model, operation);
  if (after === undefined) {
    return `${operationText} is not possible while the state is ${describeState(model, state)}`;
  }
  return `${operationText} is possible, and leads to no order of the rest`;
}

/**
 * The operations by process, in order, without failed ones. An operation that never returned has a line of its own, because it
 * comes after the earlier operations of its process but may take effect after later ones.
 */
function linesOf(history: History): Line[] {
  const lines: Line[] = [];
  const open: Line[] = [];
  for (const own of byProcess(history)) {
    const closed: Operation[] = [];
    for (const operation of own) {
      if (operation.outcome === 'ok') closed.push(operation);
      if (operation.outcome !== 'info') continue;
      open.push({ operations: [operation], after: { line: lines.length, count: closed.length } });
    }
    lines.push({ operations: closed });
  }
  return [...lines, ...open];
}

function effortOf(search: SequentialSearch): Effort {
  const { taken, configurations, bytes } = search;
  return { steps: taken, configurations, bytes };
}
