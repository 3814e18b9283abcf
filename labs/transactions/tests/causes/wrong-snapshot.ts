// Part F. A read does not fit the timestamps. The order of the messages at its store shows which rule was left out.

import { keyText } from '@netsplit/checkers';
import { type Explainer, type Finding, nameOf } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { type Answer, isReadOnly, keysOf, type List, storeOf } from '../../given.ts';
import { hasAppended, isWellFormed, type Observed, readsOf } from '../history.ts';
import type { Asked, Run } from '../run.ts';
import { isAbout } from './left-lock.ts';
import { mentions } from './mentions.ts';

type Found = Finding<Transactions> | undefined;

interface Committed extends Observed {
  readonly asked: Asked;
  readonly timestamp: number;
}

/** The list that the reader got for the key does not fit the timestamp of the writer. */
interface Misread {
  readonly reader: Committed;
  readonly writer: Committed;
  readonly key: string;
  readonly list: List;
}

function committedIn({ operations }: Run): Committed[] {
  return operations.flatMap((asked) => {
    if (asked.request.kind !== 'transact') return [];
    const answer = asked.response as Answer | undefined;
    const observed = { id: asked.id, steps: asked.request.steps, answer };
    if (answer?.kind !== 'committed' || !isWellFormed(observed)) return [];
    const { timestamp } = answer;
    return typeof timestamp === 'number' ? { ...observed, asked, timestamp } : [];
  });
}

function named({ id, timestamp }: Committed): string {
  return `${id} (timestamp ${Number(timestamp.toFixed(3))})`;
}

function isBefore({ asked: one }: Committed, { asked: other }: Committed): boolean {
  return (one.answeredAtMs ?? Infinity) <= other.invokedAtMs;
}

function misreadsIn(all: readonly Committed[]): Misread[] {
  return all.flatMap((reader) =>
    readsOf(reader).flatMap(([key, list]) =>
      all
        .filter((writer) => writer !== reader && hasAppended(writer, key))
        .filter((writer) =>
          list.includes(writer.id)
            ? writer.timestamp > reader.timestamp
            : writer.timestamp < reader.timestamp || isBefore(writer, reader),
        )
        .map((writer) => ({ reader, writer, key, list })),
    ),
  );
}

/** The messages between the client of a transaction and the store of a key. `end` is the first one of a new kind. */
function visitOf(cluster: Run, { id, node: client }: Asked, key: string) {
  const store = storeOf(key);
  const about = cluster.delivered(
    ({ from, node, message }) =>
      ((from === client && node === store) || (from === store && node === client)) &&
      isAbout(cluster, message, id),
  );
  const namesKeys = about.some(({ message }) => mentions(message, key));
  const keys = keysOf(
    cluster.operations.flatMap(({ request }) => (request.kind === 'transact' ? request.steps : [])),
  );
  const own = about.filter(
    ({ message }) =>
      !namesKeys || mentions(message, key) || !keys.some((one) => mentions(message, one)),
  );
  const calls = own.filter(({ node }) => node === store);
  const [first] = calls;
  const end = calls.find(({ message }) => nameOf(message) !== nameOf(first?.message));
  const replies = own.filter(
    ({ node, sentBy }) => node === client && sentBy < (end?.event ?? Infinity),
  );
  return { calls, first, end, replies };
}

/** Names a release of an aborted transaction that reached the key between two events. */
function foreignRelease(cluster: Run, key: string, after: number, before: number) {
  for (const asked of cluster.operations) {
    if (asked.response?.kind !== 'aborted' || asked.request.kind !== 'transact') continue;
    if (!keysOf(asked.request.steps).includes(key)) continue;
    const { calls, first } = visitOf(cluster, asked, key);
    const release = calls.find(
      ({ event, message }) =>
        event > after && event < before && nameOf(message) !== nameOf(first?.message),
    );
    if (release !== undefined)
      return `In between, it got '${nameOf(release.message)}' for the aborted ${asked.id} in #${release.event}`;
  }
  return undefined;
}

function twoHolders(cluster: Run, all: readonly Committed[], key: string): Found {
  const holds = all
    .filter(({ steps }) => !isReadOnly(steps) && keysOf(steps).includes(key))
    .flatMap((writer) => {
      const { replies, end } = visitOf(cluster, writer.asked, key);
      const from = replies.at(-1)?.sentBy;
      return from === undefined ? [] : { writer, from, to: end?.event ?? Infinity };
    })
    .toSorted((one, other) => one.from - other.from);
  for (const second of holds) {
    const first = holds.find(
      ({ writer, from, to }) =>
        from < second.from &&
        second.from < to &&
        (hasAppended(writer, key) || hasAppended(second.writer, key)),
    );
    if (first === undefined) continue;
    const sentence = `${storeOf(key)} let ${first.writer.id} have ${keyText(key)} in #${first.from}, and ${second.writer.id} in #${second.from}, before the decision on ${first.writer.id} had come`;
    const release = foreignRelease(cluster, key, first.from, second.from);
    return release === undefined
      ? {
          sentence,
          advice:
            'A writer locks each key that it reads or appends to, until its decision reaches that store. Another writer waits for that lock or aborts.',
        }
      : {
          sentence: `${sentence}. ${release}`,
          advice:
            'Only its holder frees a lock, so check the name in a release. A writer locks the keys that it only reads too.',
        };
  }
  return undefined;
}

