// Checks requirements (I) and (II) of the paper after every event. Tests in part-c.ts check (III): every request is granted.

import { invariant } from '@netsplit/harness';
import type { Act, Cluster, OutputAct, RequestedAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Mutex } from '../contract.ts';
import { whyEnteredAgain } from './causes/entered-again.ts';
import { ignoredReceipt } from './causes/ignored-receipt.ts';
import { keepsAcknowledgements, permissionGiven } from './causes/kept-acknowledgements.ts';
import { whyLeftEarly } from './causes/left-early.ts';
import { orderOverLinks } from './link-order.ts';
import { longWait, ORDER_OF_THE_QUEUE, passedOver } from './causes/passed-over.ts';
import { handedOver, transmitted, type Carried } from './causes/payloads.ts';
import { sentWithTwoTimes } from './causes/two-times.ts';
import { notHeard } from './causes/unheard-peer.ts';

/** Requirement (I): a process that has the resource must release it before another process can get it. */
export const atMostOneInside = invariant<Mutex>(
  'at most one process is inside the critical section',
  (report, cluster) => {
    let inside: Entry | undefined;
    return (act) => {
      if (act.kind !== 'output') return;
      if (act.output === 'entered') {
        if (inside?.node === act.node) {
          const why = whyEnteredAgain(cluster, act);
          report(
            `${act.node} entered again, and has not left since it entered at #${inside.event}${why.sentence}`,
            act,
            why.advice,
          );
        } else if (inside !== undefined) {
          const early = enteredTooEarly(cluster, inside, act);
          report(
            `${act.node} entered while ${inside.node} was inside, since #${inside.event}. ${early.why}`,
            early.entry,
            early.advice,
          );
        }
        inside = act;
      } else if (inside?.node !== act.node) {
        report(`${act.node} left, and was not inside`);
      } else {
        inside = undefined;
      }
    };
  },
  {
    advice:
      'Rule 5 has two halves. Enter when your request is the first in your own queue, by time and then by name, and when you have heard from each other process something later than that request: a message of each, and not a number of messages. The time in the message says whether it is later: its arrival and its kind do not, nor does your clock at its receipt. No timeout may stand for a message.',
  },
);

const BREAK_THE_TIE =
  'Each of the two took its own request for the first. Of equal times, compare the names: a sort by time alone leaves them in the order of arrival, and there each process has its own first. If your code does that, check the times in the queue. ';

type Entry = OutputAct<Mutex, 'entered'>;

/** Finds which of two processes that are inside broke rule 5, and how. */
function enteredTooEarly(
  { acts, nodes }: Cluster<Mutex>,
  first: Entry,
  second: Entry,
): { readonly entry: Entry; readonly why: string; readonly advice?: string } {
  for (const [entry, other] of [
    [first, second],
    [second, first],
  ] as const) {
    const heard = latestTimeHeard(acts, entry, other.node);
    if (heard === undefined || heard <= entry.data.time) return notHeard(acts, entry, other.node);
  }
  for (const entry of [first, second]) {
    const silent = nodes.find(
      (node) => node !== entry.node && (latestTimeHeard(acts, entry, node) ?? 0) < entry.data.time,
    );
    if (silent !== undefined) return notHeard(acts, entry, silent);
  }
  const twice = sentWithTwoTimes(acts, nodes, 'request');
  if (twice !== undefined) return { entry: second, why: twice.sentence, advice: twice.advice };
  const [earlier, later] = first.data.time > second.data.time ? [second, first] : [first, second];
  const passed = passedOver(acts, later, earlier.node);
  if (passed !== undefined) return { entry: later, ...passed };
  if (keepsAcknowledgements(acts)) {
    const one = permissionGiven(acts, later, earlier.node);
    const other = permissionGiven(acts, earlier, later.node);
    const advice = [...new Set([one.advice, other.advice])].join(' ');
    return { entry: later, why: `${one.why}, and ${other.why}`, advice };
  }
  const heard = `${later.node} had heard of the request of ${earlier.node}`;
  return {
    entry: later,
    why:
      earlier.data.time < later.data.time
        ? `${heard}, which has the time ${earlier.data.time}, and entered for its own, of time ${later.data.time}`
        : `${heard}, and both have the time ${later.data.time}: then the names decide, at each process alike`,
    advice:
      longWait(acts, later, earlier.node) +
      (earlier.data.time === later.data.time ? BREAK_THE_TIE : '') +
      ORDER_OF_THE_QUEUE,
  };
}

