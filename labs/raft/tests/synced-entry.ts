// The rule for committed entries blames a leader that crashes with any write unsynced. That write may be harmless: a deletion of old
// records, or a commit index. If the leader had synced the entry itself, this explainer looks at the voters instead.

import type { Finding, Violation } from '@netsplit/harness';
import type { Raft } from '../contract.ts';
import { commandOf, told } from './commands.ts';
import { howItWasLost } from './lost-entry.ts';
import type { Application, RaftCluster } from './raft-cluster.ts';

const BLAME = /^((\w+) leads term (\d+) .*?\(#(\d+)\))\. .* before it had synced its own write/;

export function syncedEntry(cluster: RaftCluster, violation: Violation): Finding<Raft> | undefined {
  const [, fact, leader = '', term, event] = BLAME.exec(violation.sentence) ?? [];
  if (fact === undefined) return undefined;
  const applied = cluster
    .outputs('applied')
    .find(
      (act) => act.event === Number(event) && fact.includes(` ${told(act.data.command)} of term`),
    );
  if (applied === undefined || !wasSynced(cluster, applied)) return undefined;
  const { node: server, data } = applied;
  // With term 0, howItWasLost does not look at how the leader committed the entry.
  const { words, advice } = howItWasLost(
    cluster,
    {
      server,
      event: applied.event,
      index: data.index,
      term: 0,
      text: told(data.command),
      by: data.term,
    },
    { leader, term: Number(term) },
  );
  return {
    sentence: fact + words,
    isWhole: true,
    advice:
      advice ??
      'A majority had the entry. Look for a server that has lost it, or has voted for a less up-to-date log.',
  };
}

/** Returns true if the leader wrote and synced between the request and the application of its command. */
function wasSynced(cluster: RaftCluster, { node, event, data }: Application): boolean {
  const own = cluster.acts.filter((act) => act.node === node && act.event <= event);
  const asked = own.findLastIndex((act) => {
    const command = act.kind === 'requested' ? commandOf(act.request) : undefined;
    return command !== undefined && told(command) === told(data.command);
  });
  const written = own.findIndex(
    (act, at) => at > asked && act.kind === 'wrote' && act.value !== undefined,
  );
  return asked >= 0 && written >= 0 && own.slice(written).some(({ kind }) => kind === 'synced');
}
