// Tells whether the follower or the leader spoils the search for the place where their logs agree (§5.3, at its end).

import type { Explainer, StopExplainer } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import type { AppendEntries, AppendEntriesRejected } from '../../given.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import { gotIn, type Sent, sentIn, type WrongStep } from './steps.ts';

/** A right search may take a few short steps. A mistake shows at this many different indexes. */
const LEAST_INDEXES = 5;

const FOLLOWER =
  'The mistake is in the follower’s refusal. conflictTerm is the term of its own entry at prevLogIndex, and conflictIndex is firstIndexOf(log, conflictTerm). If it has no entry there, it leaves conflictTerm out, and conflictIndex is lastIndex(log) + 1.';

const NEXT_INDEX =
  'If the leader has entries of conflictTerm, nextIndex is lastIndexOf(log, conflictTerm) + 1. Otherwise, and without a conflictTerm, it is conflictIndex. The next prevLogIndex is nextIndex - 1.';

const MATCH_INDEX =
  'it begins at 0 after each election, grows only to the matchIndex that a reply names, and no refusal changes it.';

/** A leader may repeat a message a few times before it acts on a refusal. */
const MOST_REPEATS = 20;

interface Refusal {
  readonly act: Sent<'AppendEntriesReply'>;
  readonly reply: AppendEntriesRejected;
  readonly request: AppendEntries;
  /** The highest index that the follower had acknowledged in this term; undefined if it had accepted nothing. */
  readonly acknowledged: number | undefined;
}

type Check = (refusal: Refusal, cluster: RaftCluster) => WrongStep | undefined;

/** The refusal behind a report that a leader never goes back. */
export const stuckSearch: StopExplainer<Raft> = (cluster, { sentence, event }) => {
  if (!sentence.endsWith('begins earlier')) return undefined;
  const got = gotIn(cluster, 'AppendEntriesReply').find((act) => act.event === event);
  if (got === undefined || got.message.success) return undefined;
  const { term, prevLogIndex } = got.message;
  const refusal = refusalsIn(cluster).find(
    ({ act, reply }) =>
      act.node === got.from && reply.term === term && reply.prevLogIndex === prevLogIndex,
  );
  return refusal && (impossibleHint(refusal, cluster) ?? unusedHint(refusal, cluster));
};

/** Explains a search that never ends, or one that takes too many refusals. */
export const failedSearch: Explainer<Raft> = (cluster, violation, test) => {
  const step = stuckSearch(cluster, violation, test);
  if (step !== undefined) return step;
  if (violation.kind === 'stalled' && violation.advice === undefined) return unnamedIndex(cluster);
  if (!violation.sentence.endsWith('times until they agreed')) return undefined;
  const refusals = refusalsIn(cluster);
  for (const check of [impossibleHint, weakHint, singleStep, skippedEntries]) {
    const found = new Map<number, WrongStep>();
    for (const refusal of refusals) {
      const index = check === skippedEntries ? refusal.act.event : refusal.request.prevLogIndex;
      const wrong = found.has(index) ? undefined : check(refusal, cluster);
      if (wrong !== undefined) found.set(index, wrong);
      const [first] = found.values();
      if (first !== undefined && found.size >= LEAST_INDEXES) {
        return { ...first, sentence: `For example, ${first.sentence}` };
      }
    }
  }
  return undefined;
};

/** The refusals for a log that were sent in the event of their request. */
function refusalsIn(cluster: RaftCluster): readonly Refusal[] {
  const requests = new Map(gotIn(cluster, 'AppendEntries').map((got) => [got.event, got.message]));
  const highest = new Map<string, number>();
  return sentIn(cluster, 'AppendEntriesReply').flatMap((act) => {
    const reply = act.message;
    const link = `${act.node} ${reply.term}`;
    const acknowledged = highest.get(link);
    if (reply.success) highest.set(link, Math.max(acknowledged ?? 0, reply.matchIndex));
    const request = requests.get(act.event);
    if (reply.success || request?.term !== reply.term) return [];
    return [{ act, reply, request, acknowledged }];
  });
}

// A program in another language may write null for an absent field.
const isGiven = (field: number | undefined): field is number => typeof field === 'number';

function told({ act, request, reply: { conflictTerm, conflictIndex } }: Refusal): string {
  const term = isGiven(conflictTerm) ? `conflictTerm ${conflictTerm}` : 'no conflictTerm';
  const index = isGiven(conflictIndex) ? `conflictIndex ${conflictIndex}` : 'no conflictIndex';
  return `${act.node} refused prevLogIndex ${request.prevLogIndex} with ${term} and ${index} (#${act.event})`;
}

const ofFollower = (refusal: Refusal, why: string): WrongStep => ({
  sentence: `${told(refusal)}. ${why}`,
  at: refusal.act,
  advice: FOLLOWER,
});

