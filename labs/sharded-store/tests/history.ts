// Makes a history for the checker, from the commands to clients and their answers.

import {
  checkLinearizability,
  type History,
  kv,
  type KvInput,
  type Model,
  type Value,
} from '@netsplit/checkers';
import { shardOf } from '../given.ts';
import type { Store } from './store.ts';
import { told } from './told.ts';
import { adviceOnResult, type Commanded } from './causes/wrong-result.ts';

const plain = kv();

/** The checker's key-value store, except that `put` and `append` return the new value of the key. So the answer to an `append` shows all writes before it. */
const model: Model<Value, KvInput, Value> = {
  ...plain,
  step: (state, input, output) => {
    const after = plain.step(state, input, input.kind === 'get' ? output : null);
    return output === undefined || output === after ? after : undefined;
  },
};

/** A hundred times as many as the hardest history of these tests needs. */
const MAX_STEPS = 2_000_000;

/** The commands that clients were asked for, without the requests to shard masters. */
export function commandsOf({ operations }: Store): readonly Commanded[] {
  return operations.filter((operation): operation is Commanded => 'key' in operation.request);
}

/** Expects that one server, performing one command after the other, could have given all answers so far. */
export function expectLinearizable(cluster: Store): void {
  const commands = commandsOf(cluster);
  const result = checkLinearizability(historyOf(cluster, commands), model, { maxSteps: MAX_STEPS });
  if (result.verdict === 'unknown') throw new Error('the history is too hard to check');
  if (result.verdict === 'linearizable') return;
  const unplaced = commands.find(({ id }) => id === result.culprit.id);
  if (unplaced === undefined) throw new Error('the checker names a command that nobody asked for');
  const culprit = firstWrongAnswer(cluster, unplaced);
  const { node, request, invokedAtMs, answeredAtMs = 0 } = culprit;
  const before = result.prefix.length === 0 ? 'at first' : 'after the longest order that fits';
  const reason =
    culprit === unplaced
      ? `: ${before}, ${request.key} holds ${result.state}`
      : ` together with the answers before it. For ${told(unplaced.request)}, ${unplaced.node} had ${toldAnswer(unplaced)}`;
  cluster.expect(
    false,
    `${node} was asked at ${Math.round(invokedAtMs)} ms for ${told(request)}, and ${toldAnswer(culprit)}. No order of the commands gives that${reason}`,
    culprit,
    answeredAfterStop(cluster, request.key, answeredAtMs) ?? adviceOnResult(culprit, commands),
  );
}

function toldAnswer({ response, answeredAtMs = 0 }: Commanded): string {
  return `answered '${response?.result ?? ''}' at ${Math.round(answeredAtMs)} ms`;
}

/** The history of some commands, up to a position in the list of acts. That position serves as the time: events of the same millisecond have an order, too. */
function historyOf(
  cluster: Store,
  commands: readonly Commanded[],
  end = Infinity,
): History<KvInput, Value> {
  const begun = new Map<string, number>();
  const ended = new Map<string, number>();
  for (const [at, act] of cluster.acts.entries()) {
    if (at > end) break;
    if (act.kind === 'requested') begun.set(act.id, at);
    if (act.kind === 'responded') ended.set(act.id, at);
  }
  const asked = commands.filter(({ id }) => begun.has(id));
  return asked.map(({ id, node, request, response }) => {
    // A process of a history has one open operation at a time, but a client may have several. So each command gets its own process.
    const process = `${node}/${id}`;
    const operation = { id, process, invokedAt: begun.get(id) ?? 0, input: request };
    const returnedAt = ended.get(id);
    return response === undefined || returnedAt === undefined
      ? ({ ...operation, outcome: 'info' } as const)
      : ({ ...operation, outcome: 'ok', output: response.result, returnedAt } as const);
  });
}

/**
 * The first answer that contradicts the answers before it. The checker sees later answers, too: it finds no place for a right
 * answer if that shows an open write, and the write gets a wrong answer afterwards.
 */
function firstWrongAnswer(cluster: Store, unplaced: Commanded): Commanded {
  const commands = commandsOf(cluster).filter(
    ({ request }) => request.key === unplaced.request.key,
  );
  const first = cluster.acts.findIndex((act) => act.kind === 'responded' && act.id === unplaced.id);
  for (const [end, act] of cluster.acts.entries()) {
    const answered = act.kind === 'responded' && commands.find(({ id }) => id === act.id);
    if (end < first || !answered) continue;
    const history = historyOf(cluster, commands, end);
    // Many open writes make the search long. A later answer closes some of them.
    const { verdict } = checkLinearizability(history, model, { maxSteps: MAX_STEPS / 100 });
    if (verdict === 'not-linearizable') return answered;
  }
  return unplaced;
}

/** Advice if a command on a key was answered, up to a moment, by a server that had given its shard away. */
export function answeredAfterStop(
  cluster: Store,
  key: string,
  untilMs: number,
): string | undefined {
  // A server that reads its log again may stop and serve in one event, so the order of the acts counts.
  const changes = cluster.acts.flatMap((act) =>
    act.kind === 'output' && act.output !== 'configuration' && act.data.shard === shardOf(key)
      ? [act]
      : [],
  );
  const commands = commandsOf(cluster).filter(({ request }) => request.key === key);
  for (const { id, node, request, answeredAtMs = Infinity } of commands.toReversed()) {
    if (answeredAtMs > untilMs) continue;
    const [response] = cluster.responses((act) => act.id === id);
    const [answer] = cluster.delivered(({ event }) => event === response?.event);
    // One event may bring both a command and a configuration, in either order.
    const last = changes.findLast((act) => act.node === answer?.from && act.event <= answer.sentBy);
    if (answer === undefined || last?.output !== 'stops' || last.event === answer.sentBy) continue;
    const [cause] = cluster.delivered(({ event }) => event === answer.sentBy);
    const advice =
      cause?.from === node
        ? 'It answered as soon as the command arrived. Every new command goes through the log, a get too, and a copy that the group keeps for the next owner serves no command.'
        : 'A shard may leave while a command is on its way to the log: check in onEntry that the group still serves it.';
    return `${answer.from} answered ${told(request)} of ${node} at #${answer.sentBy}, after it had stopped serving the shard at #${last.event}. ${advice}`;
  }
  return undefined;
}
