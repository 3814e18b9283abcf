// Scenes of part F in which a client has to wait for a long time, or has many requests.

import { labTest } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { contractInvariants } from '../append-rules.ts';
import { ANSWER_WITHIN_MS, getDone } from '../client-scenes.ts';
import { append, put, told } from '../commands.ts';
import { raftCluster, serversOf } from '../raft-cluster.ts';

const OUTAGE_MS = 60_000;

/** More than nine, so that sequence numbers have two digits. */
const LETTERS = 'abcdefghijklmnopqrst'.split('');

export const aLongOutage = labTest<Raft>({
  id: 'F.16',
  title: 'a client keeps asking through a long outage, and keeps all requests that wait',
  reading: { work: 'ongaro-ousterhout-2014', section: '§8' },
  guide:
    'A client never gives up, and waits at most two election timeouts before it asks again. It keeps every request in a queue, and sends them in order.',
  run: async (subject) => {
    const cluster = raftCluster(subject, { clients: 1, invariants: contractInvariants });
    await getDone(cluster, 'c1', put('x', ''));
    for (const server of serversOf(cluster)) cluster.crash(server);
    const requests = LETTERS.map((letter) => {
      const command = append('x', letter);
      return { letter, command, asked: cluster.request('c1', command) };
    });
    await cluster.runFor(OUTAGE_MS);
    for (const server of serversOf(cluster)) cluster.restart(server);
    let right = '';
    for (const { letter, command, asked } of requests) {
      right += letter;
      const what = `${told(command)}, number ${right.length} of its ${LETTERS.length} waiting requests`;
      await cluster.runUntil(() => asked.answered, {
        withinMs: ANSWER_WITHIN_MS,
        what: `after ${OUTAGE_MS / 1000} s without servers, c1 answers ${what}`,
      });
      cluster.expect(
        asked.response?.kind === 'done' && asked.response.result === right,
        `c1 answered ${what}, with ${JSON.stringify(asked.response)}, and the result is '${right}'`,
        asked,
        'A client sends its requests in order, each until it has the reply. A server applies a command if its sequence number is greater than the last one of that client: compare them as numbers.',
      );
    }
  },
});
