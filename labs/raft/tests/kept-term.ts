// A step that restarts a server right after a reply, and checks that the term of this reply has survived.

import type { NodeId } from '@netsplit/simulator';
import { forgottenTerm } from './causes/forgotten-terms.ts';
import { restart } from './leaderless.ts';
import { nextSent } from './next-message.ts';
import { cutOff, type RaftCluster } from './raft-cluster.ts';

/** @param advice replaces the advice that follows from the server's writes */
export async function expectTermKept(
  cluster: RaftCluster,
  server: NodeId,
  advice?: string,
): Promise<void> {
  const reply = await nextSent(
    cluster,
    server,
    'AppendEntriesReply',
    `${server} replies to its leader`,
  );
  const { term } = reply.message;
  const [source] = cluster.delivered(
    ({ node, message }) => node === server && 'term' in message && message.term === term,
  );
  cutOff(cluster, server);
  cluster.resume(server);
  restart(cluster, server);
  const request = await nextSent(
    cluster,
    server,
    'RequestVote',
    `${server}, which hears nobody, asks for votes`,
  );
  const cause = source && forgottenTerm(cluster, source);
  const origin = source
    ? `. It first saw term ${term} in ${source.message.kind} (#${source.event})${cause?.words}`
    : '';
  cluster.expect(
    request.message.term > term,
    `${server} replied in term ${term} (#${reply.event}), restarted, and asks for votes for term ${request.message.term}${origin}`,
    request,
    advice ?? cause?.advice,
  );
}
