// Part C: finds the messages that explain a broken budget. Only the text of a failure depends on this.

import type { StallCause } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { TreeBroadcast } from '../../contract.ts';
import { neighboursOf } from '../../given.ts';
import type { Group } from '../broadcasts.ts';

type Needless = StallCause<TreeBroadcast>;

/** The texts of the load that a message carries, each in quotes. */
export function textsIn(message: unknown): ReadonlySet<string> {
  return new Set(JSON.stringify(message).match(/"text \d+"/g));
}

/** The first message to a node that is no neighbour of its sender. */
export function sentToAStranger(cluster: Group): Needless | undefined {
  const peersOf = (node: NodeId): NodeId[] => cluster.nodes.filter((other) => other !== node);
  const links = new Map(cluster.nodes.map((node) => [node, neighboursOf(node, peersOf(node))]));
  const [at] = cluster.sent(({ node, to }) => to !== node && !links.get(node)?.includes(to));
  return (
    at && {
      sentence: `${at.node} sent a message to ${at.to}, which is not its neighbour`,
      at,
      advice:
        'Send only to neighboursOf(this.id, this.peers). Each further link carries digests, and the budget has no room for them.',
    }
  );
}

/** The first message that takes a text back to the node from which its sender got it first. */
export function sentBack(cluster: Group): Needless | undefined {
  const firstFrom = new Map<string, { readonly from: NodeId; readonly event: number }>();
  for (const act of cluster.acts) {
    if (act.kind === 'requested' && act.request.kind === 'broadcast') {
      firstFrom.set(`${act.node} "${act.request.text}"`, { from: act.node, event: act.event });
    }
    if (act.kind !== 'delivered' && act.kind !== 'sent') continue;
    for (const text of textsIn(act.message)) {
      const place = `${act.node} ${text}`;
      if (act.kind === 'delivered' && !firstFrom.has(place)) firstFrom.set(place, act);
      const first = firstFrom.get(place);
      if (act.kind !== 'sent' || act.to === act.node || first?.from !== act.to) continue;
      return {
        sentence: `${act.node} got ${text} from ${act.to} in #${first.event}, and sent it back there in #${act.event}`,
        at: act,
        advice:
          'Send a text on to all links of the tree but the one that it came by. A text that goes back is a copy, and a copy prunes a link that the tree needs. If texts wait for a batch, keep the sender of each.',
      };
    }
  }
  return undefined;
}

/** The node that has sent the most messages without a text since `fromMs`. */
export function sentWithoutText(cluster: Group, fromMs: number): Needless | undefined {
  const empty = cluster.sent(({ atMs, message }) => atMs >= fromMs && textsIn(message).size === 0);
  const [most = []] = cluster.nodes
    .map((node) => empty.filter((act) => act.node === node))
    .toSorted((one, other) => other.length - one.length);
  const at = most[Math.floor(most.length / 2)];
  return (
    at && {
      sentence: `${at.node} alone sent ${most.length} messages without a text in ${Math.round(cluster.nowMs - fromMs)} ms`,
      at,
      advice:
        'The messages with texts fit the budget, and the others break it. If they are digests: announce many texts in one digest, once a second. If they are grafts and prunes: wait longer before you graft, and prune only for a copy. Confirm no message.',
    }
  );
}
