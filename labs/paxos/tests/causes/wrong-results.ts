// Explains a wrong result of part B: by the store of a replica, or by the way from the replica to the client.

import type { Finding, OutputAct, Violation } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { perform, type Store } from '../../given.ts';
import { type LogCluster, told } from '../log-cluster.ts';
import { crashBetween, mayLackEffects } from './restarts.ts';

type Applied = OutputAct<ReplicatedLog, 'applied'>;

/** Finds the first result of a replica that does not follow from the earlier slots. */
export function wrongStore(
  cluster: LogCluster,
  { kind, event = 0 }: Violation,
): Finding<ReplicatedLog> | undefined {
  if (kind === 'stalled' || mayLackEffects(cluster)) return undefined;
  const applied = cluster.outputs('applied').filter((act) => act.event <= event);
  const log = new Map(applied.map((act) => [act.data.slot, act.data.command]));
  // A replica is right to skip a slot that it takes for a no-op: the mistake is in the choice.
  if (cluster.outputs('chosen').some(({ data }) => data.command === null && log.has(data.slot)))
    return undefined;
  const isOneLog = applied.every(
    ({ data }) => told(log.get(data.slot) ?? data.command) === told(data.command),
  );
  if (!isOneLog) return undefined;
  const store: Store = new Map();
  const results = new Map<number, string>();
  for (const [slot, command] of [...log].toSorted(([one], [other]) => one - other)) {
    if (command.kind !== 'members') results.set(slot, perform(store, command));
  }
  const wrong = applied.find(({ data }) => results.get(data.slot) !== data.result);
  if (wrong === undefined) return undefined;
  const { node, data } = wrong;
  const sentence = `The log gives '${results.get(data.slot)}' for slot ${data.slot}, and ${node} got '${data.result}' at #${wrong.event}`;
  const { why, advice } = whyWrongStore(cluster, wrong, applied);
  return { sentence: sentence + why, advice, at: wrong };
}

function whyWrongStore(
  cluster: LogCluster,
  { node, event, data }: Applied,
  applied: readonly Applied[],
): { readonly why: string; readonly advice: string } {
  const own = new Set(applied.filter((act) => act.node === node).map((act) => act.data.slot));
  const skipped = applied.find(
    (act) =>
      act.data.slot < data.slot && act.data.command.kind !== 'get' && !own.has(act.data.slot),
  );
  if (skipped !== undefined) {
    return {
      why: `. It never applied ${told(skipped.data.command)} in slot ${skipped.data.slot}`,
      advice:
        'Apply the slots one after the other, and wait at a slot that is not known to be chosen. Leave out only a no-op, and a command that has taken effect before.',
    };
  }
  const crash = crashBetween(cluster, node, 0, event);
  if (crash !== undefined) {
    return {
      why: `, after its crash at #${crash.event}`,
      advice:
        'Save the store together with the last slot that it contains, before you delete slots. In onStart read both, and apply only the slots after that one.',
    };
  }
  return {
    why: '',
    advice:
      'Call perform(store, command) once for each chosen command, in the order of the slots, and output its result. Nothing else may change the store.',
  };
}

/** Explains a wrong answer of a client, where the replicas have applied nothing wrong. */
export function wrongAnswer(
  cluster: LogCluster,
  { kind, event = 0 }: Violation,
): Finding<ReplicatedLog> | undefined {
  const applied = cluster.outputs('applied');
  if (kind !== 'expectation' || applied.length === 0 || mayLackEffects(cluster)) return undefined;
  for (const answer of cluster.responses()) {
    const asked = cluster.operations.find(({ id }) => id === answer.id);
    if (asked === undefined) continue;
    const name = told(asked.request);
    const effects = applied.filter(
      (act) =>
        told(act.data.command) === name &&
        act.atMs >= asked.invokedAtMs &&
        act.event <= answer.event,
    );
    if (effects.some(({ data }) => data.result === answer.response.result)) continue;
    const [effect] = effects;
    if (effect !== undefined) {
      return {
        sentence: `${effect.node} applied ${name} with the result '${effect.data.result}' at #${effect.event}, and ${answer.node} answered '${answer.response.result}' at #${answer.event}`,
        at: answer,
        advice:
          'Answer a command, and each copy of it, with the result that it had when it was applied. Keep that result with the number, also on the disk. A client takes only the reply with the number of its present command.',
      };
    }
    // A read from the leader's store may be right, so it counts only if the test fails at it.
    if (asked.request.kind === 'get' && answer.event !== event) continue;
    return {
      sentence: `${answer.node} answered ${name} at #${answer.event}, before any replica had applied it`,
      at: answer,
      advice:
        'The leader answers when it applies the command, and a get takes a slot too. Each new command of a client needs a new number, and a replica repeats a remembered result only for exactly that number: otherwise the command gets the answer of an earlier one. A client takes only the reply with the number of its present command.',
    };
  }
  return undefined;
}
