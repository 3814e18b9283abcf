// Finds a replica that has waited for a new-view far beyond its timeout, in a run that stalled.

import type { Cluster, Explainer } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Pbft } from '../../contract.ts';
import { groupOf, primaryOf, VIEW_TIMEOUT_MS } from '../../given.ts';
import { isTraitor } from '../traitors.ts';

const ADVICE =
  'Start the timer once, when 2f + 1 replicas ask for your new view. A client’s retry or a further view-change must neither stop it nor set it again. If it fires, ask for the next view.';

export const overdueView: Explainer<Pbft> = (cluster, { kind }) => {
  if (kind !== 'stalled') return undefined;
  const correct = cluster.nodesOf('server').filter((node) => !isTraitor(cluster, node));
  return correct.map((node) => overdueAt(cluster, node, correct)).find(Boolean);
};

function overdueAt(
  cluster: Cluster<Pbft>,
  node: NodeId,
  correct: readonly NodeId[],
): ReturnType<Explainer<Pbft>> {
  const group = groupOf(cluster.nodes);
  const own = cluster.sent((act) => act.node === node && act.message.kind === 'view-change').at(-1);
  if (own?.message.kind !== 'view-change') return undefined;
  const { view } = own.message;
  const inbox = cluster.delivered((act) => act.node === node);
  const hasNewView = inbox.some(
    ({ message }) => message.kind === 'new-view' && message.view >= view,
  );
  if (hasNewView || primaryOf(view, group) === node) return undefined;
  const asking = new Set([node]);
  const at = inbox.find(({ from, message }) => {
    if (message.kind === 'view-change' && message.view >= view && correct.includes(from))
      asking.add(message.signer);
    return asking.size > 2 * group.f;
  });
  const timeoutMs = VIEW_TIMEOUT_MS * 2 ** view;
  if (at === undefined || cluster.nowMs - at.atMs <= 2 * timeoutMs) return undefined;
  return {
    sentence: `${node} has had 2f + 1 view-changes for view ${view} since ${at.atMs} ms, and has got no new-view. Its timeout is at most ${timeoutMs} ms, but it has not asked for view ${view + 1}`,
    advice: ADVICE,
    at,
  };
}
