import { expect, test } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';

// Each case makes a beginner's mistake in the reference, and reads the report of the first example that it fails.

const NO_LIVES: Edit = ['chain-server.ts', 'this.life = this.now();', ''];

/** The primary looks for a repeated command only when a command arrives. That is right while it drops its queue with its part. */
const CHECKS_ON_ARRIVAL: Edit[] = [
  [
    'server.ts',
    'const isKnown =',
    "const last = this.state.answered.get(asked.client); if (last !== undefined && asked.number <= last.number) return this.send(asked.client, { kind: 'answer', ...last }); $&",
  ],
  ['server.ts', 'if (before !== undefined &&', '$& !this.is(this.view.primary) &&'],
];

test.each<[string, string, Edit[], RegExp]>([
  [
    'A1',
    'an output that holds the view in one field',
    [['view-service.ts', "'view', {\n      number: number + 1,", "'view', { view: this.view,"]],
    /lacks number.*three fields side by side/,
  ],
  [
    'A1',
    'a life that is drawn for each ping',
    [['server.ts', 'private ping(): void {', '$& this.life = this.random.float();']],
    /life in the pings of s1 goes up and down.*once, in onStart/,
  ],
  [
    'A1',
    'a second ping that is taken for one of an earlier life',
    [
      [
        'view-service.ts',
        'startedAtMs < (this.heard.get(from)?.startedAtMs ?? 0)',
        'startedAtMs <= (this.heard.get(from)?.startedAtMs ?? -1)',
      ],
    ],
    /v1 has sent nothing to s1 since #\d+.*returns early/,
  ],
  [
    'A7',
    'a restart that only counts for the primary',
    [
      [
        'view-service.ts',
        'return this.isAlive(backup) &&',
        'return backup !== null && this.isAlive({ ...backup, life: this.heard.get(backup.server)?.life ?? 0 }) &&',
      ],
    ],
    /noticed the restart of s1 when.*Check the backup for a restart/,
  ],
  [
    'A8',
    'a ping in every second interval',
    [['server.ts', "'ping', PING_EVERY_MS", "'ping', 2 * PING_EVERY_MS"]],
    /sent 50 messages to v1 in 100 intervals/,
  ],
  [
    'B1',
    'a second call of perform',
    [
      [
        'server.ts',
        'this.state.answered.set(client, answered);',
        'this.state.answered.set(client, { number, result: perform(this.state.store, command) });',
      ],
    ],
    /x ← x \+ b took effect twice.*Call perform once/,
  ],
  [
    'B2',
    'a timer that outlasts the last request',
    [
      ['client.ts', "this.cancelTimer('retry');", ''],
      ['client.ts', 'override onTimer(): void {', '$& this.waiting[0]!.command.key.trim();'],
    ],
    /c1 answered its last open request.*Cancel the timer/,
  ],
  [
    'B5',
    'a new number for each retry',
    [['client.ts', 'override onTimer(): void {', '$& this.number += 1;']],
    /attempts of c1 for x ← x \+ b differ.*only when it has the answer/,
  ],
  [
    'B7',
    'one last answer for all clients',
    [
      ['server.ts', 'answered.get(client)', "answered.get('all')"],
      ['server.ts', 'answered.set(client,', "answered.set('all',"],
    ],
    /the answer that c1 got at #\d+.*under the name of each client/,
  ],
  [
    'B9',
    'an answer that goes to the sender of the confirmation',
    [
      ...CHECKS_ON_ARRIVAL,
      [
        'server.ts',
        'this.send(first.client,',
        'this.send(this.view.backup?.server ?? first.client,',
      ],
    ],
    /s1 sent nothing to c1 until.*not to the sender of the confirmation/,
  ],
  [
    'B9',
    'request ids that are compared as numbers of commands',
    [
      [
        'client.ts',
        'const { id: client, number } = this;',
        'const [client, number] = [this.id, first.id];',
      ],
      ['client.ts', 'message.number === this.number', 'message.number === this.waiting[0]?.id'],
    ],
    /'r10' comes before 'r9'/,
  ],
  [
    'B23',
    'a timer that is cancelled after the next command is sent',
    [
      [
        'client.ts',
        "this.cancelTimer('retry');\n      this.ask();",
        "this.ask(); this.cancelTimer('retry');",
      ],
    ],
    /c1 sent its next command at #\d+.*cancelTimer comes before/,
  ],
  [
    'B33',
    'a primary that finishes only the first command that waits',
    [
      [
        'server.ts',
        '    this.ping();\n    this.goOn();',
        'this.ping(); if (this.view.backup !== null) this.goOn();',
      ],
      ['server.ts', '...this.perform(first) });\n', '$& if (this.view.backup !== null)'],
    ],
    /finishes all commands that wait/,
  ],
  [
    'B64',
    'an output before the copy',
    [
      ['server.ts', "this.output('copied', { view });", ''],
      [
        'server.ts',
        'this.view = view;',
        "$& if (this.is(view.backup)) this.output('copied', { view: view.number });",
      ],
    ],
    /cannot have the state.*when the state has arrived/,
  ],
  [
    'C5',
    'a master that does not tell the clients',
    [
      ['chain-master.ts', 'of this.peers', "of this.peers.filter((id) => id.startsWith('s'))"],
      ['chain-client.ts', "return this.send(MASTER, { kind: 'which-chain' });", 'return;'],
    ],
    /had told c2 of no chain.*the clients too/,
  ],
  [
    'C8',
    'a copy without the store',
    [['chain-server.ts', 'new Map(message.store)', 'new Map()']],
    /should have brought x ← a.*its whole store/,
  ],
  [
    'C8',
    'a second copy that counts',
    [['chain-server.ts', 'since === undefined || this.hasState()', 'since === undefined']],
    /had sent before that write.*once for each place/,
  ],
  [
    'C8',
    'a copy without its output',
    [['chain-server.ts', "this.output('joined', { chain: since });", '']],
    /only by output\('joined'/,
  ],
  [
    'C12',
    'a new head with a counter of its own',
    [
      ['chain-server.ts', 'applied = 0;', '$& numbered = 0;'],
      [
        'chain-server.ts',
        'if (!isUnderWay) this.follow([{ ...asked, place: this.applied + 1 }]);',
        'if (!isUnderWay) this.follow([{ ...asked, place: ++this.numbered }]);',
      ],
    ],
    /the new head s2 got it at #\d+.*a counter of its own/,
  ],
  [
    'A7',
    'drawn numbers that are taken for the order of lives',
    [
      [
        'view-service.ts',
        'startedAtMs < (this.heard.get(from)?.startedAtMs ?? 0)',
        'life < (this.heard.get(from)?.life ?? 0)',
      ],
    ],
    /s1 restarted at #\d+.*may be lower/,
  ],
  [
    'B5',
    'a retry that waits in the queue a second time',
    [
      ...CHECKS_ON_ARRIVAL,
      ['server.ts', 'if (isKnown) return;', ''],
      ['server.ts', '!this.is(this.view.primary) && number <= before.number', 'false'],
    ],
    /b took effect more than once.*waits in its queue/,
  ],
  [
    'B31',
    'a queue that outlives the part of its primary',
    [...CHECKS_ON_ARRIVAL, ['server.ts', 'if (!this.is(view.primary)) this.waiting = [];', '']],
    /reads 'aa'.*empties its queue/,
  ],
  [
    'C12',
    'a new place for each server in each chain',
    [
      [
        'chain-master.ts',
        '[...staying,',
        '[...staying.map((one, at) => (at === 0 ? one : { ...one, since: number })),',
      ],
    ],
    /never left the chain.*keeps its place/,
  ],
  [
    'C16',
    'a first head that has to hear of chain 1',
    [
      ['chain-server.ts', 'if (this.isAt(0))', 'if (this.isAt(0) && chain.number === 1)'],
      ['chain-master.ts', '!this.hasState(head)', '(head.since > 1 && !this.hasState(head))'],
    ],
    /never heard of chain 1.*from any later chain/,
  ],
  [
    'C34',
    'a lease that is one interval too long',
    [['chain-server.ts', 'heardOfMs + DEAD_AFTER_MS', '$& + PING_EVERY_MS']],
    /The master has waited long enough/,
  ],
  [
    'D1',
    'answers that count for the next command',
    [['register-client.ts', 'this.answers.clear();', "if (question.kind === 'keep') $&"]],
    /has sent nothing since.*forgets which servers have answered/,
  ],
  [
    'D2',
    'a client that leaves the next request in its queue',
    [['register-client.ts', 'result: value });\n    this.begin();', 'result: value });']],
    /answered another request.*next command of its queue/,
  ],
  [
    'D9',
    'a write that keeps the writer of the value before it',
    [['register-client.ts', 'client: this.id', 'client: latest.version.client || this.id']],
    /its own name/,
  ],
  [
    'D24',
    'keys that are compared in lower case',
    [
      ['register-client.ts', "kind: 'ask', key: first.command.key", '$&.toLowerCase()'],
      ['register-client.ts', "kind: 'keep', key: command.key", '$&.toLowerCase()'],
    ],
    /x and X are two keys/,
  ],
  ['C59', 'pings that show no restart', [NO_LIVES], /pings .*show the restart/],
])('%s names %s', async (id, _mistake, edits, said) => {
  const [failure] = await failuresWith('primary-backup', edits, id);
  expect(`${failure?.violation.sentence}. ${failure?.advice}`).toMatch(said);
});

test('B10 ends its report where the backup performs a command twice, and suspects the primary too', async () => {
  const twice: Edit = [
    'server.ts',
    'if (before !== undefined &&',
    '$& this.is(this.view.primary) &&',
  ];
  const [failure] = await failuresWith('primary-backup', [twice], 'B10');
  expect(failure?.advice).toMatch(/backup has performed a command twice.*under a new number/);
  // The clients work for 1,500 ms, and the test reads the key later.
  expect(failure?.violation.atMs).toBeLessThan(1500);
});

test('the tests of step 5 of part C pass before the master notices a restart', async () => {
  const failures = await failuresWith('primary-backup', [NO_LIVES], 'C8 C9 C10');
  expect(sentencesOf(failures)).toEqual([]);
});

test('B31 passes if a primary looks for a repeated command only when a command arrives', async () => {
  expect(sentencesOf(await failuresWith('primary-backup', CHECKS_ON_ARRIVAL, 'B31'))).toEqual([]);
});
