// Rules that must hold after every event of part B. They judge only the outputs of replicas and the answers of clients.

import {
  checkLinearizability,
  kv,
  type KvInput,
  type Model,
  type Operation,
  type Value,
} from '@netsplit/checkers';
import { invariant, type RespondedAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Command, ReplicatedLog } from '../contract.ts';
import { type LogCluster, told } from './log-cluster.ts';
import { votesAreCounted } from './vote-count.ts';

/**
 * §3: "all servers execute the same sequence of commands". The result is compared too, because it depends on the store
 * before the command.
 */
const sameCommandInASlot = invariant<ReplicatedLog>(
  'all replicas apply the same command in the same slot, with the same result',
  (report) => {
    const applied = new Map<number, { readonly text: string; readonly node: NodeId }>();
    return (act) => {
      if (act.kind !== 'output' || act.output !== 'applied') return;
      const { slot, command, result } = act.data;
      const text = `${told(command)} with the result '${result}'`;
      const first = applied.get(slot) ?? { text, node: act.node };
      applied.set(slot, first);
      if (first.text === text) return;
      report(
        `in slot ${slot}, ${first.node} applied ${first.text}, and ${act.node} applied ${text}`,
      );
    };
  },
  {
    advice:
      'A slot is applied when its command is known to be chosen, and when all slots before it are applied. A new leader first learns by its promises what may be chosen in each slot, and proposes that again: the command of the highest ballot.',
  },
);

/** A state machine takes its commands in the order of the log. */
export const inOrder = invariant<ReplicatedLog>(
  'a replica applies the commands in the order of their slots',
  (report) => {
    const last = new Map<NodeId, number>();
    return (act) => {
      if (act.kind === 'started') last.delete(act.node);
      if (act.kind !== 'output' || act.output !== 'applied') return;
      const { slot } = act.data;
      const before = last.get(act.node) ?? 0;
      last.set(act.node, slot);
      if (slot > before) return;
      report(`${act.node} applied slot ${slot} after slot ${before}`);
    };
  },
  {
    advice:
      'Apply the next slot after the last one that you applied, and wait if it is not chosen yet.',
  },
);

/**
 * The rule identifies a command by its text, so equal commands may take effect as often as clients were asked for them.
 */
const takesEffectOnce = invariant<ReplicatedLog>(
  'a command takes effect once, however often its client sends it',
  (report, cluster) => {
    const slots = new Map<string, Set<number>>();
    return (act) => {
      if (act.kind !== 'output' || act.output !== 'applied') return;
      const name = told(act.data.command);
      const before = slots.get(name) ?? new Set();
      if (before.has(act.data.slot)) return;
      slots.set(name, before.add(act.data.slot));
      const times = cluster.operations.filter(({ request }) => told(request) === name).length;
      if (before.size <= times) return;
      const [first] = before;
      report(
        times === 0
          ? `${act.node} applied ${name}, and no client was asked for it`
          : `${act.node} applied ${name} in slot ${act.data.slot}, and it has taken effect in slot ${first}: it is the same command, sent again`,
      );
    };
  },
  {
    advice:
      'A client sends a command again under its old number, and each number stands for one command of its queue. Remember the last number and result of each client, together with the store and also on the disk, and look there before you apply.',
  },
);

export const logLaws = [votesAreCounted, sameCommandInASlot, takesEffectOnce, inOrder];

/** The checkers' model of a store. It expects no output of a put or an append. */
const plain = kv();

/** A model of this lab's store, where the output of each command is the value of its key afterwards. */
const store: Model<Value, KvInput, Value> = {
  ...plain,
  step: (state, input, output) => {
    const after = plain.step(state, input, input.kind === 'get' ? output : null);
    return output === undefined || output === after ? after : undefined;
  },
};

/** Step limit for the checker: far more than the hardest history of these tests needs. */
const MAX_STEPS = 2_000_000;

interface Asked extends Operation<KvInput, Value> {
  readonly id: string;
  readonly command: Command;
  readonly answer?: RespondedAct<ReplicatedLog>;
}

/** Fails unless one store that executes one command at a time could have given all answers so far. */
export function expectLinearizable(cluster: LogCluster): void {
  const history = historyOf(cluster);
  const result = checkLinearizability(history, store, { maxSteps: MAX_STEPS });
  if (result.verdict === 'unknown') throw new Error('the history is too hard to check');
  if (result.verdict === 'linearizable') return;
  const culprit = history.find(({ id }) => id === result.culprit.id);
  if (culprit === undefined)
    throw new Error('the checker names an operation that nobody asked for');
  const { command, answer, output } = culprit;
  cluster.expect(
    false,
    `${answer?.node} answered '${String(output)}' to ${told(command)}. No order of the commands gives that: ` +
      `after the longest order that fits, ${command.key} holds ${result.state}`,
    answer,
  );
}

/** All commands so far, as operations. An unanswered command may take effect at any time, or never. */
function historyOf(cluster: LogCluster): readonly Asked[] {
  const asked = new Map<string, Asked>();
  for (const [at, act] of cluster.acts.entries()) {
    if (act.kind === 'requested' && act.request.kind !== 'members') {
      // A client may receive a request before it has answered the last one. So each request has a process of its own.
      const process = `${act.node}/${act.id}`;
      const input = act.request;
      const pending = { outcome: 'info', invokedAt: at, input, process } as const;
      asked.set(act.id, { ...pending, id: act.id, command: input });
    } else if (act.kind === 'responded') {
      const operation = asked.get(act.id);
      if (operation === undefined) continue;
      const output = act.response.result;
      asked.set(act.id, { ...operation, outcome: 'ok', returnedAt: at, output, answer: act });
    }
  }
  return [...asked.values()];
}
