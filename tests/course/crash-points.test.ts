// A crash inside a handler must find a late sync, however many timers that handler touches first.
import { expect, it } from 'vitest';
import { failuresWith } from './edited-reference.ts';

const TIMERS = 'for (let at = 0; at < 8; at++) this.cancelTimer(`old ${at}`);';

it.each([
  [
    'raft',
    'C8',
    'server.ts',
    'if (step.records.length > 0) this.disk.sync();',
    'for (const effect of step.effects) this.perform(effect);',
  ],
  [
    'crdts',
    'A9',
    'state-replica.ts',
    'this.disk.sync();',
    "this.show();\n    this.respond(id, { kind: 'done' });",
  ],
  ['transactions', 'A9', 'two-phase.ts', 'this.disk.sync();', 'this.enter(transaction, share);'],
])('%s %s judges the place of a sync after eight timers', async (lab, id, file, sync, tell) => {
  const failuresOf = (code: string) =>
    failuresWith(lab, [[file, `${sync}\n    ${tell}`, TIMERS + code]], id);
  expect(await failuresOf(sync + tell)).toEqual([]);
  expect(await failuresOf(tell + sync)).toHaveLength(1);
});