/** No log gives such a refusal. */
const impossibleHint: Check = (refusal) => {
  const { request, reply } = refusal;
  if (reply.conflictTerm === request.prevLogTerm) {
    return ofFollower(refusal, 'That term is the prevLogTerm of the request, so it is no conflict');
  }
  if (reply.conflictTerm === request.term) {
    return ofFollower(refusal, 'That is the present term, whose entries cannot conflict');
  }
  if ((reply.conflictIndex ?? 0) <= request.prevLogIndex) return undefined;
  return ofFollower(refusal, 'That index lies after the refused one, so it leads no leader back');
};

/** The refusal leads back by one entry at most, although the follower's log differs earlier. */
const weakHint: Check = (refusal, cluster) => {
  const { conflictTerm, conflictIndex } = refusal.reply;
  if (!isGiven(conflictIndex)) return ofFollower(refusal, 'So the leader has to guess');
  if (conflictIndex < refusal.request.prevLogIndex - 1) return undefined;
  const earlier = refusalsIn(cluster).find(
    ({ act, reply }) =>
      act.node === refusal.act.node &&
      act.event > refusal.act.event &&
      reply.conflictTerm === conflictTerm &&
      (reply.conflictIndex ?? Infinity) < conflictIndex,
  );
  if (earlier === undefined) return undefined;
  const claim = isGiven(conflictTerm)
    ? `the term begins at index ${conflictIndex}`
    : `its log ends at index ${conflictIndex - 1}`;
  const why = `That says that ${claim}, but at #${earlier.act.event} it names an earlier index`;
  return ofFollower(refusal, why);
};

/** The first AppendEntries that the leader sends to the follower once it has got the refusal. */
function nextRequest(
  { act, reply }: Refusal,
  cluster: RaftCluster,
): Sent<'AppendEntries'> | undefined {
  const got = gotIn(cluster, 'AppendEntriesReply').find(
    ({ event, from, message }) =>
      event > act.event &&
      from === act.node &&
      !message.success &&
      message.term === reply.term &&
      message.prevLogIndex === reply.prevLogIndex,
  );
  return sentIn(cluster, 'AppendEntries').find(
    ({ event, to, message }) =>
      event >= (got?.event ?? Infinity) && to === act.node && message.term === reply.term,
  );
}

const singleStep: Check = (refusal, cluster) => {
  const { conflictTerm, conflictIndex = Infinity } = refusal.reply;
  const index = refusal.request.prevLogIndex - 1;
  const next = conflictIndex < index ? nextRequest(refusal, cluster) : undefined;
  if (next?.message.prevLogIndex !== index) return undefined;
  const unused = isGiven(conflictTerm)
    ? 'The leader does not go back over the conflicting term.'
    : 'The leader does not go back to the end of a log that is too short.';
  return {
    sentence: `${told(refusal)}, and ${next.node} went back by one entry only (#${next.event})`,
    at: next,
    advice: `${unused} ${NEXT_INDEX}`,
  };
};

/** These scenes lose nothing once the follower is back, so a right leader gets no refusal after an acknowledgement. */
const skippedEntries: Check = (refusal) => {
  const { act, acknowledged, request } = refusal;
  if (acknowledged === undefined || request.prevLogIndex <= acknowledged) return undefined;
  return {
    sentence: `${told(refusal)}. The search was over by then: it had acknowledged index ${acknowledged}`,
    at: act,
    advice:
      'The leader skips entries that the follower never got. If you limit the entries of a message and move nextIndex on when you send, move it only behind the last entry of that message.',
  };
};

const unusedHint: Check = (refusal, cluster) => {
  const next = nextRequest(refusal, cluster);
  if (next === undefined || !isGiven(refusal.reply.conflictIndex)) return undefined;
  const { prevLogIndex } = next.message;
  const advice =
    prevLogIndex > refusal.request.prevLogIndex
      ? `The leader ignores this refusal. If it compares the refusal with matchIndex, matchIndex is too high: ${MATCH_INDEX} If it compares with nextIndex, remember that nextIndex has moved on with later entries. The refusal must lower it all the same.`
      : `${NEXT_INDEX} If matchIndex keeps nextIndex from going back, it is too high: ${MATCH_INDEX}`;
  return {
    sentence: `${told(refusal)}, and ${next.node} went on with prevLogIndex ${prevLogIndex} (#${next.event})`,
    at: refusal.act,
    advice,
  };
};

/** A leader takes a refusal without prevLogIndex for one of an earlier term, and may drop it. */
function unnamedIndex(cluster: RaftCluster): WrongStep | undefined {
  const unnamed = refusalsIn(cluster).filter(({ reply }) => !isGiven(reply.prevLogIndex));
  const last = unnamed.at(-1);
  if (last === undefined || last.acknowledged !== undefined) return undefined;
  const same = unnamed.filter(
    ({ act, reply }) => act.node === last.act.node && reply.term === last.reply.term,
  );
  const [first] = same;
  if (first === undefined || same.length < MOST_REPEATS) return undefined;
  return {
    sentence: `${first.act.node} has refused ${same.length} AppendEntries of its own term since #${first.act.event}, with replies that have no prevLogIndex`,
    at: first.act,
    advice:
      'Copy prevLogIndex into each refusal for the log, whether the entry is missing or conflicts. Only the refusal of an earlier term has none, and a leader drops that one.',
  };
}
