// A refutation has to save a live member. Gossip can miss a member by chance, so the law looks for the member that stopped the news.

import { invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Swim } from '../../contract.ts';
import { MOST_UPDATES, nodeOf, spreadRounds, type Update } from '../../given.ts';
import { howOften } from '../how-often.ts';

/** A member that is cut off no longer than this has time to refute: a suspicion waits longer. */
const HARDLY_CUT_OFF_MS = 1000;
export const SHORT_CUTS = { forMs: [100, HARDLY_CUT_OFF_MS] } as const;

/** Even in a group of two, a member passes news on this often. */
const LEAST_TIMES = spreadRounds(2);
/** A member has held news back once this many of its messages had room for the news and lacked it. */
const HELD_BACK = 3;

/** The latest news of a member that a node has to pass on. */
interface News {
  readonly update: Update;
  /** The event in which the node got the news. */
  readonly event: number;
  carried: number;
  leftOut: number;
}

/** Of two updates about one member, the one with the higher rank overrides the other. */
function rank({ state, incarnation }: Update): number {
  if (state === 'alive') return 2 * incarnation;
  return state === 'suspect' ? 2 * incarnation + 1 : Infinity;
}

function heldBack(node: NodeId, { update, event, carried, leftOut }: News): string {
  const { member, state, incarnation } = update;
  if (nodeOf(member) === node && carried === 0) {
    return `${node} heard at #${event} that it is suspected with incarnation ${incarnation - 1}, and none of its ${leftOut} messages since said that it is alive with a higher one`;
  }
  const what = state === 'suspect' ? 'the suspicion' : 'the refutation';
  const times = carried === 0 ? 'never' : `only ${howOften(carried)}`;
  return `${node} has known of ${what} since #${event}, and ${times} passed it on, although ${leftOut} more of its messages had room`;
}

export const noLiveMemberIsConfirmed = invariant<Swim>(
  'no member that lives is taken for failed',
  (report, cluster) => {
    /** Node → the node that it has news of → that news. */
    const known = new Map<NodeId, Map<NodeId, News>>();
    let wasUnlucky = false;

    const learn = (node: NodeId, heard: Update, event: number): void => {
      const about = nodeOf(heard.member);
      const mustRefute = about === node && heard.state === 'suspect';
      const update: Update = mustRefute
        ? { member: heard.member, state: 'alive', incarnation: heard.incarnation + 1 }
        : heard;
      const before = known.get(node)?.get(about);
      if (rank(update) === Infinity || rank(update) <= (before ? rank(before.update) : 0)) return;
      known.get(node)?.set(about, { update, event, carried: 0, leftOut: 0 });
    };

    const count = (node: NodeId, to: NodeId, updates: readonly Update[]): void => {
      for (const [about, news] of known.get(node) ?? []) {
        if (news.carried >= LEAST_TIMES) continue;
        const { member } = news.update;
        if (updates.some((one) => one.member === member && rank(one) >= rank(news.update))) {
          news.carried += 1;
        } else if (updates.length < MOST_UPDATES && to !== about) {
          news.leftOut += 1;
        }
      }
    };

    /** Undefined if every member did its part, and only chance kept the news from the confirming node. */
    const causeOf = (confirming: NodeId, about: NodeId): string | undefined => {
      const last = known.get(confirming)?.get(about);
      if (last === undefined) return `${confirming} had not suspected it`;
      if (last.update.state === 'alive') {
        return `${confirming} had heard at #${last.event} that it is alive with incarnation ${last.update.incarnation}, and of no suspicion since`;
      }
      for (const node of [about, confirming, ...cluster.nodes]) {
        const news = known.get(node)?.get(about);
        if (news !== undefined && news.leftOut >= HELD_BACK) return heldBack(node, news);
      }
      return undefined;
    };

    return (act) => {
      if (wasUnlucky) return;
      if (act.kind === 'started') known.set(act.node, new Map());
      if (act.kind === 'sent') count(act.node, act.to, act.message.updates);
      if (act.kind === 'delivered') {
        for (const update of act.message.updates) learn(act.node, update, act.event);
      }
      if (act.kind !== 'output') return;
      const { member, state } = act.data;
      if (state === 'suspect') learn(act.node, act.data, act.event);
      if (state !== 'confirmed' || !cluster.isUp(nodeOf(member))) return;
      const cause = causeOf(act.node, nodeOf(member));
      // The others have to believe a confirmation, so the rest of an unlucky run shows nothing.
      if (cause === undefined) wasUnlucky = true;
      else report(`${act.node} took ${member} for failed, which is up: ${cause}`, act);
    };
  },
  {
    longestCutMs: HARDLY_CUT_OFF_MS,
    advice:
      'A member that hears that it is suspected raises its incarnation and says that it is alive. A member that hears this ends the suspicion, with its timer. Both pieces of news are passed on like any other.',
  },
);
