// Part C: copies that arrive after the server has forgotten their answers.

import { labTest } from '@netsplit/harness';
import type { FirstContact } from '../../contract.ts';
import { SERVER } from '../../given.ts';
import { ask, exchange, slowness } from '../exchange.ts';
import { expectNoLeak, isLeaking } from '../leaks.ts';
import { MOST_REMEMBERED, sizeOf } from '../memory.ts';

const ROUNDS = 3;
/** Twice the longest pause between two attempts, so a retry overtakes the first message. */
const LATE_MS = 3000;
/** The name is long, which tells a kept request from a kept number. */
const NAME_LENGTH = 200;

export const aLateCopyIsDropped = labTest<FirstContact>({
  id: 'C7',
  title: 'an old copy does not wait for its turn, and nothing else stays behind',
  reading: { work: 'lee-2015', section: 'Garbage collection' },
  guide: 'First make B6 and C1 pass: this test sends old copies of additions.',
  run: async (subject) => {
    const cluster = exchange(subject);
    const counter = 'apples'.padEnd(NAME_LENGTH, '.');
    const sizes: number[] = [];
    for (let round = 0; round <= ROUNDS; round++) {
      cluster.inject({ ...slowness('c1', SERVER, LATE_MS, 3), atMs: cluster.nowMs });
      await ask(cluster, 'c1', { kind: 'add', counter, amount: 1 });
      // These requests make the server forget the answer.
      for (let made = 0; made < MOST_REMEMBERED; made++) {
        await ask(cluster, 'c1', { kind: 'read', counter: 'pears' });
      }
      await cluster.runFor(LATE_MS);
      sizes.push(sizeOf(cluster.inspect(SERVER)));
    }
    const grownBy = (sizes.at(-1) ?? 0) - (sizes[0] ?? 0);
    cluster.expect(
      grownBy < ROUNDS * NAME_LENGTH || !(await isLeaking(subject, 'C', SERVER)),
      `the fields of ${SERVER} grew by ${grownBy} characters while ${ROUNDS} old copies of answered additions arrived, and they go on growing in a long run`,
      cluster.delivered(({ node }) => node === SERVER).at(-1),
      'If B7 and C5 pass, look at the field in which early requests wait. A request without a remembered answer may be early or old. Drop it if its number is below the one that is due: that turn never comes again. A long history of additions fails here, too.',
    );
    await expectNoLeak(subject, 'C', SERVER, 'c1');
  },
});