/** The time in the latest message of `from` that the links had handed over to a process when it entered. */
function latestTimeHeard(
  acts: readonly Act<Mutex>[],
  { node, event }: Entry,
  from: NodeId,
): number | undefined {
  return handedOver(acts, from, node).findLast(({ act }) => act.event <= event)?.payload.time;
}

/** Rule 1 makes a request an event, and a clock moves on between any two events of a process. */
export const eachRequestHasItsTime = invariant<Mutex>(
  "each of a process's requests has a greater time than the one before it",
  (report, cluster) => {
    const latest = new Map<NodeId, number>();
    return (act) => {
      if (act.kind !== 'output' || act.output !== 'entered') return;
      const before = latest.get(act.node) ?? 0;
      latest.set(act.node, act.data.time);
      if (act.data.time > before) return;
      const times = requestTimesOf(cluster, act.node);
      const next = times[times.indexOf(before) + 1] ?? 0;
      if (act.data.time === before && times.includes(before) && next > before) {
        report(
          `${act.node} entered a second time for its request of time ${before}. Its next request has the time ${next}`,
          act,
          'When you leave, take the request that was granted out of the queue: your earliest, not your latest. Do so before you look at rule 5 again. If your code does that, output the time of the request that is first in the queue now.',
        );
        return;
      }
      report(
        before === 0
          ? `${act.node} entered for a request of time ${act.data.time}: to make a request is an event, and moves the clock`
          : `${act.node} entered for a request of time ${act.data.time}, after one of time ${before}`,
        act,
        before === 0
          ? "In onRequest, add 1 to the clock first. That time goes into the queue, into the messages, and into output('entered', { time })."
          : undefined,
      );
    };
  },
  {
    advice:
      "If the process entered twice for one request: when you leave, take the request that was granted out of the queue, which is your earliest. Otherwise, let the clock move on before you give a request its time: to make a request is an event. And a clock never goes back: at a receipt, take the greater of your time and the message's, and add 1.",
  },
);

/** The times of the requests that a process has sent, in order. */
function requestTimesOf({ acts, nodes }: Cluster<Mutex>, node: NodeId): readonly number[] {
  const peer = nodes.find((other) => other !== node) ?? node;
  return transmitted(acts, node, peer).flatMap(({ payload }) =>
    payload.kind === 'request' ? [payload.time] : [],
  );
}

/** A process stays inside for at least as long as its user asked, and responds only after it has left. */
export const staysForAsLong = invariant<Mutex>(
  'a process stays inside for as long as its user asked, and answers when it has left',
  (report, cluster) => {
    const entered = new Map<NodeId, Act<Mutex>>();
    const stays = new Map<NodeId, number>();
    return (act) => {
      const { node } = act;
      if (act.kind === 'output' && act.output === 'entered') entered.set(node, act);
      if (act.kind === 'output' && act.output === 'left') {
        const count = stays.get(node) ?? 0;
        stays.set(node, count + 1);
        const forMs = requestsOf(cluster.acts, node)[count]?.request.forMs ?? 0;
        const stayedMs = Math.round(1000 * (act.atMs - (entered.get(node)?.atMs ?? 0))) / 1000;
        if (stayedMs < forMs) {
          const why = whyLeftEarly(cluster.acts, act);
          report(
            `${node} left after ${stayedMs} ms, and its user asked for ${forMs}. ${why.sentence}`,
            act,
            why.advice,
          );
        }
      }
      if (act.kind === 'responded') {
        const left = stays.get(node) ?? 0;
        const user = requestsOf(cluster.acts, node).findIndex(({ id }) => id === act.id);
        if (user < left) return;
        const answers = cluster.acts.filter((one) => one.kind === 'responded' && one.node === node);
        if (answers.indexOf(act) >= left) {
          report(
            `${node} told its user that it is done, and had not left: it responded before its output 'left'`,
          );
        } else {
          report(
            `${node} left for its user no. ${left}, and answered its user no. ${user + 1}, who has not had its turn`,
            act,
            'Several users of one process may wait. Keep the id of each request with its time, and answer the one for which you have just left.',
          );
        }
      }
    };
  },
  {
    advice:
      "Keep forMs with each request. When you enter, set a timer for the forMs of the request that is granted. When it fires, say output('left', { time }), tell the others, and only then call this.respond.",
  },
);

