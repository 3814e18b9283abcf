// Explains a view service that chooses no first backup, or the wrong one.

import type { Violation } from '@netsplit/harness';
import { DEAD_AFTER_MS, VIEW_SERVICE } from '../../given.ts';
import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';
import { redrawnLife, unansweredPings } from './first-pings.ts';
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
  const sentence = `${VIEW_SERVICE} hears the idle ${ping.from} (#${ping.event})`;
  const advice = `The second view needs three things in ViewService. A ping of ${primary} with the number ${number} counts as its acknowledgement. ${primary} counts as alive, and not as restarted: each ping renews its time. And the search for an idle server finds ${ping.from}. Follow #${ping.event} through your code to see which one is missing.`;
  const clue = redrawnLife(cluster, primary) ?? unansweredPings(cluster, primary);
  if (clue === undefined) return { sentence, at: ping, advice };
  return {
    sentence: `${sentence}. ${clue.sentence}`,
    at: ping,
    advice: `${clue.advice} ${advice}`,
  };
}

/** Finds a later view that stays without a backup, although the view service hears its primary and an idle server. */
export function overlookedIdleServer(cluster: Service, violation: Violation): Finding | undefined {
  if (violation.kind !== 'stalled' || violation.noticedAt === undefined) return undefined;
  const view = cluster.outputs('view').at(-1);
  if (view?.data.backup !== null) return undefined;
  const { primary, number } = view.data;
  const pings = cluster.delivered(
    ({ node, atMs }) => node === VIEW_SERVICE && atMs > cluster.nowMs - DEAD_AFTER_MS,
  );
  const idle = pings.findLast(({ from }) => from !== primary);
  if (idle === undefined || !pings.some(({ from }) => from === primary)) return undefined;
  const timers = cluster.acts.filter(({ kind, node }) => kind === 'timer' && node === VIEW_SERVICE);
  const timer = timers.at(-1);
  const hears = `${VIEW_SERVICE} hears ${primary} and the idle ${idle.from} (#${idle.event})`;
  const search = `The search for a backup has to go on past a dead server, and a server is alive again when it is heard. The next view also waits until a ping of ${primary} names view ${number}.`;
  if (timer === undefined || timer.atMs > cluster.nowMs - 2 * DEAD_AFTER_MS) {
    const [, restart] = cluster.acts.filter(
      ({ kind, node }) => kind === 'started' && node === idle.from,
    );
    if (restart === undefined) return { sentence: hears, at: idle, advice: search };
    return {
      sentence: `${hears}. ${idle.from} restarted at #${restart.event}`,
      at: idle,
      advice: `Check that ${VIEW_SERVICE} notes the pings of the new life: a restarted server is idle, and may become backup. Its drawn number may be lower than the old one, so only the time of the start tells which life is later. ${search}`,
    };
  }
  return {
    sentence: `${hears}, and no timer of ${VIEW_SERVICE} has fired since #${timer.event}`,
    at: idle,
    advice: `If ${VIEW_SERVICE} begins views in onTimer, no message may set that timer anew: setTimer replaces a running timer of the same name. ${search}`,
  };
}

/** Finds a view service that has chosen a silent server as backup. */
export function silentBackup(cluster: Service, { kind }: Violation): Finding | undefined {
  const views = cluster.outputs('view');
  const backup = views.at(-1)?.data.backup ?? null;
  if (kind !== 'stalled' || backup === null) return undefined;
  const heardAtMs = new Traffic(cluster).arrivals(backup, VIEW_SERVICE).at(-1)?.atMs ?? 0;
  const chosen = views.findLast(({ data }, at) => data.backup !== views[at - 1]?.data.backup);
  if (chosen === undefined || chosen.atMs - heardAtMs < DEAD_AFTER_MS) return undefined;
  return {
    sentence: `${VIEW_SERVICE} chose ${backup} as the backup of view ${chosen.data.number} (#${chosen.event}) after ${Math.round(chosen.atMs - heardAtMs)} ms of silence`,
    advice:
      'When you look for an idle server, look at when it was heard last. One that was silent for DEAD_AFTER_MS does not become backup, and that includes the primary that has just lost its part.',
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
