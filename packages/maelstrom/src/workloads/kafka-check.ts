import type { Value } from '@netsplit/checkers';
import * as z from 'zod';
import { parseExactly } from '../protocol/exact-json.ts';
import { type Body, shown } from '../protocol/message.ts';
import {
  anyValue,
  type Call,
  type Finding,
  INDEFINITE_ERRORS,
  integer,
  invalid,
  listOf,
  succeeded,
  told,
  whyUnreadable,
} from './workload.ts';

export const pollSchema = z.object({
  msgs: z.record(z.string(), listOf(z.tuple([integer, anyValue]))).nullable(),
});
export const offsetsSchema = z.object({ offsets: z.record(z.string(), integer).nullable() });

/** An offset that a call names. */
interface Position {
  readonly offset: bigint;
  readonly call: Call;
}

/** A reply's claim that a message is at an offset. */
interface Entry extends Position {
  readonly message: Value;
}

/** All that a history says about one key. */
interface Log {
  readonly key: string;
  readonly sends: Map<Value, Call>;
  readonly acknowledged: Entry[];
  /** The offset of a poll is the one that it asked for. */
  readonly polls: (Position & { readonly entries: readonly Entry[] })[];
  readonly commits: Position[];
  readonly listings: Position[];
}

/** Checks the history of the workload kafka. Offsets may have gaps, and polls may lag behind. */
export function checkLogs(history: readonly Call[]): Finding | undefined {
  const logs = logsOf(history);
  const finals = history.filter(({ isFinal }) => isFinal);
  // The final reads of a node end at a request that fails. They then prove no loss.
  const nodes = [...Map.groupBy(finals, ({ node }) => node)]
    .filter(([, calls]) => calls.at(-1)?.outcome === 'ok')
    .map(([node]) => node);
  const lastListings = new Map<string, Call[]>();
  for (const call of succeeded(finals, 'list_committed_offsets')) {
    for (const key of call.request['keys'] as readonly string[])
      lastListings.set(key, [...(lastListings.get(key) ?? []), call]);
  }
  for (const check of [
    checkEntries,
    checkSends,
    checkPolls,
    checkListings,
    (log: Log) => checkAllPolled(log, nodes),
    (log: Log) => checkCommitsKept(log, lastListings.get(log.key) ?? []),
  ]) {
    for (const log of logs) {
      const finding = check(log);
      if (finding !== undefined)
        return { ...finding, why: `Key ${shown(log.key)}: ${finding.why}` };
    }
  }
  return undefined;
}

function logsOf(history: readonly Call[]): Log[] {
  const logs = new Map<string, Log>();
  const logOf = (key: string): Log => {
    const log: Log = logs.get(key) ?? {
      key,
      sends: new Map(),
      acknowledged: [],
      polls: [],
      commits: [],
      listings: [],
    };
    logs.set(key, log);
    return log;
  };
  const offsetsIn = (body: Body | undefined) =>
    new Map(Object.entries(offsetsSchema.parse(body).offsets ?? {}));
  for (const call of history) {
    const { request, reply, outcome } = call;
    if (request.type === 'send') {
      const { sends, acknowledged } = logOf(request['key'] as string);
      const message = request['msg'] ?? null;
      sends.set(message, call);
      if (outcome === 'ok')
        acknowledged.push({ offset: integer.parse(reply?.['offset']), message, call });
    } else if (request.type === 'commit_offsets') {
      // Even if the commit failed, its client has read these messages.
      for (const [key, offset] of offsetsIn(request)) logOf(key).commits.push({ offset, call });
    } else if (outcome === 'ok' && request.type === 'poll') {
      const asked = offsetsIn(request);
      for (const [key, pairs] of Object.entries(pollSchema.parse(reply).msgs ?? {})) {
        const entries = pairs.map(([offset, message]) => ({ offset, message, call }));
        logOf(key).polls.push({
          offset: asked.get(key) ?? entries[0]?.offset ?? 0n,
          entries,
          call,
        });
      }
    } else if (outcome === 'ok') {
      for (const [key, offset] of offsetsIn(reply)) logOf(key).listings.push({ offset, call });
    }
  }
  return [...logs.values()];
}

function claimsOf({ acknowledged, polls }: Log): Entry[] {
  return [...acknowledged, ...polls.flatMap(({ entries }) => entries)];
}

/** The first claim for each offset. */
function entriesOf(log: Log): Entry[] {
  return [
    ...new Map(
      claimsOf(log)
        .toReversed()
        .map((entry) => [entry.offset, entry]),
    ).values(),
  ];
}

const SAME_OFFSET = 'A poll has to return each message with the offset that its send got.';

function checkEntries(log: Log): Finding | undefined {
  const byOffset = new Map<bigint, Entry>();
  const byMessage = new Map<Value, Entry>();
  for (const entry of claimsOf(log)) {
    const { offset, message, call } = entry;
    const send = log.sends.get(message);
    const why = whyUnreadable(send, call);
    if (why !== undefined) {
      const finding = invalid(`a poll returned the message ${shown(message)}, but ${why}.`, [
        send,
        call,
      ]);
      const advice =
        send?.outcome === 'fail'
          ? INDEFINITE_ERRORS
          : log.sends.has(Number(offset))
            ? 'Each pair of a poll has the offset first, and then the message.'
            : 'If an offset is taken and its message is not stored yet, a poll has to stop before it.';
      return { ...finding, advice };
    }
    const rival = byOffset.get(offset) ?? entry;
    if (rival.message !== message) {
      const why = `offset ${offset} has two messages, ${shown(rival.message)} and ${shown(message)}.`;
      const advice =
        call.request.type === 'send'
          ? 'Two sends took the same offset. A node has to take an offset in one step: under a lock of the only owner of the key, or with a cas in lin-kv.'
          : SAME_OFFSET;
      return { ...invalid(why, [rival.call, call]), advice };
    }
    const twin = byMessage.get(message) ?? entry;
    if (twin.offset !== offset) {
      const why = `the message ${shown(message)} has two offsets, ${twin.offset} and ${offset}.`;
      const advice = `${SAME_OFFSET} A send that is tried again has to append once.`;
      return { ...invalid(why, [twin.call, call]), advice };
    }
    byOffset.set(offset, rival);
    byMessage.set(message, twin);
  }
  return undefined;
}