/** When a process enters and when it leaves, it names the time of the same request. */
export const leavesForItsRequest = invariant<Mutex>(
  'a process is done with the request for which it entered',
  (report, cluster) => {
    const entered = new Map<NodeId, number>();
    return (act) => {
      if (act.kind !== 'output') return;
      const { time } = act.data;
      if (act.output === 'entered') entered.set(act.node, time);
      else if (entered.get(act.node) !== time) {
        const said = `${act.node} entered for its request of time ${entered.get(act.node)}, and said that it left for one of time ${time}`;
        if (
          time > (entered.get(act.node) ?? 0) &&
          requestTimesOf(cluster, act.node).includes(time)
        ) {
          report(
            `${said}. That is a later request of ${act.node}, which still waits`,
            act,
            "Several users of one process may wait, and the earliest is inside. When you leave, take that one, not the latest, and say output('left', { time }) with the time of its request, not with that of the clock.",
          );
        } else {
          report(said);
        }
      }
    };
  },
  {
    advice:
      "Say output('left', { time }) with the same time as in output('entered', { time }): that of the request, not what the clock shows by then. Keep that time with each user, because a second one may ask while the first waits.",
  },
);

/**
 * Requirement (II): requests are granted in the order in which they are made. A request was made earlier than another
 * if it happened before the other. So the requests of one process are granted in their order.
 */
export const grantedInOrder = invariant<Mutex>(
  'of two requests, the one that happened before the other is granted first',
  (report, cluster) => {
    const granted = new Map<NodeId, number>();
    return (act) => {
      if (act.kind !== 'output' || act.output !== 'entered') return;
      const count = granted.get(act.node) ?? 0;
      granted.set(act.node, count + 1);
      const own = requestsOf(cluster.acts, act.node)[count];
      if (own === undefined) {
        report(`${act.node} entered, and no user of it asked for that`);
        return;
      }
      const order = orderOverLinks(cluster.acts);
      for (const other of cluster.nodes) {
        if (other === act.node) continue;
        for (const earlier of requestsOf(cluster.acts, other).slice(granted.get(other) ?? 0)) {
          if (!order.happenedBefore(earlier, own)) continue;
          const overtook =
            `${act.node} entered for its request #${own.event}, and the request #${earlier.event} of ` +
            `${other} happened before that and still waits`;
          const passed = passedOver(cluster.acts, act, other);
          if (passed !== undefined) {
            report(`${overtook}. ${passed.why}`, act, passed.advice);
          } else if (wasTold(cluster, earlier, act.node, own.event)) {
            const time = sendingOf(cluster.acts, earlier, act.node)?.payload.time ?? 0;
            const ignored = act.data.time <= time ? ignoredReceipt(cluster) : undefined;
            if (ignored === undefined) report(overtook);
            else report(`${overtook}. ${ignored.why}`, act, ignored.advice);
          } else {
            report(
              `${overtook}. ${other} kept that request to itself, and sent other messages first`,
              act,
              'Rule 1: give each request its time and tell everyone at once, also while an earlier request of yours waits or is inside. A process may have several requests in the queue.',
            );
          }
        }
      }
    };
  },
  {
    advice:
      'Look at the times of the two requests. If the later one has not the greater time, a clock did not move by IR2: each message moves it, also one of this algorithm. If it has, the queue is not in the order of the times.',
  },
);

/** Whether a process had sent this request to another one before an event, and ahead of its later messages. */
function wasTold(
  { acts, nodes }: Cluster<Mutex>,
  request: RequestedAct<Mutex>,
  to: NodeId,
  beforeEvent: number,
): boolean {
  const told = sendingOf(acts, request, to)?.act;
  if (told === undefined || told.event >= beforeEvent) return false;
  if (told.event === request.event) return true;
  const meanwhile = acts.slice(acts.indexOf(request), acts.indexOf(told));
  return !nodes
    .flatMap((peer) => transmitted(acts, request.node, peer))
    .some(({ act, payload }) => payload.kind !== 'request' && meanwhile.includes(act));
}

/** The message that tells another process of this request. */
function sendingOf(
  acts: readonly Act<Mutex>[],
  request: RequestedAct<Mutex>,
  to: NodeId,
): Carried<Mutex> | undefined {
  const told = transmitted(acts, request.node, to).filter(
    ({ payload }) => payload.kind === 'request',
  );
  return told[requestsOf(acts, request.node).indexOf(request)];
}

/** The requests to a process so far, in order. */
export function requestsOf(
  acts: readonly Act<Mutex>[],
  node: NodeId,
): readonly RequestedAct<Mutex>[] {
  return acts.filter(
    (act): act is RequestedAct<Mutex> => act.kind === 'requested' && act.node === node,
  );
}

/** The processes that entered so far, in order: `p1, p3`. */
export function whoEntered(cluster: Cluster<Mutex>): string {
  return (
    cluster
      .outputs('entered')
      .map(({ node }) => node)
      .join(', ') || 'nobody'
  );
}
