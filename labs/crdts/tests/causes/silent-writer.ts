// Part C: finds a replica that goes on with its rounds, and does not send its latest delta. No verdict depends on it.

import type { Explainer } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { SETTLE_MS } from '../../given.ts';
import { ACKNOWLEDGED_TOO_EARLY } from './unheard.ts';

export const silentWriter: Explainer<Crdts> = (cluster, { kind }) => {
  const update = cluster.acts.findLast((act) => act.kind === 'requested');
  // After a restart, the cause is more likely on the disk.
  const hasCrash = cluster.acts.some((act) => act.kind === 'crashed');
  if (kind !== 'expectation' || update === undefined || hasCrash) return undefined;
  const { node, event } = update;
  const since = cluster.acts.filter((act) => act.node === node && act.event >= event);
  const hasRounds = since.some(
    (act) => act.kind === 'timer' && act.atMs > cluster.nowMs - SETTLE_MS / 3,
  );
  const heard = cluster.delivered((act) => act.node === node && act.event < event).slice(-2);
  const peer = heard.at(-1)?.from;
  if (!hasRounds || peer === undefined || since.some((act) => act.kind === 'sent'))
    return undefined;
  return {
    sentence: `A timer of ${node} still fires, but ${node} has sent nothing since #${event}. Before that, it last heard from ${peer} in ${heard.map((act) => `#${act.event}`).join(' and ')}`,
    advice: `${node} has not buffered that delta, or takes it for acknowledged: compare its number with the acknowledgement that ${node} has recorded. A remove gets a number and goes into the buffer, too. ${ACKNOWLEDGED_TOO_EARLY}`,
  };
};
