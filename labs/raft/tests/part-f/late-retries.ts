// Scenes of part F in which much happens between a command and its retry.

import { labTest, type LabTest, type Subject } from '@netsplit/harness';
import type { NodeId } from '@netsplit/simulator';
import type { Command, Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { Chronicle } from '../chronicle.ts';
import { ANSWER_WITHIN_MS, doneWith, getDone } from '../client-scenes.ts';
import { agreeOn, ask, leaderOf, propose } from '../cluster-scenes.ts';
import { append, get, put, told } from '../commands.ts';
import { lose } from '../next-message.ts';
import { type Asked, cutOff, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { aRetryAtTheSameIndex } from './same-index.ts';

/** A server that keeps only the latest hundred sessions, or fewer, has forgotten the first one. */
const OTHER_SESSIONS = 101;
const LATE_MS = 2000;

/** Lets a command of c1 take effect. Then c1 is cut off, and has no answer. */
export async function applyWithoutAnswer(cluster: RaftCluster, command: Command): Promise<Asked> {
  lose(cluster, { to: 'c1', message: 'ClientReply' });
  const asked = cluster.request('c1', command);
  await cluster.runUntil(() => Chronicle.of(cluster).appliersOf(command).size > 0, {
    withinMs: ANSWER_WITHIN_MS,
    what: `the leader applies ${told(command)} of c1`,
  });
  cutOff(cluster, 'c1');
  return asked;
}

/** Makes a server the leader while c1 stays cut off: of the two that stay up, only this one has the last entry. */
export async function succeed(cluster: RaftCluster, heir: NodeId): Promise<void> {
  const leader = await agreeOn(cluster, put('y', 'all have this'));
  if (leader === heir) return;
  cutOff(cluster, ...except(cluster, leader, heir));
  await agreeOn(cluster, put('y', 'two have this'), { by: [leader, heir] });
  cluster.crash(leader);
  cluster.heal();
  cutOff(cluster, 'c1');
  await leaderOf(cluster, { among: [heir] });
}

const fromAnInstalledSnapshot = labTest<Raft>({
  id: 'F.13',
  title: 'a server that has installed a snapshot answers a retry with the first result',
  reading: { work: 'ongaro-2014', section: '§6.3, Implementing linearizable semantics' },
  guide:
    'A snapshot has the last sequence number of each client, and its result. When you install one, replace your store and all your sessions with those of the snapshot.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { clients: 1, invariants: contractInvariants });
    await getDone(cluster, 'c1', put('x', 'a'));
    // The follower has an older value of x, and an older session of c1.
    const [behind = ''] = except(cluster, await agreeOn(cluster, put('y', 'before')));
    cutOff(cluster, behind);
    const command = append('x', 'b');
    const asked = await applyWithoutAnswer(cluster, command);
    const rest = except(cluster, behind);
    await agreeOn(cluster, append('x', 'c'), { by: rest });
    for (const server of rest) await ask(cluster, server, { kind: 'take-snapshot' });
    cluster.heal();
    cutOff(cluster, 'c1');
    await succeed(cluster, behind);
    cluster.heal();
    const result = await doneWith(cluster, asked, command);
    cluster.expect(
      result === 'ab',
      `c1 appended b, which gave 'ab'. ${behind} got that command in a snapshot, was elected, and answered the retry with '${result}'`,
      asked,
    );
    const value = await getDone(cluster, 'c1', get('x'));
    cluster.expect(
      value === 'abc',
      `${behind} got a snapshot in which x holds 'abc', and now x holds '${value}'`,
      cluster.operations.at(-1),
    );
  },
});

/** The first try of a command arrives when its client has restarted, and has used a new session. */
async function afterARestart(subject: Subject<Raft>): Promise<void> {
  const cluster = raftCluster(subject, { clients: 1, invariants: contractInvariants });
  await getDone(cluster, 'c1', put('x', 'a'));
  const to = await leaderOf(cluster);
  cluster.inject({
    kind: 'link',
    atMs: cluster.nowMs,
    from: 'c1',
    to,
    delayMs: LATE_MS,
    forMs: 20,
  });
  await getDone(cluster, 'c1', append('x', 'b'));
  cluster.crash('c1');
  cluster.restart('c1');
  await cluster.runFor(1);
  await getDone(cluster, 'c1', append('x', 'c'));
  await cluster.runFor(LATE_MS);
  const last = cluster.outputs('applied').at(-1);
  const value = await getDone(cluster, 'c1', get('x'));
  cluster.expect(
    value === 'abc',
    `c1 appended b to 'a', restarted, and appended c. Then its first try to append b arrived, and now x holds '${value}'`,
    last,
    'A client takes a new name for its session when it restarts. Servers keep the sessions by that name, and keep the old one too: its commands may still be under way.',
  );
}

const afterManySessions = labTest<Raft>({
  id: 'F.14',
  title:
    'a retry is recognised after many other sessions or a restart of its client, also if its result is empty',
  reading: { work: 'ongaro-2014', section: '§6.3, Implementing linearizable semantics' },
  guide:
    'Keep the session of every client for ever. Recognise a retry by its sequence number, and not by its result: the empty text is a result, too.',
  run: async (subject) => {
    const cluster = raftCluster(subject, {
      clients: 1 + OTHER_SESSIONS,
      invariants: contractInvariants,
    });
    const command = put('x', '');
    const asked = await applyWithoutAnswer(cluster, command);
    const write = put('x', 'later');
    const others = cluster.nodesOf('client').filter((client) => client !== 'c1');
    for (const other of others.map((client) => cluster.request(client, write))) {
      await doneWith(cluster, other, write);
    }
    cluster.heal();
    await doneWith(cluster, asked, command);
    const again = cluster.outputs('applied').at(-1);
    const value = await getDone(cluster, 'c2', get('x'));
    cluster.expect(
      value === 'later',
      `c1 wrote the empty text to x, and its answer was lost. ${OTHER_SESSIONS} other clients wrote 'later'. Then c1 asked again, and now x holds '${value}'`,
      again,
    );
    await afterARestart(subject);
  },
});

const atTheSameLeader = labTest<Raft>({
  id: 'F.15',
  title: 'an old leader lets a retry overwrite its entry, and takes the retry if it leads again',
  reading: { work: 'ongaro-2014', section: '§6.3, Implementing linearizable semantics' },
  guide:
    'When you step down, forget which clients wait for which entries, and which commands are under way. The next leader may put other entries at those indices.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { clients: 1, invariants: contractInvariants });
    await getDone(cluster, 'c1', put('x', 'a'));
    const old = await leaderOf(cluster);
    const rest = except(cluster, old);
    cutOff(cluster, old, 'c1');
    // The next leader's no-op replaces this entry, and a command replaces that of the client.
    propose(cluster, old, put('y', 'lost'));
    const command = append('x', 'b');
    const asked = cluster.request('c1', command);
    await cluster.runFor(HEARTBEAT_MS);
    for (const value of [1, 2]) await agreeOn(cluster, put('y', value), { by: rest });
    cluster.heal();
    // Answers still reach the client, and its retries are lost.
    lose(cluster, { from: 'c1' });
    await succeed(cluster, old);
    cluster.heal();
    const result = await doneWith(cluster, asked, command);
    cluster.expect(
      result === 'ab',
      `c1 asked ${old} to append b to 'a', another leader overwrote that entry, and c1 answered '${result}'`,
      asked,
    );
    await aRetryAtTheSameIndex(subject);
  },
});

export const lateRetries: readonly LabTest[] = [
  fromAnInstalledSnapshot,
  afterManySessions,
  atTheSameLeader,
];
