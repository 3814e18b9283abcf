import { LabFailure, loadSubject, runTests } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Edit, editedReference, failuresWith, testsOf } from './edited-reference.ts';

// Each case makes one mistake in the reference, and reads the report of an example that fails.

test.each([
  [
    'A1',
    'server.ts',
    'view.number <= this.view.number',
    'true',
    /pings of s1 say the same/,
    /Server\.onMessage keeps it/,
  ],
  [
    'A2',
    'server.ts',
    "this.send(from, { kind: 'state-copied', view });",
    '',
    /still keeps view 2/,
    /that s3 has the state/,
  ],
  [
    'A6',
    'server.ts',
    'this.random.integer(1, LIVES)',
    '1',
    /restarted at #\d+, and is primary/,
    /draw a number/,
  ],
  [
    'B10',
    'server.ts',
    'this.perform(asked);',
    '',
    /^.{0,100}the append 'c\d\.\d+' is missing$/,
    /missed a command/,
  ],
  [
    'B2',
    'server.ts',
    "this.output('copied', { view });",
    '',
    /first message of s1 in that view/,
    /only by that output/,
  ],
  [
    'B2',
    'server.ts',
    'store: new Map(store)',
    'store: new Map()',
    /that copy should have brought x/,
    /its whole store/,
  ],
  [
    'B2',
    'server.ts',
    'this.perform(asked);',
    '',
    /s2 heard from s1 at #/,
    /perform a forwarded command/,
  ],
  [
    'B2',
    'server.ts',
    'if (!this.is(primary)) return;',
    '',
    /took the state from s2/,
    /^Only the primary/,
  ],

  [
    'C5',
    'chain-server.ts',
    'if (!isUnderWay)',
    "if (isUnderWay) this.send(asked.client, { kind: 'answer', ...this.state.answered.get(asked.client) }); else",
    /cannot have come further than s2/,
    /no other server may answer/,
  ],
  [
    'B7',
    'client.ts',
    "'retry');\n      this.ask();",
    "'retry');",
    /answered another request/,
    /next command of its queue/,
  ],
  [
    'C11',
    'chain-server.ts',
    ' || this.now() >= this.mayReadUntilMs',
    '',
    /last ping that m1 heard/,
    /that very ping/,
  ],
  ['D1', 'register-server.ts', "value: ''", 'value: null', /were \[null/, /holds the empty text/],
  [
    'D1',
    'register-client.ts',
    'latest.version.number + 1',
    '1',
    /write before it reached s1 at #22/,
    /numbers of the two writes/,
  ],
  [
    'D1',
    'register-client.ts',
    "kind: 'ask', key: first.command.key",
    "kind: 'ask', key: 'x'",
    /that to read y/,
    /value of another key/,
  ],
  [
    'C2',
    'chain-server.ts',
    'if (!isUnderWay)',
    "if (isUnderWay) this.send(asked.client, { kind: 'answer', number: asked.number, result: '' }); else",
    /s1 is not the tail/,
    /no other server may answer/,
  ],
  [
    'C33',
    'chain-server.ts',
    '!this.hasState() || !this.isAt(-1)',
    'this.copiedIn === 0 || !this.isAt(-1)',
    /had not output 'joined'/,
    /answers nobody until/,
  ],
  ['C1', 'chain-server.ts', 'this.onTimer();', '', /No message of a server/, /pings m1 in onStart/],
  ['C1', 'chain-master.ts', 'number > 1', 'number >= 1', /never output 'chain'/, /^The first ping/],
  [
    'C1',
    'chain-server.ts',
    'update.place !== this.applied + 1',
    'true',
    /s1 has sent nothing/,
    /is head and tail/,
  ],
  [
    'C1',
    'chain-client.ts',
    'this.number += 1;',
    '',
    /first wrong answer is that to x ← x \+ b/,
    /the next number/,
  ],
  [
    'C2',
    'chain-server.ts',
    'client === asked.client && number === asked.number',
    'true',
    /to a retry, .* reached s1/,
    /takes it for a copy/,
  ],
  [
    'C3',
    'chain-server.ts',
    'this.sent.push(update);',
    '',
    /from s2 to s3 was lost/,
    /sends it again/,
  ],
  [
    'C4',
    'chain-master.ts',
    ' && staying.length === this.chain.members.length',
    '',
    /still keeps chain 3/,
    /also if no server joins/,
  ],
  [
    'D1',
    'register-server.ts',
    'isLater(held.version, before.version)',
    'false',
    /first wrong answer is that to read x/,
    /a server keeps the value/,
  ],
  [
    'C8',
    'chain-server.ts',
    'new Map(message.answered)',
    'new Map([...message.answered, ...this.state.answered])',
    /s1 got the write of c1 at #\d+, as head of chain 2/,
    /With an old answer/,
  ],
  [
    'D1',
    'register-client.ts',
    'this.choose();',
    ';',
    /a majority, and c1 has not gone on/,
    /begins the second/,
  ],
  [
    'D5',
    'register-client.ts',
    'message.question !== this.number || ',
    '',
    /1 of 3 servers had replied to a second/,
    /this very question/,
  ],
  [
    'D5',
    'register-client.ts',
    "this.setTimer('again', 2 * ROUND_TRIP_MS);",
    '',
    /has sent nothing since/,
    /repeat the question/,
  ],
  [
    'B37',
    'client.ts',
    ' && message.number === this.number',
    '',
    /This read reached no server/,
    /only an answer with that number/,
  ],
  [
    'C11',
    'chain-server.ts',
    'new Map(message.store)',
    'new Map([...message.store, ...this.state.store])',
    /s3 had no place in chain 4. It returned/,
    /the copy replaces all/,
  ],
  [
    'C35',
    'chain-server.ts',
    'const { applied, chain } = this;',
    '$& this.sent = [];',
    /s2 had sent when it was new/,
    /keeps its list Sent/,
  ],
  [
    'D13',
    'register-client.ts',
    'this.answers.clear();',
    "if (question.kind === 'ask' || this.waiting[0]?.command.kind !== 'get') $&",
    /2 of 3 servers replied.*now asks only s3/,
    /must not depend on a minority/,
  ],
  [
    'A2',
    'view-service.ts',
    ' && this.isAlive(member)) return member;',
    ') return member;',
    /chose s2 as the backup of view 3/,
    /look for an idle server/,
  ],
  [
    'B7',
    'client.ts',
    'this.waiting.shift()',
    'this.waiting.pop()',
    /does not end with the value/,
    /id of the very request/,
  ],
  [
    'B10',
    'client.ts',
    'this.ask();\n    if (this.primary !== null)',
    "this.setTimer('retry', RETRY_AFTER_MS);\n    if (this.primary === null) this.ask();\n    else",
    /has sent nothing to s1/,
    /also if the view is still the same/,
  ],
  [
    'B16',
    'server.ts',
    'if (this.copiedIn !== view) {',
    'if (this.copiedIn > 0) this.copiedIn = view;\n    else {',
    /has not said that it copied/,
    /If s2 remembers that it has copied/,
  ],
  [
    'C8',
    'chain-server.ts',
    "if (!this.hasState()) return;\n    if (message.kind === 'copy') this.giveState(from);",
    "if (message.kind === 'copy') this.giveState(from);\n    if (!this.hasState()) return;",
    /got the state for its own place only at/,
    /only when it has the state/,
  ],
])('%s names the cause of a mistake in %s: %s', async (id, file, was, now, cause, advice) => {
  const [failure] = await failuresWith('primary-backup', [[file, was, now]], id);
  expect(failure?.violation.sentence).toMatch(cause);
  expect(failure?.advice).toMatch(advice);
  expect(failure?.lost).toBeUndefined();
});

test('C8 shows the write whose number a former head has kept', async () => {
  const [failure] = await failuresWith(
    'primary-backup',
    [
      ['chain-server.ts', '= message.applied;', '= Math.max(this.applied, message.applied);'],
      // The head keeps its last write, so a copy of it gets no new number.
      ['chain-server.ts', 'place > message.place', '$& || place === this.applied'],
    ],
    'C8',
  );
  expect(failure?.violation.sentence).toMatch(/did not happen.*as head of chain 2/);
  expect(failure?.advice).toMatch(/With an old number/);
});

test('B2 asks for the copy if the primary sends its backup nothing', async () => {
  const [failure] = await failuresWith(
    'primary-backup',
    [
      ['server.ts', 'if (backup === null) {', 'if (true) {'],
      ['view-service.ts', 'this.isCopied && ', ''],
    ],
    'B2',
  );
  expect(failure?.violation.sentence).toMatch(/No message of s1 reached s2/);
  expect(failure?.advice).toMatch(/sends it the whole state/);
});

test('B40 blames the client if it answers a put from memory', async () => {
  const shortcut = `if (command.kind === 'put' && this.last === JSON.stringify(command))
      return this.respond(id, { kind: 'done', result: command.value });
    this.last = JSON.stringify(command); $&`;
  const [failure] = await failuresWith(
    'primary-backup',
    [
      ['client.ts', 'view = 0;', "$& last = '';"],
      ['client.ts', 'this.waiting.push({ id, command });', shortcut],
    ],
    'B40',
  );
  expect(failure?.advice).toMatch(/c1 sent no message for this command/);
});

test('B20 blames a backup that answers the client', async () => {
  const [failure] = await failuresWith(
    'primary-backup',
    [
      [
        'server.ts',
        'this.perform(asked);',
        "this.send(asked.client, { kind: 'answer', ...this.perform(asked) });",
      ],
      ['server.ts', 'if (!this.is(view.primary)) this.waiting', 'this.waiting'],
    ],
    'B20',
  );
  expect(failure?.advice).toMatch(/The backup s2 answered.*A backup answers no client/);
});

test(
  'B26 does not blame the view service alone for a missing copy',
  { timeout: 60_000 },
  async () => {
    const [failure] = await failuresWith(
      'primary-backup',
      [
        [
          'server.ts',
          'view !== this.view.number || !this.is(',
          'view < this.view.number || !this.is(',
        ],
        ['server.ts', 'if (this.copiedIn !== view) {', 'if (this.copiedIn !== this.view.number) {'],
      ],
      'B26',
    );
    expect(failure?.violation.sentence).toMatch(
      /s2 may have confirmed the new state without taking it/,
    );
  },
);

test.each([
  ['A5', 'the-backup-acknowledges', /s1 cannot have acknowledged view 2.*Compare the sender/],
  ['A5', 'any-ping-acknowledges', /s1 has never heard of any view/],
  ['B10', 'forwards-without-an-order', /word \d+ of that value/],
  ['B17', 'forwards-without-an-order', /second arrived at #\d+, and the first only at #\d+/],
  ['B20', 'waits-for-a-backup-that-is-gone', /finishes the commands that waited/],
  ['B23', 'the-newest-request-is-next', /requests that came after.*push goes with shift/],
  ['B43', 'a-late-ping-undoes-the-acknowledgement', /sent before the view with s2/],
  ['B49', 'the-empty-key-is-not-copied', /reads '' from ''.*the empty text is a key/],
  ['B54', 'knows-three-servers', /how c1 chooses a server/],
  ['C11', 'a-replaced-tail-reads', /still answers after \d+ ms.*does not check a lease/],
  ['C11', 'a-new-chain-is-a-lease', /The news of a chain gives no lease/],
  ['C12', 'repeats-only-the-first-of-sent', /its whole list Sent/],
  ['C22', 'a-busy-head-does-not-ping', /s1 was up, and had sent it nothing/],
  ['C26', 'a-timer-ends-the-lease', /between two ticks/],
  ['D11', 'register-client-takes-the-newest-request', /push goes with shift/],
  ['D13', 'takes-the-first-value', /wrote back each time.*never by the order of arrival/],
  ['D13', 'writes-a-value-back-once', /without writing back, though s1 and s2/],
])('%s leads to the cause of the mutant %s', async (id, mutant, said) => {
  const labDir = join(import.meta.dirname, '../../labs/primary-backup');
  const subject = await loadSubject({ labDir, source: { mutant } });
  const tests = (await testsOf('primary-backup')).filter((one) => one.id === id);
  const failure = (await runTests({ tests, subject }))[0]?.failure;
  expect(`${failure?.violation.sentence}. ${failure?.advice}`).toMatch(said);
});

test.each([
  [
    'A1',
    'an idle server that gets no part',
    'view-service.ts',
    ': this.idle(primary)',
    ': null',
    /the idle s2 \(#\d+\).*second view needs/,
  ],
  [
    'A1',
    'a primary that counts as idle',
    'view-service.ts',
    'server !== primary?.server && ',
    '',
    /leave out the primary/,
  ],
  [
    'B38',
    'a queue full of retries',
    'server.ts',
    'if (isKnown) return;',
    '',
    /clients that waited for nothing.*waits already/,
  ],
  [
    'C1',
    'a client that finds no tail',
    'chain-client.ts',
    '? -1 : 0',
    '? 1 : 0',
    /c1 has heard from m1.*picks the server/,
  ],
  [
    'C5',
    'a confirmation that empties Sent at the head',
    'chain-server.ts',
    'place > message.place',
    '$& && !this.isAt(0)',
    /only the writes up to its number/,
  ],
  [
    'C5',
    'a middle server that passes a confirmation on with the number of its own last write',
    'chain-server.ts',
    'place > message.place);\n      this.report();',
    'place > message.place); const before = this.neighbour(-1); if (before) this.send(before.server, { ...message, place: this.applied });',
    /only the writes that the tail has/,
  ],
  [
    'C8',
    'a copy without the number of the last write',
    'chain-server.ts',
    'this.applied = message.applied;',
    '',
    /number of the last write/,
  ],
  [
    'C15',
    'a list Sent that only grows',
    'chain-server.ts',
    'this.sent = [];\n    this.report();',
    'this.report();',
    /messages at one timer.*C23/,
  ],
  [
    'D1',
    'a majority of all peers',
    'register-client.ts',
    'this.servers().length',
    'this.peers.length',
    /this\.peers has the other clients/,
  ],
])('%s explains %s', async (id, _mistake, file, was, now, said) => {
  const subject = await editedReference('primary-backup', [[file, was, now]]);
  const example = (await testsOf('primary-backup')).find((one) => one.id === id);
  // A whole report would record the run, which takes seconds for the long ones.
  const thrown = await example
    ?.run(subject, { seed: 1, runs: 1, maxEvents: 10_000 })
    .catch((error: unknown) => error);
  const violation = thrown instanceof LabFailure ? thrown.violation : undefined;
  expect(`${violation?.sentence}. ${violation?.advice}`).toMatch(said);
});

test('D7 shows an answer that is no text as it is', async () => {
  const edit = ['register-server.ts', "value: '',", 'value: null,'] as const;
  const [failure] = await failuresWith('primary-backup', [edit], 'D7');
  expect(failure?.violation.sentence).toContain('answered null');
  expect(failure?.advice).toContain("''");
});

test('D17 shows the empty text in a command', async () => {
  const drop = "if (command.kind === 'put' && command.value === '') return; $&";
  const edit = ['register-client.ts', 'this.waiting.push({ id, command });', drop] as const;
  const [failure] = await failuresWith('primary-backup', [edit], 'D17');
  expect(failure?.violation.sentence).toMatch(/answers \w+ ← ''/);
});

const CLIENT_TIMER = "this.setTimer('retry', RETRY_AFTER_MS);";
const LOOK = "this.setTimer('look', PING_EVERY_MS);";

test.each<[string, string, Edit[], RegExp]>([
  [
    'B8',
    'a time as the delay of a client',
    [['client.ts', CLIENT_TIMER, "this.setTimer('retry', this.now() + 2 * RETRY_AFTER_MS);"]],
    /'retry' of c1 does not fire until.*do not add this\.now\(\)/,
  ],
  [
    'A2',
    'a time as the delay of the view service',
    [
      [
        'view-service.ts',
        `${LOOK}\n    this.changeView();`,
        "this.setTimer('look', this.now() + PING_EVERY_MS); this.changeView();",
      ],
      [
        'view-service.ts',
        '      this.changeView();\n    }',
        'if (this.view.number < 2) this.changeView(); }',
      ],
    ],
    /'look' of v1 does not fire until.*do not add this\.now\(\)/,
  ],
  [
    'A2',
    'a search that ends at a dead server',
    [
      [
        'view-service.ts',
        'const member = { server, life };',
        '$& if (!this.isAlive(member)) break;',
      ],
    ],
    /hears s3 and the idle s1.*past a dead server/,
  ],
  [
    'B1',
    'a client as backup',
    [
      [
        'view-service.ts',
        "if (message.kind === 'ping') {",
        "if (message.kind !== 'ping') this.heard.set(from, { life: 0, startedAtMs: 0, atMs: this.now() }); $&",
      ],
    ],
    /c1 is a client.*Only a ping/,
  ],
  [
    'C11',
    'a master that waits too briefly',
    [['chain-master.ts', '< DEAD_AFTER_MS;', '< DEAD_AFTER_MS - PING_EVERY_MS;']],
    /took s3 out at #\d+, only 2\d\d ms after/,
  ],
  [
    'C5',
    'a head that compares only numbers',
    [['chain-server.ts', 'client === asked.client && number', 'number']],
    /s1 got x ← x \+ b at #\d+, and sent nothing.*same client/,
  ],
  [
    'C13',
    'a client that takes an answer twice',
    [['chain-client.ts', 'message.number !== this.number', 'message.number < this.number - 1']],
    /got the same message at #\d+ and at #\d+/,
  ],
  [
    'B10',
    'a primary that misreads a confirmation',
    [['server.ts', 'first.number === number) this.finish', 'first.number < number) this.finish']],
    /s1 still sends to s2.*misreads the reply/,
  ],
  [
    'D7',
    'a server that does not confirm an older value',
    [
      [
        'register-server.ts',
        'if (isLater(held.version',
        'if (isLater(before.version, held.version)) return; $&',
      ],
    ],
    /has not replied since.*keeps its own value/,
  ],
  [
    'D7',
    'a confirmation that replaces the value of a write',
    [
      [
        'register-server.ts',
        "{ kind: 'kept', question }",
        "{ kind: 'kept', question, held: this.held.get(key) ?? before }",
      ],
      ['register-client.ts', 'this.finish(this.question.held)', 'this.finish(message.held)'],
    ],
    /That is the value of.*nor a confirmation/,
  ],
  [
    'C16',
    'a new server that asks for the state once',
    [
      ['chain-master.ts', '!this.hasState(head)', '(head.since > 1 && !this.hasState(head))'],
      [
        'chain-server.ts',
        'this.ping();\n    this.goOn();',
        'this.ping(); if (this.hasState()) this.goOn();',
      ],
    ],
    /s2 has sent nothing to s1 since #\d+.*asks for the state again/,
  ],
  [
    'B31',
    'a primary that finishes a write when it loses its part',
    [
      [
        'server.ts',
        'this.waiting = [];',
        "for (const asked of this.waiting.splice(0)) this.send(asked.client, { kind: 'answer', ...this.perform(asked) });",
      ],
    ],
    /s1 lost its part in view 3.*answered c1 at #\d+.*drops the commands that wait/,
  ],
])('%s names %s', { timeout: 60_000 }, async (id, _mistake, edits, said) => {
  const [failure] = await failuresWith('primary-backup', edits, id);
  expect(`${failure?.violation.sentence}. ${failure?.advice}`).toMatch(said);
});

test('B15 follows both answers back to their servers', { timeout: 120_000 }, async () => {
  const confirmsAnyView = [
    'server.ts',
    'if (view !== this.view.number || this.copiedIn !== view) return;',
    'if (this.copiedIn === 0) return;',
  ] as const;
  const [failure] = await failuresWith('primary-backup', [confirmsAnyView], 'B15');
  expect(failure?.events.map(({ sentence }) => sentence).join('\n')).toMatch(
    /s2 got forward\(view 2.*\n.*s1 got forwarded/,
  );
});
