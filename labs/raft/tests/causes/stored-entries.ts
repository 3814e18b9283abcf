// Explains a log that went wrong when its server stored entries. A test sees that only later, when the
// server applies an entry or names it. Only for scenes without snapshots or restarts.

import type { Explainer } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import type { Entry } from '../../given.ts';
import { told } from '../commands.ts';
import type { RaftAct, RaftCluster } from '../raft-cluster.ts';
import { textOf } from './expected-logs.ts';
import { wrongOrMissingStep } from './explained.ts';
import { firstWrongStep } from './first-wrong-step.ts';
import { actsOf, type Got, gotIn, sentIn, type WrongStep } from './steps.ts';

/** An entry at an index. `text` is absent if the act does not show the content. */
interface Placed {
  readonly index: number;
  readonly term: number;
  readonly text?: string;
}

interface Accepted extends Placed {
  readonly kind: Entry['kind'];
  readonly got: Got<'AppendEntries'>;
}

/** An entry that a follower has accepted twice. */
interface Repeat {
  readonly first: Accepted;
  readonly again: Accepted;
}

const APPEND_ONLY_NEW =
  'A message may bring entries that you have already. entries[i] belongs at index prevLogIndex + 1 + i: skip it if your entry there has the same term, and append only the rest.';

/** Gives the cause of the wrong step at which the report ends so far. */
export const wronglyStoredEntry: Explainer<Raft> = (cluster, violation, test) => {
  const step = (violation.kind === 'stalled' ? wrongOrMissingStep : firstWrongStep)(cluster, test);
  if (step === undefined || !violation.sentence.endsWith(step.sentence)) return undefined;
  const accepted = acceptedBefore(cluster, step.at);
  const found =
    doubledEntry(step.at, accepted) ??
    restampedEntry(cluster, step.at, accepted) ??
    replacedAtElection(cluster, step.at) ??
    suspectedCopy(cluster, step, accepted);
  return found && { ...found, at: step.at };
};

type Cause = Pick<WrongStep, 'sentence' | 'advice'> | undefined;

/** The server shows an entry at a later index than its own, and repeated entries account for the distance. */
function doubledEntry(at: RaftAct, accepted: readonly Accepted[]): Cause {
  for (const shown of shownIn(at)) {
    const isIt = ({ term, text }: Placed): boolean => term === shown.term && text === shown.text;
    const places = accepted.filter(isIt).map(({ index }) => index);
    if (places.length === 0 || places.includes(shown.index)) continue;
    const repeats = repeatsIn(accepted).filter(({ first }) => first.index < shown.index);
    const [repeat] = repeats;
    const isShifted = (place: number): boolean =>
      place < shown.index && shown.index - place <= repeats.length;
    if (repeat === undefined || !places.some(isShifted)) continue;
    return {
      sentence: `Before that, ${toldRepeat(repeat)}`,
      advice: `Look at the log of ${at.node} in #${repeat.again.got.event}. ${APPEND_ONLY_NEW}`,
    };
  }
  return undefined;
}

/** The server shows an entry with the term of the message that brought it. */
function restampedEntry(cluster: RaftCluster, at: RaftAct, accepted: readonly Accepted[]): Cause {
  if (at.kind === 'sent' && at.message.kind === 'RequestVote' && !namesLastTerms(cluster, at))
    return undefined;
  for (const { index, term } of shownIn(at)) {
    const copies = accepted.filter((one) => one.index === index);
    const entry = copies.findLast(({ got }) => got.message.term === term);
    if (entry === undefined || copies.some((one) => one.term === term)) continue;
    return {
      sentence: `${term} is the term of the AppendEntries that brought this entry (#${entry.got.event})`,
      advice:
        'A leader also sends entries of earlier terms. Store each entry as it is, with entry.term, and not with the term of the message or with currentTerm.',
    };
  }
  return undefined;
}

/** An earlier request shows that the code takes lastLogTerm from the log, and not from the term that it has just left. */
function namesLastTerms(cluster: RaftCluster, at: RaftAct): boolean {
  return sentIn(cluster, 'RequestVote').some(
    ({ event, message: { term, lastLogTerm } }) =>
      event < at.event && lastLogTerm > 0 && lastLogTerm < term - 1,
  );
}

