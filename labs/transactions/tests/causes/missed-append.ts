// Part D. An anomaly shows in an answer, long after its cause. This follows the missed append through the rows, to the call that lost it.

import { keyText } from '@netsplit/checkers';
import { type Act, type Explainer, invariant, type Invariant } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { type Answer, type List, ORACLE, type RowReply } from '../../given.ts';
import { isWellFormed, type Observed, readsOf } from '../history.ts';
import { mentions } from './mentions.ts';
import { type Call, callsOf, shownRow } from './row-traffic.ts';
import type { Run } from '../run.ts';

interface Finding {
  readonly sentence: string;
  /** Absent if the wrong answer itself is the first wrong act. */
  readonly at?: Act<Transactions>;
  readonly advice: string;
}

interface Transaction extends Observed {
  readonly client: string;
}

/** The reader got this list of the key, and should have found the append of the writer in it. */
interface Miss {
  readonly reader: Transaction;
  readonly writer: Transaction;
  readonly key: string;
  readonly list: List;
  /** Whether the snapshot of the reader has another append of the writer. */
  readonly sawWriter: boolean;
}

function historyOf({ acts }: Run): Transaction[] {
  const history = new Map<string, Transaction>();
  for (const act of acts) {
    if (act.kind === 'requested' && act.request.kind === 'transact') {
      const { id, node: client, event: invokedAt } = act;
      history.set(id, { id, client, steps: act.request.steps, invokedAt });
    }
    if (act.kind !== 'responded') continue;
    const ended = history.get(act.id);
    if (ended !== undefined)
      Object.assign(ended, { answer: act.response as Answer, returnedAt: act.event });
  }
  return [...history.values()].filter(isWellFormed);
}

function appendsTo({ steps }: Observed, key: string): boolean {
  return steps.some((step) => step.kind === 'append' && step.key === key);
}

function hasSeen(reader: Observed, { id }: Observed): boolean {
  return readsOf(reader).some(([, list]) => list.includes(id));
}

/** An append follows the list in its snapshot. So the read of a third transaction can show what the reader saw. */
function appendedAfter(reader: Observed, writer: Observed, history: readonly Observed[]): boolean {
  return history
    .flatMap(readsOf)
    .some(
      ([, list]) => list.includes(writer.id) && list.indexOf(writer.id) < list.indexOf(reader.id),
    );
}

/** The reader saw another append of the writer, began after its commit, or appended to the same key. */
function isDue({ reader, writer, key, sawWriter }: Miss): boolean {
  if (sawWriter) return true;
  if (writer.answer?.kind !== 'committed' || hasSeen(writer, reader)) return false;
  if ((writer.invokedAt ?? 0) > (reader.returnedAt ?? 0)) return false;
  return (writer.returnedAt ?? 0) < (reader.invokedAt ?? 0) || appendsTo(reader, key);
}

function missesIn(history: readonly Transaction[]): Miss[] {
  return history.flatMap((reader) =>
    readsOf(reader).flatMap(([key, list]) =>
      history
        .filter((one) => one !== reader && appendsTo(one, key) && !list.includes(one.id))
        .map((writer) => ({
          reader,
          writer,
          key,
          list,
          sawWriter: hasSeen(reader, writer) || appendedAfter(reader, writer, history),
        }))
        .filter(isDue),
    ),
  );
}

export function carries({ call }: Call, id: string): boolean {
  return call.kind === 'write-row' && mentions(call.row, id);
}

function changesOf(calls: readonly Call[], key: string): Call[] {
  return calls.filter(({ call, changedRow }) => changedRow && call.key === key);
}

/** The write that brought a transaction into a row, and the next write of that row, which ends its lock. */
export function lockOf(
  calls: readonly Call[],
  key: string,
  id: string,
): { prewrite?: Call; end?: Call } {
  const changes = changesOf(calls, key);
  const at = changes.findIndex((one) => carries(one, id));
  return at < 0 ? {} : { prewrite: changes[at], end: changes[at + 1] };
}

function neverStored({ writer, key }: Miss, calls: readonly Call[]): Finding | undefined {
  const failed = calls.findLast((one) => one.call.key === key && carries(one, writer.id));
  return (
    failed && {
      sentence: `The prewrite of ${keyText(key)} for ${writer.id} failed in #${failed.act.event}, because the row had another version. ${writer.id} went on without that lock`,
      at: failed.act,
      advice:
        'A write-row may fail, and the reply has a new version then too. Go on only if the row in the reply has your own lock.',
    }
  );
}

