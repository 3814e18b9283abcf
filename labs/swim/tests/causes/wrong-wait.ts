// Finds why a suspicion of C3 ended too soon or too late.

import type { Explainer } from '@netsplit/harness';
import type { Swim } from '../../contract.ts';
import { spreadRounds } from '../../given.ts';
import { periods, probesOf, type Group, type Report } from '../group.ts';

function suspicionAt(cluster: Group, event: number | undefined): Report | undefined {
  return cluster
    .outputs('believes')
    .find((act) => act.event === event && act.data.state === 'suspect');
}

/** The next output of that node about the suspect. */
function endOf(cluster: Group, { node, event, data }: Report): Report | undefined {
  return cluster
    .outputs('believes')
    .find((act) => act.node === node && act.event > event && act.data.member === data.member);
}

function isByAMessage(cluster: Group, { event }: Report): boolean {
  return cluster.delivered((act) => act.event === event).length > 0;
}

/** The node has an older suspicion that never ended, so its n is too large. */
export const forgottenSuspicion: Explainer<Swim> = (cluster, { event }) => {
  const start = suspicionAt(cluster, event);
  if (start === undefined) return undefined;
  const longestMs = periods(spreadRounds(cluster.nodes.length));
  const older = cluster
    .outputs('believes')
    .filter(({ node, data }) => node === start.node && data.state === 'suspect')
    .find((act) => act.atMs < start.atMs - longestMs && endOf(cluster, act) === undefined);
  if (older === undefined) return undefined;
  return {
    sentence: `But ${start.node} has suspected ${older.data.member} since #${older.event}, and never confirmed it`,
    at: older,
    advice:
      'Several suspicions may be open at once, and setTimer replaces a running timer of the same name. Put the whole name of the suspect into the name of its timer, and read the whole name back when it fires.',
  };
};

/** The suspicion began with a message, and no timer ended it. The timer of an own suspicion did fire sooner. */
export const hearsayWithoutATimer: Explainer<Swim> = (cluster, { event }) => {
  const start = suspicionAt(cluster, event);
  if (start === undefined || !isByAMessage(cluster, start)) return undefined;
  const end = endOf(cluster, start);
  if (end !== undefined && !isByAMessage(cluster, end)) return undefined;
  const tookMs = (end?.atMs ?? cluster.nowMs) - start.atMs;
  const first = cluster.outputs('believes').find(({ data }) => data.member === start.data.member);
  const firstEnd = first && endOf(cluster, first);
  if (first === undefined || firstEnd === undefined || firstEnd.atMs - first.atMs >= tookMs)
    return undefined;
  return {
    sentence: `${start.node} got that suspicion from a message (#${start.event}), and no timer of its own ended it`,
    advice:
      'Set the timer of spreadRounds(n) periods for a suspicion that you hear of, too. Set it once: the same suspicion again does not begin the wait anew.',
  };
};

/** The node knew of failures, and waited as long as in the whole group. */
export const waitOfTheFirstGroup: Explainer<Swim> = (cluster, { event }) => {
  const start = suspicionAt(cluster, event);
  const end = start && endOf(cluster, start);
  if (start === undefined || end === undefined) return undefined;
  const size = cluster.nodes.length;
  const failed = cluster
    .outputs('believes')
    .filter(
      (act) => act.node === start.node && act.event < start.event && act.data.state === 'confirmed',
    );
  if (failed.length === 0 || Math.round(end.atMs - start.atMs) !== periods(spreadRounds(size)))
    return undefined;
  return {
    sentence: `That is the wait for all ${size} members`,
    advice:
      'Compute the wait anew for each suspicion, from the group as it is then. The n of spreadRounds(n) counts you, the living and the suspected, and not the confirmed members.',
  };
};

/** The node confirmed a suspect at the end of a probe of it. */
export const confirmedByAProbe: Explainer<Swim> = (cluster, { kind, event }) => {
  const end = cluster
    .outputs('believes')
    .find((act) => act.event === event && act.data.state === 'confirmed');
  if (kind !== 'invariant' || end === undefined) return undefined;
  const { member } = end.data;
  const probe = probesOf(cluster, end.node).find(
    ({ to, atMs }) => to === member && atMs === end.atMs - periods(1),
  );
  const wasSuspected = cluster
    .outputs('believes')
    .some((act) => act.node === end.node && act.event < end.event && act.data.member === member);
  if (probe === undefined || !wasSuspected) return undefined;
  return {
    sentence: `At that moment its own probe of ${member} (#${probe.event}) ended`,
    advice:
      'A failed probe of a suspect confirms nothing. Only the timer of the suspicion does, after spreadRounds(n) periods.',
  };
};
