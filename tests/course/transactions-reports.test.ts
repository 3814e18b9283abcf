import { loadSubject, runTests } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Edit, editedReference, failuresWith, testsOf } from './edited-reference.ts';

type Case = readonly [mistake: string, id: string, edit: Edit, sentence: RegExp, advice: RegExp];

const CASES: readonly Case[] = [
  [
    'a participant that syncs its yes and never reads it',
    'A4',
    [
      'two-phase.ts',
      'for (const name of this.disk.keys()) this.enter(name, this.disk.read(name) as Share);',
      '',
    ],
    /has sent nothing about it since its restart/,
    /^In onStart, go through all records/,
  ],
  [
    'late work that turns a no into a yes',
    'A2',
    ['two-phase.ts', 'if (!this.shares.has(transaction)) this.enter', 'this.enter'],
    /Its work came in #\d+\. p3 then voted yes/,
    /Work that comes after the abort changes nothing/,
  ],
  [
    'a commit that only the coordinator may tell',
    'B1',
    ['two-phase.ts', "kind !== 'yes' &&", "$& (from === COORDINATOR || kind === 'aborted') &&"],
    /p2 still gets messages about t1 from p\d/,
    /another participant may tell a commit/,
  ],
  [
    'a yes without work in three-phase commit',
    'B3',
    [
      'three-phase.ts',
      '// Silence is a no.',
      "if (share === undefined && kind === 'prepare') this.send(from, { kind: 'yes', transaction });",
    ],
    /p2 has not output 'prepared'/,
    /^p2 has no work for t2/,
  ],
  [
    'a timeout that is shorter than the slowest vote',
    'B3',
    ['three-phase.ts', 'message.transaction, RETRY_MS', 'message.transaction, 19.9'],
    /each message took 10 ms/,
    /may take 20 ms together/,
  ],
  [
    'waiters that are all checked before the first one gets its lock',
    'C5',
    [
      'locks.ts',
      'of this.waiting.values()) {\n      if (this.blockersOf(lock).length === 0)',
      'of [...this.waiting.values()].filter((one) => this.blockersOf(one).length === 0)) {',
    ],
    /in (#\d+), and the append of r\d+ in \1,/,
    /One handler let two conflicting statements go on/,
  ],
  [
    'the end of a saga that is not synced',
    'E4',
    ['saga.ts', 'this.disk.delete(saga);\n    this.disk.sync();', 'this.disk.delete(saga);'],
    /answered already/,
    /c1 answered r1 there, and crashed.*A delete needs a sync too/,
  ],
  [
    'a compensation that its service does not sync',
    'E6',
    ['saga.ts', 'this.disk.sync();\n      if (after', "if (before !== 'in-effect') $&"],
    /compensated its step of r1 a second time/,
    /A service syncs the state of its step/,
  ],
  [
    'a read-only transaction of part G that passes locks',
    'G8',
    [
      'shard.ts',
      'holder?.id !== transaction.id',
      "$& && transaction.steps.some(({ kind }) => kind === 'append')",
    ],
    /G-single/,
    /^r\d+ only reads \w+, and ran at the same time/,
  ],
  [
    "a yes without the output 'prepared'",
    'A1',
    ['two-phase.ts', "this.output('prepared', { transaction });", ';'],
    /after a message of p\d in #\d+, but p\d has not output 'prepared'/,
    /before it sends it/,
  ],
  [
    'a lock that is always rolled back',
    'D4',
    ['percolator.ts', 'commit: commitOf(row, start),', 'commit: null,'],
    /c\d removed the append of r1 from the row y in #\d+, after c1 kept it in the row x/,
    /roll the other locks of r1 forward/,
  ],
  [
    'a lock that is always rolled forward',
    'D4',
    [
      'percolator.ts',
      'commit: commitOf(row, start),',
      'commit: commitOf(row, start) ?? start + 0.5,',
    ],
    /from the row x in #\d+, and then c\d kept it in the row y/,
    /Roll a lock forward only if/,
  ],
  [
    'a read that passes a lock',
    'D2',
    [
      'percolator.ts',
      'lock.start < own.start',
      'lock.start < own.start && own.written.includes(key)',
    ],
    /with the lock of r1 from #\d+, and passed it/,
    /waits for a lock with an earlier start/,
  ],
  [
    'a prewrite that ignores a later write',
    'D3',
    ['percolator.ts', 'commit > own.start', 'false'],
    /prewrote x for r\d+ in #\d+, without the append of r\d+/,
    /this prewrite must abort/,
  ],
  [
    'a step that is not output',
    'E1',
    ['saga.ts', 'after !== before', 'false'],
    /s\d has not output 'performed'/,
    /before it replies/,
  ],
  [
    'a store that forgets releases',
    'F5',
    ['spanner.ts', 'cell.released.add(transaction);', ''],
    /s2 got 'prepare' for r1 and y in #\d+, after 'release'/,
    /late message/,
  ],
  [
    'a step that is never logged',
    'G1',
    ['shard.ts', "if (kind === 'begin') return own", 'return own'],
    /The last new entry of any log came from s\d/,
    /General advice/,
  ],
  [
    'lists that no vote carries',
    'G1',
    ['shard.ts', 'listIn(shard.lists, key) ?? []', '[]'],
    /lost-update/,
    /gets the stored lists/,
  ],
  [
    'a group that asks for its own configuration',
    'G6',
    ['groups.ts', 'number: this.configuration.number + 1', 'number: this.configuration.number'],
    /no entry with configuration 1.* for number 0/,
    /Ask for the number after/,
  ],
  [
    'a shard that is never fetched',
    'G6',
    ['groups.ts', "this.sendToGroup(group, { kind: 'pull', move });", ';'],
    /In configuration 1, g1 gets shard 1 from g2/,
    /may still wait for a shard/,
  ],
  [
    'a client that keeps the first configuration',
    'G6',
    ['groups.ts', 'this.configuration = message;', ';'],
    /c2 still sends to g1 .* c2 got it in #\d+/,
    /highest number/,
  ],
  [
    'one lock for a whole shard',
    'G15',
    ['shard.ts', 'queued.id === id', 'true'],
    /r2 began while r1 was open/,
    /Lock single keys/,
  ],
  [
    'a participant in doubt that aborts on its timer',
    'A4',
    [
      'two-phase.ts',
      "=== 'working') return this.record(transaction, 'aborted')",
      "!== 'committed') return this.record(transaction, 'aborted')",
    ],
    /voted yes in #\d+, and aborted on a timer/,
    /never decides alone/,
  ],
  [
    'a question that is not repeated',
    'A4',
    ['two-phase.ts', '    this.setTimer(transaction, PATIENCE_MS);\n  }', '  }'],
    /p1 voted yes on t1 .* is still in doubt/,
    /ask until it knows/,
  ],
  [
    'a deadline that never comes',
    'A3',
    ['two-phase.ts', 'this.now() >= voting.deadlineMs', 'false'],
    /p2 cannot be reached, and c1 still sends/,
    /Set the deadline once/,
  ],
  [
    'a helper that is in doubt itself',
    'B2',
    ['two-phase.ts', "if (state === 'prepared') return;", ''],
    /was in doubt itself/,
    /neither aborts nor says so/,
  ],
  [
    'locks that outlive a commit',
    'C1',
    ['locks.ts', 'this.held.filter((lock) => lock.transaction !== transaction)', 'this.held'],
    /r1 had used it, and ended with its commit in #\d+/,
    /free all its locks/,
  ],
  [
    'a conflict with its own snapshot',
    'C7',
    ['snapshots.ts', '?? 0) > start', '?? 0) >= start'],
    /no other transaction was in its way/,
    /after its snapshot is a conflict/,
  ],
  [
    'a transaction that is not kept',
    'D1',
    ['percolator.ts', 'this.running.set(id, own);', ''],
    /has called no store/,
    /reply.call/,
  ],
  [
    'its own lock as a conflict',
    'D1',
    ['percolator.ts', 'if (lock?.start === own.start) return this.next(own);', ''],
    /no other transaction was in its way/,
    /its own lock or write there is no conflict/,
  ],
  [
    'a list that begins anew',
    'D1',
    ['percolator.ts', 'effect(own).writes[key] ?? []', '[own.id]'],
    /r2 had ended before r3 began/,
    /its list in the snapshot/,
  ],
  [
    'a reply of any service',
    'E1',
    ['saga.ts', 'if (from !== steps[at]?.service) return;', ''],
    /had no reply from it. It answered on a message of s\d/,
    /service of the present step/,
  ],
  [
    'a copy of a step without a reply',
    'E1',
    [
      'saga.ts',
      '    const mayPerform',
      "    if (kind === 'perform' && before !== undefined) return;\n    const mayPerform",
    ],
    /got the command again in #\d+, and sent nothing/,
    /replies to every copy/,
  ],
  [
    'a shard that moves without its lists',
    'G13',
    [
      'groups.ts',
      'entry.shard.number, entry.shard)',
      'entry.shard.number, { ...entry.shard, lists: {} })',
    ],
    /moved the shard of x from g1 to g2/,
    /with all its lists, locks and finished transactions/,
  ],
  [
    'a reply that is ignored',
    'E1',
    ['saga.ts', 'from !== steps[at]?.service', 'true'],
    /never asked the next service/,
    /through onMessage/,
  ],
  [
    'a participant that gives up too soon',
    'A3',
    [
      'two-phase.ts',
      'return this.setTimer(transaction, PATIENCE_MS);',
      'return this.setTimer(transaction, 300);',
    ],
    /p2 gave up on a timer in #\d+, only 300 ms after its work/,
    /at least PATIENCE_MS/,
  ],
  [
    'a participant that asks no other one',
    'B1',
    [
      'two-phase.ts',
      "this.broadcast({ kind: 'which-outcome'",
      "this.send(COORDINATOR, { kind: 'which-outcome'",
    ],
    /p1 knows the outcome, but p2 never sent it a message/,
    /all other participants/,
  ],
  [
    'a participant without work that does not help',
    'B1',
    [
      'two-phase.ts',
      "if (state === 'prepared') return;",
      "if (state === 'prepared' || !state) return;",
    ],
    /p3 has not voted. It got a message from p1 in #\d+, and never replied/,
    /even without work/,
  ],
  [
    'a commit that is hidden by a new lock',
    'D12',
    ['percolator.ts', 'commitOf(row, own.start)', 'row.lock ? null : commitOf(row, own.start)'],
    /G1a/,
    /search all writes of the primary row/,
  ],
  [
    'a service without a journal',
    'E2',
    [
      'saga.ts',
      'const before = this.disk.read(saga)',
      "this.steps ??= {}; const old = this.steps[saga]; const now = kind === 'perform' && isPossible && old !== 'closed' ? 'in-effect' : 'closed'; this.steps[saga] = now; if (now === 'in-effect' && !old) this.output('performed', { saga }); return this.send(from, { kind: now, saga }); const before = this.disk.read(saga)",
    ],
    /s1 performed its step in #\d+ and crashed in #\d+/,
    /A crash erases fields/,
  ],
  [
    'a refused step that is compensated',
    'E7',
    [
      'saga.ts',
      'if (after !== before) {',
      "if (kind === 'compensate' && !isPossible) this.output('compensated', { saga }); if (after !== before) {",
    ],
    /which it had not performed/,
    /A refusal may be lost/,
  ],
  [
    'a client that knows one server of each group',
    'G4',
    [
      'groups.ts',
      'of serversOf(group, this.peers))',
      'of serversOf(group, this.peers).slice(0, 1))',
    ],
    /c2 still sends to s2 in #\d+, which has crashed\. s5 of the same group runs/,
    /Send to all of them/,
  ],
  [
    'a server that knows one server of each group',
    'G4',
    [
      'groups.ts',
      'pick(serversOf(group, this.peers))',
      'pick(serversOf(group, this.peers).slice(0, 1))',
    ],
    /s4 still sends to s2 in #\d+, which has crashed/,
    /Send to all of them/,
  ],
  [
    'a client that does not retry',
    'G4',
    ['groups.ts', 'this.setTimer(id, 2 * RETRY_MS);', ''],
    /c2 has sent no server anything since #\d+/,
    /client repeats its request/,
  ],
  [
    'a participant that asks the others too soon',
    'A3',
    [
      'two-phase.ts',
      'return this.setTimer(transaction, PATIENCE_MS);',
      "return this.setTimer(transaction, state === 'working' ? PATIENCE_MS : RETRY_MS);",
    ],
    /p2 aborted in #\d+ on a message of p\d, which had been in doubt for only \d+ ms/,
    /ask only the coordinator at first/,
  ],
  [
    'a client that never cleans up',
    'D14',
    ['percolator.ts', 'this.setTimer(`patience ${own.id}`, PATIENCE_MS);', ';'],
    /c1 last changed x in #\d+/,
    /PATIENCE_MS/,
  ],
  [
    'a yes to a repeated request after a no',
    'A2',
    [
      'two-phase.ts',
      'private vote(transaction: string): void {',
      "$& if (this.shares.has(transaction) && this.stateOf(transaction) !== 'working') return this.send(COORDINATOR, { kind: 'yes', transaction });",
    ],
    /p\d had aborted t1 in #\d+/,
    /votes no, also on each copy/,
  ],
  [
    'a coordinator of three phases that keeps only its newest voting',
    'B3',
    [
      'three-phase.ts',
      'missing.delete(from);',
      '[...this.votings.values()].at(-1).missing.delete(from);',
    ],
    /although all participants had their work/,
    /votes and timers of each transaction apart/,
  ],
  [
    'a read that shows its own name after an append to another key',
    'C7',
    [
      'snapshots.ts',
      'this.finish(transaction, this.view(transaction, key));',
      'const { writes } = this.begun(transaction); this.finish(transaction, [...this.view(transaction, key), ...(writes.size > 0 && !writes.has(key) ? [transaction] : [])]);',
    ],
    /before it wrote that value itself/,
    /appended to this very key/,
  ],
  [
    'a conflict of snapshots that is compared as texts',
    'C15',
    [
      'snapshots.ts',
      '(this.versions.get(key)?.at(-1)?.commit ?? 0) > start',
      '(this.versions.get(key) ?? []).some(({ commit }) => String(commit) > String(start))',
    ],
    /runs alone and is aborted/,
    /Compare timestamps as numbers/,
  ],
  [
    'a coordinator that looks at isPossible',
    'E2',
    [
      'saga.ts',
      '{ steps }: Saga): void {',
      "$& if (steps.some((step) => !step.isPossible)) return this.respond(saga, { kind: 'aborted' });",
    ],
    /c1 answered r1 without a message to any service/,
    /Only the service looks at isPossible/,
  ],
  [
    'a commit wait that gives setTimer a time',
    'F1',
    ['spanner.ts', 'leftMs + INSTANT_MS', 'this.now() + leftMs + INSTANT_MS'],
    /began at 10000 ms/,
    /setTimer takes a delay/,
  ],
  [
    'a key with punctuation in a request without an answer',
    'G45',
    ['shard.ts', 'const holder =', "if (keys.some((key) => key.includes(','))) return []; $&"],
    /r1 \(read "x:a b\/c\|d,e;[^"]*", append "x/,
    /split\(\) cuts it apart/,
  ],
  [
    'a repeated request that is not kept',
    'A11',
    ['two-phase.ts', 'voting.requests.push(id);', 'if (voting.requests.length === 0) $&'],
    /c1 answered r4 in #\d+, but not r5/,
    /Keep the ids of all open requests/,
  ],
  [
    "a restart that does not repeat 'prepared'",
    'A6',
    [
      'two-phase.ts',
      'this.enter(name, this.disk.read(name) as Share);',
      "if ((this.disk.read(name) as Share).state !== 'prepared') $& else { this.shares.set(name, this.disk.read(name) as Share); this.setTimer(name, PATIENCE_MS); }",
    ],
    /synced its journal in #\d+, and crashed before any output/,
    /output 'prepared' again in onStart/,
  ],
  [
    'a participant that does not wait for the request to vote',
    'B3',
    ['three-phase.ts', 'this.setTimer(transaction, PATIENCE_MS)', 'this.setTimer(transaction, 10)'],
    /aborted t1 on a timer in #\d+, before it had voted/,
    /waits longer than that/,
  ],
  [
    'a coordinator that waits for ever for a crashed participant',
    'B4',
    [
      'three-phase.ts',
      'if (voting === undefined) return;',
      "if (voting === undefined || voting.missing.has('p1')) return;",
    ],
    /stays down\. c1 runs, and has not answered/,
    /needs a timeout in each phase/,
  ],
  [
    'a compensation without a step that is not synced',
    'E3',
    [
      'saga.ts',
      'this.disk.sync();\n      if (after',
      "if (before !== undefined || kind === 'perform') $&",
    ],
    /had not synced its write of 'r1'/,
    /also if there was nothing to undo/,
  ],
  [
    'a read that misses the version at its own timestamp',
    'F8',
    ['spanner.ts', 'version.timestamp <= timestamp', 'version.timestamp < timestamp'],
    /without the append of/,
    /^The two timestamps are equal/,
  ],
  [
    'a group that asks only for the latest configuration',
    'G6',
    ['groups.ts', 'number: this.configuration.number + 1 }', 'number: null }'],
    /for the latest one/,
    /ask for the next one by its number/,
  ],
  [
    'a read that weakens the lock of an own append',
    'C1',
    [
      'locks.ts',
      "mode === 'shared' ? this.view(transaction, key) : null);",
      "$& if (mode === 'shared') this.held = this.held.filter((one) => one === lock || one.transaction !== transaction || one.key !== key);",
    ],
    /so there was no conflict/,
    /the read of x after the append of r\d+: it must not turn the exclusive lock into a shared one/,
  ],
  [
    'the timeout of a step, which ends a compensation',
    'E2',
    [
      'saga.ts',
      "{ ...progress, command: 'compensate' }",
      "{ ...progress, at: progress.at - Number(progress.command === 'compensate'), command: 'compensate' }",
    ],
    /had no reply to it, and answered on a timer in #\d+/,
    /^A compensation has no timeout/,
  ],
  [
    'an acknowledgement that also counts for other shards',
    'G2',
    ['shard.ts', 'number !== from', 'number > from'],
    /may still hold a lock/,
    /An acknowledgement counts only for the keys that it is about/,
  ],
];

test.each(CASES)(
  'transactions: the report names %s in %s',
  async (_, id, edit, sentence, advice) => {
    const [failure] = await failuresWith('transactions', [edit], id);
    expect(failure?.violation.sentence).toMatch(sentence);
    expect(failure?.advice).toMatch(advice);
    const named = failure?.violation.sentence.match(/#\d+/g) ?? [];
    expect(failure?.events.map(({ n }) => `#${n}`)).toEqual(expect.arrayContaining(named));
  },
  120_000,
);

test("transactions: the report does not take a repeated 'prepared' for the vote", async () => {
  const enter = 'this.enter(name, this.disk.read(name) as Share);';
  const noTimer: Edit = ['two-phase.ts', enter, `{ ${enter} this.cancelTimer(name); }`];
  const [failure] = await failuresWith('transactions', [noTimer], 'A4');
  const [, vote, restart] =
    /voted yes on t1 in #(\d+).*its restart in #(\d+)/.exec(failure?.violation.sentence ?? '') ??
    [];
  expect(Number(vote)).toBeLessThan(Number(restart));
}, 120_000);

test('F1 does not send finished code to the beginning if it locks a whole store', async () => {
  const [failure] = await failuresWith(
    'transactions',
    [
      [
        'spanner.ts',
        'if (cell.lock.transaction !== transaction) {',
        'if ([...this.cells.values()].some(({ lock }) => lock && lock.transaction !== transaction)) {',
      ],
    ],
    'F1',
  );
  expect(failure?.advice).toContain('one key, not');
});

test('a value that another key has got is named with the key that lacks it', async () => {
  const [failure] = await failuresWith(
    'transactions',
    [
      ['spanner.ts', 'this.cells.get(call.key)', 'this.cells.get(call.key[0])'],
      ['spanner.ts', 'this.cells.set(call.key,', 'this.cells.set(call.key[0],'],
    ],
    'F1',
  );
  expect(failure?.violation.sentence).toMatch(/nobody appended "r\d" to x2/);
});

test.each([
  [
    'a client that never retries',
    'this.setTimer(id, 2 * RETRY_MS);',
    /c\d has sent no server anything since/,
    /a client repeats its request/,
  ],
  [
    'a client with an old configuration',
    "this.send(MASTER, { kind: 'which-configuration', number: null });",
    /c\d never got/,
    /asks for the latest configuration/,
  ],
  [
    'a copy that gets no reply',
    'this.post(repliesTo(shard, message));',
    /still sends prepare to g\d/,
    /reply to each copy/,
  ],
  [
    'a message that is not repeated',
    'this.post(requestsOf(shard, own));',
    /No message has passed between the groups/,
    /onTick/,
  ],
])(
  'G9 names %s',
  async (_, line, sentence, advice) => {
    const [failure] = await failuresWith('transactions', [['groups.ts', line, ';']], 'G9');
    expect(failure?.violation.sentence).toMatch(sentence);
    expect(failure?.advice).toMatch(advice);
  },
  120_000,
);

test.each<Case>([
  [
    'a helper that replies only once',
    'B7',
    [
      'two-phase.ts',
      "if (state === 'prepared') return;",
      '$& if ((this.told ??= new Set()).has(asker + transaction)) return; this.told.add(asker + transaction);',
    ],
    /has sent it nothing about t\d/,
    /tells it on every question/,
  ],
  [
    'a deadlock',
    'G9',
    [
      'shard.ts',
      'keysOf(steps).map(shardOf))].toSorted((a, b) => a - b)',
      'steps.map(({ key }) => shardOf(key)))]',
    ],
    /g\d still sends prepare .* g\d still sends prepare/,
    /Prevent deadlocks/,
  ],
  [
    'a skipped configuration',
    'G9',
    [
      'groups.ts',
      'entry.number === this.configuration.number + 1',
      'entry.number > this.configuration.number',
    ],
    /no entry with configuration 1/,
    /only if it is the next one/,
  ],
])(
  'with more runs, %s shows in the report of %s',
  async (_, id, edit, sentence, advice) => {
    const [result] = await runTests({
      tests: (await testsOf('transactions')).filter((one) => one.id === id),
      subject: await editedReference('transactions', [edit]),
      runs: 50,
    });
    expect(result?.failure?.violation.sentence).toMatch(sentence);
    expect(result?.failure?.advice).toMatch(advice);
  },
  120_000,
);

test.each([
  ['A17', /The test has cut no link yet/, /^First make A1 pass/],
  ['D25', /No client has sent any message/, /^First make D1 pass/],
])('%s sends the starter to the first test of its part', async (id, sentence, advice) => {
  const labDir = join(import.meta.dirname, '../../labs/transactions');
  const [result] = await runTests({
    tests: (await testsOf('transactions')).filter((one) => one.id === id),
    subject: await loadSubject({ labDir, source: 'starter' }),
  });
  expect(result?.failure?.violation.sentence).toMatch(sentence);
  expect(result?.failure?.advice).toMatch(advice);
});

test.each([
  ['A16', 'start-forgets-the-change', /its onStart took it out/],
  ['B6', 'missing-reply-aborts', /had all votes and sent 'committable'/],
  ['D5', 'prewrite-after-rollback', /prewrite the primary first/],
  ['E7', 'service-keeps-few-steps', /had deleted its record 'r1'/],
  ['F14', 'store-forgets-releases', /after 'release' in (#\d+)[^]*\1 .*release\(transaction r1,/],
  ['G5', 'reads-without-the-log', /heard neither its log nor another server/],
  ['G13', 'takes-any-configuration', /while that log lacked configuration 1/],
])('%s leads to the mistake of %s', async (id, mutant, said) => {
  const labDir = join(import.meta.dirname, '../../labs/transactions');
  const [result] = await runTests({
    tests: (await testsOf('transactions')).filter((one) => one.id === id),
    subject: await loadSubject({ labDir, source: { mutant } }),
  });
  expect(result?.failure?.text).toMatch(said);
});

test('G5 names an answer without the log while older messages reach the server', async () => {
  const edits: Edit[] = [
    [
      'groups.ts',
      "if (message.kind === 'pull') {",
      `if (message.kind === 'echo') return this.now() < 1000 ? this.send(from, message) : undefined;
       if (message.kind === 'begin' && message.transaction.steps.length === 1)
         return this.send(from, { ...message, kind: 'answer', lists: this.shards.get(message.to).lists });
       $&`,
    ],
    [
      'groups.ts',
      'override onTick(): void {',
      "$& if (this.id === 's1' && this.now() === 0) for (let n = 0; n < 30; n++) this.send('s2', { kind: 'echo' });",
    ],
  ];
  const [failure] = await failuresWith('transactions', edits, 'G5');
  expect(failure?.violation.sentence).toMatch(/heard neither its log nor another server/);
}, 120_000);

test('B11 names the timer of the work, which outlasts a yes', async () => {
  const edits: Edit[] = [
    [
      'three-phase.ts',
      'setTimer(transaction, PATIENCE_MS)',
      "setTimer('!' + transaction, PATIENCE_MS)",
    ],
    ['three-phase.ts', 'Number(this.id.slice(1)) * PATIENCE_MS', 'Number(this.id.slice(1)) * 100'],
    [
      'three-phase.ts',
      'const share = this.undecided.get(transaction);\n    if (share === undefined) return;',
      `const idle = transaction.startsWith('!') ? this.undecided.get(transaction.slice(1)) : undefined;
       if (idle !== undefined && idle.state !== 'committable') return this.decide(transaction.slice(1), idle, 'aborted');
       $&`,
    ],
  ];
  const [failure] = await failuresWith('transactions', edits, 'B11');
  expect(failure?.violation.sentence).toMatch(/had voted yes in #\d+, and aborted on a timer/);
  expect(failure?.advice).toMatch(/set it when the work came, the yes has to end it/);
});

test('A8 reaches the deadline of a coordinator that reads its clock', async () => {
  const timeout = 'voting.deadlineMs) return this.decide(transaction, ';
  const edit = ['two-phase.ts', `${timeout}'aborted')`, `${timeout}'committed')`] as const;
  const [failure] = await failuresWith('transactions', [edit], 'A8');
  expect(failure?.violation.sentence).toMatch(/committed t1/);
});

test('E4 names a service that takes a refused step for performed', async () => {
  const edits: Edit[] = [
    [
      'saga.ts',
      '{ kind: after, saga }',
      "{ kind: kind === 'perform' && before ? 'in-effect' : after, saga }",
    ],
    // This coordinator answers no request from before its crash, so no wrong answer shows the mistake.
    ['saga.ts', '{ steps }: Saga): void {', '$& this.isAsked = true;'],
    ['saga.ts', 'this.respond(', 'if (this.isAsked) $&'],
  ];
  const [failure] = await failuresWith('transactions', edits, 'E4');
  expect(failure?.violation.sentence).toMatch(
    /'closed' in #\d+, and 'in-effect' to the same command/,
  );
  expect(failure?.advice).toMatch(/refuses each copy/);
});

test('D21 names only the first and the last of many writers in a cycle', async () => {
  const edit = ['percolator-row.ts', '[...writes, {', '[...writes.slice(-15), {'] as const;
  const [failure] = await failuresWith('transactions', [edit], 'D21');
  const sentence = failure?.violation.sentence ?? '';
  expect(sentence).toMatch(/r1 made an earlier version of x than r\d+, with \d\d writers between/);
  expect(sentence.match(/r\d+ is: /g)).toHaveLength(2);
});
