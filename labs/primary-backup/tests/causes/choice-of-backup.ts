// Explains a view service that chooses no first backup, or the wrong one.

import type { Violation } from '@netsplit/harness';
import { VIEW_SERVICE } from '../../given.ts';
import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';
import { Traffic } from './traffic.ts';

/** Finds a first view that stays, although the view service hears an idle server. */
export function noSecondView(cluster: Service, violation: Violation): Finding | undefined {
  // A stall without `noticedAt` is left to the harness: a node has lost its timer.
  if (violation.kind !== 'stalled' || violation.noticedAt === undefined) return undefined;
  const [first, second] = cluster.outputs('view');
  if (first?.data.backup !== null || second !== undefined) return undefined;
  const { primary, number } = first.data;
  const ping = cluster
    .delivered(({ node, from }) => node === VIEW_SERVICE && from !== primary)
    .at(-1);
  if (ping === undefined || !new Traffic(cluster).isRecent(ping)) return undefined;
  return {
    sentence: `${VIEW_SERVICE} hears the idle ${ping.from} (#${ping.event})`,
    at: ping,
    advice: `The second view needs three things in ViewService. A ping of ${primary} with the number ${number} counts as its acknowledgement. ${primary} counts as alive, and not as restarted: each ping renews its time. And the search for an idle server finds ${ping.from}. Follow #${ping.event} through your code to see which one is missing.`,
  };
}

/** Advice for a view whose primary is its backup, too. */
export function ownBackup(cluster: Service): Finding | undefined {
  const view = cluster.outputs('view').at(-1)?.data;
  if (view === undefined || view.primary !== view.backup) return undefined;
  return {
    advice:
      'When you look for a backup, leave out the primary of the new view. A backup that is promoted is no longer the backup. If no other server is alive, the backup is null.',
  };
}
