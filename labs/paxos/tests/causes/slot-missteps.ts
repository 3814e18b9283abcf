// Part E: explains two values in a slot by the first message of its synod that breaks a step of part A.

import type { Explainer, Finding } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ReplicatedLog } from '../../contract.ts';
import { majority, ownerOf, replicasOf } from '../../given.ts';
import { type LogCluster, told } from '../log-cluster.ts';
import { crashBetween, mayLackEffects } from './restarts.ts';
import {
  NO_OP,
  singleMessages,
  type SlotMessage,
  slotMessages,
  type Vote,
} from './slot-messages.ts';

type Cause = Finding<ReplicatedLog>;

/** Looks at a message that is sent, and at the earlier messages of its slot. */
type Check = (
  message: SlotMessage,
  earlier: readonly SlotMessage[],
  cluster: LogCluster,
) => Cause | undefined;

export const firstSlotMisstep: Explainer<ReplicatedLog> = (cluster, { kind, event }) => {
  const disputed = kind === 'invariant' ? disputedSlot(cluster, event) : undefined;
  if (disputed === undefined) return undefined;
  const all = slotMessages(cluster);
  const messages = all.filter(({ slot }) => slot === disputed.slot);
  for (const [at, message] of messages.entries()) {
    if (message.act.kind !== 'sent') continue;
    for (const check of [
      sharedBallot,
      lowerVote,
      raisedBallot,
      hiddenVote,
      hiddenOwnVote,
      noFirstPhase,
      wrongProposal,
    ]) {
      const found = check(message, messages.slice(0, at), cluster);
      if (found !== undefined) return { ...found, at: message.act };
    }
  }
  // Without one such answer, the votes of a revocation may have another name.
  const isRead = all.some((one) => one.kind === 'accepted' && one.ballot > 0);
  return isRead ? tooFewVotes(cluster, disputed, messages) : undefined;
};

/** A slot in which one replica has applied a command, and which another one has passed without it. */
function disputedSlot(
  cluster: LogCluster,
  failedAt?: number,
): { slot: number; command: string } | undefined {
  const applied = cluster.outputs('applied');
  const latest = new Map<NodeId, (typeof applied)[number]>();
  for (const next of applied) {
    const { node, event } = next;
    const before = latest.get(node);
    latest.set(node, next);
    if (next.data.slot <= (before?.data.slot ?? 0) + 1) continue;
    // A crash may swallow the output of a slot that a saved store has. So such a gap counts only where a law has failed.
    const crash = crashBetween(cluster, node, (before?.event ?? 0) - 1, event);
    if (crash !== undefined && (event !== failedAt || mayLackEffects(cluster))) continue;
    const passed = applied.find(
      ({ data }) => (before?.data.slot ?? 0) < data.slot && data.slot < next.data.slot,
    );
    if (passed !== undefined) return { slot: passed.data.slot, command: told(passed.data.command) };
  }
  return undefined;
}

const sentBy = (
  messages: readonly SlotMessage[],
  node: NodeId,
  ...kinds: string[]
): SlotMessage[] =>
  messages.filter(
    ({ act, kind }) => act.kind === 'sent' && act.node === node && kinds.includes(kind),
  );

const toldVote = (vote: Vote | null): string =>
  vote === null ? 'no vote' : `${vote.value} of ballot ${vote.ballot}`;

/** The crash of a sender between two of its messages, in words. */
function crashOf(
  cluster: LogCluster,
  first: SlotMessage,
  { act }: SlotMessage,
): string | undefined {
  const crash = crashBetween(cluster, act.node, first.act.event - 1, act.event);
  return crash && `, and crashed at #${crash.event}`;
}

const sharedBallot: Check = ({ kind, ballot, sender, slot, act }, earlier) => {
  const first = earlier.find((one) => one.kind === 'prepare' && one.ballot === ballot);
  if (kind !== 'prepare' || first === undefined || first.sender === sender) return undefined;
  return {
    sentence: `${first.sender} began ballot ${ballot} in slot ${slot} at #${first.act.event}, and ${sender} began the same ballot at #${act.event}`,
    advice:
      'No two replicas may use the same ballot in a slot. Compute a ballot from your own place among all replicas, also when you go above a refusal.',
  };
};

