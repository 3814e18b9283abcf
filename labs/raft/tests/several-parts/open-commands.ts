// Scenes in which a leader gives up its role by itself, while a command of its log waits for its commit.

import { labTest } from '@netsplit/harness';
import type { Command, Raft } from '../../contract.ts';
import { HEARTBEAT_MS } from '../../given.ts';
import { contractInvariants } from '../append-rules.ts';
import { firstApplication } from '../causes/evidence.ts';
import { Chronicle } from '../chronicle.ts';
import { agreeOn, LEADER_WITHIN_MS, propose } from '../cluster-scenes.ts';
import { put, told } from '../commands.ts';
import { type Asked, except, raftCluster, type RaftCluster } from '../raft-cluster.ts';
import { membershipInvariants } from '../reconfiguration.ts';

export const commandsAfterARemoval = labTest<Raft>({
  id: 'E2.38',
  title: 'a leader that has removed itself does not deny the commands after its removal',
  reading: { work: 'ongaro-2014', section: '§4.2.2' },
  guide:
    "A leader that steps down after its removal answers every waiting command with { kind: 'deposed' }, because the next leader may commit it.",
  run: async (subject) => {
    const cluster = raftCluster(subject, {
      invariants: [...contractInvariants, ...membershipInvariants],
    });
    const leader = await agreeOn(cluster, put('x', 1));
    const removal = cluster.request(leader, { kind: 'remove-server', server: leader });
    // The last of these commands are under way when the removal is committed.
    const proposals: Proposal[] = [];
    for (let number = 0; number < HEARTBEAT_MS && !removal.answered; number++) {
      await cluster.runFor(3);
      const command = put('y', number);
      proposals.push({ command, asked: propose(cluster, leader, command) });
    }
    await agreeOn(cluster, put('x', 2), { by: except(cluster, leader) });
    await expectTrueAnswers(cluster, proposals);
  },
});

export const commandsBeforeATransfer = labTest<Raft>({
  id: 'E3.17',
  title: 'a transfer does not deny a command that is in the log already',
  reading: { work: 'ongaro-2014', section: '§3.10' },
  guide:
    "A transfer stops new commands only. A command in the log waits on: answer it when you apply it, or with { kind: 'deposed' } when you step down.",
  run: async (subject) => {
    const cluster = raftCluster(subject, { invariants: contractInvariants });
    const leader = await agreeOn(cluster, put('x', 1));
    const [target = ''] = except(cluster, leader);
    const command = put('y', 1);
    const asked = propose(cluster, leader, command);
    await cluster.runFor(1);
    cluster.request(leader, { kind: 'transfer-leadership', to: target });
    await cluster.runFor(4 * HEARTBEAT_MS);
    await agreeOn(cluster, put('x', 2));
    await expectTrueAnswers(cluster, [{ command, asked }]);
  },
});

interface Proposal {
  readonly command: Command;
  readonly asked: Asked;
}

/** Each command gets an answer, and none that was turned away has taken effect. */
async function expectTrueAnswers(
  cluster: RaftCluster,
  proposals: readonly Proposal[],
): Promise<void> {
  for (const { command, asked } of proposals) {
    await cluster.runUntil(() => asked.answered, {
      withinMs: LEADER_WITHIN_MS,
      what: `${asked.node} answers the request for ${told(command)}`,
    });
    const answer = asked.response?.kind;
    if (answer !== 'not-leader' && answer !== 'refused') continue;
    const applied = firstApplication(cluster, command);
    cluster.expect(
      Chronicle.of(cluster).appliersOf(command).size === 0,
      `${asked.node} answered ${told(command)} with '${answer}', which promises that it has no effect, and ${applied?.node} has applied it (#${applied?.event})`,
      asked,
    );
  }
}
