// A group in which the name of one member begins with that of another.

import type { Subject } from '@netsplit/harness';
import type { Swim } from '../contract.ts';
import { periods, type Group } from './group.ts';

export const PUPPETS = ['m2', 'm3', 'm4', 'm20', 'm21', 'm22'];

export const WHOLE_NAMES = "Compare whole names: 'm20' begins with 'm2', and is another member.";

/** Starts m1 among these puppets, and runs until the middle of the first period. */
export async function amongSimilarNames(subject: Subject<Swim>): Promise<Group> {
  const puppets = Object.fromEntries(PUPPETS.map((node) => [node, 'puppet']));
  const cluster = subject.cluster({ nodes: { m1: 'member', ...puppets }, network: { delayMs: 5 } });
  await cluster.runFor(periods(0.5));
  return cluster;
}