const lowerVote: Check = (vote, earlier, cluster) => {
  const { kind, ballot, sender, slot, act } = vote;
  // The batches of one event leave in the order of their receivers, which says nothing about the order of their contents.
  const higher = sentBy(earlier, sender, 'promise', 'accepted').filter(
    (one) => one.ballot > ballot && one.act.event < act.event,
  );
  const first = higher.find((one) => one.kind === 'promise') ?? higher[0];
  if (kind !== 'accepted' || first === undefined) return undefined;
  const crash = crashOf(cluster, first, vote);
  const isPromise = first.kind === 'promise';
  const rule = isPromise
    ? 'Refuse every request below your promise, also that of the owner and one for a no-op.'
    : 'A vote is also a promise. Raise the promise of the slot when you vote, and refuse every request below it.';
  return {
    sentence: `${sender} ${isPromise ? 'promised' : 'voted in'} ballot ${first.ballot} in slot ${slot} at #${first.act.event}${crash ?? ''}. At #${act.event} it voted in the lower ballot ${ballot}`,
    advice:
      crash === undefined
        ? rule
        : `${rule} That also holds after a restart: save the promise before you answer, and read it in onStart.`,
  };
};

/** A copy of a prepare may come after the vote in its ballot. Before anybody has asked for that vote, no promise can name it. */
const raisedBallot: Check = ({ kind, ballot, sender, slot, named, act }, earlier) => {
  if (kind !== 'promise' || named?.ballot !== ballot) return undefined;
  const ofBallot = earlier.filter((one) => one.ballot === ballot);
  if (ofBallot.some((one) => one.kind === 'accept')) return undefined;
  if (!ofBallot.some((one) => one.kind === 'prepare' && one.sender !== sender)) return undefined;
  return {
    sentence: `At #${act.event}, the promise of ${sender} for slot ${slot} named ${toldVote(named)}. That is the ballot that it promised, and nobody had asked for a vote in it`,
    advice:
      'A vote keeps the ballot in which it was cast. Keep that ballot apart from the promised one, and name it in a promise. Else an old vote can win against the chosen value.',
  };
};

const hiddenVote: Check = (promise, earlier, cluster) => {
  const { kind, ballot, sender, slot, named, act } = promise;
  const vote = sentBy(earlier, sender, 'accepted').findLast(
    (one) => one.ballot < ballot && one.ballot > (named?.ballot ?? -1),
  );
  if (kind !== 'promise' || vote === undefined) return undefined;
  const crash = crashOf(cluster, vote, promise);
  const own = sentBy(earlier, sender, 'accept').find((one) => one.ballot === named?.ballot);
  if (own !== undefined && own.act.event > vote.act.event) {
    return {
      sentence: `${sender} voted in ballot ${vote.ballot} in slot ${slot} at #${vote.act.event}${crash ?? ''}. At #${own.act.event} it proposed ${own.value} in the lower ballot ${own.ballot}, and that replaced its vote`,
      advice:
        'A vote is also a promise, and it binds your own proposals too. Raise the promise of the slot when you vote, save it, and cast no vote below it.',
    };
  }
  const rule =
    'A promise names the latest vote of its slot with the ballot of that vote, also a vote in ballot 0 or for a no-op. Keep the vote when you promise.';
  return {
    sentence: `${sender} voted in ballot ${vote.ballot} in slot ${slot} at #${vote.act.event}${crash ?? ''}. At #${act.event} its promise named ${toldVote(named)}`,
    advice:
      crash === undefined
        ? rule
        : `Save each vote before you answer, and read it in onStart. ${rule}`,
  };
};

