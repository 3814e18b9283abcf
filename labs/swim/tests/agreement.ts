// Checks that members agree on the members of the group, and that failed members stay out of it.

import { invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Swim } from '../contract.ts';
import { nodeOf, type MemberId } from '../given.ts';
import { lastBelief } from './causes/evidence.ts';
import { beliefs, live, type Group } from './group.ts';

/** Describes the first wrong belief of a member about another node. Undefined if all members agree. */
export function disagreement(cluster: Group): string | undefined {
  return firstDisagreement(cluster)?.sentence;
}

/** `node` has a wrong belief about `other`. */
export interface Disagreement {
  readonly node: NodeId;
  readonly other: NodeId;
  readonly sentence: string;
}

export function firstDisagreement(cluster: Group): Disagreement | undefined {
  const believed = beliefs(cluster);
  const up = live(cluster);
  const isGone = (node: NodeId): boolean => believed.of(node, node)?.state === 'left';
  const members = up.filter((node) => !isGone(node));
  for (const node of members) {
    for (const other of cluster.nodes) {
      if (node === other) continue;
      const held = believed.of(node, other);
      if (!members.includes(other)) {
        if (believed.isOut(node, other) || mayHaveForgotten(cluster, node, other)) continue;
        const sentence = `${node} believes that ${held?.member} is ${held?.state}, and ${other} is ${up.includes(other) ? 'gone' : 'down'}`;
        return { node, other, sentence };
      }
      const own = believed.of(other, other);
      if (held?.state === 'alive' && held.member === own?.member) continue;
      const sentence = `${node} believes that ${held?.member ?? `nobody is at ${other}`}${held === undefined ? '' : ` is ${held.state}`}, and ${other} is up as ${own?.member}`;
      return { node, other, sentence };
    }
  }
  return undefined;
}

/** A member that joins again may forget what it knew. No output tells of that. */
export function mayHaveForgotten(cluster: Group, node: NodeId, other: NodeId): boolean {
  const join = cluster.operations.findLast(
    (operation) => operation.node === node && operation.request.kind === 'join',
  );
  if (join?.answeredAtMs === undefined) return false;
  return (lastBelief(cluster, node, other)?.atMs ?? 0) <= join.answeredAtMs;
}

export const theDeadStayDead = invariant<Swim>(
  'a member that was confirmed, or has left, is never believed alive again',
  (report) => {
    const dead = new Map<NodeId, Map<MemberId, string>>();
    return (act) => {
      if (act.kind === 'started') dead.delete(act.node);
      if (act.kind !== 'output') return;
      const { member, state } = act.data;
      const known = dead.get(act.node) ?? new Map<MemberId, string>();
      dead.set(act.node, known);
      if (state === 'confirmed' || state === 'left') known.set(member, state);
      else if (known.has(member)) {
        report(
          `${act.node} believes that ${member} is ${state}, and knew that it is ${known.get(member)}: a node that lives on takes another name`,
          act,
        );
      }
    };
  },
  {
    advice:
      'Ask the function of C1 and D1 about everything that you hear, from whomever, before you believe it.',
  },
);

/** With one name for two lives, news of the first would be taken for news of the second. */
export const noNameIsUsedTwice = invariant<Swim>(
  'no two lives of a node have the same name',
  (report) => {
    const lives = new Map<NodeId, number>();
    const owners = new Map<MemberId, number>();
    return (act) => {
      if (act.kind === 'started') lives.set(act.node, act.incarnation);
      if (act.kind !== 'sent' || act.message.kind === 'nack') return;
      const { from } = act.message;
      const life = lives.get(act.node) ?? 0;
      const owner = owners.get(from) ?? life;
      owners.set(from, owner);
      if (owner === life && nodeOf(from) === act.node) return;
      report(
        `${act.node} speaks as ${from} in its life ${life + 1}, and spoke under that name in an earlier one: the generation has to be on the disk before the name is spoken`,
        act,
      );
    };
  },
  {
    advice: 'Read the generation in onStart, write one more, sync, and only then send a message.',
  },
);