function changedTimestamp(cluster: Run, reader: Committed): Found {
  const hasIt = ({ message }: { message: unknown }) =>
    numbersIn(message).includes(reader.timestamp);
  const calls = cluster.sent(
    ({ node, message }) => node === reader.asked.node && isAbout(cluster, message, reader.id),
  );
  const [first] = calls;
  const later = calls.find(hasIt);
  if (first === undefined || later === undefined || later.event === first.event) return undefined;
  if (nameOf(first.message) !== nameOf(later.message)) return undefined;
  return {
    sentence: `${named(reader)} sent that timestamp in #${later.event}, but not with its first read in #${first.event}`,
    advice:
      'A read-only transaction chooses its timestamp once. It keeps it for all keys, and for each retry.',
  };
}

function numbersIn(value: unknown): number[] {
  if (typeof value === 'number') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(numbersIn) : [];
}

function byTimestamps({ reader, writer, key, list }: Misread): Found {
  if (writer.timestamp <= reader.timestamp) return undefined;
  if (list.includes(writer.id)) {
    return {
      sentence: `${named(reader)} got a version of ${keyText(key)} above its timestamp, that of ${named(writer)}`,
      advice: isReadOnly(reader.steps)
        ? 'A store keeps all versions, each with the final timestamp of its writer. A read at t takes the latest one at or below t.'
        : 'A writer commits above each version that it has read. The store proposes more than the final timestamp of that version, and the writer takes the greatest proposal.',
    };
  }
  const { invokedAtMs } = reader.asked;
  if (reader.timestamp >= invokedAtMs || writer.timestamp > invokedAtMs) return undefined;
  return {
    sentence: `${named(reader)} began at the true time ${Number(invokedAtMs.toFixed(3))}, but its timestamp is below that of ${named(writer)}, which had ended`,
    advice:
      'A clock may be behind. So every transaction takes at least trueTime(this.now()).latest when its request comes, also one that only reads.',
  };
}

function byOrder(cluster: Run, { reader, writer, key, list }: Misread): Found {
  if (writer.timestamp >= reader.timestamp) return undefined;
  const store = storeOf(key);
  const shown = JSON.stringify(list.filter((id) => id !== reader.id));
  const served = visitOf(cluster, reader.asked, key).replies.find(({ message }) =>
    JSON.stringify(message).includes(shown),
  )?.sentBy;
  const { first, end, replies } = visitOf(cluster, writer.asked, key);
  if (served === undefined || first === undefined) return undefined;
  const read = `${store} gave ${keyText(key)} to ${named(reader)} in #${served}`;
  if (first.event > served) {
    const sentence = `${read}. ${named(writer)} reached that key only in #${first.event}`;
    const above = replies.find(({ message }) =>
      numbersIn(message).some((number) => number > reader.timestamp),
    );
    if (above !== undefined) {
      return {
        sentence: `${sentence}, and got a greater number in #${above.event}`,
        advice:
          'A writer takes the greatest of all proposals and its own latest, whichever store replies last.',
      };
    }
    return {
      sentence: `${sentence}, and ${store} proposed it no timestamp above that read`,
      advice: isReadOnly(reader.steps)
        ? 'Each read raises the greatest timestamp at which its key was used, and nothing lowers it again. A store proposes more than that.'
        : 'A commit raises the greatest timestamp of each of its keys to its final timestamp, also of a key that it only read. A store proposes more than that.',
    };
  }
  if (end === undefined || end.event > served) {
    if (!isReadOnly(reader.steps)) return undefined;
    const release = foreignRelease(cluster, key, first.event, served);
    const sentence = `${read}, while ${named(writer)} was prepared there since #${first.event}`;
    const toWait =
      'A store holds a read back while a prepared writer could still commit at or below its timestamp. Compare with the first proposal for that writer: a repeated prepare must not raise it.';
    return release === undefined
      ? { sentence, advice: toWait }
      : {
          sentence: `${sentence}. ${release}`,
          advice: `${toWait} If it does both, check that the release of another transaction does not free the lock of ${writer.id}.`,
        };
  }
  const release = foreignRelease(cluster, key, first.event, end.event);
  const sentence = `${store} got '${nameOf(first.message)}' for ${writer.id} in #${first.event}, and '${nameOf(end.message)}' in #${end.event}, both before that read in #${served}`;
  return release === undefined
    ? {
        sentence,
        advice: isReadOnly(reader.steps)
          ? 'Follow that decision in the store. It adds a version with the final timestamp, and keeps the older ones. A read at t takes the latest version at or below t.'
          : 'A writer reads the newest version of each key that it locks, because its final timestamp is not known yet. If your store does that, follow that decision in the store: it adds a version with the final timestamp.',
      }
    : {
        sentence: `${sentence}. ${release}`,
        advice: `${writer.id} may have lost its lock before its commit came. Only its holder frees a lock, so check the name in a release.`,
      };
}

export const wrongSnapshot: Explainer<Transactions> = (cluster, { kind, sentence }) => {
  if (kind !== 'invariant' || /^(G1a|internal|unwritten|duplicate)|true time/.test(sentence))
    return undefined;
  const all = committedIn(cluster);
  for (const misread of misreadsIn(all)) {
    const { reader, key } = misread;
    const found =
      (isReadOnly(reader.steps) ? changedTimestamp(cluster, reader) : undefined) ??
      byTimestamps(misread) ??
      twoHolders(cluster, all, key) ??
      byOrder(cluster, misread);
    if (found !== undefined) return found;
  }
  return undefined;
};
