// Part F. A transaction without a rival is aborted, or a read waits for ever. The cause lies with an earlier transaction, whose lock is still there.

import { keyText } from '@netsplit/checkers';
import { type Act, type Explainer, nameOf } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { isReadOnly, keysOf, PATIENCE_MS, storeOf } from '../../given.ts';
import { mentions } from './mentions.ts';
import type { Asked, Run } from '../run.ts';

interface LeftLock {
  readonly sentence: string;
  readonly at: Act<Transactions>;
  readonly advice: string;
}

/** A message of one transaction may carry the list of a key, and so the names of earlier writers. */
export function isAbout({ operations }: Run, message: unknown, id: string): boolean {
  if (!mentions(message, id)) return false;
  const withoutLists = JSON.stringify(message, (_, value: unknown) =>
    Array.isArray(value) && value.every((one) => typeof one === 'string') ? [] : value,
  );
  return mentions(withoutLists, id) || !operations.some((one) => mentions(withoutLists, one.id));
}

/** Finds a writer whose last message to the store of a key is of the same kind as its first one, which asked for the lock. */
function lockOf(cluster: Run, { id }: Asked, key: string): LeftLock | undefined {
  const store = storeOf(key);
  const about = cluster.delivered(
    ({ node, message }) => node === store && isAbout(cluster, message, id),
  );
  // A release may overtake the request for the lock.
  const [first] = about
    .filter(({ message }) => mentions(message, key))
    .toSorted((one, other) => one.sentBy - other.sentBy);
  if (first === undefined) return undefined;
  const name = nameOf(first.message);
  const keys = keysOf(
    cluster.operations.flatMap(({ request }) => (request.kind === 'transact' ? request.steps : [])),
  );
  // A message that names no key is about all keys of its transaction.
  const own = about.filter(
    ({ message }) => mentions(message, key) || !keys.some((one) => mentions(message, one)),
  );
  const at = own.at(-1) ?? first;
  if (nameOf(at.message) !== name) return undefined;
  const [answer] = cluster.responses((act) => act.id === id);
  if (answer === undefined) return undefined;
  const other = own.findLast(({ message }) => nameOf(message) !== name);
  if (other === undefined) {
    const [last] = cluster.delivered(({ event }) => event === answer.event);
    const isAboutOthers = keys.some((one) => one !== key && mentions(last?.message, one));
    // The store that refused a lock needs no release.
    if (answer.response.kind === 'aborted' && last?.from === store && !isAboutOthers)
      return undefined;
    return {
      sentence: `${id} ended in #${answer.event}, but ${store} got nothing about ${id} and ${keyText(key)} except '${name}', last in #${at.event}`,
      at: answer.event > at.event ? answer : at,
      advice: `${id} may still hold the lock on ${keyText(key)}. A transaction that ends frees all its keys, also those without a reply. Repeat each release until that store has acknowledged it for that key.`,
    };
  }
  return {
    sentence: `${store} got '${name}' for ${id} and ${keyText(key)} in #${at.event}, after '${nameOf(other.message)}' in #${other.event}`,
    at,
    advice: `This late message may have locked ${keyText(key)} for ${id}, which has ended. A store remembers each transaction that has ended, also one that had no lock there, and ignores its late messages.`,
  };
}

/** Looks only at the keys that the last message before the abort is about. */
export function leftLock(cluster: Run, aborted: Asked): LeftLock | undefined {
  const [answer] = cluster.responses(({ id }) => id === aborted.id);
  const [refusal] = cluster.delivered(({ event }) => event === answer?.event);
  if (refusal === undefined || aborted.request.kind !== 'transact') return undefined;
  if (cluster.spec.nodes[refusal.from] !== 'store-spanner') return undefined;
  const atStore = keysOf(aborted.request.steps).filter((key) => storeOf(key) === refusal.from);
  const named = atStore.filter((key) => mentions(refusal.message, key));
  return lockAmong(cluster, named.length > 0 ? named : atStore, aborted);
}

/** Looks only at the keys that an open reader still asks for. */
export const readBehindALock: Explainer<Transactions> = (cluster, { kind, advice }) => {
  if (kind !== 'stalled' || advice !== undefined) return undefined;
  const reader = cluster.operations.find(({ answered }) => !answered);
  if (reader?.request.kind !== 'transact' || !isReadOnly(reader.request.steps)) return undefined;
  const recent = cluster.delivered(
    ({ from, atMs, message }) =>
      from === reader.node &&
      atMs > cluster.nowMs - 2 * PATIENCE_MS &&
      mentions(message, reader.id),
  );
  const keys = keysOf(reader.request.steps).filter((key) =>
    recent.some(({ node, message }) => node === storeOf(key) && mentions(message, key)),
  );
  const lock = lockAmong(cluster, keys, reader);
  return (
    lock && {
      ...lock,
      sentence: `${reader.id} still asks for ${keys.map(keyText).join(' and ')}. ${lock.sentence}`,
    }
  );
};

function lockAmong(cluster: Run, keys: readonly string[], blocked: Asked): LeftLock | undefined {
  const writers = cluster.operations.filter(
    ({ id, request }) =>
      id !== blocked.id && request.kind === 'transact' && !isReadOnly(request.steps),
  );
  const found = keys.flatMap((key) =>
    writers.flatMap((writer) => {
      const lock = lockOf(cluster, writer, key);
      return lock === undefined
        ? []
        : [{ lock, isCommitted: writer.response?.kind === 'committed' }];
    }),
  );
  // A committed writer surely had the lock. An aborted one may have been refused.
  return (found.find(({ isCommitted }) => isCommitted) ?? found[0])?.lock;
}
