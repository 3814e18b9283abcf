// Part G. A group does not take the next configuration. It may wait for a shard that it gets, or for the receipt of one that it gives away.

import { type Explainer, nameOf } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { FIRST_CONFIGURATION, groupOf } from '../../given.ts';
import type { Run } from '../run.ts';

const RECENT_MS = 2000;

/** The groups that give shards to `group` in a configuration, and those that get shards from it. */
function partnersIn({ operations }: Run, number: number, group: string) {
  const all = [
    FIRST_CONFIGURATION.shards,
    ...operations.flatMap(({ request }) => (request.kind === 'assign' ? [request.shards] : [])),
  ];
  const moves = (all[number] ?? [])
    .map((to, shard) => ({ from: all[number - 1]?.[shard] ?? to, to }))
    .filter(({ from, to }) => from !== to);
  return {
    givers: [...new Set(moves.filter(({ to }) => to === group).map(({ from }) => from))],
    takers: [...new Set(moves.filter(({ from }) => from === group).map(({ to }) => to))],
  };
}

export const unendedMove: Explainer<Transactions> = (cluster, { kind, sentence, advice = '' }) => {
  const [, group, next] =
    /The log of (g\d) has no entry with configuration (\d+)/.exec(sentence) ?? [];
  if (kind !== 'stalled' || group === undefined) return undefined;
  if (!advice.includes('as soon as the group waits for no shard')) return undefined;
  const number = Number(next) - 1;
  const servers = cluster.nodesOf('server');
  const isOf = (node: string, wanted: string) => servers.includes(node) && groupOf(node) === wanted;
  // The test may have crashed the group since.
  const endMs = cluster.sent(({ node }) => isOf(node, group)).at(-1)?.atMs ?? 0;
  const recent = cluster.sent(({ atMs }) => atMs > endMs - RECENT_MS && atMs <= endMs);
  const lastOf = (from: string, to: string) =>
    recent.findLast((act) => isOf(act.node, from) && isOf(act.to, to));
  const stillSends = (from: string, to: string): string[] => {
    const act = lastOf(from, to);
    return act === undefined
      ? []
      : [`${from} still sends ${nameOf(act.message)} to ${to} in #${act.event}`];
  };
  const { givers, takers } = partnersIn(cluster, number, group);
  const facts = givers.flatMap((giver) => {
    const talk = [...stillSends(giver, group), ...stillSends(group, giver)];
    return talk.length > 0 ? talk : [`${giver} and ${group} no longer send each other anything`];
  });
  const taker = takers.find((one) => lastOf(group, one) !== undefined);
  if (taker === undefined)
    return facts.length === 0 ? undefined : { sentence: facts.join('. '), advice };
  const gives = `In configuration ${number}, ${group} gives a shard to ${taker}`;
  return {
    sentence: [...new Set([...facts, gives, ...stillSends(group, taker)])].join('. '),
    advice: `If ${group} waits until ${taker} acknowledges its shard: ${taker} has to acknowledge each copy, also after later configurations, and reach every server of ${group} in the end. Otherwise: ${advice}`,
  };
};
