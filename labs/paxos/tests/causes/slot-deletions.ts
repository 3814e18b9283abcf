// Part B: a replica has deleted a slot that another one lacks. The event of the deletion tells the mistakes apart.

import type { Act, Explainer, Finding, OutputAct, Violation } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog, SlotValue } from '../../contract.ts';
import type { LogCluster } from '../log-cluster.ts';
import { valueText } from '../vote-count.ts';
import { partsAround } from './contents.ts';
import { failedSlot } from './failed-slot.ts';
import { mayLackEffects } from './restarts.ts';

type Said = OutputAct<ReplicatedLog>;
export type Write = Extract<Act<ReplicatedLog>, { readonly kind: 'wrote' }>;

/** The replica `behind` has not learned the chosen value of a slot up to the event `until`. */
export interface Gap {
  readonly behind: NodeId;
  readonly chosen: Said;
  readonly until: number;
}

/** Finds the gap of the replica that the test waits for, or of one that has proposed a second value for a slot. */
export function gapOf(cluster: LogCluster, violation: Violation): Gap | undefined {
  if (mayLackEffects(cluster)) return undefined;
  if (violation.kind === 'stalled') return awaitedGap(cluster, violation.goal);
  const { votes, claims } = failedSlot(cluster, violation);
  const [chosen] = claims;
  if (chosen === undefined) return undefined;
  const value = valueText(chosen.data.command);
  const rival = votes.find(
    ({ event, data }) => event > chosen.event && valueText(data.command) !== value,
  );
  if (rival === undefined) return undefined;
  const hasKnown = claims.some(({ node, event }) => node === rival.node && event < rival.event);
  return hasKnown ? undefined : { behind: rival.node, chosen, until: rival.event };
}

function awaitedGap(cluster: LogCluster, goal: string): Gap | undefined {
  const behind = cluster.nodesOf('replica').find((node) => goal.startsWith(`${node} `));
  if (behind === undefined) return undefined;
  const applied = cluster.outputs('applied');
  const own = applied.filter(({ node }) => node === behind).map(({ data }) => data.slot);
  const last = Math.max(0, ...own);
  const chosen = applied.find(({ data }) => data.slot > last);
  // A replica that knows this slot is stuck for another reason.
  const hasKnown = cluster
    .outputs('chosen')
    .some(({ node, data }) => node === behind && data.slot === chosen?.data.slot);
  if (chosen === undefined || hasKnown) return undefined;
  // A replica that was sent a whole store applies nothing, and saves the results.
  const result = JSON.stringify(chosen.data.result);
  const hasStore = writesOf(cluster, behind).some(({ value }) =>
    JSON.stringify(value ?? null).includes(result),
  );
  return hasStore ? undefined : { behind, chosen, until: Infinity };
}

export function writesOf(cluster: LogCluster, node: NodeId): readonly Write[] {
  return cluster.acts.filter((act): act is Write => act.kind === 'wrote' && act.node === node);
}

/** A no-op has no known form, so it is found only by the number in its key. `save` puts the version behind an `@`. */
export function holdsSlot({ key, value }: Write, said: SlotValue): boolean {
  if (value === undefined) return false;
  if (said.command !== null) return partsAround(value, said).length > 0;
  return Number(/(\d+)$/.exec(key.replace(/@\d+$/, ''))?.[1]) === said.slot;
}

interface Deletion {
  readonly at: Write;
  /** Whether no other key of that disk holds the slot. */
  readonly isLast: boolean;
}

/** The deletions of a slot on one disk. A new version, or a move to another key, is none. */
export function deletionsOf(
  cluster: LogCluster,
  node: NodeId,
  said: SlotValue,
): readonly Deletion[] {
  const keys = new Set<string>();
  const events = Map.groupBy(writesOf(cluster, node), ({ event }) => event);
  return [...events.values()].flatMap((writes) => {
    let at: Write | undefined;
    for (const write of writes) {
      if (holdsSlot(write, said)) keys.add(write.key);
      else if (keys.delete(write.key) && write.value === undefined) at ??= write;
    }
    const isMoved = writes.some((write) => holdsSlot(write, said));
    return at === undefined || isMoved ? [] : [{ at, isLast: keys.size === 0 }];
  });
}

