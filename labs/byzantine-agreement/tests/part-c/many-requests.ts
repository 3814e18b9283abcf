// More clients, requests and time than a table with a limit holds.

import { explainedTest, type LabTest, labTest, LONG_PAUSE, pauseAll } from '@netsplit/harness';
import type { Pbft } from '../../contract.ts';
import { RETRY_MS } from '../../given.ts';
import { clientsInQuorum } from '../causes/many-clients.ts';
import { CLIENT } from '../readings.ts';
import { append, NORMAL_MS, replicas } from '../replicas.ts';
import { A } from '../script.ts';
import { numbered } from '../traitors.ts';

const MANY = 70;

const oldReply = labTest<Pbft>({
  id: 'C20',
  title: `a replica repeats its reply after six minutes and ${MANY} other clients`,
  reading: CLIENT,
  guide: 'First make C1 and C13 pass, and D1 and D2 if you have water marks.',
  run: async (subject) => {
    const nodes = { ...numbered('s', 4, 'server'), ...numbered('c', MANY + 1, 'client', ['c1']) };
    const cluster = replicas(subject, { nodes, invariants: [], maxEvents: LONG_PAUSE.maxEvents });
    const ask = async () => {
      cluster.request('c1', { kind: 'send', to: ['s1'], message: A });
      await cluster.runFor(RETRY_MS);
    };
    await ask();
    for (const client of cluster.nodesOf('client')) await append(cluster, 'b', NORMAL_MS, client);
    await cluster.runFor(RETRY_MS);
    const gone = cluster.nodesOf('client');
    await pauseAll(cluster, { gone });
    await cluster.runFor(RETRY_MS);
    await ask();
    const replies = cluster.sent(
      ({ node, to, atMs }) => node === 's1' && to === 'c1' && atMs > LONG_PAUSE.forMs,
    );
    cluster.expect(
      replies.some(({ message }) => message.kind === 'reply' && message.result === 'a'),
      `s1 has not repeated its reply "a" to c1, which sent its request again after six minutes and ${MANY} other clients`,
      cluster.delivered(({ from }) => from === 'c1').at(-1),
      'First make C13 pass. Keep the last timestamp and result of every client, without a limit on their age or their count.',
    );
  },
});

const longQueue = labTest<Pbft>({
  id: 'C21',
  title: `a client answers ${MANY} requests that come at once`,
  reading: CLIENT,
  guide:
    'First make C1 pass, and D1 and D2 if you have water marks. A client queues every request, however many wait.',
  run: async (subject) => {
    const cluster = replicas(subject, { invariants: [] });
    const asked = Array.from({ length: MANY }, () =>
      cluster.request('c1', { kind: 'append', text: 'a' }),
    );
    for (let done = 0; done < MANY; done++)
      await cluster.runUntil(() => asked.filter(({ answered }) => answered).length > done, {
        withinMs: NORMAL_MS,
        what: 'c1 answers its next request',
        cause: () => ({
          sentence: `c1 got ${MANY} requests at once, and has answered ${done}`,
          at: asked.find(({ answered }) => !answered),
        }),
      });
  },
});

export const manyRequests: readonly LabTest[] = [
  explainedTest(oldReply, clientsInQuorum),
  longQueue,
];
