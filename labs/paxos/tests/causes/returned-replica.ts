// Explains a failure of E3: commands are slow while two replicas are down, or a replica does not catch up after its restart.

import type { Explainer } from '@netsplit/harness';
import type { ReplicatedLog } from '../../contract.ts';
import { told } from '../log-cluster.ts';
import { partsAround } from './contents.ts';
import { crashBetween } from './restarts.ts';

const RECENT_MS = 1000;

const NO_GUESS =
  'Take a slot for a no-op only if its owner has skipped that very slot, or a no-op is chosen there. Neither a later command nor the progress of another replica shows that.';

/** The test has measured the time of commands, and every replica that has crashed is still down. */
export const slowWithoutOwners: Explainer<ReplicatedLog> = (cluster, { kind, sentence }) => {
  if (kind !== 'expectation' || !sentence.includes('ms on average')) return undefined;
  const down = cluster.nodes.filter((replica) => !cluster.isUp(replica));
  return {
    advice: `Look at the slots for which a command waits. The replicas that are up have to skip their unused slots at once: if E2 fails, mend that first. ${down.join(' and ')} skip nothing. Suspect them after the first time-out, until you hear from them, and revoke their slots as soon as a later slot gets a command.`,
  };
};

/** Follows the first command that a restarted replica lacks: it does not ask, it gets nothing, or it does not apply it. */
export const behindAfterARestart: Explainer<ReplicatedLog> = (cluster, violation) => {
  if (violation.kind !== 'stalled' || !violation.goal.startsWith('every replica')) return undefined;
  const applied = cluster.outputs('applied');
  for (const replica of cluster.nodes) {
    const crash = crashBetween(cluster, replica, 0, Infinity);
    const last = applied.findLast(({ node }) => node === replica)?.data.slot ?? 0;
    const missed = applied.find(({ data }) => data.slot > last);
    if (crash === undefined || missed === undefined) continue;
    if (
      cluster.sent(({ node, atMs }) => node === replica && atMs > cluster.nowMs - RECENT_MS)
        .length === 0
    ) {
      return {
        sentence: `${replica} has restarted, and has sent nothing in the last second`,
        advice:
          'Tell the others every HEARTBEAT_MS how far you have applied, also while you wait for no slot. Set that timer in onStart, also after a restart.',
      };
    }
    const copies = cluster.delivered(({ message }) => partsAround(message, missed.data).length > 0);
    // Without any such message, the code sends commands in another form.
    if (copies.length === 0) return undefined;
    const got = copies.find(({ node, event }) => node === replica && event > crash.event);
    if (got === undefined) {
      return {
        sentence: `${replica} still sends messages, and has got none with ${told(missed.data.command)} since its restart`,
        advice: `Look at how far ${replica} says that it is. If it is before slot ${missed.data.slot}, the others have to send it the chosen values after that. If it is further, it has taken that slot for a no-op. ${NO_GUESS}`,
      };
    }
    return {
      sentence: `${replica} got a message with ${told(missed.data.command)} at #${got.event}, and has not applied it`,
      at: got,
      advice: `Check whether that message says that slot ${missed.data.slot} is chosen. If it does, ${replica} may wait for an earlier slot: send the no-ops too, from the first slot that it lacks. Or it has passed slot ${missed.data.slot} already. ${NO_GUESS}`,
    };
  }
  return undefined;
};

/** A replica gives a wrong answer, and has left out a write that the others have applied. */
export const passedOverAWrite: Explainer<ReplicatedLog> = (cluster, { kind, event }) => {
  const [answer] = cluster.responses((act) => act.event === event);
  if (kind !== 'expectation' || answer === undefined) return undefined;
  const applied = cluster.outputs('applied');
  const own = applied.filter(({ node }) => node === answer.node).map(({ data }) => data.slot);
  const last = own.at(-1) ?? 0;
  const missed = applied.find(
    ({ data }) => data.command.kind !== 'get' && data.slot < last && !own.includes(data.slot),
  );
  return (
    missed && {
      sentence: `${answer.node} has applied slot ${last}, and never ${told(missed.data.command)} in slot ${missed.data.slot}`,
      advice: `A replica that returns applies every command that it has missed. ${NO_GUESS}`,
    }
  );
};
