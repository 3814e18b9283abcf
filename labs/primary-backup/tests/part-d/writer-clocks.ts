import { done, expectValue, put } from '../clients.ts';
import { registers } from '../part-d.ts';
import { example } from '../test-kinds.ts';

export const writerClocks = example({
  id: 'D27',
  title: 'a later write wins, also if the clock of its client is behind',
  reading: { work: 'attiya-1995', section: 'the unbounded emulator' },
  guide:
    'Clocks may show different times, so they cannot order writes. A writer takes a number that is higher than all that a majority has told it.',
  run: async (subject) => {
    const faults = [{ kind: 'clock', atMs: 0, node: 'c1', jumpMs: 60_000 }] as const;
    const cluster = registers(subject, { faults });
    await cluster.runFor(1);
    await done(cluster, 'c1', put('x', 'a'));
    await done(cluster, 'c2', put('x', 'b'));
    await expectValue(cluster, 'c1', 'x', 'b', 'c2 wrote it last, with a clock a minute behind');
  },
});
