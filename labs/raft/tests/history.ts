// Checks that the answers of a run are linearizable.

import {
  checkLinearizability,
  kv,
  type KvInput,
  type Model,
  type Operation,
  type Value,
} from '@netsplit/checkers';
import type { RespondedAct } from '@netsplit/harness';
import type { Command, Raft, Response } from '../contract.ts';
import type { Message } from '../given.ts';
import { commandOf, told } from './commands.ts';
import type { RaftCluster } from './raft-cluster.ts';

/** The checkers' model of a store. It expects no output of a put or an append. */
const plain = kv();

/**
 * A model of this lab's store, where the output of each command is the value of its key afterwards. So the output of an
 * append also shows all writes before it.
 */
const store: Model<Value, KvInput, Value> = {
  ...plain,
  step: (state, input, output) => {
    const after = plain.step(state, input, input.kind === 'get' ? output : null);
    return output === undefined || output === after ? after : undefined;
  },
};

/** Step limit for the checker: a hundred times more than the hardest history of these tests needs. */
const MAX_STEPS = 2_000_000;

const ONLY_TEXTS =
  "Every result is a text: the value of the key. A key that was never written holds the empty text, so a read gives store.get(key) ?? ''.";

/** An operation with its command, and the act that answered it, if any. */
interface Asked extends Operation<KvInput, Value> {
  readonly id: string;
  readonly command: Command;
  readonly askedAtMs: number;
  readonly answer?: RespondedAct<Raft>;
}

/**
 * Every command and read so far. An unanswered operation may take effect at any time, or never. Time is the position in the
 * list of acts, because two events in the same millisecond still have an order.
 */
function historyOf(cluster: RaftCluster): readonly Asked[] {
  const clients = new Set(cluster.nodesOf('client'));
  const asked = new Map<string, Asked>();
  // Client → operations that it has sent to no server yet. They cannot have taken effect.
  const untold = new Map<string, Asked[]>();
  for (const [at, act] of cluster.acts.entries()) {
    if (act.kind === 'requested') {
      const command = commandOf(act.request);
      if (command === undefined) continue;
      const { id, node, atMs: askedAtMs } = act;
      // A client may receive a request before it has answered the last one. So each request has a process of its own.
      const process = `${node}/${id}`;
      const pending = { outcome: 'info', invokedAt: at, input: command } as const;
      const operation = { ...pending, id, process, command, askedAtMs };
      if (clients.has(node)) untold.set(node, [...(untold.get(node) ?? []), operation]);
      else asked.set(id, operation);
    } else if (act.kind === 'sent') {
      const waiting = untold.get(act.node);
      const command = waiting && toldBy(act.message);
      if (waiting === undefined || command === undefined) continue;
      const name = told(command);
      // An operation can take effect only after the client has first sent its command to a server.
      const begun = waiting.filter((operation) => told(operation.command) === name);
      for (const operation of begun) asked.set(operation.id, { ...operation, invokedAt: at });
      const rest = waiting.filter((operation) => !begun.includes(operation));
      if (begun.length > 0) untold.set(act.node, rest);
    } else if (act.kind === 'responded') {
      const early = untold.get(act.node)?.find(({ id }) => id === act.id);
      const operation = asked.get(act.id) ?? early;
      if (operation === undefined) continue;
      asked.set(act.id, { ...operation, ...outcomeOf(act.response), returnedAt: at, answer: act });
    }
  }
  return [...asked.values()].map(({ returnedAt, ...operation }) =>
    operation.outcome === 'info' ? operation : { ...operation, returnedAt },
  );
}

/** The command in a message from a client to a server. */
function toldBy(message: Message): Command | undefined {
  if (message.kind === 'ClientCommand') return message.command;
  return message.kind === 'ClientRead' ? { kind: 'get', key: message.key } : undefined;
}

function outcomeOf(response: Response): Pick<Operation<KvInput, Value>, 'outcome' | 'output'> {
  switch (response.kind) {
    case 'done':
    case 'applied':
      return { outcome: 'ok', output: response.result };
    case 'not-leader':
    case 'refused':
      return { outcome: 'fail' };
    default:
      return { outcome: 'info' };
  }
}

/** Fails unless one store that executes one command at a time could have given all answers so far. */
export function expectLinearizable(cluster: RaftCluster): void {
  const history = historyOf(cluster);
  const result = checkLinearizability(history, store, { maxSteps: MAX_STEPS });
  if (result.verdict === 'unknown') throw new Error('the history is too hard to check');
  if (result.verdict === 'linearizable') return;
  const culprit = history.find(({ id }) => id === result.culprit.id);
  if (culprit === undefined)
    throw new Error('the checker names an operation that nobody asked for');
  const { command, askedAtMs, answer, output } = culprit;
  const before = result.prefix.length === 0 ? 'at first' : 'after the longest order that fits';
  const isText = typeof output === 'string';
  const given = isText ? `'${output}'` : `${JSON.stringify(output)}, which is not a text`;
  cluster.expect(
    false,
    `${answer?.node} was asked for ${told(command)} at ${round(askedAtMs)} ms, and the answer at ` +
      `${round(answer?.atMs ?? 0)} ms was ${given}. No order of the commands gives that: ${before}, ` +
      `${command.key} holds ${result.state}${isText ? overlooked(cluster, history, culprit) : ''}`,
    answer,
    isText ? undefined : ONLY_TEXTS,
  );
}

/** Names the events that a stale answer has overlooked: the last write, and the election of another leader. */
function overlooked(
  cluster: RaftCluster,
  history: readonly Asked[],
  { command, invokedAt, answer }: Asked,
): string {
  const write = history.findLast(
    (one) =>
      one.outcome === 'ok' &&
      one.command.kind !== 'get' &&
      one.command.key === command.key &&
      (one.returnedAt ?? Infinity) < invokedAt,
  );
  if (write?.answer === undefined || answer === undefined) return '';
  const written = `. ${told(write.command)} was answered at #${write.answer.event}`;
  const past = cluster.acts.filter(({ event }) => event <= answer.event);
  const election = past.findLast((act) => act.kind === 'output' && act.output === 'elected');
  const reply = past.findLast(
    (act) =>
      act.kind === 'delivered' &&
      act.node === answer.node &&
      act.message.kind === 'AppendEntriesReply',
  );
  if (election === undefined || election.node === answer.node || reply?.kind !== 'delivered')
    return written;
  const crash = past.findLast(({ kind, event }) => kind === 'crashed' && event > reply.sentBy);
  const crashed = crash === undefined ? '' : `; ${crash.node} crashed after that (#${crash.event})`;
  return `${written}. ${election.node} was elected at #${election.event}. The last reply that ${answer.node} got (#${reply.event}) was sent at #${reply.sentBy}${crashed}`;
}

function round(ms: number): number {
  return Math.round(ms);
}
