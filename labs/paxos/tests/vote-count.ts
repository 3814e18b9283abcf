// Part B: counts the votes behind each value that a replica calls chosen. It reads the outputs `accepted` and `chosen`, so
// code without them has nothing to count.

import { type Exploration, invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog, SlotValue } from '../contract.ts';
import { majority, replicasOf } from '../given.ts';
import { told } from './log-cluster.ts';

const RULE = 'a single value is chosen for a slot, and only when a majority has accepted it';

const ADVICE =
  "A value is chosen when a majority has accepted it in one ballot. That holds for each slot on its own, also for a command that does nothing, and behind a hole. The tests count by output('accepted', …): a replica says it for each value that it accepts, the leader too.";

/** A replica's latest `accepted` or `chosen` for a slot. */
interface Said {
  readonly node: NodeId;
  readonly output: string;
  readonly slot: number;
  readonly value: string;
}

function saidBy(node: NodeId, output: string, { slot, command }: SlotValue): Said {
  return { node, output, slot, value: valueText(command) };
}

export function valueText(command: SlotValue['command']): string {
  return command ? told(command) : 'a no-op';
}

/** A later output with the same key replaces an earlier one. */
function voteKey(output: string, data: unknown): string | undefined {
  if (output !== 'accepted' && output !== 'chosen') return undefined;
  return `${output} ${(data as SlotValue | null)?.slot}`;
}

/** The outputs that a search keeps in order to count votes. */
export const WITH_VOTES = { outputs: ['accepted', 'chosen', 'applied'], outputKey: voteKey };

/**
 * §2.2: a majority has accepted a chosen value, and keeps it, because later ballots bring the same value. A replica that
 * calls the value chosen holds it too.
 *
 * @param crashed a crash can swallow an output, so these replicas may hold any value
 */
function counted(
  said: readonly Said[],
  replicas: readonly NodeId[],
  crashed?: ReadonlySet<NodeId>,
): true | string {
  const needed = majority(replicas.length);
  for (const { node, output, slot, value } of said) {
    if (output !== 'chosen') continue;
    const inSlot = said.filter((one) => one.slot === slot);
    const rival = inSlot.find((one) => one.output === 'chosen' && one.value !== value);
    const claim = `${node} takes ${value} for chosen in slot ${slot}`;
    if (rival !== undefined) return `${claim}, and ${rival.node} ${rival.value}`;
    const others = replicas.filter(
      (replica) =>
        crashed?.has(replica) !== true &&
        !inSlot.some((one) => one.node === replica && one.value === value),
    );
    if (replicas.length - others.length >= needed) continue;
    const held = others.map((replica) => {
      const vote = inSlot.find((one) => one.node === replica);
      return `${replica} has accepted ${vote?.value ?? 'nothing'}`;
    });
    return `${claim}. That needs ${needed} of ${replicas.length} replicas, and there ${held.join(', ')}`;
  }
  return true;
}

/** The rule for a search {@link WITH_VOTES} and without crashes. */
export const chosenByAMajority: Exploration['properties'][number] = {
  kind: 'always',
  name: RULE,
  // A search keeps no order of outputs, so it cannot tell a missing vote from a replaced one.
  advice: `If the last event replaced a vote, compare the ballots: a replica accepts nothing below its promise, not even a no-op, and a new leader proposes the vote with the highest ballot. Otherwise check the count. ${ADVICE}`,
  holds: ({ histories }) => {
    const said: Said[] = [];
    for (const [node, history] of Object.entries(histories)) {
      for (const event of history) {
        if (event.kind !== 'output' || event.output === 'applied') continue;
        said.push(saidBy(node, event.output, (event.data ?? {}) as SlotValue));
      }
    }
    return counted(said, replicasOf(Object.keys(histories)));
  },
};

/** The same rule for a scene. The replicas of part D have another role, and other majorities. */
export const votesAreCounted = invariant<ReplicatedLog>(
  RULE,
  (report, cluster) => {
    const slots = new Map<number, Map<string, Said>>();
    const replicas = cluster.nodesOf('replica');
    const crashed = new Set<NodeId>();
    return (act) => {
      if (act.kind === 'crashed') crashed.add(act.node);
      if (act.kind !== 'output' || replicas.length === 0) return;
      if (act.output !== 'accepted' && act.output !== 'chosen') return;
      const { node, output, data } = act;
      const said = slots.get(data.slot) ?? new Map<string, Said>();
      slots.set(data.slot, said.set(`${node} ${output}`, saidBy(node, output, data)));
      const verdict = counted([...said.values()], replicas, crashed);
      if (verdict !== true) report(verdict);
    };
  },
  { advice: ADVICE },
);
