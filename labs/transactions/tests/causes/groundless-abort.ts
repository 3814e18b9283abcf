// Two-phase commit. A disagreement shows in the second decision. This follows the abort back to the node that had no ground for it.

import type { Act, Explainer, Finding } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR } from '../../given.ts';
import type { Run } from '../run.ts';

type Found = Finding<Transactions> | undefined;

function outputOf(cluster: Run, kind: 'prepared' | 'decided', node: string) {
  return cluster.outputs(kind).find((act) => act.node === node);
}

function onItsTimer(cluster: Run, { node, event }: Act, yes: Act): Found {
  const got = cluster.delivered((act) => act.node === node && act.event < event);
  // Any new message may have told the outcome.
  if (new Set(got.map(({ message }) => JSON.stringify(message))).size > 1) return undefined;
  return {
    sentence: `${node} had voted yes in #${yes.event}, and aborted on a timer in #${event}. No node had told it the outcome`,
    advice:
      'After its yes, a participant never decides alone. Its timer may only ask for the outcome, however long that takes. This also holds for the timer that it set when the work came.',
  };
}

function toldByParticipant(cluster: Run, teller: string, sentBy: number, told: string): Found {
  const yes = outputOf(cluster, 'prepared', teller);
  const decided = outputOf(cluster, 'decided', teller);
  if (yes === undefined || yes.event > sentBy || (decided?.event ?? Infinity) < sentBy)
    return undefined;
  return {
    sentence: `${told}. ${teller} had voted yes in #${yes.event}, and was in doubt itself`,
    advice:
      'A participant in doubt does not know the outcome. If another one asks, it neither aborts nor says so. A reply that only says "in doubt" decides nothing.',
  };
}

function toldByCoordinator(cluster: Run, sentBy: number, told: string): Found {
  const commit = cluster.responses(({ response }) => response?.kind === 'committed')[0];
  if (commit === undefined) return undefined;
  if (sentBy < commit.event) {
    return {
      sentence: `${told}. ${COORDINATOR} still waited for votes after that`,
      advice:
        'While the coordinator collects votes, it has no outcome to tell: no record does not mean aborted. Leave the question open, or record the abort and end the voting. A participant decides only on a message with the outcome.',
    };
  }
  const write = cluster.acts.find(
    ({ kind, node, event }) =>
      kind === 'wrote' && node === COORDINATOR && event > commit.event && event <= sentBy,
  );
  return {
    sentence: `${told}${write ? `. After its commit, ${COORDINATOR} wrote its journal again in #${write.event}` : ''}`,
    advice:
      'If this message says aborted, the coordinator has changed or forgotten its decision. Keep it, cancel the timeout, and look for the record before you act on a timer or a message. Otherwise the participant has misread the message.',
  };
}

/** For runs with one transaction. After a restart, the journal is the suspect, and the rule itself names the crash. */
export const groundlessAbort: Explainer<Transactions> = (cluster, violation, test) => {
  const disagree =
    violation.kind === 'invariant' && /, but \w+ had \w+ it/.test(violation.sentence);
  const mustBlock = test.id === 'B2' && violation.kind === 'expectation';
  if (!(disagree || mustBlock) || cluster.spec.nodes[COORDINATOR] !== 'coordinator')
    return undefined;
  if (cluster.acts.some((act) => act.kind === 'started' && act.incarnation > 0)) return undefined;
  const outputs = [...cluster.outputs('prepared'), ...cluster.outputs('decided')];
  if (new Set(outputs.map(({ data }) => data.transaction)).size > 1) return undefined;
  const abort = cluster.outputs('decided').find(({ data }) => data.outcome === 'aborted');
  const yes = abort && outputOf(cluster, 'prepared', abort.node);
  if (abort === undefined || yes === undefined || yes.event >= abort.event) return undefined;
  const [message] = cluster.delivered(({ event }) => event === abort.event);
  if (message === undefined) return onItsTimer(cluster, abort, yes);
  const { from, sentBy } = message;
  const told = `${abort.node} aborted on a message that ${from} sent in #${sentBy}`;
  return from === COORDINATOR
    ? toldByCoordinator(cluster, sentBy, told)
    : toldByParticipant(cluster, from, sentBy, told);
};
