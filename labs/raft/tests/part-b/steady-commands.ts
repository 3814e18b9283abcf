// Scenes of part B: commands come more often than heartbeats (§5.2).

import { ELECTION_TIMEOUT_MAX_MS, ELECTION_TIMEOUT_MIN_MS, HEARTBEAT_MS } from '../../given.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { agreeOn, propose } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { lose } from '../next-message.ts';
import type { RaftCluster } from '../raft-cluster.ts';

const EVERY_MS = HEARTBEAT_MS / 2;

/** More often than a timer fires that collects commands for one message or one sync. */
export const RUSH_EVERY_MS = 4;

export async function keepTheLeaderBusy(cluster: RaftCluster, everyMs = EVERY_MS): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 'first'));
  const since = cluster.eventCount;
  for (let ms = 0; ms < ELECTION_TIMEOUT_MAX_MS + 12 * everyMs; ms += everyMs) {
    propose(cluster, leader, put('x', ms));
    await cluster.runFor(everyMs);
  }
  const request = sentIn(cluster, 'RequestVote').find(({ event }) => event > since);
  if (request === undefined) return;
  const heard = gotIn(actsOf(cluster, request.node), 'AppendEntries').findLast(
    ({ event }) => event < request.event,
  );
  const agoMs = Math.round(request.atMs - (heard?.atMs ?? 0));
  cluster.expect(
    false,
    `${leader} got a command every ${everyMs} ms, and nothing was lost. ${request.node} stood for election ${agoMs} ms after the last AppendEntries had reached it (#${heard?.event})`,
    request,
    agoMs >= ELECTION_TIMEOUT_MIN_MS
      ? 'Each follower needs an AppendEntries every HEARTBEAT_MS. If every command sets a timer for sending or for the sync anew, that timer never fires.'
      : 'Every AppendEntries of your leader sets the election timer anew, also one with entries.',
  );
}

/** Only the messages that a command causes at once get through. The cluster needs the rule `whoHearsOrVotesWaits`. */
export async function loseTheHeartbeats(cluster: RaftCluster): Promise<void> {
  const leader = await agreeOn(cluster, put('x', 'first'));
  for (let ms = 0; ms < ELECTION_TIMEOUT_MAX_MS + HEARTBEAT_MS; ms += EVERY_MS) {
    cluster.heal();
    propose(cluster, leader, put('x', ms));
    await cluster.runFor(1);
    lose(cluster, { from: leader });
    await cluster.runFor(EVERY_MS - 1);
  }
}
