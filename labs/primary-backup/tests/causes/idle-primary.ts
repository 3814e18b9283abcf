// Explains a stall under load in which the primary gets a command again and again, and forwards nothing.

import { explainedTest, type LabTest, type Violation } from '@netsplit/harness';
import { partBProperties } from '../part-b/properties.ts';
import type { Asked, Service } from '../service-types.ts';
import { explainedB } from './explained-examples.ts';
import type { Finding } from './explained.ts';
import { type LineUp, lineUpsOf } from './line-up.ts';
import { Traffic } from './traffic.ts';

function idlePrimary(cluster: Service, { kind, sentence }: Violation): Finding | undefined {
  const view = lineUpsOf(cluster).at(-1);
  const open = cluster.operations.find(({ answered }) => !answered);
  const [primary, backup] = view?.servers ?? [];
  if (kind !== 'stalled' || !view || !open) return undefined;
  if (!sentence.includes(`of ${open.node}. But ${primary} has sent nothing to ${backup}`))
    return undefined;
  return ignoredCommand(cluster, view, open) ?? stopAfterAnAnswer(cluster, view, open);
}

/** Finds a primary that has served other clients since the open command reached it. */
function ignoredCommand(cluster: Service, view: LineUp, open: Asked): Finding | undefined {
  const [primary = '', backup] = view.servers;
  const arrival = new Traffic(cluster)
    .arrivals(open.node, primary, view.act.event)
    .find(({ atMs }) => atMs > open.invokedAtMs);
  if (arrival === undefined) return undefined;
  const later = cluster.operations.filter(
    ({ node, answered, invokedAtMs }) =>
      node !== open.node && answered && invokedAtMs > arrival.atMs,
  );
  if (later.length < 2) return undefined;
  const what = open.request.kind === 'get' ? 'read' : 'write';
  return {
    sentence: `${primary} has heard from ${open.node} since #${arrival.event}, and other clients have got answers to ${later.length} later commands`,
    advice: `So ${backup} confirms commands, and ${primary} passes over this one ${what}. If it has performed that ${what} already, perhaps as backup, it has to answer the repetition all the same. If the ${what} still waits there, ${primary} has to forward it until ${backup} confirms it.`,
  };
}

/** Finds a primary that answered one client, and did not begin the command of another that had arrived. */
function stopAfterAnAnswer(cluster: Service, view: LineUp, open: Asked): Finding | undefined {
  const [primary = '', backup = ''] = view.servers;
  const traffic = new Traffic(cluster);
  const lastForward = traffic.lastSent(primary, backup);
  const toTheClient = traffic.lastSent(primary, open.node);
  // A command that was performed or answered before may be dropped as a repetition.
  if (!lastForward || open.invokedAtMs < view.act.atMs) return undefined;
  if (toTheClient !== undefined && toTheClient.atMs >= open.invokedAtMs) return undefined;
  const [confirmation] = traffic.arrivals(backup, primary, lastForward.event);
  const [answer] = cluster.sent(
    ({ event, to }) => event === confirmation?.event && to.startsWith('c'),
  );
  const arrival = traffic.arrivals(open.node, primary).find(({ atMs }) => atMs > open.invokedAtMs);
  if (!answer || !arrival || arrival.event > answer.event) return undefined;
  return {
    sentence: `At #${answer.event} ${primary} heard from ${backup} and sent to ${answer.to}. A message of ${open.node} had arrived before that (#${arrival.event})`,
    advice: `When ${primary} has answered a command, it has to forward the next one that waits. A retry of ${open.node} does not make up for that if ${primary} drops it because the command waits already. If ${primary} has forwarded that command before, it has to send it again until ${backup} confirms it.`,
  };
}

export const partBWithCauses: readonly LabTest[] = [...explainedB, ...partBProperties].map((test) =>
  ['B10', 'B13'].includes(test.id) ? explainedTest(test, idlePrimary) : test,
);
