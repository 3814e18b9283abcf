// Explains a request that its own client holds up.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { TICK_MS } from '../../given.ts';
import { commandsOf } from '../history.ts';

/** For scenes in which all requests are for one key. */
export const passedOver: Explainer<ShardedStore> = (cluster, { kind }) => {
  const commands = commandsOf(cluster);
  const open = commands.find(({ answered }) => !answered);
  if (kind !== 'stalled' || open === undefined) return undefined;
  const later = commands.slice(commands.indexOf(open)).filter(({ answered }) => answered);
  const [at] = cluster.responses(({ id }) => later.some((one) => one.id === id));
  return (
    at && {
      sentence: `${open.node} has not answered ${open.id}, but it answered the later request ${at.id} at #${at.event}`,
      at,
      advice:
        'Keep the open requests in a queue, and let no new one replace an old one. Send the first, and answer that same one when its result comes: take it out with shift, not with pop.',
    }
  );
};

/** A few such pauses use up the time that a test allows. */
const LONG_PAUSE_MS = 2000;

/** The pauses of a client grow, and it has not had an answer meanwhile. */
export const growingPauses: Explainer<ShardedStore> = (cluster, { kind }) => {
  const open = commandsOf(cluster).find(({ answered }) => !answered);
  if (kind !== 'stalled' || open === undefined) return undefined;
  const since = cluster.responses(({ node }) => node === open.node).at(-1)?.atMs ?? 0;
  const sent = cluster.sent(
    ({ node, atMs }) => node === open.node && atMs >= Math.max(since, open.invokedAtMs),
  );
  const pauses = sent
    .map((at, place) => ({ at, ms: Math.round(at.atMs - (sent[place - 1] ?? at).atMs) }))
    .filter(({ ms }) => ms > TICK_MS);
  const [before, last] = pauses.slice(-2);
  if (before === undefined || last === undefined) return undefined;
  if (last.ms < LONG_PAUSE_MS || last.ms < 1.2 * before.ms) return undefined;
  return {
    sentence: `${open.node} retries ever more seldom: it paused for ${before.ms} ms before #${before.at.event}, and for ${last.ms} ms before #${last.at.event}`,
    at: last.at,
    advice:
      'The network still loses messages, so a command may need many attempts. Give the pause between them a limit of a second or less.',
  };
};
