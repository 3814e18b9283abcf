// Parts B and C: writes of one key wait together, so a server may send them as one batch, or side by side.

import type { LabTest, Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { PING_EVERY_MS, ROUND_TRIP_MS } from '../../given.ts';
import { answerTo, append, done, expectValue, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { both, type Pair, pairOfB, pairOfC } from '../pair.ts';
import { cutOff } from '../service.ts';
import { example } from '../test-kinds.ts';

/** The first write keeps the others waiting. The answers to the appends show which writes came before them. */
const WRITES = [put('y', 'z'), put('x', 'a'), append('x', 'b'), append('x', 'c'), put('x', 'd')];

/** If two puts are under way together, the second one or its confirmation overtakes the first. Their answers show no order. */
async function overtakeAPut(pair: Pair, subject: Subject<PrimaryBackup>): Promise<void> {
  for (const [from, to] of [
    ['s1', 's2'],
    ['s2', 's1'],
  ] as const) {
    const cluster = await both(pair, subject, 2);
    for (const client of ['c1', 'c2']) await done(cluster, client, get('x'));
    await cluster.runFor(ROUND_TRIP_MS);
    const atMs = cluster.nowMs;
    cluster.inject({ kind: 'rule', atMs, from, to, nth: 1, verdict: 'delay', byMs: 4 });
    const writes = [
      cluster.request('c1', put('x', 'a')),
      cluster.request('c2', put('x', 'b'), { atMs: atMs + 1 }),
    ];
    for (const write of writes) await answerTo(cluster, write);
    const before = await done(cluster, 'c1', get('x'));
    // The server that has answered this read goes.
    const reader = pair.leader === 'primary' ? 's1' : 's2';
    cluster.crash(reader);
    await expectValue(
      cluster,
      'c1',
      'x',
      before,
      `c1 read that before ${reader} crashed, and after two puts at once, during which a message from ${from} to ${to} was late`,
      () =>
        'Both servers perform all writes of a key in the same order, puts too. Neither the writes nor their confirmations need to arrive in the order in which they were sent.',
    );
  }
}

const overwritten = (id: string, pair: Pair): LabTest =>
  example({
    id,
    title: 'a write that a later one has replaced is not done again after a fail-over',
    reading: { work: 'lee-2015', section: 'completion record durability' },
    guide:
      'The second server needs each write with its client and number, also if a later write replaces its value. Otherwise it takes the retry for a new write.',
    run: async (subject) => {
      for (const [unanswered, letter] of [
        ['c2', 'a'],
        ['c3', 'b'],
      ] as const) {
        const cluster = await both(pair, subject, WRITES.length);
        for (const at of WRITES.keys()) await done(cluster, `c${at + 1}`, get('x'));
        cluster.cutOneWay('s1', 's2');
        const writes = WRITES.map((write, at) =>
          cluster.request(`c${at + 1}`, write, { atMs: cluster.nowMs + at }),
        );
        await cluster.runFor(PING_EVERY_MS);
        cluster.heal();
        cutOff(cluster, unanswered);
        for (const write of writes) if (write.node !== unanswered) await answerTo(cluster, write);
        cluster.crash('s1');
        const before = await done(cluster, 'c1', get('x'), ' after s1 has crashed');
        cluster.heal();
        for (const write of writes) await answerTo(cluster, write, ' once the network has healed');
        const read = cluster.request('c1', get('x'));
        const after = await answerTo(cluster, read);
        const witness = writes.find(
          ({ node, response }) => node !== unanswered && response?.result.includes(letter),
        );
        cluster.expect(
          witness === undefined || after === before,
          `${unanswered} wrote ${letter} before s1 crashed, as the answer '${witness?.response?.result}' to ${witness?.node} shows. But its retry changed x at s2, from '${before}' to '${after}'`,
          read,
        );
        expectLinearizable(cluster);
      }
      await overtakeAPut(pair, subject);
    },
  });

export const waitingWrites = { B: overwritten('B53', pairOfB), C: overwritten('C48', pairOfC) };
