// Part D. The oracle and the rows are given, so a report can tell a wrong commit timestamp from a wrong read.

import { keyText } from '@netsplit/checkers';
import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { ORACLE, type TimestampReply } from '../../given.ts';
import { mentions } from './mentions.ts';
import { lostAppend } from './missed-append.ts';
import { callsOf } from './row-traffic.ts';

const AT_THE_READ =
  'That timestamp is above the start of the reader, so look at the read. It takes the latest write whose commit timestamp is below its start. Neither the newest write nor the start timestamp of a write counts. All rows of a writer need the same commit timestamp.';

/** A reader got one row before a prewrite, and yet saw that writer in another row. */
export const commitTimestamp: Explainer<Transactions> = (cluster, { sentence }) => {
  const [, id = '', event] =
    /as it was before the prewrite of (\w+) in #(\d+)/.exec(sentence) ?? [];
  const client = cluster.operations.find((one) => one.id === id)?.node;
  // The timestamps of a client with several transactions cannot be told apart.
  if (cluster.operations.filter(({ node }) => node === client).length !== 1) return undefined;
  const writes = callsOf(cluster).flatMap(({ call, act, changedRow }) =>
    changedRow && act.node !== ORACLE && 'row' in call && mentions(call.row, id)
      ? { ...call, event: act.event }
      : [],
  );
  const commit = writes.find(({ key }, at) => writes.findIndex((one) => one.key === key) < at);
  if (commit === undefined) return undefined;
  const committed = `${id} committed in the row ${keyText(commit.key)} in #${commit.event}`;
  const replies = cluster
    .delivered((act) => act.from === ORACLE && act.node === client && act.event < commit.event)
    .filter(({ sentBy }) => sentBy > Number(event));
  const timestamps = replies.map(({ message }) => String((message as TimestampReply).timestamp));
  if (replies.length === 0) {
    return {
      sentence: `${committed}, without a timestamp that ${ORACLE} made after that prewrite`,
      advice:
        'Ask the oracle for the commit timestamp only when the last prewrite has succeeded. An earlier timestamp may lie below the snapshot of a reader that has found no lock.',
    };
  }
  const used = timestamps.find((timestamp) => mentions(commit.row, timestamp));
  return used === undefined
    ? {
        sentence: `${committed}, but not with the timestamp ${timestamps[0]} that ${ORACLE} made after that prewrite`,
        advice:
          'The write that replaces a lock has the commit timestamp: the reply to the call after the last prewrite. Ignore a late reply to an earlier call.',
      }
    : {
        sentence: `${committed} with the timestamp ${used}, which ${ORACLE} made after the reader had begun to read`,
        advice: AT_THE_READ,
      };
};

/** For a scene whose advice is about the writer. That advice gives way if the run shows a wrong read. */
export const wrongRead: Explainer<Transactions> = (cluster, violation, test) => {
  const missed = lostAppend(cluster, { ...violation, advice: undefined }, test);
  const sentence = missed?.sentence ?? '';
  if (/did not take the append|and passed it/.test(sentence)) return missed;
  const found = commitTimestamp(cluster, { ...violation, sentence }, test);
  if (found?.advice !== AT_THE_READ) return undefined;
  return { ...found, sentence: `${sentence}. ${found.sentence}` };
};

/** The append was in the row after its lock had been replaced, so no clean-up of that lock has removed it. */
export const erasedWrite: Explainer<Transactions> = (cluster, { sentence }) => {
  const [, id = '', key, event] =
    /removed the append of (\w+) from the row (\w+) in #(\d+)/.exec(sentence) ?? [];
  const [, kept] = callsOf(cluster).filter(
    ({ call, act, changedRow }) =>
      changedRow &&
      call.key === key &&
      act.event < Number(event) &&
      'row' in call &&
      mentions(call.row, id),
  );
  if (kept === undefined) return undefined;
  return {
    sentence: `The lock of ${id} in that row had been replaced in #${kept.act.event}, so the row lost a committed write`,
    advice:
      'A write-row replaces the whole row. So each one keeps all earlier writes of that row, also one that only adds or removes a lock.',
  };
};
