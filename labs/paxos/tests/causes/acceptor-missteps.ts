// Parts C and F test proposers, and use the acceptors of part A. Finds the first answer of an acceptor that is wrong.

import type { Explainer, Finding, SentAct } from '@netsplit/harness';
import type { Synod } from '../../contract.ts';
import { acceptorsOf, type Proposal } from '../../given.ts';
import type { SynodCluster } from '../synod.ts';
import { crashBetween } from './restarts.ts';

type Answer = SentAct<Synod>;

/** Compares an answer with the earlier answers of its acceptor. */
type Check = (
  answer: Answer,
  earlier: readonly Answer[],
  cluster: SynodCluster,
) => Finding<Synod> | undefined;

export const firstWrongAnswer: Explainer<Synod> = (cluster, { event = Infinity }) => {
  const answers = new Map(acceptorsOf(cluster.nodes).map((node) => [node, [] as Answer[]]));
  for (const at of cluster.sent((act) => act.event <= event)) {
    const earlier = answers.get(at.node);
    if (earlier === undefined) continue;
    for (const check of [brokenPromise, inventedVote, hiddenVote]) {
      const found = check(at, earlier, cluster);
      if (found !== undefined)
        return { ...found, at, advice: `The mistake is in Acceptor. ${found.advice}` };
    }
    earlier.push(at);
  }
  return undefined;
};

const brokenPromise: Check = (vote, earlier, cluster) => {
  const { node, message, event } = vote;
  if (message.kind !== 'Accepted') return undefined;
  const promise = earlier.findLast((old) => excludes(old, vote));
  if (promise?.message.kind !== 'Promised') return undefined;
  const crash = crashBetween(cluster, node, promise.event - 1, event);
  const rule = 'Keep the highest ballot that you have promised, and refuse each Accept below it.';
  return {
    sentence: `${node} promised ballot ${promise.message.ballot} at #${promise.event}${crash ? `, and crashed at #${crash.event}` : ''}. At #${event} it accepted the lower ballot ${message.ballot}`,
    advice: crash ? `${rule} Save the promise before you answer, and load it in onStart.` : rule,
  };
};

/** A crash may swallow the Accepted of a saved vote. So each Accept that has arrived may have been accepted. */
const inventedVote: Check = ({ node, message, event }, _earlier, cluster) => {
  const named = message.kind === 'Promised' ? message.accepted : null;
  if (!named) return undefined;
  const wasAsked = cluster.acts.some(
    (act) =>
      act.kind === 'delivered' &&
      act.node === node &&
      act.event < event &&
      act.message.kind === 'Accept' &&
      told(act.message) === told(named),
  );
  if (wasAsked) return undefined;
  return {
    sentence: `${node} answered at #${event}, and its promise named ${told(named)}, which it had never accepted`,
    advice:
      'A vote keeps the ballot and the value of its Accept. Keep that ballot apart from the promised one.',
  };
};

const hiddenVote: Check = (promise, earlier, cluster) => {
  const { node, message, event } = promise;
  if (message.kind !== 'Promised') return undefined;
  const vote = earlier.findLast((old) => excludes(promise, old));
  if (vote?.message.kind !== 'Accepted') return undefined;
  const crash = crashBetween(cluster, node, vote.event - 1, event);
  const rule =
    'Each promise names the accepted proposal with the highest ballot. Only a vote in a higher ballot replaces that proposal, and a vote is also a promise.';
  return {
    sentence: `${node} accepted ${told(vote.message)} at #${vote.event}${crash ? `, and crashed at #${crash.event}` : ''}. At #${event} its promise named ${told(message.accepted)}`,
    advice: crash ? `${rule} Save the proposal before you answer, and load it in onStart.` : rule,
  };
};

/** A promise says that its acceptor has no vote between the one that it names and the promised ballot. */
function excludes({ message: promise }: Answer, { message: vote }: Answer): boolean {
  if (promise.kind !== 'Promised' || vote.kind !== 'Accepted') return false;
  return (promise.accepted?.ballot ?? 0) < vote.ballot && vote.ballot < promise.ballot;
}

function told(proposal: Proposal | null): string {
  return proposal ? `'${proposal.value}' of ballot ${proposal.ballot}` : 'no proposal';
}
