// Part B: a site took an item that it had deleted. This finds an earlier step that explains it.

import type { OutputAct } from '@netsplit/harness';
import type { AntiEntropy } from '../../contract.ts';
import {
  compareStamps,
  CYCLE_MS,
  type DeathCertificate,
  type ReplicaMessage,
} from '../../given.ts';
import type { Stamp } from '../../given.ts';
import type { Replicas } from '../replicas.ts';

/** The last change of the key that the site output before: a deletion. */
interface Deleted {
  readonly stamp: Stamp;
  readonly event: number;
}

export function whyDeletionLost(
  cluster: Replicas,
  { node, event, data: { key } }: OutputAct<AntiEntropy, 'changed'>,
  deleted: Deleted,
): { readonly sentence: string; readonly advice: string } | undefined {
  const updates = cluster.delivered((act) => act.node === node && act.event >= deleted.event);
  for (const act of updates) {
    const certificate = certificateIn(act.message, key);
    if (certificate === undefined || act.event >= event) continue;
    const order = compareStamps(certificate.stamp, deleted.stamp);
    if (order > 0) {
      return {
        sentence: `At #${act.event} ${node} got a newer certificate, and did not output that change`,
        advice:
          "A certificate with a greater stamp replaces yours, like any newer entry. Take it and call output('changed', …), although the value stays null.",
      };
    }
    // A burst of writes puts a stamp ahead of the clock, but not by a cycle.
    if (order === 0 && certificate.activatedMs < deleted.stamp.time - CYCLE_MS) {
      return {
        sentence: `The certificate came with the activation ${certificate.activatedMs} ms, long before the deletion`,
        advice:
          'A new certificate has this.now() as its activatedMs: not the time of the deleted item, not 0 and not the number of a cycle. Otherwise it ends too soon.',
      };
    }
  }
  return undefined;
}

function certificateIn(message: ReplicaMessage, key: string): DeathCertificate | undefined {
  if (message.kind !== 'update') return undefined;
  const entry = message.entries.find((one) => one.key === key);
  return entry?.kind === 'item' ? undefined : entry;
}
