// The rules of views, checked on the outputs of the view service and the messages that reached it.

import { invariant } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { PrimaryBackup } from '../contract.ts';
import { DEAD_AFTER_MS, VIEW_SERVICE } from '../given.ts';
import { type Service, toldView, type ViewAct } from './service.ts';

type View = ViewAct['data'];
type Heard = ReturnType<Service['delivered']>[number];

/** A sentence that names the mistake in a view, perhaps with advice for this case. */
type Objection = string | { readonly sentence: string; readonly advice: string };

/** Makes an invariant that compares each new view with the view before. `check` returns what is wrong, or undefined. */
function eachView(
  rule: string,
  check: (next: ViewAct, before: ViewAct | undefined, cluster: Service) => Objection | undefined,
  advice: string,
): ReturnType<typeof invariant<PrimaryBackup>> {
  return invariant<PrimaryBackup>(
    rule,
    (report, cluster) => {
      let before: ViewAct | undefined;
      return (act) => {
        if (act.kind !== 'output' || act.output !== 'view') return;
        const wrong = check(act, before, cluster);
        if (typeof wrong === 'string') report(wrong);
        else if (wrong !== undefined) report(wrong.sentence, act, wrong.advice);
        before = act;
      };
    },
    { advice },
  );
}

const viewsFollowEachOther = eachView(
  'each view has the next number, and other members than the view before',
  (next, before, cluster) => {
    const { number, primary, backup } = next.data;
    const due = (before?.data.number ?? 0) + 1;
    if (number !== due) return `${toldView(next)} begins after ${toldView(before)}: ${due} is due`;
    if (primary === backup) return `in ${toldView(next)}, ${primary} is its own backup`;
    if (before === undefined || !isSamePair(before.data, next.data)) return undefined;
    // A server that was taken for dead is idle as soon as it is heard again. So it may return in the very next view.
    if (mayLoseItsPart(cluster, primary, before, next)) return undefined;
    if (backup !== null && mayLoseItsPart(cluster, backup, before, next)) return undefined;
    return `${toldView(next)} has the members of view ${before.data.number}, and neither was silent or has restarted`;
  },
  'Begin a new view only for a reason: the primary or the backup was silent for DEAD_AFTER_MS or has restarted, or there is no backup and a server is idle. Its number is the next one.',
);

const aViewIsAcknowledged = eachView(
  'the next view begins only after the primary of the present one has acknowledged it',
  (next, before, cluster) => {
    if (before === undefined) return undefined;
    const { primary } = before.data;
    const isAcknowledged = cluster
      .delivered()
      .some(
        ({ node, from, event, sentBy }) =>
          node === VIEW_SERVICE &&
          from === primary &&
          event > before.event &&
          event <= next.event &&
          cluster.happenedBefore(before.event, sentBy),
      );
    if (isAcknowledged) return undefined;
    return (
      `${toldView(next)} begins, and ${primary} cannot have acknowledged ${toldView(before)}: ` +
      `nothing has come from ${primary} that it sent after it could know of that view, which began in #${before.event}`
    );
  },
  'The primary acknowledges a view when it sends a ping with the number of that view. Until such a ping has come from the primary itself, the view stays, even if the primary is silent. Each view needs its own acknowledgement: forget the last one when a view begins.',
);

const whoHasTheStateServes = eachView(
  'the next primary is the primary or the backup of the view before',
  (next, before) => {
    if (before === undefined) return undefined;
    const { primary, backup } = before.data;
    if (next.data.primary === primary || next.data.primary === backup) return undefined;
    return `${next.data.primary} had no part in ${toldView(before)}, and is the primary of view ${next.data.number}: it has no data`;
  },
  'Only the primary and the backup have the data. If the primary fails, the backup takes its place; an idle server may become backup, and never primary.',
);

const NO_RESTART =
  'A ping that names view 0 or an old view does not show a restart: its server may have missed the answers, or the ping may be late.';
const OLD_PING = `The server lost its part when its own ping came. ${NO_RESTART} Let each server draw a number in onStart and send it with each ping: another number shows a restart.`;
const BY_ARRIVAL =
  'Count the silence from the arrival of the last ping, however long that ping was under way.';
const ONLY_SILENCE =
  'Remember when each server was last heard, by the clock of the view service. One that was silent for DEAD_AFTER_MS loses its part and gets no new one; one that pings in time keeps its part.';

