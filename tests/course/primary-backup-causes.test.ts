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
    'C8',
    'a server that asks for the state once',
    [
      'chain-server.ts',
      'this.ping();\n    this.goOn();',
      'this.ping(); if (this.hasState() || this.life === 0) this.goOn();',
    ],
    /s2 restarted at #\d+.*asks s1 for the state again and again/,
  ],
  [
    'C12',
    'a server that leaves Sent to its timer',
    [
      'chain-server.ts',
      '?? 0;\n    this.ping();\n    this.goOn();',
      '?? 0; this.ping(); if (!this.hasState()) this.goOn();',
    ],
    /s1 heard of chain 4 at #\d+, and sent nothing to s3 then/,
  ],
  [
    'C12',
    'a master that tells no client',
    ['chain-master.ts', 'of this.peers', "of this.peers.filter((one) => one.startsWith('s'))"],
    /did not tell c1 then/,
  ],
  [
    'C20',
    'a master that dates a ping by its sender',
    ['chain-master.ts', 'atMs: this.now()', 'atMs: ping.sentAtMs'],
    /how the master measures silence/,
  ],
  [
    'C25',
    'a late ping that counts as a restart',
    ['chain-master.ts', 'life < before.life', 'false'],
    /a ping from before the restart arrived \(#\d+\), and m1 began chain \d+/,
  ],
  [
    'C31',
    'an old chain that counts while a write waits',
    [
      'chain-server.ts',
      'message.chain.number > this.chain.number',
      '$& || (message.chain.number === 1 && this.sent.length > 0)',
    ],
    /While that write waited at s1/,
  ],
  [
    'D7',
    'a writer that counts for itself',
    ['register-client.ts', 'latest.version.number + 1', 'this.number'],
    /s\d got '\d+' at #\d+.*higher number than it has heard of/,
  ],
  [
    'B37',
    'a client that also takes the answer to the command before',
    ['client.ts', 'message.number === this.number', 'message.number >= this.number - 1'],
    /the result of the read before it.*only an answer with that number/,
  ],
  [
    'B37',
    'numbers of commands that start over',
    ['client.ts', 'this.number += 1;', 'this.number = (this.number + 1) % 256;'],
    /the same write \d+ times before.*a counter that starts over/,
  ],
  [
    'D21',
    'numbers of questions that start over',
    ['register-client.ts', 'this.number += 1;', 'this.number = (this.number + 1) % 16;'],
    /a read 256 commands earlier/,
  ],
  [
    'B54',
    'a search for a backup that ends early',
    ['view-service.ts', 'of this.heard)', 'of [...this.heard].slice(0, 5))'],
    /Still alive and idle: s\d.*however many dead ones come first/,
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
