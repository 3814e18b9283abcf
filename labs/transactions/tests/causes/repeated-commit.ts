// Part F. An append is missing after a store has got a copy of an older commit. Advice on locks would mislead.

import { keyText } from '@netsplit/checkers';
import { type Explainer, nameOf } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { storeOf } from '../../given.ts';
import { mentions } from './mentions.ts';
import type { Asked } from '../run.ts';

function appendsTo({ request }: Asked, key: string): boolean {
  return (
    request.kind === 'transact' &&
    request.steps.some((step) => step.kind === 'append' && step.key === key)
  );
}

export const repeatedCommit: Explainer<Transactions> = (cluster, { sentence }) => {
  const key = /(?:read|both found) ([\w-]+) (?:without|as)/.exec(sentence)?.[1];
  if (key === undefined) return undefined;
  const store = storeOf(key);
  const writers = cluster.operations.filter(
    (one) => one.response?.kind === 'committed' && appendsTo(one, key),
  );
  const arrivals = cluster.delivered(({ node }) => node === store);
  for (const older of writers) {
    const own = arrivals.filter(({ message }) => mentions(message, older.id));
    // The first message of a writer asks for the lock, and a later one of another kind commits.
    const commit = own.find(({ message }) => nameOf(message) !== nameOf(own[0]?.message));
    if (commit === undefined) continue;
    const text = JSON.stringify(commit.message);
    const copy = own.findLast(({ message }) => JSON.stringify(message) === text) ?? commit;
    const newer = writers.find(
      ({ id, invokedAtMs, answeredAtMs = Infinity }) =>
        mentions(sentence, id) && invokedAtMs > commit.atMs && answeredAtMs < copy.atMs,
    );
    if (newer === undefined) continue;
    return {
      sentence: `${store} got '${nameOf(commit.message)}' for ${older.id} in #${commit.event}, and again in #${copy.event}. In between, ${newer.id} had appended to ${keyText(key)}`,
      at: copy,
      advice:
        'A copy of a commit may come after later commits. Store its version only while its transaction holds the lock. After that, only reply.',
    };
  }
  return undefined;
};
