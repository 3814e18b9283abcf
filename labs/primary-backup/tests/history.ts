// Makes a history for the checker, from the requests and responses of clients.

import { checkLinearizability, kv, type KvInput, type Model, type Value } from '@netsplit/checkers';
import type { Service } from './service.ts';
import { told } from './told.ts';
import { lacksItsValue, whyWrong } from './causes/wrong-answer.ts';

const plain = kv();

/**
 * The model of this lab's store. In the checker's own model, `put` and `append` return nothing. Here they return the new value of the
 * key, so the answer to an `append` shows all writes before it.
 */
const store: Model<Value, KvInput, Value> = {
  ...plain,
  step: (state, input, output) => {
    const after = plain.step(state, input, input.kind === 'get' ? output : null);
    return output === undefined || output === after ? after : undefined;
  },
};

/** A hundred times as many as the hardest history of these tests needs. */
const MAX_STEPS = 2_000_000;

const MAX_STEPS_OF_A_GUESS = 20_000;

/** So many characters of a long answer are shown. */
const MOST_SHOWN = 60;

function endOf(answer: unknown): string {
  const value = String(answer);
  return value.length > MOST_SHOWN ? `…${value.slice(-MOST_SHOWN)}` : value;
}

/** Expects that one server, performing one command after the other, could have given all answers so far. */
export function expectLinearizable(cluster: Service): void {
  // Events of the same millisecond have an order, too. So the position in the list of acts serves as the time.
  const begun = new Map<string, number>();
  const ended = new Map<string, number>();
  for (const [at, act] of cluster.acts.entries()) {
    if (act.kind === 'requested') begun.set(act.id, at);
    if (act.kind === 'responded') ended.set(act.id, at);
  }
  const asked = cluster.operations.filter(({ id }) => begun.has(id));
  const history = asked.map(({ id, node, request, response }) => {
    // A process of a history has one open operation at a time, but a client may have several. So each command gets its own process.
    const operation = {
      id,
      process: `${node}/${id}`,
      invokedAt: begun.get(id) ?? 0,
      input: request,
    };
    const returnedAt = ended.get(id);
    return response === undefined || returnedAt === undefined
      ? ({ ...operation, outcome: 'info' } as const)
      : ({ ...operation, outcome: 'ok', output: response.result, returnedAt } as const);
  });
  const result = checkLinearizability(history, store, { maxSteps: MAX_STEPS });
  if (result.verdict === 'unknown') throw new Error('the history is too hard to check');
  if (result.verdict === 'linearizable') return;
  const timed = asked.map((operation) => ({
    operation,
    begin: begun.get(operation.id) ?? 0,
    end: ended.get(operation.id) ?? Infinity,
  }));
  // The checker may name a right answer that only contradicts one which is wrong by itself.
  const culprit =
    timed.find(lacksItsValue) ?? timed.find(({ operation }) => operation.id === result.culprit.id);
  if (culprit === undefined) throw new Error('the checker names a command that nobody asked for');
  const { node, request, invokedAtMs, answeredAtMs = 0, response } = culprit.operation;
  // A second effect is an operation of its own, at some time while the put was open.
  const fitsWithRepeatOf = (id: string): boolean => {
    const repeats = history
      .filter((operation) => operation.id === id)
      .map((operation) => ({ ...operation, id: `${id}'`, process: `${id}'` }));
    const options = { maxSteps: MAX_STEPS_OF_A_GUESS };
    return (
      checkLinearizability([...history, ...repeats], store, options).verdict === 'linearizable'
    );
  };
  cluster.expect(
    typeof response?.result === 'string',
    `${node} was asked for ${told(request)}, and answered ${endOf(JSON.stringify(response?.result))}, which is no text`,
    culprit.operation,
    "Answer { kind: 'done', result } with a text. A key that nobody has written holds ''.",
  );
  const { sentence, advice } = whyWrong(cluster, culprit, timed, fitsWithRepeatOf);
  cluster.expect(
    false,
    `${node} was asked at ${Math.round(invokedAtMs)} ms for ${told(request)}, and answered '${endOf(response?.result)}' at ` +
      `${Math.round(answeredAtMs)} ms. ${sentence}`,
    culprit.operation,
    advice,
  );
}