function removed({ writer, key }: Miss, removal: Call, calls: readonly Call[]): Finding {
  const { id, steps } = writer;
  const { act, client } = removal;
  const sentence = `${client} removed the append of ${id} from the row ${keyText(key)} in #${act.event}`;
  const [kept] = steps
    .flatMap((step) => (step.kind === 'append' ? (lockOf(calls, step.key, id).end ?? []) : []))
    .filter((end) => carries(end, id))
    .toSorted((one, other) => one.act.event - other.act.event);
  if (kept === undefined || kept.call.key === key) {
    return {
      sentence,
      at: act,
      advice: `A prewrite aborts on another lock, and a write-row keeps the earlier writes. Remove a lock only if its transaction cannot commit. Once its primary lock is removed, ${id} must abort, and no read may show it.`,
    };
  }
  const keeps = `${kept.client} kept it in the row ${keyText(kept.call.key)} in #${kept.act.event}`;
  if (kept.act.event < act.event) {
    return {
      sentence: `${sentence}, after ${keeps}`,
      at: act,
      advice: `Only the primary row decides the outcome, so commit it first. If any of its writes, not only the latest, has the start timestamp of ${id}, roll the other locks of ${id} forward. Check the owner of a lock before you remove or replace it.`,
    };
  }
  const prewrite = lockOf(calls, kept.call.key, id).prewrite?.act;
  if (kept.client === writer.client && prewrite !== undefined && prewrite.event > act.event) {
    return {
      sentence: `${sentence}, and then ${keeps}. That row got the lock of ${id} only in #${prewrite.event}`,
      at: kept.act,
      advice: `A clean-up that finds neither a lock nor a write in the primary row rolls back. So prewrite the primary first, and the other keys only when that has succeeded. Commit the primary first, and only if its lock is still there.`,
    };
  }
  return {
    sentence: `${sentence}, and then ${keeps}`,
    at: kept.act,
    advice:
      kept.client === writer.client
        ? `${id} committed after one of its locks was gone. A rollback removes the primary lock first, and checks that this write-row succeeded. A transaction that aborts removes only its own locks. The owner commits only if its primary lock is still there.`
        : `Roll a lock forward only if the primary row has a write with the start timestamp of that lock. Neither a missing primary lock nor the write of another transaction proves that ${id} committed.`,
  };
}

/** The write-row that removed an append brought another open transaction of its client into the row. */
function lockedOver(
  miss: Miss,
  removal: Call,
  calls: readonly Call[],
  cluster: Run,
): Finding | undefined {
  const { writer, key } = miss;
  const rival = historyOf(cluster).find(
    ({ id, client }) => client === removal.client && lockOf(calls, key, id).prewrite === removal,
  );
  // If the lock had ended before, the row lost a committed write.
  if (rival === undefined || lockOf(calls, key, writer.id).end !== removal) return undefined;
  return {
    sentence: `${removal.client} prewrote ${keyText(key)} for ${rival.id} in #${removal.act.event}, over the lock of ${writer.id}`,
    at: removal.act,
    advice: `A prewrite aborts on any other lock, also on one with a later start. Check that in every reply, also in the reply to a write-row that failed. Only a clean-up removes the lock of ${writer.id}, and it asks the primary row first.`,
  };
}

function overwritten(
  miss: Miss,
  prewrite: Call,
  calls: readonly Call[],
  cluster: Run,
): Finding | undefined {
  const { reader, writer, key, list } = miss;
  for (const id of [...list, reader.id]) {
    const later = lockOf(calls, key, id).prewrite;
    if (later === undefined || later.act.event < prewrite.act.event) continue;
    const sentence = `${later.client} prewrote ${keyText(key)} for ${id} in #${later.act.event}, without the append of ${writer.id}, which came into that row in #${prewrite.act.event}`;
    const began = historyOf(cluster).find((one) => one.id === id)?.invokedAt ?? 0;
    if ((writer.returnedAt ?? Infinity) < began) {
      // A read step of this transaction has missed the append, so it did read the key.
      const locked = id === reader.id ? lockedReply(miss, prewrite, cluster) : undefined;
      if (locked !== undefined) {
        return {
          sentence: `${reader.client} got the row ${keyText(key)} for ${id} in #${locked.event}, with the lock of ${writer.id}. ${sentence}`,
          at: later.act,
          advice: `${writer.id} had committed before ${id} began, and only this lock was left. A read waits for every lock with an earlier start, also for one of its own client. Then it reads the row again, and takes the latest write below its start.`,
        };
      }
      return {
        sentence: `${sentence}. ${writer.id} had ended before ${id} began, so this is no conflict`,
        at: later.act,
        advice: `The new list of a key is its list in the snapshot, with ${id} at the end. So read each key that you append to, also without a read step, and give the lists to effectOf. That read waits for an older lock, and takes the latest write below the start.`,
      };
    }
    return {
      sentence,
      at: later.act,
      advice: `If ${writer.id} has a commit timestamp above the start of ${id}, this prewrite must abort. If it is below, the read of ${id} had to find the append: it waits for every older lock, and ${writer.id} gets its commit timestamp after all its prewrites.`,
    };
  }
  return undefined;
}

