// Part D. A lock became a write without a commit, or with another timestamp than its primary.

import { keyText } from '@netsplit/checkers';
import type { Explainer, Finding } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { type Answer, ORACLE, type TimestampReply } from '../../given.ts';
import { readsOf } from '../history.ts';
import { mentions } from './mentions.ts';
import { type Call, callsOf } from './row-traffic.ts';
import type { Asked, Run } from '../run.ts';

type Found = Finding<Transactions> | undefined;

function rowMentions({ call }: Call, name: string): boolean {
  return call.kind === 'write-row' && mentions(call.row, name);
}

/** The next change of each row after the prewrite of a transaction, the earliest first. */
function lockEnds(changes: readonly Call[], id: string): Call[] {
  return [...Map.groupBy(changes, ({ call }) => call.key).values()]
    .flatMap((row) => {
      const prewrite = row.findIndex((one) => rowMentions(one, id));
      return prewrite < 0 ? [] : (row[prewrite + 1] ?? []);
    })
    .toSorted((one, other) => one.act.event - other.act.event);
}

function wasRead({ operations }: Run, id: string, key: string): boolean {
  return operations.some(
    ({ id: reader, request, response }) =>
      request.kind === 'transact' &&
      readsOf({ id: reader, steps: request.steps, answer: response as Answer | undefined }).some(
        ([read, list]) => read === key && list.includes(id),
      ),
  );
}

/** Only the owner commits, so it is the first to end a lock with a write. */
function withoutACommit(cluster: Run, { id, node }: Asked, [first]: readonly Call[]): Found {
  if (first === undefined || first.client === node || !rowMentions(first, id)) return undefined;
  const { client, call, act } = first;
  if (!wasRead(cluster, id, call.key)) return undefined;
  return {
    sentence: `${client} kept the append of ${id} when it changed the row ${keyText(call.key)} in #${act.event}, although ${id} had committed in no row`,
    at: act,
    advice: `An outcome holds only for the lock whose start timestamp you looked up in the primary row. Compare that timestamp in every reply, also after a write-row that failed: the row may have a new lock by then. Roll the lock of ${id} forward only if its primary row has a write with its start timestamp.`,
  };
}

function withAnotherTimestamp(cluster: Run, { id, node }: Asked, ends: readonly Call[]): Found {
  const [commit, ...others] = ends;
  if (commit?.client !== node || !rowMentions(commit, id)) return undefined;
  // The timestamps of a client with several transactions cannot be told apart.
  if (cluster.operations.filter((one) => one.node === node).length !== 1) return undefined;
  const replies = cluster.delivered(
    (act) => act.from === ORACLE && act.node === node && act.event < commit.act.event,
  );
  const last = replies.at(-1)?.message as TimestampReply | undefined;
  const timestamp = String(last?.timestamp);
  if (replies.length < 2 || !rowMentions(commit, timestamp)) return undefined;
  const wrong = others.find((one) => rowMentions(one, id) && !rowMentions(one, timestamp));
  return (
    wrong && {
      sentence: `${id} committed in the row ${keyText(commit.call.key)} in #${commit.act.event} with the timestamp ${timestamp}. ${wrong.client} replaced its lock in the row ${keyText(wrong.call.key)} in #${wrong.act.event} without that timestamp`,
      at: wrong.act,
      advice:
        'All rows of a transaction need the same commit timestamp, or a snapshot shows only some of them. Take it from the write in the primary row whenever you replace another lock.',
    }
  );
}

export const wrongRollForward: Explainer<Transactions> = (cluster, { kind, sentence }) => {
  if (kind !== 'invariant') return undefined;
  const changes = callsOf(cluster).filter(({ changedRow }) => changedRow);
  return cluster.operations
    .filter(({ id }) => mentions(sentence, id))
    .flatMap((writer) => {
      const ends = lockEnds(changes, writer.id);
      return (
        withoutACommit(cluster, writer, ends) ?? withAnotherTimestamp(cluster, writer, ends) ?? []
      );
    })[0];
};
