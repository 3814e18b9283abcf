// Explains a stuck move in which the new group may have confirmed a shard that it did not have.

import type { Explainer } from '@netsplit/harness';
import type { ShardedStore } from '../../contract.ts';
import { LOG } from '../../given.ts';
import { blamedMove, configurationsIn } from './move-steps.ts';
import { alone, arrivals, group, isRecent } from './traffic.ts';
import { names } from './withheld-shard.ts';

/** Says how far the sender was, if the report ends at an entry that the old group appended on a message of the new one. */
export const earlyConfirmation: Explainer<ShardedStore> = (cluster, violation) => {
  const move = blamedMove(cluster, violation);
  if (!move?.from || !violation.sentence.endsWith(`appended an entry on a message of ${move.to}`))
    return undefined;
  const heard = arrivals(cluster, group(cluster, move.to), group(cluster, move.from)).find(
    ({ event }) => event === violation.event,
  );
  // A group that still appends such messages puts the requests for a shard into its log.
  if (heard === undefined || isRecent(cluster, heard) || !names(heard.message, move))
    return undefined;
  const { from, sentBy } = heard;
  const read = arrivals(cluster, alone(LOG), alone(from)).filter(
    ({ message }) => configurationsIn(message).length > 0,
  );
  // The entries may hold configurations in a form of their own.
  if (read.length === 0) return undefined;
  const start = cluster.acts.findLast(
    ({ kind, node, event }) => kind === 'started' && node === from && event <= sentBy,
  );
  const knowsMove = read.some(
    ({ event, message }) =>
      event > (start?.event ?? 0) &&
      event <= sentBy &&
      configurationsIn(message).includes(move.number),
  );
  const sent = `${from} sent that message at #${sentBy}`;
  const look = `If that message is a confirmation, look at the condition in #${sentBy}: ${move.from} deletes the only copy on it.`;
  return knowsMove
    ? {
        sentence: `${sent}. It had read configuration ${move.number} from its log, but had not output 'serves' for the shard`,
        advice: `${look} Confirm a shard only when its data have come out of the log. Neither the configuration nor a message with the data is enough, because the server may crash.`,
      }
    : {
        sentence: `${sent}, when it had not read configuration ${move.number} from its log`,
        advice: `${look} A server that is behind its log does not wait for the shard yet, and may still have it from an earlier move. So compare the numbers: a server that has not come to a configuration confirms none of its moves.`,
      };
};
