// The rule for sessions: a command takes effect once.

import { invariant } from '@netsplit/harness';
import type { Raft } from '../contract.ts';
import { commandOf, told } from './commands.ts';
import type { RaftCluster } from './raft-cluster.ts';
import { stateLosses } from './causes/evidence.ts';

/**
 * §8: "if the leader crashes after committing the log entry but before responding to the client, the client will retry
 * the command with a new leader, causing it to be executed a second time". The rule identifies a command by its text,
 * so equal commands may take effect as often as clients were asked for them.
 */
export const eachTakesEffectOnce = invariant<Raft>(
  'a command takes effect once, however often its client asks for it',
  (report, cluster) => {
    const indices = new Map<string, Set<number>>();
    const requests = new Map<string, number>();
    let counted = 0;
    const timesAskedFor = (command: string): number => {
      for (const { request } of cluster.operations.slice(counted)) {
        const asked = commandOf(request);
        if (asked !== undefined) requests.set(told(asked), (requests.get(told(asked)) ?? 0) + 1);
        counted += 1;
      }
      return requests.get(command) ?? 0;
    };
    return (act) => {
      if (act.kind !== 'output' || act.output !== 'applied') return;
      const command = told(act.data.command);
      const before = indices.get(command) ?? new Set();
      if (before.has(act.data.index)) return;
      indices.set(command, before.add(act.data.index));
      if (before.size <= timesAskedFor(command)) return;
      const earlier = [...before].slice(0, -1).join(' and at index ');
      const times = timesAskedFor(command);
      const why =
        times > 1
          ? `clients were asked for it only ${times} times`
          : 'it is the same command, asked for again';
      const { words } = stateLosses(cluster, act.node, 0, act.event);
      report(
        `${act.node} applied ${command} at index ${act.data.index}, and it has taken effect at index ${earlier}: ${why}${words}`,
        act,
        sessionsOf(cluster, command) > timesAskedFor(command) ? RETRY_IS_THE_SAME : undefined,
      );
    };
  },
  {
    advice:
      'The leader puts the session into the entry. Each server keeps, for each client, the highest sequence number that took effect, and its result. When it applies an entry, it skips a command with that number or a lower one. A snapshot holds these sessions: restore them after a restart and on InstallSnapshot.',
  },
);

const RETRY_IS_THE_SAME =
  'The client sent this command under more than one sequence number or name. A retry must be the same message: the same client and the same sequence number. After its reply, the request leaves the queue.';

/** How many different pairs of client and sequence number a command was sent with. */
function sessionsOf(cluster: RaftCluster, command: string): number {
  const sessions = cluster
    .sent()
    .flatMap(({ message }) =>
      message.kind === 'ClientCommand' && told(message.command) === command
        ? [`${message.session.client} ${message.session.sequence}`]
        : [],
    );
  return new Set(sessions).size;
}
