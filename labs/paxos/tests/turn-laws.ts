// The clusters of part E, and the rules that hold in them after every event.

import { invariant, type OutputAct, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Command, ReplicatedLog } from '../contract.ts';
import { ownerOf, perform, replicasOf, type Store } from '../given.ts';
import { type LogCluster, told } from './log-cluster.ts';
import { inOrder } from './log-laws.ts';

type Applied = OutputAct<ReplicatedLog, 'applied'>;

export const COORDINATED = { work: 'mao-2008', section: '4.2, Coordinated Paxos' };

/** Equal commands have equal texts, so a replica may fill as many slots with one as it was asked for it. */
const inAnOwnSlot = invariant<ReplicatedLog>(
  'a command takes effect once, in a slot of the replica that was asked for it',
  (report, cluster) => {
    const replicas = replicasOf(cluster.nodes);
    const used = new Map<string, Set<number>>();
    return (act) => {
      if (act.kind !== 'output' || act.output !== 'applied') return;
      const { slot, command } = act.data;
      const [owner, name] = [ownerOf(slot, replicas), told(command)];
      const slots = used.get(`${owner} ${name}`) ?? new Set();
      if (slots.has(slot)) return;
      used.set(`${owner} ${name}`, slots.add(slot));
      const asked = cluster.operations.filter(
        ({ node, request }) => node === owner && told(request) === name,
      );
      if (slots.size <= asked.length) return;
      const [first] = slots;
      report(
        asked.length === 0
          ? `${act.node} applied ${name} in slot ${slot}, whose owner ${owner || 'does not exist and'} was not asked for it`
          : `${act.node} applied ${name} in slot ${slot}, and it has taken effect in slot ${first} already`,
      );
    };
  },
  {
    advice:
      'Put a command only into a slot for which ownerOf names you. Give it another slot only when you have learned that a no-op is chosen for the first one. Neither a time-out nor a refusal tells you that, and you may not skip a slot that you have used.',
  },
);

/** No output shows a no-op. But a replica that applies slot 5 after slot 2 has taken 3 and 4 for no-ops. */
const oneValueInASlot = invariant<ReplicatedLog>(
  'a slot has the same command at all replicas, or a no-op at all',
  (report) => {
    const commands = new Map<number, Applied>();
    const gaps: { readonly after: number; readonly next: Applied }[] = [];
    const last = new Map<NodeId, number>();
    return (act) => {
      // After a restart, a replica may go on from a saved store, so its first slot shows no gap.
      if (act.kind === 'crashed') last.set(act.node, Infinity);
      if (act.kind !== 'output' || act.output !== 'applied') return;
      const { slot, command } = act.data;
      const after = last.get(act.node) ?? 0;
      last.set(act.node, slot);
      const first = commands.get(slot) ?? act;
      commands.set(slot, first);
      if (told(first.data.command) !== told(command))
        report(`${toldAct(act)}, and ${toldAct(first)}`);
      const gap = gaps.find((one) => one.after < slot && slot < one.next.data.slot);
      if (gap !== undefined)
        report(`${toldAct(act)}, and ${gap.next.node} has taken that slot for a no-op`);
      for (const [other, applied] of commands) {
        if (after < other && other < slot)
          report(`${act.node} took slot ${other} for a no-op, and ${toldAct(applied)}`);
      }
      if (after + 1 < slot) gaps.push({ after, next: act });
    };
  },
  {
    advice:
      'Only the owner may skip a slot, and only one that it has never used, also before a crash. Every other no-op needs both phases of part A: no two replicas use the same ballot, a majority of all replicas answers that very ballot, promises and votes are saved before they are sent, and the vote with the highest ballot counts. A replica that votes for a no-op does not yet know that it is chosen.',
  },
);

/** The slots are known in order, unless a crash has swallowed an output. From then on, only replicas are compared. */
const rightResult = invariant<ReplicatedLog>(
  'the result of a slot follows from the commands before it',
  (report) => {
    const store: Store = new Map();
    const results = new Map<number, string>();
    let hasCrashed = false;
    return (act) => {
      if (act.kind === 'crashed') hasCrashed = true;
      if (act.kind !== 'output' || act.output !== 'applied') return;
      const { slot, command, result } = act.data;
      const right = results.get(slot) ?? (hasCrashed ? result : perform(store, command as Command));
      results.set(slot, right);
      if (result !== right)
        report(`${toldAct(act)} with the result '${result}', and that slot gives '${right}'`);
    };
  },
  {
    advice:
      'Apply each chosen command once, with perform, in the order of the slots. After a restart, every slot has to get the value that it had before: save your next unused slot, your promises and your votes.',
  },
);

function toldAct({ node, data }: Applied): string {
  return `${node} applied ${told(data.command)} in slot ${data.slot}`;
}

export const turnLaws = [inOrder, inAnOwnSlot, oneValueInASlot, rightResult];

/** The time of each message in the scenes of part E. */
export const DELAY_MS = 10;

/** Creates a cluster of replicas `r1` … that take turns. */
export function turnCluster(
  subject: Subject<ReplicatedLog>,
  replicas = 3,
  spec: { readonly seed?: string } = {},
): LogCluster {
  const nodes = Object.fromEntries(
    Array.from({ length: replicas }, (_, at) => [`r${at + 1}`, 'rotating-replica']),
  );
  return subject.cluster({ ...spec, nodes, network: { delayMs: DELAY_MS }, invariants: turnLaws });
}
