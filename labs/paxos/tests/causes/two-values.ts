// Explains how a slot of part B or D came to have two values. Only outputs show votes, so the ballots stay unknown.

import type { Finding, OutputAct, Violation } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { majority } from '../../given.ts';
import type { LogCluster } from '../log-cluster.ts';
import { crashBetween, mayLackEffects } from './restarts.ts';
import { membersOf } from './slot-members.ts';
import { valueText } from '../vote-count.ts';

type Said = OutputAct<ReplicatedLog>;

const RULE = 'only a single value is chosen for a slot';

const TAKE_THE_HIGHEST =
  'A new leader proposes for each slot the value of the highest ballot that a promise names, its own promise too. So a promise names each vote and each chosen value, and a slot is deleted only when all replicas have applied it. A replica refuses a ballot below its promise. A leader counts only the promises for its present ballot, and puts new commands behind the highest slot that they name.';

const COUNT =
  'If all that holds, check that the leader counts only the acceptances of this slot and ballot.';

export function whyTwoValues(
  cluster: LogCluster,
  { kind, event = 0 }: Violation,
): Finding<ReplicatedLog> | undefined {
  if (kind !== 'invariant' || mayLackEffects(cluster)) return undefined;
  const said = cluster.outputs().filter((act) => act.event <= event);
  for (const { data } of said.filter((act) => act.event === event)) {
    const members = membersOf(cluster, data.slot);
    const needed = majority(members.length);
    const inSlot = said.filter((act) => act.data.slot === data.slot);
    const votes = inSlot.filter(({ output }) => output === 'accepted');
    const claims = inSlot.filter(({ output }) => output === 'chosen' || output === 'applied');
    const [claim] = claims;
    if (claim === undefined || votes.length === 0) continue;
    const rival = claims.find((one) => valueOf(one) !== valueOf(claim));
    // A replica that calls a value chosen holds it, too.
    const holders = (one: Said): ReadonlySet<NodeId> =>
      new Set(
        [one, ...votes.filter((vote) => valueOf(vote) === valueOf(one))]
          .map((x) => x.node)
          .filter((node) => members.includes(node)),
      );
    if (rival === undefined) {
      const change = changeOfVote(cluster, inSlot, claim);
      const latest = new Map(votes.map((vote) => [vote.node, valueOf(vote)]));
      const left = [...holders(claim)].filter(
        (node) => node === claim.node || latest.get(node) === valueOf(claim),
      );
      if (change === undefined || holders(claim).size < needed || left.length >= needed) continue;
      const advice = `${change.advice} Also count only the acceptances of one ballot together.`;
      return { ...change, advice };
    }
    if (holders(claim).size < needed) return tooEarly(cluster, claim, [...holders(claim)]);
    // A replica that knows the chosen value may confirm another one without the output `accepted`.
    const silent = members.includes(replierTo(cluster, rival) ?? '')
      ? claims.map(({ node }) => node)
      : [];
    const voters = new Set([...holders(rival), ...silent.filter((node) => members.includes(node))]);
    if (voters.size < needed) return tooEarly(cluster, rival, [...holders(rival)]);
    const change =
      changeOfVote(cluster, inSlot, claim, rival) ?? secondProposal(cluster, inSlot, claim, rival);
    if (change !== undefined) return { ...change, rule: RULE };
  }
  return undefined;
}

/** The sender of the message that led to an output, if that message was a reply to this replica. */
function replierTo(cluster: LogCluster, { node, event }: Said): NodeId | undefined {
  const [reply] = cluster.delivered((act) => act.event === event);
  return cluster.delivered((act) => act.event === reply?.sentBy && act.from === node)[0]?.node;
}

function tooEarly(
  cluster: LogCluster,
  claim: Said,
  holders: readonly NodeId[],
): Finding<ReplicatedLog> {
  const members = membersOf(cluster, claim.data.slot);
  return {
    sentence: `${claim.node} took ${valueOf(claim)} for chosen at #${claim.event}. That needs ${majority(members.length)} of ${members.join(' ')}, and ${holders.length === 0 ? "none of them has output 'accepted' for it" : `only ${holders.join(' and ')} accepted it`}`,
    at: claim,
    advice:
      'A value is chosen when a majority has accepted it for this slot in one ballot. Count each member once, and only for that slot and ballot. A replica that hears that a slot is chosen may hold an older value in it: its own vote tells the value only if it is of the ballot that chose it.',
  };
}

