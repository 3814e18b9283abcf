// A scene of part F: a client restarts so often that a count of its lives has two digits, like its sequence numbers.

import type { Subject } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { contractInvariants as invariants } from '../append-rules.ts';
import { getDone } from '../client-scenes.ts';
import { put } from '../commands.ts';
import { restart } from '../leaderless.ts';
import { raftCluster } from '../raft-cluster.ts';

/** Joined without a separator, life 1 with number 11 is life 11 with number 1. A client may count its lives from 0. */
const COMMANDS_IN_EACH_LIFE = [11, 11, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1];

export async function restartOften(subject: Subject<Raft>): Promise<void> {
  const cluster = raftCluster(subject, { clients: 1, invariants });
  for (const [life, commands] of COMMANDS_IN_EACH_LIFE.entries()) {
    for (let number = 1; number <= commands; number++) {
      const value = `command ${number} of life ${life + 1}`;
      const result = await getDone(cluster, 'c1', put('x', value));
      cluster.expect(
        result === value,
        `c1 was to write '${value}', and answered '${result}'`,
        cluster.operations.at(-1),
        'Each life of a client needs a name that no earlier life has had: draw it from a large range. Servers compare the name and the sequence number one by one. Joined into one text, 1 and 11 equal 11 and 1.',
      );
    }
    restart(cluster, 'c1');
    await cluster.runFor(1);
  }
}
