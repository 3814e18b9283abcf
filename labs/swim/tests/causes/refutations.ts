// Finds the step between a failed probe and its refutation that a member lacks.

import type { Explainer, Finding } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Swim } from '../../contract.ts';
import type { Update } from '../../given.ts';
import { FIRST_INCARNATION, isReport, type Group } from '../group.ts';
import { toldOfItself } from './evidence.ts';

/** The first report of the run is a confirmation, as in parts A and B. */
export const noSuspicion: Explainer<Swim> = (cluster) => {
  const first = cluster.outputs('believes').find(isReport);
  if (first?.data.state !== 'confirmed') return undefined;
  return {
    sentence: 'No member had output a suspicion before',
    advice:
      "From part C on, a failed probe makes its target 'suspect', not 'confirmed'. Output and spread that, with the incarnation that you know of the target.",
  };
};

/** The test failed at a belief about a member that heard of its suspicion, and never output or never sent a refutation. */
export const noRefutation: Explainer<Swim> = (cluster, { kind, event }) => {
  // A broken rule ends the run, perhaps before the suspect could answer.
  if (kind === 'invariant') return undefined;
  const wrong = cluster.outputs('believes').filter((act) => act.event === event);
  return wrong.map(({ data }) => missingStep(cluster, data.member)).find(Boolean);
};

function missingStep(cluster: Group, node: NodeId): Finding<Swim> | undefined {
  const heard = toldOfItself(cluster, 'suspect', { node });
  if (heard === undefined) return undefined;
  const refutes = ({ member, state, incarnation }: Update): boolean =>
    member === node && state === 'alive' && incarnation > FIRST_INCARNATION;
  const later = cluster.sent((act) => act.node === node && act.event >= heard.event);
  const output = cluster.outputs('believes').find((act) => act.node === node && refutes(act.data));
  const sent = later.find(({ message }) => message.updates.some(refutes));
  if (sent !== undefined && output === undefined) {
    return {
      sentence: `${node} sent its refutation at #${sent.event}, and has not output it`,
      at: sent,
      advice: "Call output('believes', …) about yourself, too, when you raise your incarnation.",
    };
  }
  const next = later.find(({ event }) => event > (output ?? heard).event);
  if (sent !== undefined || next === undefined) return undefined;
  if (output !== undefined) {
    return {
      sentence: `${node} raised its incarnation at #${output.event}, and none of its later messages carries that update`,
      at: next,
      advice: 'Spread that you are alive, with the new incarnation, like any other update.',
    };
  }
  return {
    sentence: `${node} got a suspicion of itself at #${heard.event}, and has neither output nor sent that it is alive with a greater incarnation`,
    at: heard,
    advice:
      'Look for your own name in each update. If you are suspected, raise your incarnation above the one suspected. Then output and spread that you are alive with it.',
  };
}

/** The test failed at a belief about a suspect that no message has told of the suspicion. */
export const untoldSuspect: Explainer<Swim> = (cluster, { kind, event }) => {
  const said = cluster.outputs('believes');
  const member = said.find((act) => act.event === event && isReport(act))?.data.member;
  if (kind === 'invariant' || member === undefined) return undefined;
  if (toldOfItself(cluster, 'suspect', { node: member }) !== undefined) return undefined;
  const suspects = (update: Update): boolean =>
    update.member === member && update.state === 'suspect';
  const first = said.find(({ data }) => suspects(data));
  if (first === undefined) return undefined;
  const carriers = cluster.sent(({ message }) => message.updates.some(suspects));
  if (carriers.length === 0) {
    return {
      sentence: `${first.node} suspected ${member} at #${first.event}, and no message carries that update`,
      at: first,
      advice:
        'Spread a suspicion like any other update. The suspect can refute it only if it hears of it.',
    };
  }
  for (const at of cluster.sent(
    ({ to, message }) => to === member && !message.updates.some(suspects),
  )) {
    // Messages before and after it show that the sender was still spreading the suspicion.
    const own = carriers.filter(({ node }) => node === at.node);
    if (!own.some((act) => act.event < at.event) || !own.some((act) => act.event > at.event))
      continue;
    return {
      sentence: `${at.node} was spreading the suspicion, and left it out of its ${at.message.kind} to ${member} at #${at.event}`,
      at,
      advice:
        'Send an update also to the member that it is about. Only the suspect can refute a suspicion, so it has to hear of it.',
    };
  }
  return undefined;
};

/** The test failed at a suspicion or a confirmation whose refutation had reached the same member. */
export const ignoredRefutation: Explainer<Swim> = (cluster, { event }) => {
  const wrong = cluster.outputs('believes').find((act) => act.event === event && isReport(act));
  if (wrong === undefined) return undefined;
  const { member, state, incarnation } = wrong.data;
  const [at] = cluster.delivered(
    (act) =>
      act.node === wrong.node &&
      (state === 'suspect' || act.event < wrong.event) &&
      act.message.updates.some(
        (one) => one.member === member && one.state === 'alive' && one.incarnation > incarnation,
      ),
  );
  return (
    at && {
      sentence: `${at.node} got the refutation of ${member} at #${at.event}`,
      at,
      advice:
        "'alive' with a greater incarnation overrides a suspicion. Keep and output that update, and cancel the timer of the suspicion.",
    }
  );
};

/** A member raised its incarnation on a message that did not suspect it. */
export const needlessRefutation: Explainer<Swim> = (cluster) => {
  const raised = cluster
    .outputs('believes')
    .filter(({ node, data }) => data.member === node && data.incarnation > FIRST_INCARNATION);
  for (const { node, event, data } of raised) {
    const [heard] = cluster.delivered((act) => act.event === event);
    const own = heard?.message.updates.filter(({ member }) => member === node) ?? [];
    if (own.length === 0 || own.some(({ state }) => state !== 'alive')) continue;
    return {
      sentence: `At #${event} ${node} heard only that it is alive, and raised its incarnation to ${data.incarnation}`,
      at: heard,
      advice:
        'Raise your incarnation only if an update says that you are suspected. Your own refutation comes back to you, and needs no answer.',
    };
  }
  return undefined;
};
