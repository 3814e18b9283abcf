// Scenes of part F in which a server might go back to an older state of a session.

import { labTest, type LabTest, LONG_PAUSE, pauseAll } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { contractInvariants } from '../append-rules.ts';
import { ANSWER_WITHIN_MS, doneWith, getDone } from '../client-scenes.ts';
import { agreeOn, leaderOf } from '../cluster-scenes.ts';
import { append, get, put } from '../commands.ts';
import { discardEntries } from '../discarded-entries.ts';
import { cutOff, except, raftCluster } from '../raft-cluster.ts';
import { applyWithoutAnswer, succeed } from './late-retries.ts';

/** Longer than a client needs to ask again for two commands. */
const LATE_MS = 2000;

const twoLateCopies = labTest<Raft>({
  id: 'F.18',
  title: "a late copy of an older command does not lower its client's sequence number",
  reading: { work: 'ongaro-2014', section: '§6.3, Implementing linearizable semantics' },
  guide:
    'Skip a command whose number is not above the last one of its client, and leave the session as it is. If a skipped copy lowers that number, the next copy looks new.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { clients: 1, invariants: contractInvariants });
    await getDone(cluster, 'c1', put('x', 'a'));
    const firstTry = { message: 'ClientCommand', to: await leaderOf(cluster), nth: 1 } as const;
    const late = { verdict: 'delay', byMs: LATE_MS } as const;
    for (const letter of ['b', 'c']) {
      cluster.inject({ kind: 'rule', atMs: cluster.nowMs, ...firstTry, ...late });
      await getDone(cluster, 'c1', append('x', letter));
    }
    await cluster.runFor(LATE_MS);
    const last = cluster.outputs('applied').at(-1);
    const result = await getDone(cluster, 'c1', get('x'));
    cluster.expect(
      result === 'abc',
      `c1 appended b and c to 'a'. The first try of each came ${LATE_MS} ms late, and now x holds '${result}'`,
      cluster.outputs('applied').find(({ data }) => data.index === last?.data.index),
    );
  },
});

const installedAndRestarted = labTest<Raft>({
  id: 'F.19',
  title: 'the sessions of an installed snapshot survive a restart',
  reading: { work: 'ongaro-2014', section: '§6.3, Implementing linearizable semantics' },
  guide:
    'When you install a snapshot, write its sessions to the disk with its store, and not the sessions that you had before. Read both in onStart.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { clients: 1, invariants: contractInvariants });
    await getDone(cluster, 'c1', put('x', 'a'));
    const [behind = ''] = except(cluster, await leaderOf(cluster));
    cutOff(cluster, behind);
    const command = append('x', 'b');
    const asked = await applyWithoutAnswer(cluster, command);
    const rest = except(cluster, behind);
    await agreeOn(cluster, put('y', 'before the snapshot'), { by: rest });
    await discardEntries(cluster, rest);
    cutOff(cluster, 'c1');
    await agreeOn(cluster, put('y', 'after the snapshot'));
    cluster.crash(behind);
    cluster.restart(behind);
    await succeed(cluster, behind);
    cluster.heal();
    const result = await doneWith(cluster, asked, command);
    cluster.expect(
      result === 'ab',
      `c1 appended b, which gave 'ab'. ${behind} got that command in a snapshot, restarted, was elected, and answered the retry with '${result}'`,
      asked,
    );
  },
});

const afterMinutes = labTest<Raft>({
  id: 'F.22',
  title: 'a retry after six minutes does not take effect again',
  reading: { work: 'ongaro-2014', section: '§6.3, Implementing linearizable semantics' },
  guide:
    'Keep each session, however old it is. A server that lets sessions expire has to refuse the commands of an expired one, and must not take them for those of a new client.',
  run: async (subject) => {
    const { maxEvents } = LONG_PAUSE;
    const cluster = raftCluster(subject, { clients: 2, invariants: contractInvariants, maxEvents });
    await getDone(cluster, 'c1', put('x', 'a'));
    await applyWithoutAnswer(cluster, append('x', 'b'));
    await agreeOn(cluster, put('y', 'before the pause'));
    await pauseAll(cluster);
    // Servers that go by the time in the log learn from this entry how late it is.
    await getDone(cluster, 'c2', put('y', 'after the pause'));
    cluster.heal();
    // The retry needs no answer, because §6.3 allows a refusal.
    await cluster.runFor(ANSWER_WITHIN_MS);
    const last = cluster.outputs('applied').at(-1);
    const value = await getDone(cluster, 'c2', get('x'));
    cluster.expect(
      value === 'ab',
      `c1 appended b to 'a', and its answer was lost. It asked again after six minutes, and now x holds '${value}'`,
      cluster.outputs('applied').find(({ data }) => data.index === last?.data.index),
    );
  },
});

export const keptSessions: readonly LabTest[] = [
  twoLateCopies,
  installedAndRestarted,
  afterMinutes,
];