/** A new leader gives a new entry an index of the log with which it was elected. */
function replacedAtElection(cluster: RaftCluster, at: RaftAct): Cause {
  if (at.kind !== 'sent' || at.message.kind !== 'AppendEntries') return undefined;
  const { term } = at.message;
  const request = sentIn(actsOf(cluster, at.node), 'RequestVote').findLast(
    ({ message }) => message.term === term,
  );
  const entry = shownIn(at).find((one) => one.term === term);
  if (request === undefined || entry === undefined) return undefined;
  const { lastLogIndex, lastLogTerm } = request.message;
  const earlier = sentIn(cluster, 'AppendEntries')
    .flatMap(shownIn)
    .filter((one) => one.term <= lastLogTerm);
  // Earlier leaders show that the code numbers its entries well. An old entry with a new term is another mistake.
  const isNew = !earlier.some(({ index, text }) => index === entry.index && text === entry.text);
  if (entry.index > lastLogIndex || !isNew || !earlier.some(({ index }) => index === lastLogIndex))
    return undefined;
  return {
    sentence: `${at.node} was elected with a log that ends at index ${lastLogIndex} (#${request.event})`,
    advice:
      'A new leader keeps its whole log, committed or not: a leader never deletes an entry (Figure 3). Its first new entry follows the last one of that log.',
  };
}

/**
 * A second copy of an entry makes a log too long, and that of a no-op keeps a follower from applying a command. A wrong
 * handler leads to the same messages, so the advice sends the reader to the event that tells the two apart.
 */
function suspectedCopy(
  cluster: RaftCluster,
  step: WrongStep,
  accepted: readonly Accepted[],
): Cause {
  const repeat = repeatsThatFit(step, accepted).find((one) => maySaveTwice(cluster, one));
  if (repeat === undefined) return undefined;
  const { node, event } = repeat.again.got;
  const [handler] = step.advice.split(' If your code does that');
  return {
    sentence: `Before that, ${toldRepeat(repeat)}`,
    advice: `Check whether the log of ${node} has that entry twice after #${event}. ${APPEND_ONLY_NEW} If the log is right, check the handler of #${step.at.event}. ${handler}`,
  };
}

function repeatsThatFit({ at, sentence }: WrongStep, accepted: readonly Accepted[]): Repeat[] {
  const repeats = repeatsIn(accepted);
  if (at.kind === 'sent' && at.message.kind === 'RequestVote') {
    const surplus = at.message.lastLogIndex - Math.max(...accepted.map(({ index }) => index));
    return surplus > 0 && surplus <= repeats.length ? repeats : [];
  }
  const index = Number(/has not applied the command at index (\d+)/.exec(sentence)?.[1]);
  if (at.kind !== 'delivered') return [];
  return repeats.filter(({ first }) => first.kind !== 'command' && first.index < index);
}

/** A follower that saves its log has not appended an entry again if it has not written it again. */
function maySaveTwice(cluster: RaftCluster, { first, again }: Repeat): boolean {
  const saves = ({ got, kind }: Accepted): boolean =>
    cluster.acts.some(
      (act) =>
        act.kind === 'wrote' &&
        act.event === got.event &&
        JSON.stringify(act.value ?? null).includes(kind),
    );
  return !saves(first) || saves(again);
}

function toldRepeat({ first, again }: Repeat): string {
  return `${first.got.node} accepted ${first.text} for index ${first.index} twice (#${first.got.event}, #${again.got.event})`;
}

/** The entries of all messages that a server had accepted before an act, in their order. */
function acceptedBefore(cluster: RaftCluster, at: RaftAct): readonly Accepted[] {
  const own = actsOf(cluster, at.node);
  const accepting = new Set(
    sentIn(own, 'AppendEntriesReply').flatMap(({ event, message }) =>
      message.success && event <= at.event ? [event] : [],
    ),
  );
  return gotIn(own, 'AppendEntries')
    .filter(({ event }) => accepting.has(event))
    .flatMap((got) =>
      got.message.entries.map((entry, offset) => ({
        ...placed(entry, got.message.prevLogIndex + 1 + offset),
        kind: entry.kind,
        got,
      })),
    );
}

function repeatsIn(accepted: readonly Accepted[]): Repeat[] {
  const log = new Map<number, Accepted>();
  return accepted.flatMap((again) => {
    const first = log.get(again.index);
    if (first?.term === again.term) return [{ first, again }];
    log.set(again.index, again);
    return [];
  });
}

/** The entries of its server's log that an act shows. */
function shownIn(act: RaftAct): readonly Placed[] {
  if (act.kind === 'output' && act.output === 'applied') {
    const { index, term, command } = act.data;
    return [{ index, term, text: told(command) }];
  }
  if (act.kind !== 'sent') return [];
  const { message } = act;
  if (message.kind === 'RequestVote')
    return [{ index: message.lastLogIndex, term: message.lastLogTerm }];
  if (message.kind === 'AppendEntries')
    return message.entries.map((entry, offset) => placed(entry, message.prevLogIndex + 1 + offset));
  if (message.kind !== 'AppendEntriesReply' || message.success) return [];
  const { prevLogIndex: index, conflictTerm: term } = message;
  return index === undefined || term === undefined ? [] : [{ index, term }];
}

function placed(entry: Entry, index: number): Placed {
  return { index, term: entry.term, text: textOf(entry) };
}
