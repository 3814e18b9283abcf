// Part B: a majority has accepted a value in one ballot, and its slot gets another one. Finds the step that let this happen.
// Students design the messages, so this has a finding only if they have a number named `ballot`.

import type { DeliveredAct, Explainer, Finding, OutputAct } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { majority, replicasOf } from '../../given.ts';
import type { LogCluster } from '../log-cluster.ts';
import { valueText } from '../vote-count.ts';
import { type Part, partsAround } from './contents.ts';
import { failedSlot } from './failed-slot.ts';
import { crashBetween, mayLackEffects } from './restarts.ts';

type Said = OutputAct<ReplicatedLog>;
type Arrival = DeliveredAct<ReplicatedLog>;
type Cause = Finding<ReplicatedLog>;
type Vote = Said & { readonly ballot: number; readonly value: string };

const REFUSE =
  'A replica refuses each ballot below one that it has promised or accepted. That also holds for its own ballot, and for a slot that it knows to be chosen.';
const SAVE_THE_PROMISE =
  'Save each promise before anything depends on it, also your own as a candidate and the one that comes with a vote. Load it in onStart.';

export const replacedChoice: Explainer<ReplicatedLog> = (cluster, violation) => {
  if (mayLackEffects(cluster)) return undefined;
  const { votes: outputs, claims } = failedSlot(cluster, violation);
  const votes = outputs.flatMap((vote) => withBallot(cluster, vote));
  const needed = majority(cluster.nodesOf('replica').length);
  const votersOf = ({ ballot, value }: Vote): NodeId[] => [
    ...new Set(votes.filter((v) => v.ballot === ballot && v.value === value).map((v) => v.node)),
  ];
  const [chosen] = votes
    .filter((vote) => votersOf(vote).length >= needed)
    .toSorted((one, other) => one.ballot - other.ballot);
  // Two values in one ballot are another mistake.
  if (!chosen || votes.some((v) => v.ballot === chosen.ballot && v.value !== chosen.value))
    return undefined;
  const found =
    lowerVote(cluster, votes) ??
    wrongProposal(cluster, votes, chosen, needed) ??
    lowerAnswer(cluster, votes, claims, chosen);
  return (
    found && {
      ...found,
      sentence: `${replicasOf(votersOf(chosen)).join(', ')} accepted ${chosen.value} for slot ${chosen.data.slot} in ballot ${chosen.ballot}, so it is chosen. ${found.sentence}`,
      isWhole: true,
      rule: 'only a single value is chosen for a slot',
    }
  );
};

const ballotOf = (message: unknown): unknown => (message as Part | null)?.ballot;

/** A voter answers or asks others in the ballot of its vote. A vote is left out if its event shows no ballot, or several. */
function withBallot(cluster: LogCluster, vote: Said): Vote[] {
  const sent = cluster.sent(({ event }) => event === vote.event);
  const ballots = sent.map(({ message }) => ballotOf(message)).filter((one) => one !== undefined);
  const [ballot, ...more] = new Set(ballots);
  if (typeof ballot !== 'number' || more.length > 0) return [];
  return [{ ...vote, ballot, value: valueText(vote.data.command) }];
}

/** The words for the crash of a replica between two events, or the empty text. */
function crashed(cluster: LogCluster, node: NodeId, after: number, before: number): string {
  const crash = crashBetween(cluster, node, after, before);
  return crash === undefined ? '' : `, and crashed at #${crash.event}`;
}

/** @param since the event at which the voter has bound itself to a higher ballot, which `bound` tells */
function brokenPromise(cluster: LogCluster, bound: string, since: number, at: Vote): Cause {
  const crash = crashed(cluster, at.node, since, at.event);
  return {
    sentence: `${at.node} ${bound} at #${since}${crash}. At #${at.event} it accepted ${at.value} in the lower ballot ${at.ballot}`,
    at,
    advice: crash === '' ? REFUSE : `${SAVE_THE_PROMISE} ${REFUSE}`,
  };
}

function lowerVote(cluster: LogCluster, votes: readonly Vote[]): Cause | undefined {
  for (const at of votes) {
    const higher = votes.findLast(
      ({ node, event, ballot }) => node === at.node && event < at.event && ballot > at.ballot,
    );
    if (higher) return brokenPromise(cluster, `voted in ballot ${higher.ballot}`, higher.event, at);
  }
  return undefined;
}

/** The first message with the ballot of a proposal that each other replica has brought its leader, before that proposal. */
function answersBefore(cluster: LogCluster, { node, event, ballot }: Vote): Arrival[] {
  return cluster
    .delivered((act) => act.node === node && act.from !== node && act.event <= event)
    .filter(({ message }) => ballotOf(message) === ballot)
    .filter((act, index, all) => all.findIndex(({ from }) => from === act.from) === index);
}

