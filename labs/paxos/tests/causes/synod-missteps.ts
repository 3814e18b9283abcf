// Explains a failure of part A or C by the first message that breaks a step of the handout.

import type {
  Act,
  DeliveredAct,
  Finding,
  RespondedAct,
  SentAct,
  Violation,
} from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { ProposeWith, Synod } from '../../contract.ts';
import {
  acceptorsOf,
  type Ballot,
  majority,
  type Proposal,
  type Quorums,
  ROUND_TRIP_MS,
} from '../../given.ts';
import { crashBetween, mayLackEffects } from './restarts.ts';
import type { SynodCluster } from '../synod.ts';

type Misstep = Omit<Finding<Synod>, 'at'>;

/** Each message is compared with all others, which would take minutes in a run with thousands of ballots. */
const MOST_ACTS = 8000;

export function firstMisstep(
  cluster: SynodCluster,
  { kind, event = Infinity }: Violation,
): Finding<Synod> | undefined {
  if (cluster.acts.length > MOST_ACTS) return undefined;
  for (const act of cluster.acts) {
    if (act.event > event) break;
    // A missing message can stop a run, but it cannot make a second value chosen.
    const found =
      act.kind === 'sent'
        ? (wrongBallot(cluster, act) ??
          secondValue(cluster, act) ??
          wrongProposal(cluster, act) ??
          (kind === 'stalled' ? tooFewAsked(cluster, act) : undefined))
        : act.kind === 'responded'
          ? earlyAnswer(cluster, act)
          : act.kind === 'delivered' && kind === 'stalled' && !mayLackEffects(cluster)
            ? (missingVote(cluster, act) ?? ignoredMajority(cluster, act))
            : undefined;
    if (found !== undefined) return { ...found, at: act };
  }
  return undefined;
}

function wrongBallot(cluster: SynodCluster, act: SentAct<Synod>): Misstep | undefined {
  const { node, message, event } = act;
  if (message.kind !== 'Prepare' && message.kind !== 'Accept') return undefined;
  const { kind, ballot } = message;
  const sent = `${node} sent ${kind} with ballot ${ballot} at #${event}`;
  if (!(ballot > 0)) {
    return {
      sentence: `${sent}, and a ballot is a number greater than 0`,
      advice: 'Select a new ballot for each attempt, before you send Prepare.',
    };
  }
  const first = cluster.acts.find((one) => one.kind === 'sent' && isAbout(one, 'Prepare', ballot));
  if (first === undefined || first.event > event) return undefined;
  if (first.node !== node) {
    return {
      sentence: `${sent}, and ${first.node} had begun that ballot at #${first.event}`,
      advice:
        'No two proposers may use the same ballot. Give each proposer numbers of its own, for example by its place among all proposers. Keep to them when you go above a refusal.',
    };
  }
  const crash = crashBetween(cluster, node, first.event, event);
  return (
    crash && {
      sentence: `${sent}. It had begun that ballot at #${first.event}, before it crashed at #${crash.event}`,
      advice:
        'A proposer that restarts has no ballot until it begins a higher one. Save each ballot before you use it, read it in onStart, and ignore answers to old ballots.',
    }
  );
}

function secondValue(cluster: SynodCluster, act: SentAct<Synod>): Misstep | undefined {
  const { node, message, event } = act;
  if (message.kind !== 'Accept') return undefined;
  const [first] = cluster.sent(
    (one) => one.node === node && isAbout(one, 'Accept', message.ballot),
  );
  if (first?.message.kind !== 'Accept' || first.message.value === message.value) return undefined;
  return {
    sentence: `${node} sent Accept for that ballot at #${first.event}, and again with another value at #${event}`,
    advice:
      'A ballot has one value. Once Accept is sent, neither a further promise nor a new request may change it. Each new attempt needs a higher ballot.',
  };
}

/** A proposer may choose among the promises that it has. So its value is wrong only if no majority of them allows it. */
function wrongProposal(cluster: SynodCluster, act: SentAct<Synod>): Misstep | undefined {
  const { node, message, event } = act;
  if (message.kind !== 'Accept') return undefined;
  const { ballot, value } = message;
  const promises = new Map<NodeId, Proposal | null>();
  for (const one of arrivals(cluster, node, event)) {
    if (one.message.kind === 'Learn') return undefined;
    if (one.message.kind === 'Promised' && one.message.ballot === ballot)
      promises.set(one.from, one.message.accepted ?? null);
  }
  const sent = `${node} sent Accept for '${value}' in ballot ${ballot} at #${event}`;
  const quorum = quorumOf(cluster, 'Promised');
  if (!quorum.isAmong([...promises.keys()])) {
    return {
      sentence: `${sent}. It had promises for that ballot from ${[...promises.keys()].join(', ') || 'nobody'}, and needs ${quorum.needs}`,
      advice: `Send Accept when ${quorum.name} has promised this very ballot. Keep their names, ignore promises for other ballots, and forget the promises and acceptances of the last ballot when a new one begins.`,
    };
  }
  const named = [...promises.values()];
  const mayBeHighest = (one: Proposal | null): boolean =>
    quorum.isAmong(
      [...promises]
        .filter(([, other]) => (other?.ballot ?? 0) <= (one?.ballot ?? 0))
        .map(([from]) => from),
    );
  if (named.some((one) => (one === null || one.value === value) && mayBeHighest(one)))
    return undefined;
  const told = [...promises].flatMap(([from, one]) =>
    one === null ? [] : [`${from} named '${one.value}' of ballot ${one.ballot}`],
  );
  return {
    sentence: `${sent}, although ${told.join(', and ')}`,
    advice:
      'Among the proposals that the promises name, take the value of the one with the highest ballot. Take your own value only if they name none.',
  };
}

