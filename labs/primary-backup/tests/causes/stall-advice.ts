// Advice for a wait in parts A to C that fits the run. The guide of a test is about its subject, and a run may stop before that.

import type { LabTest, Violation } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import { DEAD_AFTER_MS, MASTER, VIEW_SERVICE } from '../../given.ts';
import type { Finding } from './explained.ts';
import { type LineUp, lineUpsOf } from './line-up.ts';
import type { Service } from '../service-types.ts';
import { firstUnanswered } from './stall.ts';
import { Traffic } from './traffic.ts';

/** Advice on the step at which a command is stuck, if the failure names that step. */
export function stuckCommand(
  cluster: Service,
  { kind, sentence }: Violation,
  test: LabTest,
): Finding | undefined {
  const found = kind === 'stalled' ? firstUnanswered(cluster) : undefined;
  // The test may wait for another client, whose command is stuck at the same step.
  const step = found?.sentence.slice(1).split('. But ').at(-1) ?? '';
  if (found?.advice === undefined || !sentence.endsWith(step)) return undefined;
  const [first, second] = lineUpsOf(cluster);
  const isAlone = first !== undefined && second === undefined && first.servers.length === 1;
  if (isAlone && sentence.includes(`But ${first.servers[0]} has sent nothing`))
    return { advice: ALONE[first.kind] };
  return { advice: withGuide(found.advice, test) };
}

const ALONE = {
  view: 'Follow the command through Server.onMessage. The server has to know from its view that it is primary. Without a backup it waits for nobody: it applies the command with perform, and answers.',
  chain:
    'Follow the command through ChainServer.onMessage. The only server of the first chain is head and tail, and has no state to copy. It numbers a write, applies it, and answers. It answers a read at once, while its lease holds.',
};

/** Explains a run without any view or chain: no ping has come, or no ping has begun one. */
export function noFirstLineUp(
  cluster: Service,
  { kind }: Violation,
  test: LabTest,
): Finding | undefined {
  if (kind !== 'stalled' || lineUpsOf(cluster).length > 0) return undefined;
  const [decider, output] = cluster.nodes.includes(MASTER)
    ? [MASTER, 'chain']
    : [VIEW_SERVICE, 'view'];
  const [ping] = cluster.delivered(({ node, from }) => node === decider && from.startsWith('s'));
  if (ping === undefined) {
    // The guide of the first test of part A says the same.
    if (decider === VIEW_SERVICE) return undefined;
    return {
      sentence: `No message of a server has reached ${decider}`,
      advice: withGuide(`A server pings ${decider} in onStart, and then at each timer.`, test),
    };
  }
  return {
    sentence: `${decider} got a message from ${ping.from} at #${ping.event}, and has never output '${output}'`,
    at: ping,
    advice: `The first ping begins the first ${output}, with its sender alone: say output('${output}', …). The conditions for a later ${output} do not hold for the first one: nobody has to acknowledge anything, or to have the state.`,
  };
}

/** Advice for a command that is still open after a message between two servers was lost. */
export function lostBetweenServers(cluster: Service, { kind }: Violation): Finding | undefined {
  const asked = cluster.operations.find(({ answered }) => !answered);
  if (kind !== 'stalled' || asked === undefined) return undefined;
  const servers = lineUpsOf(cluster).at(-1)?.servers ?? [];
  const lost = cluster.acts.find(
    (act) =>
      act.kind === 'dropped' &&
      act.atMs >= asked.invokedAtMs &&
      servers.includes(act.from) &&
      servers.includes(act.node),
  );
  if (lost?.kind !== 'dropped') return undefined;
  return {
    sentence: `Before that, a message from ${lost.from} to ${lost.node} was lost at #${lost.event}`,
    advice: `Check that ${lost.node} gets that write again. A server keeps each write that it has passed on, and sends it again until it hears that the tail has it. Until then, the next server cannot apply any later write.`,
  };
}

/** Finds a client that has answered one request, and has not begun the next one of its queue. */
export function stuckQueue(cluster: Service, { kind }: Violation): Finding | undefined {
  const open = cluster.operations.find(({ answered }) => !answered);
  if (kind !== 'stalled' || open === undefined) return undefined;
  const answer = cluster.responses(({ node }) => node === open.node).at(-1);
  if (answer === undefined || answer.atMs <= open.invokedAtMs) return undefined;
  if (cluster.sent(({ node, event }) => node === open.node && event >= answer.event).length > 0)
    return undefined;
  return {
    sentence: `${open.node} answered another request at #${answer.event}, and has sent nothing since`,
    at: answer,
    advice:
      'When a client has answered a request, it sends the next command of its queue, and sets its timer for that one.',
  };
}

