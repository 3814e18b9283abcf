// Part F: finds the step at which a write got stuck on its way to a device, or to its commit.

import type { NodeId } from '@netsplit/simulator';
import { PRIMARY } from '../../given.ts';
import { changesOfDisks } from '../disk-changes.ts';
import type { Objection, Replicas } from '../replicas.ts';
import { listedBy, uncommitted } from '../todo-rules.ts';

/** For two devices that have reached only each other since the writer's request. Messages are opaque, and may only ask for writes. */
export function missingWrite(cluster: Replicas, writer: NodeId, node: NodeId): Objection {
  const request = cluster.acts.findLast((act) => act.kind === 'requested' && act.node === writer);
  const since = request?.event ?? 0;
  const sent = cluster.sent((act) => act.node === writer && act.event >= since);
  if (sent.length === 0)
    return {
      sentence: `${writer} has sent no message since its write in #${since}`,
      at: request,
      advice:
        'In todo-device.ts, set a timer for GOSSIP_MS in onStart. In onTimer, send every peer your writes and commits, and set the timer again.',
    };
  const arrivals = cluster.delivered(
    (act) => act.node === node && act.from === writer && act.sentBy >= since,
  );
  if (arrivals.length === 0)
    return {
      sentence: `${writer} has sent messages since its write in #${since}, but none has reached ${node}`,
      at: sent[0],
      advice: `Exchange writes with every peer in every round. A write cannot travel through ${PRIMARY} while ${PRIMARY} is away.`,
    };
  const changes = changesOfDisks(cluster);
  const listed = listedBy(cluster, node)?.event ?? 0;
  const saved = arrivals.find(({ event }) => changes.has(event) && event > listed);
  if (saved !== undefined)
    return {
      sentence: `${node} saved something new after the message of ${writer} in #${saved.event}, and has made no output since`,
      at: saved,
      advice:
        'In onMessage, add the new writes to the log, save it, and then output `lists`. The tests see a log only in that output.',
    };
  const events = new Set(arrivals.map(({ event }) => event));
  const hasReacted = cluster.acts.some(
    ({ kind, event }) => events.has(event) && ['sent', 'wrote', 'output'].includes(kind),
  );
  return hasReacted
    ? {
        sentence: `${node} handles the messages of ${writer}, and none has brought the write into its output`,
        at: arrivals.at(-1),
        advice: `Check that a message of ${writer} carries its tentative write, and that onMessage adds it to the log and outputs \`lists\`. Writes of two devices may have the same timestamp.`,
      }
    : {
        sentence: `The messages of ${writer} arrive, but ${node} sends, saves and outputs nothing when it gets one`,
        at: arrivals[0],
        advice:
          'In onMessage, add the writes that you lack to the log, save it, and output `lists`. If a message only says what its sender has, reply with the rest. If you do that already, check that tentative writes are sent, and count as new.',
      };
}

/** Judges as `uncommitted` does, and says so if the primary has come back from a crash with the open write. */
export function uncommittedAfterCrashes(cluster: Replicas): Objection | undefined {
  const objection = uncommitted(cluster);
  if (objection?.at?.node !== PRIMARY) return objection;
  const start = cluster.acts.findLast(({ kind, node }) => kind === 'started' && node === PRIMARY);
  const [open] = listedBy(cluster, PRIMARY)?.data.tentative ?? [];
  const at = cluster.outputs('lists').find(({ event }) => event === start?.event);
  if (open === undefined || at?.data.tentative.includes(open) !== true) return objection;
  return {
    ...objection,
    sentence: `${objection.sentence}. ${PRIMARY} restarted in #${at.event} with that write, but without its commit`,
    advice: `Let ${PRIMARY} commit a write before it saves the log, or commit its tentative writes in onStart, too. A crash can come between two syncs.`,
  };
}