/** A client may serve other transactions at the same time. The text of a call usually names its transaction. */
function repliesTo({ reader, key }: Miss, cluster: Run) {
  const { client, invokedAt = 0, returnedAt = Infinity } = reader;
  return cluster.delivered(({ node, event, message }) => {
    if (node !== client || event < invokedAt || event > returnedAt) return false;
    const reply = message as RowReply<unknown> | null;
    return (
      reply?.key === key &&
      !cluster.operations.some(({ id }) => id !== reader.id && mentions(reply.call, id))
    );
  });
}

function showsLock(reply: unknown, { call }: Call): boolean {
  return call.kind === 'write-row' && (reply as RowReply<unknown>).version === call.ifVersion + 1;
}

function lockedReply(miss: Miss, prewrite: Call, cluster: Run) {
  return repliesTo(miss, cluster).findLast(({ message }) => showsLock(message, prewrite));
}

function passed(miss: Miss, prewrite: Call, cluster: Run): Finding | undefined {
  const { reader, writer, key } = miss;
  const at = repliesTo(miss, cluster).at(-1);
  if (at === undefined) return undefined;
  const { row } = at.message as RowReply<unknown>;
  const got = `${reader.client} got the row ${keyText(key)} in #${at.event}`;
  if (!mentions(row, writer.id)) {
    if (!miss.sawWriter) return undefined;
    return {
      sentence: `${got}, as it was before the prewrite of ${writer.id} in #${prewrite.act.event}`,
      advice: `So ${reader.id} must see no append of ${writer.id}. A read takes the latest write whose commit timestamp is below its start. A writer gets that timestamp from the oracle after all its prewrites.`,
    };
  }
  return showsLock(at.message, prewrite)
    ? {
        sentence: `${got} with the lock of ${writer.id} from #${prewrite.act.event}, and passed it`,
        at,
        advice: `A read waits for a lock with an earlier start, or cleans it up and reads again. If the lock has a later start, ${reader.id} must see no append of ${writer.id} in any row.`,
      }
    : {
        sentence: `${got} as ${shownRow(row)}, and did not take the append of ${writer.id} from it`,
        at,
        advice: `Look for the write of ${writer.id} in this row. If there is none, its lock was rolled back or passed. All its rows need the same commit timestamp, which it got from the oracle after all prewrites. A read takes the latest write whose commit timestamp is below its start.`,
      };
}

function oldStart({ reader, writer }: Miss, cluster: Run): Finding | undefined {
  const { id, client, invokedAt = 0, returnedAt = Infinity } = reader;
  if ((writer.returnedAt ?? Infinity) > invokedAt) return undefined;
  const timestamps = cluster.delivered(
    ({ from, node, event }) =>
      from === ORACLE && node === client && event > invokedAt && event <= returnedAt,
  );
  if (timestamps.length > 0) return undefined;
  return {
    sentence: `${client} got no timestamp from ${ORACLE} while ${id} was open`,
    advice:
      'Each transaction asks the oracle for a new start timestamp, also one that only reads. An older timestamp misses the commits since then.',
  };
}

function whyMissed(miss: Miss, calls: readonly Call[], cluster: Run): Finding | undefined {
  const { writer, key } = miss;
  const { prewrite } = lockOf(calls, key, writer.id);
  if (prewrite === undefined) return neverStored(miss, calls);
  const removal = changesOf(calls, key).find(
    (one) => one.act.event > prewrite.act.event && !carries(one, writer.id),
  );
  if (removal !== undefined)
    return lockedOver(miss, removal, calls, cluster) ?? removed(miss, removal, calls);
  return (
    overwritten(miss, prewrite, calls, cluster) ??
    oldStart(miss, cluster) ??
    passed(miss, prewrite, cluster)
  );
}

function firstCause(cluster: Run): Finding | undefined {
  const calls = callsOf(cluster);
  return missesIn(historyOf(cluster)).flatMap((miss) => whyMissed(miss, calls, cluster) ?? [])[0];
}

/** For a scene with advice of its own: the report keeps that advice, and ends at the call which lost an append. */
export const lostAppend: Explainer<Transactions> = (cluster, { kind, sentence, advice }) => {
  if (kind !== 'invariant' || sentence.startsWith('G1a')) return undefined;
  const found = firstCause(cluster);
  return found && { ...found, advice: advice ?? found.advice };
};

/** The same rule, with a report that ends at the call which lost an append. An anomaly with advice of its own stays as it is. */
export function withRowHistory(rule: Invariant<Transactions>): Invariant<Transactions> {
  return invariant<Transactions>(
    rule.rule,
    (report, cluster) =>
      rule.watch((sentence, at, advice) => {
        if (advice !== undefined) return report(sentence, at, advice);
        const found = firstCause(cluster);
        if (found === undefined) return report(sentence, at);
        report(`${sentence}. ${found.sentence}`, found.at ?? at, found.advice);
      }, cluster),
    { advice: rule.advice },
  );
}