export const deletedSlotOfAGap: Explainer<ReplicatedLog> = (cluster, violation) => {
  const gap = gapOf(cluster, violation);
  if (gap === undefined) return undefined;
  const deletions = cluster
    .nodesOf('replica')
    .filter((node) => node !== gap.behind)
    .flatMap((node) => deletionsOf(cluster, node, gap.chosen.data))
    .filter(({ at }) => gap.chosen.event < at.event && at.event < gap.until)
    .toSorted((one, other) => one.at.event - other.at.event);
  for (const deletion of deletions) {
    const found =
      atRestart(cluster, gap, deletion) ??
      withShorterName(cluster, gap, deletion) ??
      tooEarly(cluster, gap, deletion);
    if (found !== undefined) return { ...found, at: deletion.at };
  }
  return undefined;
};

type Cause = Finding<ReplicatedLog>;

const deleted = ({ node, key, event }: Write): string => `${node} deleted ${key} at #${event}`;

const lacks = ({ behind, chosen }: Gap): string =>
  `${behind} had not got as far as slot ${chosen.data.slot}`;

function atRestart(cluster: LogCluster, gap: Gap, { at }: Deletion): Cause | undefined {
  if (!cluster.acts.some(({ kind, event }) => kind === 'started' && event === at.event))
    return undefined;
  return {
    sentence: `${deleted(at)}, when it restarted, and ${lacks(gap)}`,
    advice: `A saved store does not tell how far the others are. In onStart, keep the votes and chosen values of each slot that some replica may lack, also if your store contains it. If you delete them, ${gap.behind} needs your whole store.`,
  };
}

function withShorterName(cluster: LogCluster, gap: Gap, { at }: Deletion): Cause | undefined {
  const { slot } = gap.chosen.data;
  const [short, previous] = [Math.floor(slot / 10), slot - 1].map((other) => {
    const said = cluster.outputs('chosen').find(({ data }) => data.slot === other);
    return said && deletionsOf(cluster, at.node, said.data).map((one) => one.at.event);
  });
  if (!short?.includes(at.event) || (previous?.some((event) => event <= at.event) ?? true))
    return undefined;
  return {
    sentence: `${deleted(at)}, together with slot ${Math.floor(slot / 10)}. It kept slot ${slot - 1}`,
    advice: `Compare whole names on the disk: savedNames(disk, 'slot/1') also finds slot/10. If you compare the slots in these names, compare them as numbers: the text '10' comes before '9'.`,
  };
}

/** A replica may delete one copy of a slot and keep another. That is suspect only where it deletes an earlier slot for good. */
function oneTooMany(cluster: LogCluster, gap: Gap, at: Write): Cause | undefined {
  const slot = gap.chosen.data.slot - 1;
  const previous = cluster.outputs('chosen').find(({ data }) => data.slot === slot);
  const last =
    previous && deletionsOf(cluster, at.node, previous.data).find(({ isLast }) => isLast);
  if (last?.at.event !== at.event) return undefined;
  return {
    sentence: `${deleted(at)}, together with slot ${slot}, and ${lacks(gap)}`,
    advice: `Another key still holds that slot. But if ${at.node} needs the deleted one for a promise, or to send the slot to ${gap.behind}, check the bound of that deletion: it ends at the last slot that every replica has applied.`,
  };
}

function tooEarly(cluster: LogCluster, gap: Gap, { at, isLast }: Deletion): Cause | undefined {
  if (!isLast) return oneTooMany(cluster, gap, at);
  return {
    sentence: `${deleted(at)}, and ${lacks(gap)}`,
    advice: `Nobody can send a deleted slot, or name it in a promise. Delete a slot only when every replica has said that it has applied it. Check the number that stands for ${gap.behind}: it is its last slot before a gap, and 0 if it was never heard. If you delete sooner, ${gap.behind} needs your whole store.`,
  };
}
