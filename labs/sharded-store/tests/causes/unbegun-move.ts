// Explains a move that is stuck before either group has worked on its data.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG, MASTERS } from '../../given.ts';
import { blamedMove, configurationsIn } from './move-steps.ts';
import { stopOf } from './moves.ts';
import { alone, arrivals, group, isRecent, messages, toldSince } from './traffic.ts';

/** The group that has to act asks the masters, and they have stopped answering before the configuration of the move. */
export const untoldConfiguration: Explainer<ShardedStore> = (cluster, violation) => {
  const move = blamedMove(cluster, violation);
  if (violation.kind !== 'stalled' || move === undefined) return undefined;
  const due = stopOf(cluster, move) === undefined ? (move.from ?? move.to) : move.to;
  const [servers, masters] = [group(cluster, due), group(cluster, MASTERS)];
  const told = messages(cluster, masters, servers);
  const numbers = told.flatMap(({ message }) => configurationsIn(message));
  // Without any number, the masters tell configurations in a form of their own.
  if (numbers.length === 0 || Math.max(...numbers) >= move.number) return undefined;
  const questions = arrivals(cluster, servers, masters).filter((act) => isRecent(cluster, act));
  const at = questions.at(-1);
  if (at === undefined || isRecent(cluster, told.at(-1))) return undefined;
  // A master that is cut off from the log may not know the configuration.
  const knows = (master: string): boolean =>
    cluster.outputs('configuration').findLast(({ node }) => node === master)?.data.number ===
    cluster.outputs('configuration').at(-1)?.data.number;
  if (!knows(at.node)) return undefined;
  return {
    sentence: `this did not happen within ${violation.withinMs} ms: ${violation.goal}. No master has sent ${due} a configuration after number ${Math.max(...numbers)}. ${at.from} still asks ${at.node} (#${at.event}), and the masters have sent ${due} nothing${toldSince(cluster, told.at(-1))}`,
    isWhole: true,
    at,
    advice: `Look at which configuration ${at.from} asks for at #${at.event}: it has to be the one after its own. If it is, find the condition under which ${at.node} does not answer. A master tells every configuration that it has made, however old.`,
  };
};

/** Both groups have the configuration of a move, a server is away, and the new group sends the old one nothing. */
export const unspokenMove: Explainer<ShardedStore> = (cluster, violation) => {
  const move = blamedMove(cluster, violation);
  const stop = move && stopOf(cluster, move);
  if (violation.kind !== 'stalled' || !move?.from || !stop) return undefined;
  const [old, next] = [group(cluster, move.from), group(cluster, move.to)];
  const read = arrivals(cluster, alone(LOG), next).find(({ message }) =>
    configurationsIn(message).includes(move.number),
  );
  const isSince = ({ event }: { readonly event: number }): boolean => event > move.made.event;
  if (read === undefined || messages(cluster, next, old).some(isSince)) return undefined;
  const hasOldSent = messages(cluster, old, next).some(isSince);
  // If these messages go to the wrong server, the report says so already.
  if (hasOldSent && !isRecent(cluster, arrivals(cluster, old, alone(read.node)).at(-1)))
    return undefined;
  const silence = hasOldSent
    ? `${next.name} has sent ${old.name} nothing since, although messages of ${old.name} reach ${read.node}`
    : 'Neither group has sent the other anything since';
  const other = hasOldSent ? 'from taking it if it comes unasked' : `${stop.node} from sending it`;
  const away = [...old.nodes, ...next.nodes].filter(
    (node) => !isRecent(cluster, arrivals(cluster, alone(node), alone(LOG)).at(-1)),
  );
  if (away.length === 0) return undefined;
  return {
    sentence: `this did not happen within ${violation.withinMs} ms: ${violation.goal}. ${stop.node} stopped serving shard ${move.shard} in configuration ${move.number} (#${stop.event}), and ${read.node} got that configuration from its log at #${read.event}. ${silence}. The log does not hear from ${away.join(' and ')}`,
    isWhole: true,
    at: read.event > stop.event ? read : stop,
    advice: `Any one server may be away, so each server has to do the work of its group. Find the condition that keeps ${read.node} from asking for the shard, or ${other}.`,
  };
};
