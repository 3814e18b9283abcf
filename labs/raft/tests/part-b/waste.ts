// A scene of part B that counts what a leader sends while nothing is lost. Its limits are a budget of this lab: Raft is safe
// with any number of copies.

import { labTest } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Command, Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { firstApplication } from '../causes/evidence.ts';
import { actsOf, gotIn, sentIn } from '../causes/steps.ts';
import { agreeOn, propose } from '../cluster-scenes.ts';
import { carries, put, told } from '../commands.ts';
import { safetyInvariants as invariants } from '../invariants.ts';
import { SYNC_WITHIN_MS } from '../late-sync.ts';
import { except, raftCluster, type RaftCluster } from '../raft-cluster.ts';

/** All come within one round trip. So a leader that repeats entries for each command or reply sends ten copies. */
const COMMANDS = 10;

/** Leaves room for the copies that heartbeats and their replies cause. */
const MOST_COPIES = 5;

export const littleWaste = labTest<Raft>({
  id: 'B3',
  title: 'while nothing is lost, a leader sends few copies of an entry, and not much else',
  reading: { work: 'ongaro-ousterhout-2014', section: '§5.3' },
  guide:
    'A heartbeat may repeat entries that are not acknowledged, but a new command or a successful reply should not. Either move nextIndex on when you send entries, and back only after a refusal. Or let new entries wait until those under way are acknowledged.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants, network: { delayMs: 8 } });
    const leader = await agreeOn(cluster, put('x', 'first'));
    await cluster.runFor(2 * HEARTBEAT_MS);
    const fromMs = cluster.nowMs;
    const commands = Array.from({ length: COMMANDS }, (_, number) => put('x', `command ${number}`));
    for (const command of commands) {
      propose(cluster, leader, command);
      await cluster.runFor(1);
    }
    await cluster.runFor(HEARTBEAT_MS);
    await agreeOn(cluster, put('x', 'last'));
    for (const follower of except(cluster, leader)) {
      for (const command of commands) expectFewCopies(cluster, leader, follower, command);
    }
    const sent = cluster.sent(({ node, atMs }) => node === leader && atMs >= fromMs);
    const elapsedMs = cluster.nowMs - fromMs;
    // For each of the two followers: two messages for each command, and four times as many heartbeats as necessary.
    const most = 2 * (2 * (COMMANDS + 1) + (4 * elapsedMs) / HEARTBEAT_MS);
    cluster.expect(
      sent.length <= most,
      `${leader} sent ${sent.length} messages for ${COMMANDS + 1} commands in ${Math.round(elapsedMs)} ms: ${Math.floor(most)} are plenty`,
      sent.at(-1),
      'Send AppendEntries for a new entry, for a heartbeat, and after a refusal. A successful reply needs no answer if the follower has every entry.',
    );
  },
});

function expectFewCopies(
  cluster: RaftCluster,
  leader: NodeId,
  follower: NodeId,
  command: Command,
): void {
  const own = actsOf(cluster, leader);
  const copies = sentIn(own, 'AppendEntries').filter(
    ({ to, message }) => to === follower && carries(message, command),
  );
  const index = firstApplication(cluster, command)?.data.index ?? Infinity;
  const reply = gotIn(own, 'AppendEntriesReply').find(
    ({ from, message }) => from === follower && message.success && message.matchIndex >= index,
  );
  // A message may have waited for a sync while the reply arrived.
  const needless = reply && copies.find(({ atMs }) => atMs > reply.atMs + SYNC_WITHIN_MS);
  cluster.expect(
    needless === undefined,
    `${leader} sent ${told(command)} to ${follower} again, although ${follower} had acknowledged it (#${reply?.event})`,
    needless,
    'After a successful reply, nextIndex is at least matchIndex + 1. Send only the entries from nextIndex on.',
  );
  cluster.expect(
    copies.length > 0,
    `${leader} was asked for ${told(command)}, and never sent it to ${follower}`,
    cluster.operations.find(
      ({ request }) => request.kind === 'propose' && told(request.command) === told(command),
    ),
    'The leader appends every command to its log and sends it, also while earlier commands wait.',
  );
  cluster.expect(
    copies.length <= MOST_COPIES,
    `${leader} sent ${told(command)} ${copies.length} times to ${follower}, and nothing was lost: this lab allows ${MOST_COPIES} times`,
    copies[1],
  );
}
