// Part B: a primary may perform a write before its backup has it. Such a write must not show, and must leave no trace if it is lost.

import type { LabTest } from '@netsplit/harness';
import { PING_EVERY_MS, VIEW_SERVICE } from '../../given.ts';
import { answerTo, append, done, expectValue, get, put } from '../clients.ts';
import { expectLinearizable } from '../history.ts';
import { both, join, pairOfB } from '../pair.ts';
import { cutOff, reachView } from '../service.ts';
import { example } from '../test-kinds.ts';

const { reading } = pairOfB;

const readBeforeAWrite = example({
  id: 'B56',
  title: 'a read that the backup confirms shows no later write that the backup lacks',
  reading,
  guide:
    'The confirmation of a read says nothing about the writes behind it. If the primary performs writes before they are confirmed, take the result of a read at its place among them, and not when its confirmation comes.',
  run: async (subject) => {
    const cluster = await both(pairOfB, subject, 2);
    await done(cluster, 'c2', put('x', 'old'));
    await done(cluster, 'c1', get('x'));
    cluster.inject({ kind: 'hold', atMs: cluster.nowMs, links: [['s2', 's1']] });
    const read = cluster.request('c1', get('x'));
    await cluster.runFor(PING_EVERY_MS);
    cluster.cutOneWay('s1', 's2');
    cluster.request('c2', put('x', 'new'));
    await cluster.runFor(PING_EVERY_MS / 2);
    cluster.heal();
    cluster.cutOneWay('s1', 's2');
    cutOff(cluster, 'c2');
    await cluster.runFor(PING_EVERY_MS);
    cluster.crash('s1');
    const first = await answerTo(cluster, read, ' after s1 has crashed');
    const second = await done(cluster, 'c1', get('x'), ' after s1 has crashed');
    cluster.expect(
      first !== 'new' || second !== 'old',
      "c1 reads 'new' from x. That write reached s1 after the read, and s1 could not bring it to s2. Then s1 crashes, and c1 reads 'old'",
      read,
    );
    expectLinearizable(cluster);
  },
});

const WRITERS = ['c1', 'c2'];

const aheadOfTheCopy = example({
  id: 'B57',
  title: 'a former primary keeps neither the numbers nor the answers of its unconfirmed writes',
  reading,
  guide:
    'First make B28 pass. A former primary may have numbered more commands than the new one. The first copy of a view replaces that count, too, even with a lower one. Otherwise the backup takes the next commands for repeated ones.',
  run: async (subject) => {
    const cluster = await both(pairOfB, subject, 3);
    for (const client of WRITERS) await done(cluster, client, get('x'));
    cutOff(cluster, 's1', ...WRITERS);
    const writes = [
      { value: 'a', asked: cluster.request('c1', append('x', 'a')) },
      { value: 'b', asked: cluster.request('c2', append('x', 'b')) },
    ];
    await reachView(cluster, 's2', null, `${VIEW_SERVICE} hears nothing from s1`);
    cluster.heal();
    // The writers cannot repeat their writes, but an answer would reach them.
    for (const client of WRITERS) {
      for (const server of ['s1', 's2']) cluster.cutOneWay(client, server);
    }
    await join(pairOfB, cluster, 's2', 's1');
    await done(cluster, 'c3', put('y', 'c'));
    const last = cluster.delivered(({ from, node }) => from === 's2' && node === 's1').at(-1);
    const heard = last === undefined ? '' : `, and s1 heard from s2 at #${last.event}`;
    cluster.crash('s2');
    await expectValue(
      cluster,
      'c3',
      'y',
      'c',
      `that was the first write after s1 had returned as backup${heard}. Earlier, as primary, s1 had got two writes that did not reach s2`,
    );
    const answered = writes.filter(({ asked }) => asked.answered);
    const result = await done(cluster, 'c3', get('x'));
    for (const { value, asked } of answered) {
      cluster.expect(
        result.includes(value),
        `${asked.node} is told that ${value} is appended to x, and later c3 reads '${result}'. s1 got that write while it was cut off from its backup, and then lost its part`,
        asked,
        'A primary that loses its part drops the answers that it has kept back: the next copy of the state undoes their commands. It sends none of them, neither then nor when it is primary again.',
      );
    }
    expectLinearizable(cluster);
  },
});

export const eagerPrimary: readonly LabTest[] = [readBeforeAWrite, aheadOfTheCopy];