/** A server becomes primary or backup only if it was heard lately. It remains in the next view unless it was silent or has restarted. */
const silenceDecides = eachView(
  'a server is taken for dead when it was not heard from for long enough, and not before',
  (next, before, cluster) => {
    const { primary, backup } = next.data;
    for (const server of [primary, backup]) {
      if (server === null || server === before?.data.primary || server === before?.data.backup)
        continue;
      const last = heardFrom(cluster, server, next).at(-1);
      const silentMs = next.atMs - (last?.atMs ?? -Infinity);
      if (silentMs > 2 * DEAD_AFTER_MS) {
        const silence =
          last === undefined
            ? 'has never heard from it'
            : `has not heard from it for ${Math.round(silentMs)} ms, since #${last.event}`;
        return `${server} gets a part in ${toldView(next)}, and ${VIEW_SERVICE} ${silence}`;
      }
    }
    for (const server of [before?.data.primary, before?.data.backup ?? undefined]) {
      if (server === undefined || server === primary || server === backup) continue;
      if (before === undefined || mayLoseItsPart(cluster, server, before, next)) continue;
      const silentMs = Math.round(longestSilence(cluster, server, before, next));
      const sentence = `${server} has no part in ${toldView(next)} any more, but has not restarted in view ${before.data.number}, and was never silent for more than ${silentMs} ms: ${DEAD_AFTER_MS} ms are a reason`;
      const last = heardFrom(cluster, server, next).at(-1);
      const sentAtMs = cluster.acts.find(({ event }) => event === last?.sentBy)?.atMs ?? next.atMs;
      if (last !== undefined && next.atMs - sentAtMs >= DEAD_AFTER_MS) {
        const ping = `Its last message arrived ${Math.round(next.atMs - last.atMs)} ms before (#${last.event}), and was sent ${Math.round(next.atMs - sentAtMs)} ms before`;
        return { sentence: `${sentence}. ${ping}`, advice: `${BY_ARRIVAL} ${NO_RESTART}` };
      }
      const isOwnPing = last?.event === next.event;
      return { sentence, advice: isOwnPing ? OLD_PING : `${ONLY_SILENCE} ${NO_RESTART}` };
    }
    return undefined;
  },
  ONLY_SILENCE,
);

/** The rules of part A. They do not depend on what the servers store. */
export const viewRules = [
  viewsFollowEachOther,
  aViewIsAcknowledged,
  whoHasTheStateServes,
  { ...silenceDecides, isTimed: true },
];

const REPORT_COUNTS =
  'Promote the backup only after a ping of the primary that names the present view and reports the copy.';

/** Part B: a backup that becomes primary has said that it has the state. */
export const aPromotedBackupHasTheState = eachView(
  "a backup becomes primary only if it has copied the primary's state",
  (next, before, cluster) => {
    if (before === undefined || next.data.primary !== before.data.backup) return undefined;
    const { number, backup } = before.data;
    const hasCopied = cluster
      .outputs('copied')
      .some(({ node, data }) => node === backup && data.view === number);
    if (hasCopied) return undefined;
    const sentence = `${backup} becomes primary in view ${next.data.number}, and has not said that it copied the state in view ${number}`;
    const earlier = cluster.outputs('copied').findLast(({ data }) => data.view < number);
    if (earlier === undefined) return sentence;
    const ownCopy =
      earlier.node === backup
        ? ` If ${backup} remembers that it has copied, it forgets that, too: otherwise it confirms the next state without taking it.`
        : '';
    return {
      sentence,
      advice: `The last copy was that of ${earlier.node} in view ${earlier.data.view}, and counts for no later view. Primary and view service both forget it when a view begins, whoever is backup then, and the primary ignores a late confirmation of it.${ownCopy} ${REPORT_COUNTS}`,
    };
  },
  'Only the primary knows when its backup has the whole state, and tells the view service with its pings. Before that, the backup cannot become primary. If the state travels in pieces, the primary waits until all of them are confirmed.',
);

function isSamePair(one: View, other: View): boolean {
  return one.primary === other.primary && one.backup === other.backup;
}

/** Whether a server may be left out of the next view: it was silent for half of DEAD_AFTER_MS, even if it was heard again since, or it has restarted. */
function mayLoseItsPart(cluster: Service, server: NodeId, before: ViewAct, next: ViewAct): boolean {
  return (
    longestSilence(cluster, server, before, next) >= DEAD_AFTER_MS / 2 ||
    hasAnotherLife(cluster, server, before, next)
  );
}

/** The longest time without a message from a server to the view service. Counts only silences that ended after view `before` had begun. */
function longestSilence(cluster: Service, server: NodeId, before: ViewAct, next: ViewAct): number {
  const times = [...heardFrom(cluster, server, next).map(({ atMs }) => atMs), next.atMs];
  const silences = times.map((atMs, at) =>
    atMs < before.atMs ? 0 : atMs - (times[at - 1] ?? atMs),
  );
  return Math.max(...silences);
}

/** The messages of a server that had reached the view service when view `by` began. */
function heardFrom(cluster: Service, server: NodeId, by: ViewAct): readonly Heard[] {
  return cluster.delivered(
    ({ node, from, event }) => node === VIEW_SERVICE && from === server && event <= by.event,
  );
}

/**
 * Whether the view service may know that a server has restarted since it got its part in view `before`. The restart may also have been
 * shortly before that view: the server then got its part for a ping that it had sent before the restart.
 */
function hasAnotherLife(cluster: Service, server: NodeId, before: ViewAct, next: ViewAct): boolean {
  const starts = cluster.acts.filter(({ kind, node }) => kind === 'started' && node === server);
  const lastStart = starts.length > 1 ? starts.at(-1) : undefined;
  if (lastStart !== undefined && lastStart.atMs > before.atMs - 2 * DEAD_AFTER_MS) return true;
  const known = heardFrom(cluster, server, before).length;
  const lives = heardFrom(cluster, server, next)
    .slice(Math.max(0, known - 1))
    .map(({ sentBy }) => starts.filter(({ event }) => event <= sentBy).length);
  return new Set(lives).size > 1;
}
