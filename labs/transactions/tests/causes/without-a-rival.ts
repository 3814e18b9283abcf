// Parts C, D and F. A transaction is aborted, waits or misses an append, although it has no rival. Advice on conflicts would mislead.

import { keyText } from '@netsplit/checkers';
import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { DATABASE, isReadOnly, keysOf, type Statement } from '../../given.ts';
import { mentions } from './mentions.ts';
import type { Asked, Run } from '../run.ts';

const FALSE_CONFLICTS: Readonly<Record<string, string>> = {
  C1: 'Find the check that aborts it. A lock of its own never blocks a transaction, so it does not wait for itself. A transaction that has ended holds no locks.',
  C7: 'Find the check that aborts it. Only a version that was committed after its snapshot is a conflict. The latest version in its snapshot is none: look at the comparison, and at the number that the snapshot gets.',
  D1: 'Find the check that aborts it. The reply to a write-row shows the row after the write, and its own lock or write there is no conflict. Neither is a write below its start. A transaction that commits replaces all its locks.',
  F1: 'Find the check that aborts it. Its own lock is no conflict, and a transaction that has ended frees all its keys, also those that it only read.',
};

function ranOneByOne({ operations }: Run): boolean {
  return operations
    .slice(0, -1)
    .every((one, at) => (one.answeredAtMs ?? Infinity) < (operations[at + 1]?.invokedAtMs ?? 0));
}

function hasSnapshots({ spec }: Run): boolean {
  return spec.nodes[DATABASE] === 'database-snapshots';
}

export const abortedAlone: Explainer<Transactions> = (cluster, violation, { id }) => {
  if (hasSnapshots(cluster) && /runs alone and is aborted|uses its keys$/.test(violation.sentence))
    return {
      advice:
        "Find the check that aborts it. Only a version after its snapshot is a conflict, and only of a key that it appends to. Compare timestamps as numbers: as texts, '10' is less than '2'.",
    };
  if (violation.sentence.endsWith('no other transaction uses its keys'))
    return {
      advice:
        'Two transactions of one client run at once, on different keys of the same stores. A lock covers one key, not a whole store. Keep the state and the replies of each transaction apart.',
    };
  const advice = FALSE_CONFLICTS[id];
  const isAborted = cluster.operations.at(-1)?.response?.kind === 'aborted';
  return advice !== undefined &&
    violation.kind === 'expectation' &&
    isAborted &&
    ranOneByOne(cluster)
    ? { advice }
    : undefined;
};

/** Names the statements of the first writer in a sentence, so that the report shows where its append was lost. */
function statementsOfWriter(cluster: Run, sentence: string): string {
  const writer = cluster.operations.find(
    ({ id, request }) =>
      request.kind === 'transact' && !isReadOnly(request.steps) && mentions(sentence, id),
  );
  if (writer === undefined) return '';
  const events = cluster
    .delivered(
      ({ node, message }) => node === DATABASE && (message as Statement).transaction === writer.id,
    )
    .map(({ event }) => `#${event}`);
  return `. ${DATABASE} got the statements of ${writer.id} in ${events.join(', ')}`;
}

/** Advice for a transaction of the sentence that reads a key after its own append to it. */
function onReadAfterAppend({ operations }: Run, sentence: string): string {
  for (const { id, request } of operations) {
    if (request.kind !== 'transact' || !mentions(sentence, id)) continue;
    const { steps } = request;
    const append = steps.find(
      ({ kind, key }, at) =>
        kind === 'append' && steps.slice(at + 1).some((one) => one.key === key),
    );
    if (append !== undefined)
      return ` If your code does both, look at the read of ${keyText(append.key)} after the append of ${id}: it must not turn the exclusive lock into a shared one.`;
  }
  return '';
}

export const missedAlone: Explainer<Transactions> = (cluster, violation, { id }) => {
  if (id !== 'C1' && id !== 'C7') return undefined;
  if (!/^(lost-update|stale read|realtime|G-single|incompatible-order)/.test(violation.sentence))
    return undefined;
  if (!ranOneByOne(cluster)) return undefined;
  return {
    sentence: `Each transaction had ended before the next one began, so there was no conflict${statementsOfWriter(cluster, violation.sentence)}`,
    advice: `A commit adds the name of its transaction to the stored list of each key that it appends to. ${id === 'C1' ? `A read returns that list.${onReadAfterAppend(cluster, violation.sentence)}` : 'A snapshot includes the last commit before its first statement, and a read takes the latest version in it: look at that comparison.'}`,
  };
};

function uses({ request }: Asked, key: string): boolean {
  return request.kind === 'transact' && keysOf(request.steps).includes(key);
}

export const waitsAlone: Explainer<Transactions> = (cluster, violation) => {
  if (!violation.sentence.startsWith('a statement has had no result')) return undefined;
  const open = cluster.operations.filter(({ answered }) => !answered);
  const about = (id: string) =>
    cluster.delivered(
      ({ node, message }) => node === DATABASE && (message as Statement).transaction === id,
    );
  for (const waiter of open) {
    const statement = about(waiter.id).at(-1)?.message as Statement | undefined;
    if (statement === undefined || !('key' in statement)) continue;
    const { key } = statement;
    if (open.some((one) => one !== waiter && uses(one, key))) continue;
    const sentence = `No other open transaction uses ${keyText(key)}`;
    if (hasSnapshots(cluster)) {
      return { sentence, advice: 'So the statement can go on at once: end it with this.finish.' };
    }
    const [end] = cluster.operations
      .filter((one) => one.answered && uses(one, key))
      .flatMap(({ id }) => about(id).at(-1) ?? [])
      .toSorted((one, other) => other.event - one.event);
    if (end === undefined) {
      return {
        sentence,
        advice:
          'So the statement can go on at once: end it with this.finish. A transaction never waits for a lock of its own.',
      };
    }
    const { transaction, kind } = end.message as Statement;
    const how = kind === 'commit' || kind === 'rollback' ? `its ${kind}` : 'an abort';
    const began = about(waiter.id).find(
      ({ message }) => (message as Statement).number === statement.number,
    );
    const waited = began !== undefined && began.event < end.event;
    return {
      sentence: `${sentence}. ${transaction} had used it, and ended with ${how} in #${end.event}`,
      at: waited ? end : began,
      advice: `When a transaction ends with ${how}, free all its locks${waited ? ', and then look at every waiting statement again' : ''}. A transaction never waits for a lock of its own. End each statement with this.finish or this.abort.`,
    };
  }
  return undefined;
};
