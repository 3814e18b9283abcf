// Part A. In a design without questions, the coordinator repeats its decision. A participant in doubt is then right to be silent.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR } from '../../given.ts';
import { mentions } from './mentions.ts';
import { owedDecisions } from '../owed-decisions.ts';
import { allAnswered } from '../run.ts';

export const silentCoordinator: Explainer<Transactions> = (cluster, { kind, sentence }) => {
  const [owed] = owedDecisions(cluster);
  if (kind !== 'stalled' || owed?.hasVoted !== true || !allAnswered(cluster)) return undefined;
  const { node, transaction, since } = owed;
  if (!sentence.includes(`${node} learns the outcome`)) return undefined;
  const lastRestartOf = (wanted: string) =>
    cluster.acts.findLast(
      (act) => act.kind === 'started' && act.incarnation > 0 && act.node === wanted,
    );
  const restart = lastRestartOf(COORDINATOR);
  if (restart === undefined) return undefined;
  const talk = cluster.sent(({ message }) => mentions(message, transaction));
  const isSilent = talk.every((act) => act.node !== COORDINATOR || act.event < restart.event);
  // A participant that asks sends on a timer.
  const timers = new Set(cluster.acts.flatMap((act) => (act.kind === 'timer' ? [act.event] : [])));
  const asks = talk.some((act) => act.node !== COORDINATOR && timers.has(act.event));
  const lastYes = cluster
    .outputs('prepared')
    .findLast((act) => act.node === node && act.data?.transaction === transaction);
  const knowsItsYes = (lastYes ?? since).event >= (lastRestartOf(node)?.event ?? 0);
  if (talk.length === 0 || !isSilent || asks || !knowsItsYes) return undefined;
  return {
    sentence: `No participant has asked for the outcome, and ${COORDINATOR} has sent nothing about ${transaction} since its restart in #${restart.event}`,
    at: restart,
    advice:
      'If the coordinator repeats its decisions, onStart has to go on with that, for aborts too. It also aborts each voting that the crash has ended, so sync a record before the first request for a vote. If the participants ask instead, each one in doubt needs a timer, also after its restart.',
  };
};