/** Finds a client that keeps answering newer requests, while an older one waits. */
export function overtakenRequest(cluster: Service, { kind }: Violation): Finding | undefined {
  const open = cluster.operations.find(({ answered }) => !answered);
  if (kind !== 'stalled' || open === undefined) return undefined;
  const newer = cluster.operations.filter(
    ({ node, answered, invokedAtMs }) =>
      node === open.node && answered && invokedAtMs > open.invokedAtMs,
  );
  if (newer.length < 2) return undefined;
  return {
    sentence: `${open.node} has answered ${newer.length} requests that came after ${open.id}`,
    advice:
      'Take the requests out of the queue in the order in which they came: push goes with shift, and pop takes the newest. If several commands are under way at once, each needs its own retries.',
  };
}

/** Advice for a wait in which no view or chain has begun at all. */
export function stuckLineUp(
  cluster: Service,
  violation: Violation,
  test: LabTest,
): Finding | undefined {
  const latest = lineUpsOf(cluster).at(-1);
  // A stall without `noticedAt` is left to the harness: a node has lost its timer.
  if (violation.kind !== 'stalled' || violation.noticedAt === undefined) return undefined;
  if (latest === undefined || !violation.goal.startsWith(`${latest.act.node} begins`))
    return undefined;
  if (latest.act.atMs > cluster.nowMs - violation.withinMs) return undefined;
  const { act, kind, servers } = latest;
  const unaware = kind === 'view' ? unawarePrimary(cluster, latest) : undefined;
  if (unaware !== undefined) return unaware;
  const isHeard = (server: NodeId): boolean =>
    (new Traffic(cluster).arrivals(server, act.node).at(-1)?.atMs ?? 0) >
    cluster.nowMs - DEAD_AFTER_MS;
  const hasCrashed = (server: NodeId): boolean =>
    cluster.acts.some(
      (one) => one.kind === 'crashed' && one.node === server && one.event > act.event,
    );
  const gone = servers.find((server) => !isHeard(server) || hasCrashed(server));
  if (gone === undefined) return undefined;
  const notice = isHeard(gone)
    ? `${gone} pings again, so its pings have to show ${act.node} that it has restarted.`
    : `${act.node} has to notice in onTimer that ${gone} was silent for DEAD_AFTER_MS.`;
  if (kind === 'chain') {
    const rule = `Then it takes ${gone} out, also if no server joins, provided that the new head has told it with a ping that it has the state.`;
    return { advice: `${notice} ${rule}` };
  }
  const [primary, backup] = servers;
  const copy = gone === primary ? `, and (from part B on) that ${backup} has the state` : '';
  const rule = `The next view also waits until a ping of ${primary} has said that it knows view ${latest.number}${copy}. If its last ping says so, look at ViewService. If not, look at Server.`;
  if (gone === primary && !backup) return { advice: withGuide(notice, test) };
  if (gone === primary && isHeard(gone)) {
    const undone = `The pings of the new life must not undo what the earlier one has told ${act.node}.`;
    return { advice: `${notice} ${undone} ${rule}` };
  }
  const hasIdle = cluster.nodesOf('server').some((one) => !servers.includes(one) && isHeard(one));
  if (isHeard(gone) || hasIdle) return { advice: `${notice} ${rule}` };
  const alone = `No idle server is alive, and ${gone} loses its part all the same: the next view has no backup.`;
  return { advice: `${notice} ${alone} ${rule}` };
}

/** Finds a primary whose messages to the view service have not changed since its view began. So none of them names that view. */
function unawarePrimary(cluster: Service, { act, number, servers }: LineUp): Finding | undefined {
  const [primary = ''] = servers;
  const pings = cluster.sent(({ node, to }) => node === primary && to === act.node);
  const textsOf = (some: typeof pings): string[] => some.map((one) => JSON.stringify(one.message));
  const old = new Set(textsOf(pings.filter(({ event }) => event < act.event)));
  const since = textsOf(pings.filter(({ event }) => event > act.event));
  if (since.length === 0 || !since.every((text) => old.has(text))) return undefined;
  const traffic = new Traffic(cluster);
  const sentence = `The pings of ${primary} say the same as before view ${number} began`;
  if (traffic.arrivals(act.node, primary, act.event).length === 0) {
    return {
      sentence: `${sentence}, and it has got no message from ${act.node} since`,
      advice: 'The view service answers each ping with the present view.',
    };
  }
  return {
    sentence,
    advice: `The next view waits until ${primary} acknowledges this one. Check that the answer of ${act.node} holds the present view, that Server.onMessage keeps it, and that each later ping names its number.`,
  };
}

function withGuide(advice: string, { guide }: LabTest): string {
  return typeof guide === 'string' ? `${advice} General advice for this test: ${guide}` : advice;
}
