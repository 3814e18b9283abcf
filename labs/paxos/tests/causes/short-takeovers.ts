// Part B: a new leader did not finish all slots up to the highest one in use.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog, SlotValue } from '../../contract.ts';
import { majority } from '../../given.ts';
import { valueText } from '../vote-count.ts';
import { partsAround } from './contents.ts';
import { crashBetween } from './restarts.ts';

const TAKE_THE_MAXIMUM =
  'Check how a new leader finds its highest slot: take the maximum, as a number, of all slots in all promises, its own too. The last key of a map need not be the highest. The order of saved slots can change with a restart, so an extra sync may hide that mistake. Propose every slot up to the maximum, and put new commands behind it.';

/** A command is chosen behind an open slot, for which nobody has accepted a no-op. */
export const unfilledHole: Explainer<ReplicatedLog> = (cluster, { kind }) => {
  if (kind !== 'expectation') return undefined;
  const chosen = cluster.outputs('chosen');
  const slots = new Set(chosen.map(({ data }) => data.slot));
  const last = Math.max(...cluster.outputs('applied').map(({ data }) => data.slot));
  const at = chosen.find(({ data }) => data.slot > last && !slots.has(data.slot - 1));
  if (at === undefined || at.data.command === null) return undefined;
  const { slot } = at.data;
  const votes = cluster.outputs('accepted').filter(({ data }) => data.slot === slot - 1);
  if (votes.length === 0 || votes.some(({ data }) => data.command === null)) return undefined;
  if (new Set(votes.map(({ node }) => node)).size >= majority(cluster.nodesOf('replica').length))
    return undefined;
  const open = `Slot ${slot} was chosen at #${at.event}. Slot ${slot - 1} is still open, and no replica has accepted a no-op for it`;
  const fill = `A new leader proposes a value for each open slot below the highest one that a promise names or that it knows to be chosen. It takes a no-op if no promise names a vote.`;
  const sent = cluster.sent(
    ({ node, event }) =>
      cluster.nodesOf('replica').includes(node) && node !== at.node && event > at.event,
  );
  const tellers = new Set(
    sent.filter(({ message }) => partsAround(message, at.data).length > 0).map(({ node }) => node),
  );
  const silent = new Set(
    chosen
      .filter(({ node, data }) => data.slot === slot && node !== at.node && !tellers.has(node))
      .map(({ node }) => node)
      .filter((node) => crashBetween(cluster, node, 0, Infinity) === undefined),
  );
  // The code may send commands in another form. And one teller may be the new leader, which sends no promise.
  const isReadable =
    cluster.sent(
      ({ node, message }) => node === at.node && partsAround(message, at.data).length > 0,
    ).length > 0;
  if (!isReadable || tellers.size > 1 || silent.size < 2)
    return { sentence: open, at, advice: fill };
  return {
    sentence: `${open}. ${[...silent].toSorted().join(', ')} know that slot ${slot} is chosen, and none of their messages since holds its command`,
    at,
    advice: `Check that a promise also names the chosen slots behind a hole. Without slot ${slot}, a new leader sees no hole before it. ${fill}`,
  };
};

/** Whether a message holds a command with its slot: as a pair, under a key, or beside a field `slot`. */
function names(message: unknown, vote: SlotValue): boolean {
  return partsAround(message, vote).some((part) =>
    Array.isArray(part)
      ? part[0] === vote.slot
      : part['slot'] === vote.slot || partsAround(part[vote.slot], vote).length > 0,
  );
}

/** A leader had a vote, or was told of one. It took over earlier slots, and gave that of the vote to a new request. */
export const namedSlotReused: Explainer<ReplicatedLog> = (cluster, { kind, event }) => {
  const slot = cluster.outputs().find((act) => act.event === event)?.data.slot;
  if (kind !== 'invariant' || slot === undefined) return undefined;
  const clients = cluster.nodesOf('client');
  const causes = new Map(cluster.delivered().map((act) => [act.event, act]));
  const votes = cluster.outputs('accepted');
  const inSlot = votes.filter(({ data }) => data.slot === slot);
  const claim = cluster.outputs('chosen').find(({ data }) => data.slot === slot);
  if (claim === undefined) return undefined;
  for (const { node, data, event: voted } of inSlot) {
    if (voted < claim.event || valueText(data.command) === valueText(claim.data.command)) continue;
    // A leader may ask itself by a message.
    const causeOf = (at: number): ReturnType<typeof causes.get> => {
      const cause = causes.get(at);
      return cause?.from === node ? causes.get(cause.sentBy) : cause;
    };
    const request = causeOf(voted);
    if (request === undefined || !clients.includes(request.from)) continue;
    // The promise that completes the majority is a reply, at which the leader votes and turns to others.
    const own = votes.filter((act) => act.node === node && act.event < request.event);
    const promise = own
      .map((act) => causeOf(act.event))
      .findLast(
        (cause) =>
          cause !== undefined &&
          !clients.includes(cause.from) &&
          causes.get(cause.sentBy)?.from === node &&
          cluster.sent((act) => act.event === cause.event && act.to !== cause.from).length > 0,
      );
    if (promise === undefined || crashBetween(cluster, node, promise.event, voted) !== undefined)
      continue;
    const top = Math.max(
      ...own.filter((act) => causeOf(act.event) === promise).map((act) => act.data.slot),
    );
    if (top >= slot) continue;
    const reuse = `At #${promise.event}, ${node} took over only up to slot ${top}. It gave slot ${slot} to a request of ${request.from} at #${request.event}`;
    if (inSlot.some((vote) => names(promise.message, vote.data)))
      return {
        sentence: `${reuse}, though the reply of ${promise.from} at #${promise.event} named a vote in that slot`,
        advice: TAKE_THE_MAXIMUM,
      };
    const old = own.findLast((act) => act.data.slot === slot && act.event < promise.event);
    const write =
      old &&
      cluster.acts.find(
        (act) =>
          act.kind === 'wrote' &&
          act.event === old.event &&
          partsAround(act.value, old.data).length > 0,
      );
    if (write === undefined) continue;
    return {
      sentence: `${reuse}, though it had written its own vote in that slot to disk at #${write.event}`,
      advice: `${TAKE_THE_MAXIMUM} If that holds, check that ${node} still has that vote, also after a restart, and names it in its own promise.`,
    };
  }
  return undefined;
};
