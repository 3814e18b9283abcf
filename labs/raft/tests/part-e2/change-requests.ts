// Scenes of part E2 about requests to add or remove a server: what they change, and how they are answered.

import { labTest, type LabTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { Chronicle } from '../chronicle.ts';
import { agreeOn, ask, LEADER_WITHIN_MS } from '../cluster-scenes.ts';
import { put } from '../commands.ts';
import { lose } from '../next-message.ts';
import { cutOff, except, raftCluster, serversOf } from '../raft-cluster.ts';
import { membershipInvariants } from '../reconfiguration.ts';

const invariants = [...contractInvariants, ...membershipInvariants];

const onlyTheNamedServer = labTest<Raft>({
  id: 'E2.24',
  title: 'a change adds or removes the server that it names, and no other',
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide:
    'Begin with the members of the latest configuration, and compare whole names. If the server to remove is no member, refuse, or leave the members as they are.',
  run: async (subject) => {
    // With ten servers, the name s1 is the beginning of another name.
    const cluster = raftCluster(subject, { servers: 10, newcomers: 2, invariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const wanted = new Set(serversOf(cluster));
    const expectMembers = (after: string): void => {
      const { members } = Chronicle.of(cluster);
      cluster.expect(
        members.length === wanted.size && members.every((member) => wanted.has(member)),
        `after ${after} the members are ${members.join(', ')}, and they should be ${[...wanted].join(', ')}`,
        cluster.outputs('reconfigured').at(-1),
      );
    };
    await ask(cluster, leader, { kind: 'remove-server', server: 'n1' });
    expectMembers('remove-server n1, which is no member,');
    for (const change of [
      { kind: 'add-server', server: 'n1' },
      { kind: 'add-server', server: 'n2' },
      { kind: 'remove-server', server: 's1' },
    ] as const) {
      const asked = await ask(cluster, leader, change);
      cluster.expect(
        asked.response?.kind === 'reconfigured',
        `no other change is under way, and ${leader} answers ${change.kind} ${change.server} with ${JSON.stringify(asked.response)}`,
        asked,
      );
      // A leader may output the configuration after it has answered.
      await cluster.runFor(HEARTBEAT_MS);
      if (change.kind === 'add-server') wanted.add(change.server);
      else wanted.delete(change.server);
      expectMembers(`${change.kind} ${change.server}`);
    }
    const next = await agreeOn(cluster, put('x', 2), { by: [...wanted] });
    const again = await ask(cluster, next, { kind: 'add-server', server: 's1' });
    const { response } = again;
    cluster.expect(
      response?.kind === 'reconfigured' && response.members.includes('s1'),
      `s10 is a member and s1 is not, and ${next} answers add-server s1 with ${JSON.stringify(response)}`,
      again,
    );
  },
});

const onlyALeaderKnows = labTest<Raft>({
  id: 'E2.25',
  title: "a follower answers a change with 'not-leader', and a deposed leader does not",
  reading: { work: 'ongaro-2014', section: '§4.1' },
  guide:
    "Answer changes like commands. A follower answers 'not-leader'. A leader that steps down answers 'deposed', because the next leader may commit the configuration.",
  run: async (subject) => {
    const cluster = raftCluster(subject, { servers: 4, invariants });
    const old = await agreeOn(cluster, put('x', 1));
    const [removed = '', ...rest] = except(cluster, old);
    const change = { kind: 'remove-server', server: removed } as const;
    const asked = await ask(cluster, removed, change);
    cluster.expect(
      asked.response?.kind === 'not-leader',
      `${removed} is a follower, and answers remove-server with ${JSON.stringify(asked.response)}`,
      asked,
    );
    // The followers get the configuration, and the leader gets no reply.
    lose(cluster, { to: old });
    const removal = cluster.request(old, change);
    await cluster.runFor(2 * HEARTBEAT_MS);
    cutOff(cluster, old);
    await agreeOn(cluster, put('x', 2), { by: rest, among: [removed, ...rest] });
    cluster.heal();
    await cluster.runUntil(() => removal.answered, {
      withinMs: LEADER_WITHIN_MS,
      what: `${old}, which no longer leads, answers remove-server`,
    });
    const answer = removal.response?.kind;
    cluster.expect(
      Chronicle.of(cluster).members.includes(removed) ||
        (answer !== 'not-leader' && answer !== 'refused'),
      `${old} answered the removal of ${removed} with '${answer}', which promises that it has no effect, and the next leader has committed it`,
      removal,
    );
  },
});

export const changeRequests: readonly LabTest[] = [onlyTheNamedServer, onlyALeaderKnows];
