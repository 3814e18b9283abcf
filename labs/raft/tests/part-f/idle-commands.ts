// Scenes of part F with commands that seem to change nothing, or whose result is the empty text.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { ELECTION_TIMEOUT_MAX_MS } from '../../given.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { ANSWER_WITHIN_MS, doneWith, getDone } from '../client-scenes.ts';
import { agreeOn, ask, leaderOf } from '../cluster-scenes.ts';
import { append, get, put, told } from '../commands.ts';
import { cutOff, raftCluster } from '../raft-cluster.ts';
import { applyWithoutAnswer } from './late-retries.ts';

const reading = { work: 'ongaro-2014', section: '§6.3, Implementing linearizable semantics' };

const atAReplacedLeader = labTest<Raft>({
  id: 'F.23',
  title: 'a replaced leader does not answer a command that would leave its store as it is',
  reading,
  guide:
    "A leader's store may be old. So every new command goes through the log: also a put of the present value, and a get of a key that the store lacks.",
  run: async (subject) => {
    for (const command of [put('x', 'old'), get('y'), append('x', '')]) {
      const cluster = raftCluster(subject, { clients: 2, invariants });
      await getDone(cluster, 'c1', put('x', 'old'));
      const old = await leaderOf(cluster);
      cutOff(cluster, old, 'c1');
      // A paused leader cannot notice the cut and step down.
      const resumesAtMs = cluster.nowMs + ANSWER_WITHIN_MS;
      cluster.inject({ kind: 'pause', atMs: cluster.nowMs, node: old, forMs: ANSWER_WITHIN_MS });
      const write = put(command.key, 'new');
      await getDone(cluster, 'c2', write);
      await cluster.runFor(Math.max(1, resumesAtMs - cluster.nowMs));
      const asked = cluster.request('c1', command);
      await cluster.runFor(ELECTION_TIMEOUT_MAX_MS);
      cluster.expect(
        !asked.answered,
        `c1 reaches only ${old}, which has missed ${told(write)}, and answered ${told(command)} with ${JSON.stringify(asked.response)}`,
        asked,
      );
    }
  },
});

const theEmptyText = labTest<Raft>({
  id: 'F.24',
  title: 'the empty text replaces a value, and a snapshot keeps a session with that result',
  reading,
  guide:
    "The empty text is a value and a result like any other, but `if (text)` is false for it. Apply a put of '', and put every session into the snapshot.",
  run: async (subject) => {
    const cluster = raftCluster(subject, { clients: 2, invariants });
    const servers = cluster.nodesOf('server');
    await getDone(cluster, 'c2', put('x', 'a'));
    const command = put('x', '');
    const asked = await applyWithoutAnswer(cluster, command);
    const appended = await getDone(cluster, 'c2', append('x', 'b'));
    cluster.expect(
      appended === 'b',
      `c1 replaced 'a' with the empty text. Then c2 appended b, and answered '${appended}'`,
      cluster.operations.at(-1),
    );
    await agreeOn(cluster, put('y', 'before the snapshots'));
    for (const server of servers) await ask(cluster, server, { kind: 'take-snapshot' });
    for (const server of servers) cluster.crash(server);
    for (const server of servers) cluster.restart(server);
    cluster.heal();
    await doneWith(cluster, asked, command);
    const again = cluster.outputs('applied').at(-1);
    const value = await getDone(cluster, 'c2', get('x'));
    cluster.expect(
      value === 'b',
      `c1 wrote the empty text to x, and its answer was lost. c2 appended b, and all servers restarted from snapshots. Then c1 asked again, and now x holds '${value}'`,
      again,
      'Put every session into the snapshot, and read it back in onStart: also a session whose last result is the empty text.',
    );
  },
});

export const idleCommands: readonly LabTest[] = [atAReplacedLeader, theEmptyText];
