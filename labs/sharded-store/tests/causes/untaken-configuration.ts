// Follows a configuration from the masters to the outputs of a group, and names the step that is missing.

import type { Explainer, Finding } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG, MASTERS } from '../../given.ts';
import type { Store } from '../store.ts';
import { blamedMove, configurationsIn } from './move-steps.ts';
import { type Move, stopOf, unfinishedMoves } from './moves.ts';
import {
  alone,
  arrivals,
  entries,
  group,
  isRecent,
  messages,
  type Party,
  toldSince,
} from './traffic.ts';

type Found = Finding<ShardedStore> | undefined;

export const untakenConfiguration: Explainer<ShardedStore> = (cluster, violation) => {
  const move = blamedMove(cluster, violation);
  if (violation.kind !== 'stalled' || move === undefined) return undefined;
  const isStopped = stopOf(cluster, move) !== undefined;
  const due = group(cluster, isStopped ? move.to : (move.from ?? move.to));
  const found =
    withoutOutput(cluster, due, move) ??
    onlyTheEmptyOne(cluster, due) ??
    notAppended(cluster, due, move) ??
    stillWaiting(cluster, due, move) ??
    oneServerAsks(cluster, due, move);
  const state = `${due.name} has not output '${due.name === move.to ? 'serves' : 'stops'}' for shard ${move.shard} of configuration ${move.number}`;
  return (
    found && {
      ...found,
      sentence: `this did not happen within ${violation.withinMs} ms: ${violation.goal}. ${state}. ${found.sentence}`,
      isWhole: true,
    }
  );
};

/** The first configuration has come out of the log. Its shards need no data, so the outputs are due at once. */
function withoutOutput(cluster: Store, due: Party, { from, shard, number }: Move): Found {
  const at = arrivals(cluster, alone(LOG), due).find(({ message }) =>
    configurationsIn(message).includes(number),
  );
  if (from !== null || at === undefined) return undefined;
  const read = `${at.node} got that configuration from its log at #${at.event}`;
  const served = cluster.outputs('serves').filter(({ node }) => node === at.node);
  if (served.length === 0) {
    return {
      sentence: `${read}, and has output 'serves' for no shard`,
      at,
      advice:
        "In onEntry, output 'serves' for each shard that the configuration gives to groupOf(this.id). If that code is there, look at its conditions. If they compare the new configuration with the present one, replace the present one only afterwards.",
    };
  }
  const others = new Set(served.map(({ data }) => JSON.stringify(data)));
  return {
    sentence: `${read}. It has output 'serves' with ${[...others].slice(0, 2).join(', ')}${others.size > 2 ? ' …' : ''}, but not with ${JSON.stringify({ shard, number })}`,
    at,
    advice:
      'The shards are the numbers 0 to 9, and the output has the number of the new configuration. Look at the bounds of your loop, and at conditions that take 0 for false. A loop with `for … in` gives texts instead of numbers.',
  };
}

function onlyTheEmptyOne(cluster: Store, due: Party): Found {
  const heard = arrivals(cluster, group(cluster, MASTERS), due);
  const numbers = new Set(heard.flatMap(({ message }) => configurationsIn(message)));
  const at = heard.at(-1);
  const made = cluster.outputs('configuration').find(({ node }) => node === at?.from);
  if (at === undefined || made === undefined || made.event > at.sentBy) return undefined;
  if (numbers.size !== 1 || !numbers.has(0) || !isRecent(cluster, at)) return undefined;
  return {
    sentence: `The masters have sent ${due.name} only configuration 0. ${at.from} last did at #${at.sentBy}, although it had made configuration 1 at #${made.event}`,
    at,
    advice: `Look at the question in #${at.sentBy}. A server asks for the number after its own. A master answers with the configuration of that number: the list begins with NO_GROUPS, so the number is the index.`,
  };
}

/** The masters keep telling a configuration that the group never appends. */
function notAppended(cluster: Store, due: Party, move: Move): Found {
  const heard = arrivals(cluster, group(cluster, MASTERS), due).at(-1);
  const [number] = configurationsIn(heard?.message);
  const made = cluster.outputs('configuration').find(({ data }) => data.number === number)?.data;
  // A group that has appended anything may have a form of its own for configurations.
  if (heard === undefined || made === undefined || entries(cluster, due).length > 0)
    return undefined;
  if (made.number > move.number || !isRecent(cluster, heard)) return undefined;
  const isMember = made.groups.includes(due.name);
  return {
    sentence: `${heard.from} keeps sending configuration ${made.number} to ${heard.node} (#${heard.event}), and ${due.name} has never appended an entry`,
    at: heard,
    advice: isMember
      ? 'In onMessageFrom, append the configuration if it is the next one. If that code is there, look at its conditions.'
      : `${due.name} is not among the groups of configuration ${made.number}, but has to append it all the same. A group goes through every configuration, so that it knows who had a shard before.`,
  };
}

/** The group has got all its shards, and has not asked for a configuration since. */
function stillWaiting(cluster: Store, due: Party, move: Move): Found {
  const served = cluster.outputs('serves').filter(({ node }) => due.nodes.includes(node));
  // Such a group may take the same shards over again and again.
  const at = served.find(({ data }) => data.number === served.at(-1)?.data.number);
  const question = messages(cluster, due, group(cluster, MASTERS)).at(-1);
  if (at === undefined || at.data.number >= move.number || isRecent(cluster, at)) return undefined;
  const { number } = at.data;
  const lacksAShard = unfinishedMoves(cluster).some(
    (open) => open.to === due.name && open.number < move.number,
  );
  if (lacksAShard || (question?.event ?? 0) > at.event) return undefined;
  return {
    sentence: `${due.name} has output 'serves' for all shards of configuration ${number}, but has sent nothing to a master${toldSince(cluster, question)}`,
    at,
    advice: `Look at the fields that ${at.node} changes at #${at.event}. When the data of a shard come out of the log, the server has to stop waiting for that shard. A server that waits for none asks the masters for the next configuration in each tick.`,
  };
}

/** Only a server that is away asks the masters. */
function oneServerAsks(cluster: Store, due: Party, move: Move): Found {
  const masters = group(cluster, MASTERS);
  const at = messages(cluster, due, masters).at(-1);
  const reachesLog = (node: string): boolean =>
    isRecent(cluster, arrivals(cluster, alone(node), alone(LOG)).at(-1));
  const idle = due.nodes.find(
    (node) => reachesLog(node) && messages(cluster, alone(node), masters).length === 0,
  );
  if (at === undefined || idle === undefined || at.event < move.made.event || reachesLog(at.node))
    return undefined;
  return {
    sentence: `${at.node} asks the masters (#${at.event}), but does not reach its log. ${idle} does, and has never sent anything to a master`,
    at,
    advice: `Any one server may be away, so each server has to do the work of its group. Find the condition that keeps ${idle} from asking for the next configuration.`,
  };
}