/** An owner needs no message for its own vote. It has counted that vote if it applies its command with too few others. */
const hiddenOwnVote: Check = ({ kind, sender, slot, named, act }, earlier, cluster) => {
  const asked = sentBy(earlier, sender, 'accept').find((one) => one.ballot === 0);
  if (kind !== 'promise' || named !== null || asked === undefined) return undefined;
  const applied = cluster
    .outputs('applied')
    .find(({ node, data, event }) => node === sender && data.slot === slot && event < act.event);
  if (applied === undefined) return undefined;
  const before = earlier.filter((one) => one.act.event <= applied.event);
  const isCounted = votersIn(before, 0).size === majority(cluster.nodes.length);
  if (!isCounted || before.some(({ ballot }) => ballot > 0)) return undefined;
  return {
    sentence: `${sender} counted its own vote for slot ${slot}, and applied ${asked.value} at #${applied.event}. At #${act.event} its promise named no vote`,
    advice:
      'Save your own vote like any other, and read it in onStart. Keep it after you have applied the slot: a revoker may not know the chosen value. A promise names that vote, or you send the chosen value instead.',
  };
};

/** A revoker asks for votes in a slot in which it has asked for no promise. */
const noFirstPhase: Check = ({ kind, ballot, sender, slot, value, act }, earlier, cluster) => {
  if (kind !== 'accept' || sender === ownerOf(slot, replicasOf(cluster.nodes))) return undefined;
  // A replica that passes on the request of another one needs no promises.
  const isKnown = earlier.some((one) => one.ballot === ballot);
  // A message of another name may ask for the promises of many slots.
  const asksOtherwise = singleMessages(cluster).some(([one, part]) => {
    const isOther = !/^(prepare|promised?|accept(ed)?|refus\w+)$/i.test(String(part.kind));
    const isOwn = one.kind === 'sent' && one.node === sender;
    return isOwn && one.event <= act.event && isOther && part.ballot === ballot;
  });
  if (isKnown || asksOtherwise) return undefined;
  return {
    sentence: `At #${act.event}, ${sender} asked to accept ${value} for slot ${slot} in ballot ${ballot}. It had sent no prepare for that slot and ballot`,
    advice:
      'Only the owner may leave out phase 1. A revoker needs the promises of a majority for each slot, also if it suspects the owner already: the command of that slot may be chosen. A promise for several slots has to name the vote of each.',
  };
};

/** A revoker may choose among its promises. So its value is wrong only if no majority of them allows it. */
const wrongProposal: Check = ({ kind, ballot, sender, slot, value, act }, earlier, cluster) => {
  const isPrepared = sentBy(earlier, sender, 'prepare').some((one) => one.ballot === ballot);
  if (kind !== 'accept' || !isPrepared) return undefined;
  const promises = new Map<NodeId, Vote | null>();
  for (const one of earlier) {
    const isHeard = one.act.kind === 'delivered' && one.act.node === sender;
    if (isHeard && one.kind === 'promise' && one.ballot === ballot)
      promises.set(one.sender, one.named);
  }
  const needed = majority(cluster.nodes.length);
  const asked = `At #${act.event}, ${sender} asked to accept ${value} for slot ${slot} in ballot ${ballot}`;
  const others = [...promises.keys()].filter((node) => node !== sender);
  if (others.length + 1 < needed) {
    return {
      sentence: `${asked}. It needs ${needed} promises for that ballot, and had at most its own${others.map((node) => ` and that of ${node}`).join('')}`,
      advice:
        'Begin phase 2 when a majority of all replicas has promised this very ballot. Keep their names, and ignore promises for other ballots and slots.',
    };
  }
  const own = promises.has(sender) ? [] : ownVotes(earlier, sender, ballot);
  const allows = (votes: readonly (Vote | null)[]): boolean =>
    votes.some(
      (one) =>
        (one?.value ?? NO_OP) === value &&
        votes.filter((other) => (other?.ballot ?? -1) <= (one?.ballot ?? -1)).length >= needed,
    );
  const heard = [...promises.values()];
  if (allows(heard) || own.some((vote) => allows([...heard, vote]))) return undefined;
  const named = [...promises].map(([node, vote]) => `${node} named ${toldVote(vote)}`);
  const latest = own.at(-1) ?? null;
  if (latest !== null)
    named.push(
      `${sender} itself had ${own.length === 1 ? 'voted for' : 'last proposed'} ${toldVote(latest)}`,
    );
  return {
    sentence: `${asked}, although ${named.join(', and ')}`,
    advice:
      'Propose the value of the highest ballot that the promises name, your own promise included. Ballot 0 and a no-op count like any other. Without any vote, propose a no-op.',
  };
};

