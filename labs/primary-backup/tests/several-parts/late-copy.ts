// Parts B and C: a copy of the state that arrives late has old answers as well as old values.

import type { LabTest } from '@netsplit/harness';
import { PING_EVERY_MS, ROUND_TRIP_MS } from '../../given.ts';
import { answerTo, append, done, expectValue, get, put } from '../clients.ts';
import { join, type Pair, pairOfB, pairOfC } from '../pair.ts';
import { cutOff } from '../service.ts';
import { example } from '../test-kinds.ts';

/** Longer than the copy and the append take, even if a server waits half a second before it tries again. */
const LATE_MS = 1500;

const KEEP_THE_ANSWERS =
  'The last answer to each client is part of the state. A server that has taken the state takes nothing from a second copy, neither values nor answers: they are older than the writes since.';

const answersOutliveACopy = (id: string, pair: Pair): LabTest =>
  example({
    id,
    title: 'a late copy of the state does not undo the answer to a write',
    reading: pair.reading,
    guide: KEEP_THE_ANSWERS,
    run: async (subject) => {
      const cluster = await pair.begin(subject, 2);
      await done(cluster, 'c2', put('x', 'a'));
      cluster.heal();
      await pair.reach(cluster, 's1', 's2', `${pair.decider} hears s2 now`);
      const [atMs, forMs] = [cluster.nowMs, PING_EVERY_MS + ROUND_TRIP_MS];
      cluster.inject({ kind: 'link', from: 's1', to: 's2', delayMs: LATE_MS, atMs, forMs });
      await join(pair, cluster, 's1', 's2');
      await done(cluster, 'c1', get('x'), ': s2 had time to copy the state');
      for (const server of ['s1', 's2']) cluster.cutOneWay(server, 'c2');
      const write = cluster.request('c2', append('x', 'b'));
      await cluster.runFor(2 * PING_EVERY_MS);
      cutOff(cluster, 'c2');
      await cluster.runFor(LATE_MS);
      cluster.crash('s1');
      cluster.heal();
      const result = await answerTo(cluster, write, ': its answer was lost, and s2 has taken over');
      const slow = cluster.sent(
        (act) => act.node === 's1' && act.atMs >= atMs && act.atMs < atMs + forMs,
      );
      const [copy] = cluster.delivered(
        ({ node, sentBy }) => node === 's2' && slow.some(({ event }) => event === sentBy),
      );
      const where = copy === undefined ? '' : ` (#${copy.event})`;
      const why = `c2 appended b once, and missed the answer. The first messages of s1 reached s2 after that${where}. Then s2 took over, and c2 repeated the append`;
      cluster.expect(
        result === 'ab',
        `c2 is told that x holds '${result}', not 'ab': ${why}`,
        write,
      );
      await expectValue(cluster, 'c1', 'x', 'ab', why);
    },
  });

export const lateCopy = {
  B: answersOutliveACopy('B65', pairOfB),
  C: answersOutliveACopy('C62', pairOfC),
};
