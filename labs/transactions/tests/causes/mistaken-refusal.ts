// Part E. A saga has a step that is not possible, and the refusal comes from the wrong node or does not last.

import { type Explainer, nameOf } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR } from '../../given.ts';

export const mistakenRefusal: Explainer<Transactions> = (cluster, { kind }) => {
  const [asked, ...others] = cluster.operations;
  if (kind !== 'stalled' || asked?.request.kind !== 'saga' || others.length > 0) return undefined;
  const refuser = asked.request.steps.find(({ isPossible }) => !isPossible)?.service;
  if (refuser === undefined) return undefined;
  if (asked.answered && cluster.sent(({ node }) => node === COORDINATOR).length === 0) {
    return {
      sentence: `${COORDINATOR} answered ${asked.id} without a message to any service`,
      advice:
        'Only the service looks at isPossible. The coordinator asks the services in order, and turns back when one of them refuses.',
    };
  }
  const commands = cluster.delivered(({ node }) => node === refuser);
  if (new Set(commands.map(({ message }) => nameOf(message))).size > 1) return undefined;
  const [first, ...later] = cluster.sent(({ node }) => node === refuser);
  const other = first && later.find(({ message }) => nameOf(message) !== nameOf(first.message));
  if (first === undefined || other === undefined || cluster.outputs('compensated').length > 0)
    return undefined;
  return {
    sentence: `The step of ${refuser} is not possible. It replied '${nameOf(first.message)}' in #${first.event}, and '${nameOf(other.message)}' to the same command in #${other.event}`,
    at: other,
    advice:
      'A service that has refused its step refuses each copy of the command. The coordinator turns back on any of these replies.',
  };
};
