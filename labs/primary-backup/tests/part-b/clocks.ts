// Part B: a clock neither dates the messages of another node nor numbers commands.

import type { Subject } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { answerTo, append, done, expectValue, put } from '../clients.ts';
import { withReadyBackup } from '../copy.ts';
import { pairOfB } from '../pair.ts';
import { invariants } from '../part-b.ts';
import { outlastALease } from './leases.ts';
import { example } from '../test-kinds.ts';

/** Several commands fit into one millisecond. */
const MESSAGE_MS = 0.0625;

async function writeQuickly(subject: Subject<PrimaryBackup>): Promise<void> {
  const network = { delayMs: MESSAGE_MS };
  const cluster = await withReadyBackup(subject, { clients: 1, network, invariants });
  let value = '';
  for (const letter of 'abcd') {
    value += letter;
    const write = cluster.request('c1', append('x', letter));
    const result = await answerTo(cluster, write);
    cluster.expect(
      result === value,
      `on a very fast network, c1 appended ${letter} and was answered '${result}': '${value}' is due`,
      write,
      'Give each command of a client the next number of a counter. Two commands may begin in the same millisecond.',
    );
  }
}

export const clocks = example({
  id: 'B55',
  title: 'the store works when clocks differ by a minute, and on a very fast network',
  reading: pairOfB.reading,
  guide:
    'Compare a time only with the clock that it came from. The view service notes when a ping arrives. Number commands with a counter.',
  run: async (subject) => {
    // The clock jumps after onStart. That looks like a pause, which only a server has to expect.
    for (const node of ['s1', 's2']) {
      const faults = [{ kind: 'clock', atMs: 0, node, jumpMs: 60_000 }] as const;
      const cluster = await withReadyBackup(subject, { clients: 1, faults, invariants });
      await done(cluster, 'c1', put('x', 'a'));
      cluster.crash('s1');
      await expectValue(cluster, 'c1', 'x', 'a', 's2 was the backup when c1 wrote it');
    }
    await writeQuickly(subject);
    await outlastALease(subject);
  },
});
