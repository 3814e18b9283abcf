// Part D: finds a late state that has opened a slot for a count that had arrived before. No verdict depends on it.

import type { Explainer } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { GOSSIP_MS, tierOf } from '../../given.ts';
import { changesOfDisks } from '../disk-changes.ts';
import { neverTooMuch } from '../handoff-rules.ts';

export const secondSlot: Explainer<Crdts> = (cluster, violation) => {
  if (violation.kind !== 'invariant' || violation.rule !== neverTooMuch.rule) return undefined;
  const [last] = cluster.delivered(({ event }) => event === violation.event);
  if (last === undefined || tierOf(last.from) <= tierOf(last.node)) return undefined;
  const { node, from } = last;
  const counted = cluster.operations.reduce(
    (sum, { request }) => sum + (request.kind === 'count' ? request.by : 0),
    0,
  );
  const whole = cluster
    .outputs('shows')
    .find((act) => act.node === node && act.data.value === counted);
  if (whole === undefined) return undefined;
  const times = new Map(cluster.acts.map(({ event, atMs }) => [event, atMs]));
  const changes = changesOfDisks(cluster);
  const late = cluster
    .delivered((act) => act.node === node && act.from === from && changes.has(act.event))
    .filter(({ event }) => event > whole.event && event < last.event)
    .findLast(({ atMs, sentBy }) => atMs - (times.get(sentBy) ?? atMs) > GOSSIP_MS);
  if (late === undefined) return undefined;
  return {
    sentence: `${node} had shown all counts since #${whole.event}. Then a late message of ${from} changed its state in #${late.event}`,
    advice:
      'A late state may open a second slot for an old source clock, and the old token must not fit into it. Advance the destination clock with each slot (step 3), and fill a slot only with a token that has both of its clocks (step 1).',
  };
};