/** Part C. No quorum of phase 2 is ever asked to accept. */
function tooFewAsked(
  cluster: SynodCluster,
  { node, message, event }: SentAct<Synod>,
): Misstep | undefined {
  if (message.kind !== 'Accept' || quorumsIn(cluster) === undefined) return undefined;
  const asked = cluster.sent((one) => isAbout(one, 'Accept', message.ballot)).map(({ to }) => to);
  const quorum = quorumOf(cluster, 'Accepted');
  if (quorum.isAmong(asked)) return undefined;
  const isPromiseLeftOut = arrivals(cluster, node, event).some(
    (one) => isAbout(one, 'Promised', message.ballot) && !asked.includes(one.from),
  );
  return {
    sentence: `${node} sent Accept for ballot ${message.ballot} at #${event}, only to ${[...new Set(asked)].join(', ')}. It needs ${quorum.needs}`,
    advice: isPromiseLeftOut
      ? 'A promise is no acceptance. If one set of names serves both phases, empty it when phase 2 begins. Send Accept to all acceptors, also to those that have promised.'
      : 'The acceptors that have promised may contain no quorum of phase 2. Send Accept to all acceptors.',
  };
}

/** Part C. A proposer answers although no quorum of phase 2 has accepted. */
function earlyAnswer(
  cluster: SynodCluster,
  { node, event }: RespondedAct<Synod>,
): Misstep | undefined {
  const last = cluster.delivered((one) => one.event === event)[0]?.message;
  if (last?.kind !== 'Accepted' || quorumsIn(cluster) === undefined) return undefined;
  const heard = arrivals(cluster, node, event).filter((one) =>
    isAbout(one, 'Accepted', last.ballot),
  );
  const voters = [...new Set(heard.map(({ from }) => from))];
  const quorum = quorumOf(cluster, 'Accepted');
  if (quorum.isAmong(voters)) return undefined;
  return {
    sentence: `At #${event}, ${node} had Accepted for ballot ${last.ballot} from ${voters.join(', ')}, and needs ${quorum.needs}`,
    advice:
      'In phase 2, ask only quorums.acceptances, and count only Accepted for this ballot: no promises. Compare whole names. A number of acceptors says nothing here.',
  };
}

/** An acceptor has no reason to refuse the highest ballot that it has seen. */
function missingVote(cluster: SynodCluster, act: DeliveredAct<Synod>): Misstep | undefined {
  const { node, from, message, event, atMs } = act;
  if (message.kind !== 'Prepare' && message.kind !== 'Accept') return undefined;
  if (acceptorsOf([node]).length === 0 || atMs > cluster.nowMs - ROUND_TRIP_MS) return undefined;
  const { kind, ballot } = message;
  const due = kind === 'Prepare' ? 'Promised' : 'Accepted';
  const isOvertaken = arrivals(cluster, node, event).some(
    (one) => 'ballot' in one.message && one.message.ballot > ballot,
  );
  const isAnswered = cluster.acts.some(
    (one) => one.kind === 'sent' && one.node === node && isAbout(one, due, ballot),
  );
  if (isOvertaken || isAnswered || crashesSoon(cluster, act)) return undefined;
  return {
    sentence: `${node} got ${kind} for ballot ${ballot} from ${from} at #${event}. It had seen no higher ballot, and never sent ${due} for this one`,
    advice: `In Acceptor.onMessage, answer ${kind} with ${due} and the same ballot. Refuse only a ballot that is lower than the promised one.`,
  };
}