function checkSends({ acknowledged }: Log): Finding | undefined {
  const lastByClient = new Map<string, Entry>();
  for (const entry of acknowledged) {
    const { offset, call } = entry;
    const last = lastByClient.get(call.client);
    if (last !== undefined && last.offset > offset) {
      return invalid(
        `the sends of ${call.client} went back from offset ${last.offset} to ${offset}.`,
        [last.call, call],
      );
    }
    lastByClient.set(call.client, entry);
  }
  return undefined;
}

function checkPolls(log: Log): Finding | undefined {
  const known = entriesOf(log);
  for (const { offset: from, entries, call } of log.polls) {
    // The quoted reply may be cut off before this key.
    const got = () =>
      `It asked from offset ${from} on, and got ${shown(entries.map(({ offset }) => parseExactly(String(offset))))}.`;
    let next = from;
    for (const { offset } of entries) {
      if (offset < next) {
        const why = `a poll returned offset ${offset} where ${next} or more was due. ${got()}`;
        const advice =
          offset < from
            ? 'A poll returns no message before the offset that it asks for.'
            : 'A poll returns each message once. Sort them by offset.';
        return { ...invalid(why, [call]), advice };
      }
      next = offset + 1n;
    }
    const returned = new Set(entries.map(({ offset }) => offset));
    const [skipped] = known
      .filter(({ offset }) => offset >= from && offset < next && !returned.has(offset))
      .toSorted((one, other) => Number(one.offset - other.offset));
    if (skipped !== undefined) {
      const why = `a poll skipped the message at offset ${skipped.offset}. ${got()}`;
      const advice =
        'A poll begins at the offset that it asks for. It may stop early, and has to stop before an offset whose message is not stored yet.';
      return { ...invalid(why, [skipped.call, call]), advice };
    }
  }
  return undefined;
}

/** A committed offset may be too low, because a client then reads messages again. If it is too high, messages are lost. */
function checkListings(log: Log): Finding | undefined {
  const known = entriesOf(log);
  for (const { offset: listed, call } of log.listings) {
    const highest = log.commits
      .filter((commit) => commit.call.invokedAtMs <= call.endedAtMs)
      .reduce<Position | undefined>(
        (most, one) => (one.offset > (most?.offset ?? -1n) ? one : most),
        undefined,
      );
    const passed = known.find(({ offset }) => offset > (highest?.offset ?? -1n) && offset < listed);
    if (passed === undefined) continue;
    const before =
      highest === undefined
        ? 'The key had no commit until then.'
        : `The highest commit until then was of offset ${highest.offset}.`;
    return invalid(
      `${call.node} listed ${listed} as committed, but no client had committed offset ${passed.offset}. ${before}`,
      [highest?.call ?? passed.call, call],
    );
  }
  return undefined;
}

/** The workload sets no deadline for a message to appear. A missing message is therefore no violation, but it is no pass. */
function checkAllPolled(
  { acknowledged, polls }: Log,
  nodes: readonly string[],
): Finding | undefined {
  for (const node of nodes) {
    const finals = polls.filter(({ call }) => call.isFinal && call.node === node);
    const polled = new Set(finals.flatMap(({ entries }) => entries.map(({ offset }) => offset)));
    const unseen = acknowledged.filter(({ offset }) => !polled.has(offset));
    const [first] = unseen;
    if (first === undefined) continue;
    return {
      verdict: 'unknown',
      why: `no final poll of ${node} returned the acknowledged message at offset ${first.offset}. It is lost, later than --recovery-time, or polls stop before it.`,
      evidence: [first.call, ...finals.slice(-1).map(({ call }) => call)].map(told),
      lack: { nodes: [node], writes: unseen.map(({ call }) => call) },
    };
  }
  return undefined;
}

/** Clients commit in any order, and either the last or the highest commit may win. */
function checkCommitsKept(
  { commits, listings }: Log,
  lastListings: readonly Call[],
): Finding | undefined {
  const acknowledged = commits.findLast(({ call }) => call.outcome === 'ok');
  if (acknowledged === undefined) return undefined;
  const latest = commits.filter(
    ({ call }) => call.outcome === 'info' || call.endedAtMs >= acknowledged.call.invokedAtMs,
  );
  for (const last of lastListings) {
    const listed = listings.find(({ call }) => call === last)?.offset;
    if (latest.some(({ offset }) => offset <= (listed ?? 0n))) continue;
    return {
      verdict: 'unknown',
      why: `${last.node} lists ${listed ?? 'nothing'} as committed in the end, but the last commit was of offset ${acknowledged.offset}. The commit is lost, or later than --recovery-time.`,
      evidence: [acknowledged.call, last].map(told),
      lack: { nodes: [last.node], writes: [acknowledged.call] },
    };
  }
  return undefined;
}