/** Looks at the lowest later ballot with another value. Each vote from the chosen ballot up to that one has the chosen value. */
function wrongProposal(
  cluster: LogCluster,
  votes: readonly Vote[],
  chosen: Vote,
  needed: number,
): Cause | undefined {
  const [at] = votes
    .filter(({ ballot, value }) => ballot > chosen.ballot && value !== chosen.value)
    .toSorted((one, other) => one.ballot - other.ballot);
  if (at === undefined) return undefined;
  const asked = new Set(cluster.sent(({ event }) => event === at.event).map(({ to }) => to));
  const answers = answersBefore(cluster, at);
  // A follower answers one replica, or passes on what its leader has sent with this ballot.
  const isAsked = answers.some(
    ({ sentBy }) => cluster.delivered((act) => act.event === sentBy)[0]?.from !== at.node,
  );
  if (asked.size < 2 || isAsked) return undefined;
  const proposed = `${at.node} proposed ${at.value} there in ballot ${at.ballot} at #${at.event}`;
  if (answers.length + 1 < needed) {
    // The promises of this code may have no field `ballot`.
    if (!votes.some((vote) => answersBefore(cluster, vote).length + 1 >= needed)) return undefined;
    return {
      sentence: `${proposed}. It had answers with that ballot from ${answers.map(({ from }) => from).join(', ') || 'nobody'}, and needs the promises of ${needed} replicas`,
      at,
      advice:
        'A leader proposes only when a majority has promised this very ballot. Begin each ballot with an empty set of names, and ignore promises for other ballots.',
    };
  }
  const held = votes.filter(({ ballot }) => ballot >= chosen.ballot && ballot < at.ballot);
  // A leader may have counted only the first answers, beside its own promise.
  for (const { from, sentBy } of answers.slice(0, needed - 1)) {
    const vote = held.findLast(({ node }) => node === from);
    if (vote === undefined) continue;
    return vote.event > sentBy
      ? brokenPromise(cluster, `answered ballot ${at.ballot}`, sentBy, vote)
      : passedOver(cluster, vote, sentBy, at, proposed);
  }
  const own = held.findLast(({ node, event }) => node === at.node && event < at.event);
  if (own === undefined) return undefined;
  const crash = crashed(cluster, at.node, own.event, at.event);
  return {
    sentence: `${proposed}. It had itself accepted ${own.value} in ballot ${own.ballot} at #${own.event}${crash}`,
    at,
    advice: `A candidate that counts its own promise also counts its own votes. For each slot, compare them with those in the other promises, and propose the value of the highest ballot.${crash && ' After a restart, it needs each vote and its ballot from the disk.'}`,
  };
}

/** A voter has answered the new ballot. Either it has kept quiet about its vote, or the leader has not taken it. */
function passedOver(
  cluster: LogCluster,
  vote: Vote,
  answeredAt: number,
  at: Vote,
  proposed: string,
): Cause | undefined {
  const carriers = cluster.delivered(({ message }) => partsAround(message, vote.data).length > 0);
  // A no-op has no known form, and replicas may send commands in another form than clients do.
  const replicas = cluster.nodesOf('replica');
  if (!carriers.some(({ from }) => replicas.includes(from))) return undefined;
  const named = carriers.find(
    ({ node, from, sentBy, event }) =>
      node === at.node && from === vote.node && sentBy >= answeredAt && event <= at.event,
  );
  const crash = crashed(cluster, vote.node, vote.event, answeredAt);
  const voted = `${vote.node} had accepted ${vote.value} in ballot ${vote.ballot} at #${vote.event}`;
  if (named !== undefined) {
    return {
      sentence: `${proposed}. ${voted}, and its answer to the new ballot brought ${at.node} that command at #${named.event}`,
      at,
      advice: `Look at what ${at.node} did with that answer. For each slot, keep the vote with the highest ballot of all promises, your own too, until you have proposed it. New commands go behind these slots. If ${at.node} does so, check that ${vote.node} names the vote with its slot and its ballot${crash && ', also after its restart'}.`,
    };
  }
  return {
    sentence: `${proposed}. ${voted}${crash}. It answered the new ballot at #${answeredAt}, and no message since then brought ${at.node} that command from it`,
    at,
    advice: `A promise names each vote and each chosen value from the first slot that the candidate has not applied, however many they are. Check that bound on both sides${crash && `, and that ${vote.node} saves each vote and loads it in onStart`}. A promise cannot name a deleted slot, and a refusal is no promise.`,
  };
}

/** An old leader takes its value for chosen at the answer of a replica that has voted in a higher ballot. */
function lowerAnswer(
  cluster: LogCluster,
  votes: readonly Vote[],
  claims: readonly Said[],
  chosen: Vote,
): Cause | undefined {
  const at = claims.find(({ data }) => valueText(data.command) !== chosen.value);
  const own = votes.findLast(({ node }) => node === at?.node);
  const [answer] = cluster.delivered(({ event }) => event === at?.event);
  if (!at || !own || !answer || ballotOf(answer.message) !== own.ballot) return undefined;
  const vote = votes.findLast(({ node, event }) => node === answer.from && event < answer.sentBy);
  if (vote === undefined || vote.ballot <= own.ballot) return undefined;
  const crash = crashed(cluster, vote.node, vote.event, answer.sentBy);
  return {
    sentence: `${vote.node} voted in ballot ${vote.ballot} at #${vote.event}${crash}. At #${answer.sentBy} it answered the lower ballot ${own.ballot}, and at that answer ${at.node} took ${valueText(at.data.command)} for chosen (#${at.event})`,
    at,
    advice: `${REFUSE} If ${vote.node} has refused, ${at.node} must not count that answer as a vote.${crash && ` ${SAVE_THE_PROMISE}`}`,
  };
}
