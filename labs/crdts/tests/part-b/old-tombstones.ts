import { labTest } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { at, History } from '../history.ts';
import { SETS } from '../readings.ts';
import { add, remove, TOMBSTONE_SET } from '../specifications.ts';

/** More than the usual limits of a table: 64, 100 and 128. */
const REMOVES = 140;

export const oldTombstones = labTest<Crdts>({
  id: 'B17',
  title: 'a late state does not bring back an element after many other removes',
  reading: SETS,
  guide:
    'First make B1 pass. This set can never drop a tombstone: a replica that was away for long still has the add.',
  run: async (subject) => {
    const elements = ['milk', ...Array.from({ length: REMOVES }, () => 'tea')];
    const steps = elements.flatMap((element) => [at('a', add(element)), at('a', remove(element))]);
    const history = new History(subject.functions(), TOMBSTONE_SET, steps);
    // Some code drops tombstones only in a merge.
    const latest = history.merge(history.after(-1), history.after(-1));
    history.expectRight(
      history.merge(latest, history.after(1)),
      `replica a adds and removes milk, and then tea ${REMOVES} times. Merged with the state after the first add, its state`,
    );
  },
});
