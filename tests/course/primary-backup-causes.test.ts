import { LabFailure } from '@netsplit/harness';
import { expect, test } from 'vitest';
import { type Edit, editedReference, testsOf } from './edited-reference.ts';

// Each case makes one mistake in the reference. The test has to fail, and to name the step of the run that shows the mistake.

const SECOND_EFFECT: Edit = [
  'chain-server.ts',
  'number <= (answered.get(client)?.number ?? 0)',
  'false',
];

test.each<[string, string, Edit, RegExp]>([
  [
    'B28',
    'a merged copy, with a primary that keeps its queue',
    ['server.ts', 'new Map(store)', 'new Map([...this.state.store, ...store])'],
    /reads 'aab'/,
  ],
  [
    'D19',
    'a reader that raises the number and keeps the writer',
    [
      'register-client.ts',
      '? latest',
      '? { ...latest, version: { ...latest.version, number: latest.version.number + 1 } }',
    ],
    /reads 'old'/,
  ],
  [
    'B2',
    'an empty copy',
    ['server.ts', 'store: [...store]', 'store: Object.entries(store)'],
    /to s2 do not show that x holds 'before'/,
  ],
  [
    'B3',
    'a primary that copies once',
    ['server.ts', 'this.backupHasState = false;', ''],
    /to s3 do not show that y holds 'first y'.*earlier backup/,
  ],
  [
    'B3',
    'a promotion that empties the store',
    [
      'server.ts',
      'this.view = view;',
      'if (this.is(this.view.backup)) this.state.store.clear(); $&',
    ],
    /keeps its store when it becomes primary \(#\d+\)/,
  ],
  ['C4', 'a second effect', SECOND_EFFECT, /took effect more than once/],
  [
    'C5',
    'a new chain that empties Sent',
    ['chain-server.ts', 'this.chain = chain;', '$& this.sent = [];'],
    /s3 to s4 was lost at #\d+.*s2 heard of chain 5 at #\d+/,
  ],
  [
    'C27',
    'the state of an earlier place',
    [
      'chain-server.ts',
      'this.own()?.since === this.copiedIn',
      'this.own() !== undefined && this.copiedIn > 0',
    ],
    /s1 does not ask for the state/,
  ],
  [
    'D7',
    'a writer that counts for itself',
    ['register-client.ts', 'latest.version.number + 1', 'this.number'],
    /s\d got '\d+' at #\d+.*higher number than it has heard of/,
  ],
])('%s explains %s', async (id, _mistake, edit, said) => {
  const subject = await editedReference('primary-backup', [edit]);
  const chosen = (await testsOf('primary-backup')).find((one) => one.id === id);
  const thrown = await chosen
    ?.run(subject, { seed: 1, runs: 100 })
    .catch((error: unknown) => error);
  const violation = thrown instanceof LabFailure ? thrown.violation : undefined;
  expect(`${violation?.sentence}. ${violation?.advice}`).toMatch(said);
});