/** Finds the proposal of the rival, where no voter has changed its vote. */
function secondProposal(
  cluster: LogCluster,
  inSlot: readonly Said[],
  claim: Said,
  rival: Said,
): Finding<ReplicatedLog> | undefined {
  const votes = inSlot.filter(
    (one) => one.output === 'accepted' && valueOf(one) === valueOf(rival),
  );
  // An earlier vote may be of an old ballot, which has done no harm.
  const vote = votes.findLast(({ node }) => node === rival.node) ?? votes[0];
  if (vote === undefined) return undefined;
  const sentence = `${valueOf(claim)} was chosen at #${claim.event}, and ${vote.node} accepted ${valueOf(rival)} at #${vote.event}`;
  return {
    sentence,
    advice: couldKnow(cluster, inSlot, vote, valueOf(claim))
      ? `${TAKE_THE_HIGHEST} ${COUNT}`
      : `${unknownTo(vote.node, valueOf(claim))} ${COUNT}`,
  };
}

/** Finds a replica that has accepted one value after another: the claimed one and its rival, or any other. */
function changeOfVote(
  cluster: LogCluster,
  inSlot: readonly Said[],
  claim: Said,
  rival?: Said,
): Finding<ReplicatedLog> | undefined {
  const votes = inSlot.filter(({ output }) => output === 'accepted');
  const follows = (before: Said, after: Said, old: Said, next?: Said): boolean =>
    before.node === after.node &&
    before.event < after.event &&
    valueOf(before) === valueOf(old) &&
    (next === undefined ? valueOf(after) !== valueOf(old) : valueOf(after) === valueOf(next));
  // A value of a minority may give way by right, so the last resort is a vote that changed to the first chosen value.
  for (const [old, next] of rival === undefined
    ? [[claim]]
    : [
        [claim, rival],
        [rival, claim],
      ]) {
    for (const after of votes) {
      const before = old && votes.findLast((vote) => follows(vote, after, old, next));
      if (before !== undefined) return toldChange(cluster, inSlot, before, after);
    }
  }
  return undefined;
}

function toldChange(
  cluster: LogCluster,
  inSlot: readonly Said[],
  before: Said,
  after: Said,
): Finding<ReplicatedLog> {
  const [voter, old, next] = [after.node, valueOf(before), valueOf(after)];
  // A leader accepts its own value first. If the sender of the message has not done so, the voter is the leader.
  // A voter that turns to several replicas at a reply has got a promise, and is the leader too.
  const receivers = new Set(cluster.sent(({ event }) => event === after.event).map(({ to }) => to));
  const leads = receivers.size > 1 && replierTo(cluster, after) !== undefined;
  const [asked] = cluster.delivered(({ event }) => event === after.event && !leads);
  const proposal =
    inSlot.findLast(
      (one) =>
        one.node === asked?.from &&
        one.event <= asked.sentBy &&
        one.output === 'accepted' &&
        valueOf(one) === next,
    ) ?? after;
  const leader = proposal.node;
  const crash = crashBetween(cluster, voter, before.event, after.event);
  const crashed = crash === undefined ? '' : `, crashed at #${crash.event}`;
  const sender = leader === voter ? '' : `, which came from ${leader} (#${proposal.event})`;
  const cause = couldKnow(cluster, inSlot, proposal, old)
    ? TAKE_THE_HIGHEST
    : unknownTo(leader, old);
  const disk =
    crash === undefined
      ? ''
      : ` ${voter} has restarted in between, so also check that it saves and reads its promise, its votes, and the last slot of its store.`;
  return {
    sentence: `${voter} accepted ${old} at #${before.event}${crashed}, and then accepted ${next} at #${after.event}${sender}`,
    advice: cause + disk,
  };
}

/** Whether a leader held the old value before its proposal, or a chain of messages led to it from a replica that did. */
function couldKnow(
  cluster: LogCluster,
  inSlot: readonly Said[],
  proposal: Said,
  old: string,
): boolean {
  return inSlot.some(
    (one) =>
      valueOf(one) === old &&
      one.event < proposal.event &&
      (one.node === proposal.node || cluster.happenedBefore(one, proposal)),
  );
}

function unknownTo(leader: NodeId, old: string): string {
  return `No message could have told ${leader} of ${old} before its own vote. Check that no replica accepts a ballot below one that it has promised or accepted, and that a leader has the promises of a majority for a ballot of its own. In a later ballot, it proposes only the highest vote that the new promises name, and repeats no old proposal.`;
}

function valueOf({ data }: Said): string {
  return valueText(data.command);
}
