// Finds the cause of a failure in its run. No verdict depends on it.

import type { Explainer } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { logsOnlyGrow } from '../todo-rules.ts';

/** Only `retire` and a request with a label may wait. */
export const lateAnswer: Explainer<Crdts> = (cluster, violation) => {
  if (violation.kind !== 'stalled') return undefined;
  const open = cluster.acts
    .filter((act) => act.kind === 'requested')
    .findLast(({ id }) => violation.unanswered?.includes(id));
  if (open === undefined || 'after' in open.request || open.request.kind === 'retire')
    return undefined;
  if (cluster.outputs().some(({ event }) => event === open.event))
    return {
      sentence: `${open.node} output its value in #${open.event}, and did not answer ${open.id}`,
      advice:
        'Call this.respond in onRequest, after the output. An answer waits for no other node.',
    };
  if (!cluster.nodesOf('todo').includes(open.node)) return undefined;
  return {
    sentence: `${open.id} has no label, so it has nothing to wait for`,
    advice:
      'In todo-device.ts, answer such a request before onRequest returns: append an update as a tentative write, save, output `lists`, and respond. If you keep requests in a list, go through the list after you have added the new one.',
  };
};

export const forgetsWhileRunning: Explainer<Crdts> = (cluster, violation) => {
  if (violation.kind !== 'invariant' || violation.rule !== logsOnlyGrow.rule) return undefined;
  const [message] = cluster.delivered(({ event }) => event === violation.event);
  if (message === undefined) return undefined;
  return {
    sentence: `${message.node} forgot it when it handled a message from ${message.from}`,
    advice:
      'A message may know less than you do. Add its new writes and commits to your log, and never replace yours with them. A write leaves the tentative ones only when it is among the committed ones.',
  };
};
