// Scenes of E15: something else happens to a replica while a change waits there.

import type { CalledFunctions } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { expectRightSession } from '../text-rules.ts';
import { edits, gets } from './text-cases.ts';

/** No scene ends with a sync, which would deliver a lost change again. */
export function expectWaitToChangeNothing(functions: CalledFunctions<Crdts>): void {
  for (const early of [edits('e1', 1, 'b'), edits('e1', 0, '', 1)]) {
    const start = [edits('e1', 0, 'a'), early];
    expectRightSession(
      functions,
      [...start, ...gets('e3', 1, 1, 0)],
      [],
      'An early change may arrive twice while it waits. Check for a copy when you apply it, and not only when it arrives.',
    );
    expectRightSession(
      functions,
      [...start, ...gets('e3', 1), edits('e3', 0, 'x'), edits('e3', 0, '', 1), ...gets('e3', 0)],
      [],
      'An early change goes on waiting while its replica makes edits of its own. It may never arrive again.',
    );
  }
  expectRightSession(
    functions,
    [edits('e1', 0, 'abc'), edits('e1', 0, '', 1), edits('e1', 1, '', 1), ...gets('e3', 1, 2, 0)],
    [],
    'Several removes may wait at once. Add the characters of an early remove to those that wait already.',
  );
  // x and y are left children of a at position 0, and right children at 1.
  for (const at of [0, 1]) {
    for (const order of [
      [1, 2, 0],
      [2, 1, 0],
    ]) {
      expectRightSession(
        functions,
        [
          edits('e1', 0, 'a'),
          ...gets('e2', 0),
          edits('e1', at, 'x'),
          edits('e2', at, 'y'),
          ...gets('e1', 2),
          ...gets('e3', ...order),
        ],
        [],
        'A character that has waited gets the same place as one that came in time. Keep its side, and order it among its siblings by id.',
      );
    }
  }
}