/** The votes that a revoker's own promise may name. It need not have voted for its own later proposals. */
function ownVotes(earlier: readonly SlotMessage[], node: NodeId, below: number): (Vote | null)[] {
  const lower = earlier.filter(({ ballot }) => ballot < below);
  const ballot = Math.max(-1, ...sentBy(lower, node, 'accepted').map((one) => one.ballot));
  const vote = lower.find((one) => one.kind === 'accept' && one.ballot === ballot) ?? null;
  return [vote, ...sentBy(lower, node, 'accept').filter((one) => one.ballot > ballot)];
}

/** No message was wrong. Then a replica has taken one of the two values for chosen without a majority. */
function tooFewVotes(
  cluster: LogCluster,
  { slot, command }: { slot: number; command: string },
  messages: readonly SlotMessage[],
): Cause | undefined {
  const needed = majority(cluster.nodes.length);
  const isChosen = (value: string): boolean =>
    messages.some(
      (one) =>
        one.kind === 'accept' &&
        one.value === value &&
        votersIn(messages, one.ballot).size >= needed,
    );
  if (isChosen(command) === isChosen(NO_OP)) return undefined;
  const [right, wrong] = isChosen(command) ? [command, NO_OP] : [NO_OP, command];
  const owner = ownerOf(slot, replicasOf(cluster.nodes));
  const skip =
    wrong === NO_OP
      ? ` A skip counts only if the owner ${owner} has sent it. An owner neither skips a slot that it has used, nor uses one that it has skipped, also after a restart.`
      : '';
  return {
    sentence: `A majority voted for ${right} in slot ${slot}. In no ballot did a majority vote for ${wrong}`,
    advice: `Find the first replica that took ${wrong} for chosen. That needs the votes of a majority in one ballot: promises are no votes, a late vote counts only for the ballot that it names, and your own vote may have lost. When a message names the chosen value, take that value.${skip}`,
  };
}

/** The replicas that may have voted in a ballot. Its proposer needs no message for its own vote. */
function votersIn(messages: readonly SlotMessage[], ballot: number): ReadonlySet<NodeId> {
  const votes = messages.filter((one) => one.kind.startsWith('accept') && one.ballot === ballot);
  return new Set(votes.map(({ sender }) => sender));
}

/** A replica has had many time-outs in this time, also if they grow. */
const LONG_MS = 4000;

/** Explains a stall by an owner whose command gets no majority, and which has stopped beginning ballots for it. */
export const unfinishedOwnSlot: Explainer<ReplicatedLog> = (cluster, { kind }) => {
  if (kind !== 'stalled') return undefined;
  const all = slotMessages(cluster);
  for (const { node, request, answered, abandoned, invokedAtMs } of cluster.operations) {
    if (answered || abandoned) continue;
    const asked = sentBy(all, node, 'accept').findLast(
      ({ ballot, value }) => ballot === 0 && value === told(request),
    );
    if (asked === undefined || invokedAtMs > cluster.nowMs - LONG_MS) continue;
    const messages = all.filter(({ slot }) => slot === asked.slot);
    const needed = majority(cluster.nodes.length);
    const isRevoked = messages.some((one) => one.kind === 'promise');
    if (!isRevoked || messages.some(({ ballot }) => votersIn(messages, ballot).size >= needed))
      continue;
    if (sentBy(messages, node, 'prepare').length > 0) continue;
    return {
      sentence: `Its slot ${asked.slot} is open: another replica began a ballot there, and no ballot has the votes of a majority. ${node} has begun none in that slot`,
      advice:
        'The promises for another replica stop your ballot 0, and that replica may never finish. When the log stands still, run both phases for every open slot, your own ones too.',
    };
  }
  return undefined;
};