/** A proposer with an open request has heard a majority for its present ballot, and does not take the next step. */
function ignoredMajority(cluster: SynodCluster, act: DeliveredAct<Synod>): Misstep | undefined {
  const { node, message, event, atMs } = act;
  if (message.kind !== 'Promised' && message.kind !== 'Accepted') return undefined;
  const { kind, ballot } = message;
  const waits = cluster.operations.some(
    (one) => one.node === node && one.invokedAtMs <= atMs && !one.answered && !one.abandoned,
  );
  if (!waits || atMs > cluster.nowMs - ROUND_TRIP_MS) return undefined;
  const heard = arrivals(cluster, node, event);
  const voters = new Set(heard.filter((one) => isAbout(one, kind, ballot)).map((one) => one.from));
  const quorum = quorumOf(cluster, kind);
  if (!quorum.isAmong([...voters]) || heard.some((one) => isAbout(one, 'Refused', ballot)))
    return undefined;
  const sent = cluster.sent((one) => one.node === node);
  const latest = sent.findLast((one) => one.event < event && one.message.kind === 'Prepare');
  if (latest === undefined || !isAbout(latest, 'Prepare', ballot)) return undefined;
  const had = `At #${event}, ${node} had ${kind} for its present ballot ${ballot} from ${[...voters].join(', ')}. That is ${quorum.name}`;
  if (kind === 'Accepted') {
    return {
      sentence: `${had}, and it did not answer`,
      advice: `Keep the acceptors that have accepted the present ballot. With ${quorum.name}, respond { kind: 'chosen', value } to every request that waits.`,
    };
  }
  if (sent.some((one) => isAbout(one, 'Accept', ballot))) return undefined;
  return {
    sentence: `${had}, and it sent no Accept for that ballot`,
    advice: `Keep the acceptors that have promised the present ballot, and send Accept as soon as ${quorum.name} is among them. Each ballot begins anew: without promises, and without a value.`,
  };
}

/** With fewer attempts, a proposer may only be repeating a Prepare that got no answer. */
const MANY_ATTEMPTS = 5;

/** Explains a stall by a proposer whose ballots stay below a promise that it was told of. */
export function tooLow(cluster: SynodCluster, { kind }: Violation): Finding<Synod> | undefined {
  if (kind !== 'stalled') return undefined;
  for (const { node, answered, abandoned } of cluster.operations) {
    if (answered || abandoned) continue;
    const prepares = cluster.sent((one) => one.node === node && one.message.kind === 'Prepare');
    const last = prepares.at(-1)?.message;
    if (last?.kind !== 'Prepare') continue;
    for (const { message, event, atMs } of arrivals(cluster, node, Infinity)) {
      if (message.kind !== 'Refused' || message.promised < last.ballot) continue;
      const attempts = new Set(prepares.map((one) => one.event).filter((at) => at > event)).size;
      if (attempts < MANY_ATTEMPTS) break;
      return {
        sentence: `At ${Math.round(atMs)} ms, ${node} was told that ballot ${message.promised} is promised. It has tried ${attempts} times since, and its last ballot is ${last.ballot}`,
        advice:
          'Refused names the ballot that the acceptor has promised. Remember the highest one, and check that the number of your next ballot is above it.',
      };
    }
  }
  return undefined;
}

function isAbout(act: SentAct<Synod> | DeliveredAct<Synod>, kind: string, ballot: Ballot): boolean {
  return act.message.kind === kind && 'ballot' in act.message && act.message.ballot === ballot;
}

/** The messages that have reached a node up to an event. */
function arrivals(
  cluster: SynodCluster,
  node: NodeId,
  until: number,
): readonly DeliveredAct<Synod>[] {
  return cluster.delivered((act) => act.node === node && act.event <= until);
}

function crashesSoon(cluster: SynodCluster, { node, event, atMs }: Act<Synod>): boolean {
  return cluster.acts.some(
    (act) =>
      act.kind === 'crashed' &&
      act.node === node &&
      act.event >= event &&
      act.atMs <= atMs + ROUND_TRIP_MS,
  );
}

function quorumsIn(cluster: SynodCluster): Quorums | undefined {
  return (cluster.operations[0]?.request as Partial<ProposeWith> | undefined)?.quorums;
}

/** More quorums than these are not listed in a report. */
const MOST_LISTED = 6;

/** The acceptors whose answers of this kind are enough: a majority in part A, and a given quorum in part C. */
function quorumOf(
  cluster: SynodCluster,
  kind: 'Promised' | 'Accepted',
): {
  readonly name: string;
  readonly needs: string;
  isAmong(acceptors: readonly NodeId[]): boolean;
} {
  const sets = quorumsIn(cluster)?.[kind === 'Promised' ? 'promises' : 'acceptances'];
  if (sets === undefined) {
    const needed = majority(acceptorsOf(cluster.nodes).length);
    return {
      name: 'a majority of all acceptors',
      needs: `${needed}`,
      isAmong: ({ length }) => length >= needed,
    };
  }
  const name = `a quorum of phase ${kind === 'Promised' ? 1 : 2}`;
  const listed = sets.slice(0, MOST_LISTED).map((set) => `{${set.join(' ')}}`);
  return {
    name,
    needs: `${name}: ${listed.join(' or ')}${sets.length > MOST_LISTED ? ' …' : ''}`,
    isAmong: (acceptors) => sets.some((set) => set.every((one) => acceptors.includes(one))),
  };
}
