// Part B: which replicas have a command on their disk. A search knows no format of a disk. It only looks for the value that
// it gave to a client.

import type { Allows, Exploration } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Outputs } from '../../contract.ts';
import { majority, replicasOf } from '../../given.ts';

type State = Parameters<Allows>[1];

/** Thousands of states share each disk. */
const texts = new WeakMap<object, string>();

function textOf(disk: object): string {
  let text = texts.get(disk);
  if (text === undefined) {
    text = JSON.stringify(disk, (_, part: unknown) =>
      part instanceof Map || part instanceof Set ? [...part] : part,
    );
    texts.set(disk, text);
  }
  return text;
}

export function hasSaved({ nodes }: State, replica: NodeId, value: string): boolean {
  const disk = nodes[replica]?.disk;
  return disk !== undefined && textOf(disk).includes(value);
}

/** All commands append to one key, so the latest result has all values that a replica has applied. */
export function hasApplied({ histories }: State, replica: NodeId, value: string): boolean {
  const last = histories[replica]?.at(-1);
  if (last?.kind !== 'output' || last.output !== 'applied') return false;
  return (last.data as Outputs['applied']).result.includes(value);
}

/**
 * §2.2: a command is chosen when a majority has accepted it, and §2.5: an acceptor saves that before it answers. It then keeps
 * the command, or a store with its value, because later ballots bring the same command. The rule is only for code whose disks
 * show the value of an accepted command.
 */
export function savedByAMajority(
  nodes: readonly NodeId[],
  values: readonly string[],
): Exploration['properties'][number] {
  const replicas = replicasOf(nodes);
  const needed = majority(replicas.length);
  return {
    kind: 'always',
    name: 'a replica applies a command only after a majority has saved it',
    holds: (state) => {
      for (const value of values) {
        const first = replicas.find((replica) => hasApplied(state, replica, value));
        if (first === undefined) continue;
        const holders = replicas.filter(
          (replica) => hasApplied(state, replica, value) || hasSaved(state, replica, value),
        );
        if (holders.length >= needed) continue;
        const others = replicas.filter((replica) => !holders.includes(replica));
        return `${first} applied the append of ${value}. ${needed} of ${replicas.length} replicas have to accept and save it first, and it is not on the disks of ${others.join(' and ')}`;
      }
      return true;
    },
  };
}
