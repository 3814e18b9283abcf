// Part A: an acceptor contradicts one of its earlier answers. A crash between the two tells which step to look at.

import type { Explainer, SentAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Synod } from '../../contract.ts';
import { acceptorsOf, type Ballot } from '../../given.ts';
import { crashBetween } from './restarts.ts';

const KEEP_THE_VOTE =
  'Each Accept that you answer with Accepted replaces the accepted proposal, ballot and value, also if the value is the same. Nothing else changes that proposal, and each promise names it.';
const SAVE_THE_VOTE =
  'Look at the writes of that event: save the new proposal, ballot and value, before you send Accepted. In onStart, load it under the same name.';
const KEEP_THE_PROMISE =
  'Compare the ballot of each Accept with your promise, and refuse a lower one. Check that the promise is a number from the start, rises with each Prepare that you answer, and never falls.';
const SAVE_THE_PROMISE =
  'Look at the writes of that event: save the new promise before you send Promised. In onStart, load it under the same name.';

export const contradictedAnswer: Explainer<Synod> = (cluster, { kind, event }) => {
  if (kind !== 'invariant') return undefined;
  for (const at of cluster.sent((act) => act.event === event)) {
    const earlier = cluster
      .sent((act) => act.node === at.node && act.event < at.event)
      .findLast((act) => contradicts(at, act));
    if (earlier === undefined) continue;
    const [answer, keep, save] =
      at.message.kind === 'Promised'
        ? ['Accepted', KEEP_THE_VOTE, SAVE_THE_VOTE]
        : ['Promised', KEEP_THE_PROMISE, SAVE_THE_PROMISE];
    const crash = crashBetween(cluster, at.node, earlier.event - 1, at.event);
    // The rule names the first promise that is broken, and this is the last one.
    const { message } = earlier;
    const ballot = message.kind === 'Promised' ? ` for ballot ${message.ballot}` : '';
    const sent = `${at.node} sent ${answer}${ballot} at #${earlier.event}`;
    return crash === undefined
      ? { sentence: `${sent}, and has not restarted since`, advice: keep }
      : { sentence: `${sent}, and crashed at #${crash.event}`, advice: `${save} ${keep}` };
  }
  return undefined;
};

/** An acceptor goes back to a lower ballot than one that it has accepted without a promise. The rules fail only a later step. */
export const lowerVote: Explainer<Synod> = (cluster, { kind, event = 0 }) => {
  if (kind !== 'invariant') return undefined;
  const highest = new Map<NodeId, { readonly ballot: Ballot; readonly event: number }>();
  const promised = new Map<NodeId, Ballot>();
  for (const at of cluster.sent((act) => act.event <= event)) {
    const { node, message } = at;
    if (message.kind === 'Promised')
      promised.set(node, Math.max(message.ballot, promised.get(node) ?? 0));
    if (message.kind !== 'Accepted' || acceptorsOf([node]).length === 0) continue;
    const { ballot } = message;
    const vote = highest.get(node);
    if (vote === undefined || ballot >= vote.ballot) {
      highest.set(node, { ballot, event: at.event });
      continue;
    }
    const hasCrashed = crashBetween(cluster, node, vote.event - 1, at.event) !== undefined;
    if (hasCrashed || ballot < (promised.get(node) ?? 0)) return undefined;
    return {
      sentence: `${node} accepted ballot ${vote.ballot} at #${vote.event}, which it had not promised. At #${at.event} it accepted the lower ballot ${ballot}`,
      at,
      advice:
        'Accepting a ballot is also a promise. Raise your promise to the ballot of each Accept that you accept, and refuse each Prepare and each Accept below it.',
    };
  }
  return undefined;
};

/** Whether a promise hides an earlier vote, or a vote breaks an earlier promise. */
function contradicts({ message }: SentAct<Synod>, { message: old }: SentAct<Synod>): boolean {
  const [promise, vote] = message.kind === 'Promised' ? [message, old] : [old, message];
  if (promise.kind !== 'Promised' || vote.kind !== 'Accepted') return false;
  return (promise.accepted?.ballot ?? 0) < vote.ballot && vote.ballot < promise.ballot;
}
