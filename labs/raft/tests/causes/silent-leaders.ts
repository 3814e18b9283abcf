// Explains a server that does nothing, if it is a leader: it lacks its heartbeat timer, and not its election timer.

import type { Explainer } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { actsOf, sentIn } from './steps.ts';

export const leaderWithoutTimer: Explainer<Raft> = (cluster, { sentence }) => {
  const node = /^(\S+) has heard no leader.*it has no timer/.exec(sentence)?.[1];
  const at = cluster.outputs('elected').findLast((act) => act.node === node);
  if (at === undefined) return undefined;
  const { term } = at.data;
  const since = actsOf(cluster, at.node, at.event);
  const isDeposed = since.acts.some(
    (act) => act.kind === 'delivered' && 'term' in act.message && act.message.term > term,
  );
  // A leader whose timer has fired may have stepped down for CheckQuorum.
  const hadTimer = since.acts.some(({ kind }) => kind === 'timer');
  const last = sentIn(since, 'AppendEntries').at(-1);
  if (isDeposed || hadTimer || last === undefined) return undefined;
  return {
    sentence: `${at.node} was elected in term ${term} (#${at.event}), and has no timer. It has sent no AppendEntries since #${last.event}`,
    isWhole: true,
    rule: 'a leader sends heartbeats',
    at,
    advice:
      'Set the heartbeat timer after every election that you win, also if you have led before. If a field says that this timer runs, clear that field when you cancel the timer.',
  };
};
