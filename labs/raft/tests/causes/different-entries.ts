// Explains why two servers applied different entries, or got different results, at one index. These functions run only
// after a test has failed, so they change its report and never its verdict.

import { told } from '../commands.ts';
import { type Explanation, indexesOf, stateLosses } from './evidence.ts';
import type { Application, RaftCluster } from '../raft-cluster.ts';
import { sentIn } from './steps.ts';

const LOG_ON_THE_DISK =
  'Compare the log that the server read from its disk with the one that it had before the crash. Write every entry once, a no-op too. Also write a deletion, and an entry that replaces another one. Repeat the changes in the same order in onStart.';

const SESSIONS_OF_A_SNAPSHOT =
  'The same holds for the sessions. Copy each of them into the snapshot: if a later command changes it there, the follower skips that command.';

/** Words to append to the report, and advice if the run allows a specific one. */
export function whyTheyDiffer(
  cluster: RaftCluster,
  first: Application,
  second: Application,
): Explanation {
  if (told(first.data.command) === told(second.data.command)) {
    return (
      [second, first].map((one) => storeOfASnapshot(cluster, one)).find(Boolean) ?? {
        words: '',
        advice:
          'The command is the same, and the store before it was not. Compare what both servers applied before this index: one of them has left out an entry, or applied one twice.',
      }
    );
  }
  const found = [second, first].map(
    (one) => refusedOrUnchecked(cluster, one) ?? movedEntry(cluster, one),
  );
  return changedByACrash(cluster, first, second) ?? found.find(Boolean) ?? { words: '' };
}

/** A server whose store began as a snapshot: one that it installed, or one on its disk. */
function storeOfASnapshot(
  cluster: RaftCluster,
  { node, event }: Application,
): Explanation | undefined {
  const own = cluster.acts.filter((act) => act.node === node && act.event <= event);
  const start = own.findLast(({ kind }) => kind === 'started')?.event ?? 0;
  const installed = cluster
    .outputs('snapshot-installed')
    .filter((act) => act.node === node && act.event <= event);
  const last = installed.at(-1);
  const sessions = sentIn(cluster, 'ClientCommand').length > 0 ? ` ${SESSIONS_OF_A_SNAPSHOT}` : '';
  if (last !== undefined && last.event > start) {
    return {
      words: `. Before #${event}, ${node} installed a snapshot up to index ${last.data.index} (#${last.event})`,
      advice: `The command is the same, and the store before it was not. Check that snapshot on both sides. The leader sends the store as it was at lastIncludedIndex: not the present one, and not with the index at which its log begins. The follower replaces its whole store with it, and goes on after that index.${sessions} If both are right, look for an entry that a server has left out, or applied twice.`,
    };
  }
  const snapshot = [...installed, ...cluster.outputs('snapshot-taken')]
    .filter((act) => act.node === node && act.event < start)
    .toSorted((one, other) => one.event - other.event)
    .at(-1);
  if (snapshot === undefined) return undefined;
  return {
    words: `. Before #${event}, ${node} had a snapshot up to index ${snapshot.data.index} (#${snapshot.event}), and restarted (#${start})`,
    advice:
      'The command is the same, and the store before it was not. Check what onStart reads. A snapshot holds the whole store as it was at lastApplied. After a restart, lastApplied is the index of the snapshot, also if the log begins earlier. If both are right, look for an entry that a server has left out, or applied twice.',
  };
}

/** A server that applied one entry before a crash, and another one after it. */
function changedByACrash(
  cluster: RaftCluster,
  first: Application,
  { node, event, data }: Application,
): Explanation | undefined {
  const own = cluster
    .outputs('applied')
    .find((one) => one.node === node && one.data.index === data.index && one.event < event);
  const crash = own && stateLosses(cluster, node, own.event, event).crash;
  if (crash === undefined) return undefined;
  if (first.node !== node) {
    return {
      words: `. Before it crashed (#${crash.event}), ${node} had applied the same as ${first.node}`,
      advice: LOG_ON_THE_DISK,
    };
  }
  // Another leader may have replaced an entry that this server applied too early.
  const hadOtherLeader = cluster
    .outputs('elected')
    .some((act) => act.node !== node && act.data.term > first.data.term);
  if (hadOtherLeader) return undefined;
  return { words: `. In between, ${node} crashed (#${crash.event})`, advice: LOG_ON_THE_DISK };
}

/** A follower that applied an entry although the leader's messages showed that the logs differ. */
function refusedOrUnchecked(
  cluster: RaftCluster,
  { node, event, data: { index, term } }: Application,
): Explanation | undefined {
  const isAnswered = (at: number, success: boolean): boolean =>
    cluster
      .sent((act) => act.event === at)
      .some(({ message }) => message.kind === 'AppendEntriesReply' && message.success === success);
  if (isAnswered(event, false) && !isAnswered(event, true)) {
    return {
      words: `. ${node} applied that entry in the event in which it refused an AppendEntries (#${event})`,
      advice:
        'Use leaderCommit only if you accept the message. After a refusal, you do not know which of your entries the leader has.',
    };
  }
  for (const act of cluster
    .delivered((one) => one.node === node && one.event <= event)
    .toReversed()) {
    if (act.message.kind !== 'AppendEntries') continue;
    const { prevLogIndex, prevLogTerm, entries } = act.message;
    const named = index === prevLogIndex ? prevLogTerm : entries[index - prevLogIndex - 1]?.term;
    if (named === undefined || !isAnswered(act.event, true)) continue;
    if (named === term) return undefined;
    const { crash, words } = stateLosses(cluster, node, act.event, event);
    const check =
      index === prevLogIndex
        ? 'Accept AppendEntries, a heartbeat too, only if your entry at prevLogIndex has exactly prevLogTerm.'
        : 'Compare each entry of the message with yours at that index. If the terms differ, delete yours and all after it, and append those of the leader.';
    return {
      words: `. ${node} accepted an AppendEntries that has term ${named} for that index (#${act.event}), and applied an entry of term ${term} there${words}`,
      advice: crash === undefined ? check : `${LOG_ON_THE_DISK} ${check}`,
    };
  }
  return undefined;
}

/** A server that applied an entry at another index than the one at which leaders sent it. */
function movedEntry(
  cluster: RaftCluster,
  { node, event, data }: Application,
): Explanation | undefined {
  const indexes = indexesOf(cluster, data);
  if (indexes.length === 0 || indexes.includes(data.index)) return undefined;
  const { crash, words } = stateLosses(cluster, node, 0, event);
  const place =
    'entries[i] belongs at index prevLogIndex + 1 + i. Do not append an entry that you have already.';
  return {
    words: `. Leaders have sent the entry that ${node} applied only at index ${indexes.join(', ')}${words}`,
    advice: crash === undefined ? place : `${LOG_ON_THE_DISK} ${place}`,
  };
}
