// Detects the mistake of Figure 8: a leader commits an entry of an earlier term by counting its copies, before a
// majority has an entry of the leader's own term.

import type { NodeId } from '@netsplit/simulator';
import { type AppendEntries, type AppendEntriesReply, majority } from '../../given.ts';
import type { RaftAct } from '../raft-cluster.ts';

/** A leader's progress in its term. */
interface Reign {
  readonly term: number;
  /** The index of the first entry of this term that the leader has sent; Infinity if there is none. */
  firstIndex: number;
  /** For each follower, the last index up to which its log agrees with the leader's. */
  readonly matches: Map<NodeId, number>;
}

/** Watches the leaders of a cluster whose members do not change. */
export class CountedCopies {
  readonly #servers: number;
  readonly #reigns = new Map<NodeId, Reign>();
  #hasNewMembers = false;

  constructor(servers: number) {
    this.#servers = servers;
  }

  see(act: RaftAct): void {
    if (act.kind === 'output' && act.output === 'elected') {
      this.#reigns.set(act.node, {
        term: act.data.term,
        firstIndex: Infinity,
        matches: new Map(),
      });
    } else if (act.kind === 'crashed') {
      this.#reigns.delete(act.node);
    } else if (act.kind === 'sent' && act.message.kind === 'AppendEntries') {
      this.#send(act.node, act.message);
    } else if (act.kind === 'delivered' && act.message.kind === 'AppendEntriesReply') {
      this.#hear(act.node, act.from, act.message);
    }
  }

  /** The term that a server leads, if no entry of this term can be committed yet; undefined for all others. */
  termWithoutCommit(server: NodeId): number | undefined {
    const reign = this.#reigns.get(server);
    if (reign === undefined || this.#hasNewMembers) return undefined;
    const others = [...reign.matches.values()].filter((index) => index >= reign.firstIndex);
    return others.length + 1 < majority(this.#servers) ? reign.term : undefined;
  }

  #send(leader: NodeId, { term, prevLogIndex, entries }: AppendEntries): void {
    this.#hasNewMembers ||= entries.some(({ kind }) => kind === 'members');
    const reign = this.#reigns.get(leader);
    const at = entries.findIndex((entry) => entry.term === term);
    if (reign?.term !== term || at === -1) return;
    reign.firstIndex = Math.min(reign.firstIndex, prevLogIndex + 1 + at);
  }

  #hear(leader: NodeId, follower: NodeId, reply: AppendEntriesReply): void {
    const reign = this.#reigns.get(leader);
    if (reign?.term !== reply.term || !reply.success) return;
    reign.matches.set(follower, Math.max(reign.matches.get(follower) ?? 0, reply.matchIndex));
  }
}
