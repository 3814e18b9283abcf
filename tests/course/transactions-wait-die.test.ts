// Part G with another design: the coordinator asks all shards at once, and a younger transaction tries again instead of waiting.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';

const reference = readFileSync(
  new URL('../../labs/transactions/solution/shard.ts', import.meta.url),
  'utf8',
);

const WAIT_DIE: Edit = [
  'shard.ts',
  reference.slice(reference.indexOf('export function isNew')),
  `const serialOf = ({ transaction }) => Number(transaction.id.slice(1));
  const keysIn = (shard, { transaction }) => keysOf(transaction.steps).filter((key) => shardOf(key) === shard.number);

  export function isNew(shard, { kind, transaction: { id }, from, attempt }) {
    const [own, share] = [shard.coordinated[id], shard.shares?.[id]];
    if (kind === 'begin') return own === undefined;
    if (kind === 'yes') return own?.attempt === attempt && own.missing.includes(from);
    if (kind === 'no') return own?.attempt === attempt && own.missing.length > 0;
    if (kind === 'acknowledge') return own?.unacknowledged.includes(from) === true;
    if (share?.state === 'applied') return false;
    return kind === 'commit' || share === undefined || share.attempt < attempt;
  }

  export function apply(shard, letter) {
    const { kind, transaction, from, attempt, lists } = letter;
    const { id, steps } = transaction;
    const shares = (shard.shares ??= {});
    if (kind === 'prepare') {
      shares[id] = { transaction, attempt, state: 'waiting' };
      return grant(shard);
    }
    if (kind === 'commit') {
      for (const [key, list] of Object.entries(effectOf(id, steps, lists).writes))
        if (shardOf(key) === shard.number) shard.lists[key] = list;
      shares[id].state = 'applied';
      return [...repliesTo(shard, letter), ...grant(shard)];
    }
    const all = shardsOf(transaction);
    const own = (shard.coordinated[id] ??= { transaction, attempt: 0, lists: {}, missing: all, unacknowledged: [...all] });
    if (kind === 'begin') return requestsOf(shard, own);
    if (kind === 'acknowledge') own.unacknowledged = own.unacknowledged.filter((number) => number !== from);
    if (kind === 'no') Object.assign(own, { attempt: own.attempt + 1, missing: all });
    if (kind !== 'yes') return [];
    Object.assign(own.lists, lists);
    own.missing = own.missing.filter((number) => number !== from);
    return own.missing.length > 0 ? [] : [...requestsOf(shard, own), ...answerOf(own)];
  }

  function grant(shard) {
    const shares = Object.values(shard.shares).sort((a, b) => serialOf(a) - serialOf(b));
    return shares.filter(({ state }) => state === 'waiting').flatMap((share) => {
      const keys = keysIn(shard, share);
      const holders = shares.filter((one) => one.state === 'yes' && keysIn(shard, one).some((key) => keys.includes(key)));
      if (holders.length === 0) share.state = 'yes';
      else if (serialOf(holders[0]) < serialOf(share)) share.state = 'no';
      return voteOf(shard, share);
    });
  }

  function voteOf(shard, share) {
    if (share.state !== 'yes' && share.state !== 'no') return [];
    const lists = Object.fromEntries(keysIn(shard, share).map((key) => [key, listIn(shard.lists, key) ?? []]));
    return [{ ...toCoordinator(share.state, share.transaction, shard.number, lists), attempt: share.attempt }];
  }

  const answerOf = (own) => (own.missing.length > 0 ? [] : [toCoordinator('answer', own.transaction, 0, own.lists)]);

  export function repliesTo(shard, { kind, transaction }) {
    if (kind === 'prepare') return voteOf(shard, shard.shares[transaction.id]);
    if (kind === 'commit') return [toCoordinator('acknowledge', transaction, shard.number)];
    return kind === 'begin' ? answerOf(shard.coordinated[transaction.id]) : [];
  }

  export function requestsOf({ number: from }, { transaction, attempt, lists, missing, unacknowledged }) {
    if (missing.length > 0) return missing.map((to) => ({ kind: 'prepare', transaction, from, to, attempt, lists: {} }));
    return unacknowledged.map((to) => ({ kind: 'commit', transaction, from, to, attempt, lists }));
  }`,
];

test('G3, G33, G40, G43, G46 to G48, G50 and G51 accept wait-die', async () => {
  expect(
    sentencesOf(
      await failuresWith('transactions', [WAIT_DIE], 'G3 G33 G40 G43 G46 G47 G48 G50 G51'),
    ),
  ).toEqual([]);
});

test.each([
  ['prepare frees a lock', 'share.attempt < attempt', 'share.attempt !== attempt'],
  [
    'no takes a commit back',
    'own?.attempt === attempt && own.missing.length > 0',
    'own !== undefined',
  ],
  ['yes counts', 'own?.attempt === attempt && own.missing.includes', 'own?.missing.includes'],
])('G40 rejects wait-die in which an old %s', async (_, was, now) => {
  const [failure] = await failuresWith('transactions', [WAIT_DIE, ['shard.ts', was, now]], 'G40');
  expect(failure?.text).toMatch(/earlier\s+attempt/);
  // The rivals of a stuck transaction keep trying.
  expect(failure?.violation.sentence).not.toContain('is missing');
});
