import { loadSubject, runTests } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Edit, failuresWith, testsOf } from './edited-reference.ts';

// Each case makes one mistake in the reference, and reads the report of the first example that fails.

test.each([
  [
    'D3',
    'movable-replica.ts',
    'this.since = this.applied;',
    'this.since ||= this.applied;',
    /r4 and r5 did not have the log up to there/,
    /switched off after the answer/,
  ],
  [
    'A1',
    'acceptor.ts',
    'ballot < promised',
    'true',
    /a1 got Prepare .* never sent Promised/,
    /Acceptor\.onMessage/,
  ],
  [
    'A1',
    'proposer.ts',
    'this.acceptances.add(from);',
    '',
    /had Accepted .* did not answer/,
    /respond/,
  ],
  [
    'A3',
    'proposer.ts',
    'this.ballot = this.nextBallot();',
    '',
    /Prepare with ballot 0/,
    /new ballot/,
  ],
  [
    'A3',
    'proposer.ts',
    'highest?.value ?? this.wish',
    'this.wish',
    /although a2 named 'red'/,
    /highest ballot/,
  ],
  [
    'A4',
    'proposer.ts',
    '+ proposers.indexOf',
    '- proposers.indexOf',
    /p3 was told that ballot 5 is promised/,
    /next ballot is above it/,
  ],
  [
    'A8',
    'proposer.ts',
    'Math.max(this.highest, message.promised)',
    'this.highest',
    /p2 was told that ballot \d+ is promised/,
    /Refused names/,
  ],
  [
    'B1',
    'replica.ts',
    'return this.prepare(from, message.ballot, message.from);',
    'return;',
    /have replied to none/,
    /request for a promise/,
  ],
  [
    'B1',
    'replica.ts',
    '!this.isMajority(proposal.by)',
    'true',
    /no replica has output 'chosen'/,
    /^That is a majority/,
  ],
  [
    'B1',
    'log-learner.ts',
    "this.output('applied', { slot: this.applied, command, result });",
    '',
    /no replica has output 'applied'/,
    /output\('applied'/,
  ],
  [
    'B3',
    'log-acceptor.ts',
    'this.promised = ballot;',
    '',
    /r1 answered ballot 9 .* in the lower ballot 5/,
    /^A replica refuses each ballot below/,
  ],
  [
    'B3',
    'replica.ts',
    '/ replicas.length) + 1',
    '/ replicas.length)',
    /No replica has output 'accepted'/,
    /above all that it has promised/,
  ],
  [
    'B5',
    'log-learner.ts',
    'this.store = new Map(store);',
    '',
    /r3 got '0 ' at #\d+, after its crash/,
    /^Save the store/,
  ],
  [
    'B9',
    'replica.ts',
    'this.onHas(from, message.applied, message.asked);',
    ';',
    /r1 has applied neither/,
    /how far it has applied/,
  ],
  [
    'B15',
    'replica.ts',
    'highest.get(slot)?.entry ?? ',
    '',
    /r5 proposed a no-op there .* brought r5 that command/,
    /keep the vote with the highest ballot/,
  ],
  [
    'E4',
    'slot-synods.ts',
    'answered.size < majority(this.replicas.length)',
    'false',
    /only that of r1/,
    /also in your own slot/,
  ],
  [
    'A28',
    'proposer.ts',
    "save(this.disk, 'ballot', this.ballot);",
    '',
    /before it crashed at/,
    /^A proposer that restarts.*General advice/,
  ],
  ['B25', 'log-learner.ts', 'this.applyAll();', '', /has crashed since/, /^After a restart/],
  [
    'C2',
    'flexible-proposer.ts',
    'quorums.some(',
    'quorums.every(',
    /That is a quorum of phase 2/,
    /respond/,
  ],
  [
    'C3',
    'flexible-proposer.ts',
    '[acceptances, this.acceptances]',
    '[promises, this.acceptances]',
    /needs a quorum of phase 2: \{a1 a2 a3\}/,
    /quorums\.acceptances/,
  ],
  [
    'D1',
    'movable-replica.ts',
    'this.members.includes(replica)',
    'true',
    /members for that slot are r1 r2 r3, and only r1/,
    /^Count only/,
  ],
  [
    'D17',
    'movable-replica.ts',
    'applied >= this.since',
    'true',
    /r4 did not have the log up to there/,
    /each copy of it/,
  ],
  [
    'F1',
    'adversary.ts',
    'return ',
    'return 0; return ',
    /let Accept for ballot \d+ reach a1/,
    /which message decides/,
  ],
  [
    'F3',
    'patient-proposer.ts',
    'if (!wasLeader) this.prepare();',
    '',
    /has begun no ballot/,
    /begin a ballot/,
  ],
  ['F11', 'patient-proposer.ts', 'this.ballotMs *= 2;', '', /gave it up after 160 ms/, /more time/],
  [
    'A7',
    'proposer.ts',
    'this.value = highest?.value',
    "this.cancelTimer('retry'); $&",
    /refused that ballot .* has no timer/,
    /Keep a timer running/,
  ],
  [
    'B1',
    'client.ts',
    'if (this.waiting.length > 0) this.begin();',
    '',
    /while an earlier request was open/,
    /next command of its queue/,
  ],
  [
    'B10',
    'replica.ts',
    'if (!by.has(replica))',
    'if (false)',
    /Slot \d+ has stayed open/,
    /repeats its request/,
  ],
  [
    'E4',
    'slot-synods.ts',
    '?.ballot ?? -1',
    '?.ballot ?? 0',
    /asked to accept a no-op .* although .* of ballot 0/,
    /highest ballot/,
  ],
  [
    'F5',
    'patient-proposer.ts',
    "this.setTimer('alive', HEARTBEAT_MS);",
    '',
    /has not said Alive since/,
    /sayAlive/,
  ],
])('%s names the cause of a mistake in %s: %s', async (id, file, was, now, cause, advice) => {
  const [failure] = await failuresWith('paxos', [[file, was, now]], id);
  expect(failure?.violation.sentence).toMatch(cause);
  expect(failure?.advice).toMatch(advice);
  expect(failure?.lost).toBeUndefined();
});

/** Students add the outputs `accepted` and `chosen` in the last step of part B. */
const NO_VOTES: Edit = ['log-acceptor.ts', 'this.output(accepted', 'void (accepted'];

test.each([
  ['B1', 'replica.ts', "case 'promised':", /majority with itself/, /^Count the promises/],
  ['B1', 'replica.ts', "case 'request':", /only r\d calls the others/, /for its next slot/],
  ['B1', 'replica.ts', "case 'accept':", /None of them sent anything/, /^Answer a request/],
  ['B1', 'replica.ts', "case 'accepted':", /sent nothing at any reply/, /^Count the acceptances/],
  ['B1', 'log-learner.ts', 'applyAll(): void {', /No replica has output/, /^Whenever a slot/],
  ['B1', 'client.ts', 'onTimer(): void {', /before any replica had asked/, /set a timer/],
  ['B1', 'replica.ts', "case 'chosen': if (from !== this.id)", /No message was lost/, /tells all/],
  ['E1', 'slot-synods.ts', 'ask(question: Question): void {', /No message of r1/, /onRequest/],
  ['E1', 'slot-synods.ts', 'answer: Answer): void {', /nothing at any reply/, /^Count the acc/],
  ['E1', 'rotating-replica.ts', 'applyChosen(): void {', /No replica has output/, /^Whenever/],
  ['E2', 'rotating-replica.ts', 'reach(slot: Slot): void {', /slot 1 comes first/, /rule 2/],
])('%s names the step that is missing in %s after %s', async (id, file, head, cause, advice) => {
  const edit: Edit = [file, head.replace(/ if .*/, ''), `${head} return;`];
  const [failure] = await failuresWith('paxos', [NO_VOTES, edit], id);
  expect(failure?.violation.sentence).toMatch(cause);
  expect(failure?.advice).toMatch(advice);
});

test('B7 says that no replica has saved anything', async () => {
  const unsaved = ['log-acceptor.ts', 'log-acceptor.ts', 'log-learner.ts'].map((file): Edit => [
    file,
    'save(this.disk',
    'void (this.disk',
  ]);
  const [failure] = await failuresWith('paxos', [NO_VOTES, ...unsaved], 'B7');
  expect(failure?.violation.sentence).toMatch(/no replica has saved anything/);
});

test.each([
  [
    'D25',
    'movable-replica.ts',
    'slot <= this.applied + 1',
    'true',
    /r3 took .* before it had applied the change/,
  ],
  [
    'D3',
    'replica.ts',
    'if (entry !== undefined) this.tell(from',
    'if (false) this.tell(from',
    /r4, r5, r6 have applied neither/,
  ],
])('%s names the replica that lacks a slot', async (id, file, was, now, cause) => {
  const [failure] = await failuresWith('paxos', [[file, was, now]], id);
  expect(failure?.violation.sentence).toMatch(cause);
});

test.each([
  ['entry', /r1 applied x ← x \+ b in slot 2 .* lacks the earlier command/],
  ["{ kind: 'no-op' }", /r1 applied x ← x \+ b in slot 2 .* lacks the earlier command/],
  ['[...this.proposals.values()].at(-1)?.entry ?? entry', /in slot 2, r1 applied x ← x \+ b/],
])('D25 names the found command that a leader replaces with %s', async (now, cause) => {
  const edit: Edit = ['movable-replica.ts', 'waiting.entry', now];
  const [failure] = await failuresWith('paxos', [edit], 'D25');
  expect(failure?.violation.sentence).toMatch(cause);
});

test.each<[string, string, Edit[], RegExp, RegExp]>([
  [
    'B7',
    'an empty disk',
    [
      ['log-acceptor.ts', 'save(this.disk, `slot', 'void (this.disk, `slot'],
      ['log-acceptor.ts', "save(this.disk, 'promised', ballot);", ''],
      ['log-learner.ts', 'old.length === 0', 'true'],
    ],
    /no replica has saved anything/,
    /Do step 6/,
  ],
  [
    'B25',
    'a command that was applied and not saved',
    [['log-acceptor.ts', 'save(this.disk, `slot', "if (this.id !== 'r3') save(this.disk, `slot"]],
    /r3 applied slot 1 .* none of its writes/,
    /^Save a chosen command/,
  ],
  [
    'B27',
    'a leader that knew the chosen value',
    [['replica.ts', 'this.proposals.clear();', '']],
    /had taken x ← x \+ b for chosen/,
    /^A replica that knows/,
  ],
])('%s names %s', async (id, _, edits, cause, advice) => {
  const [failure] = await failuresWith('paxos', edits, id);
  expect(failure?.violation.sentence).toMatch(cause);
  expect(failure?.violation.advice).toMatch(advice);
});

test.each([
  [
    'no new leader',
    '!this.isMajority(this.promises.keys())',
    'this.promises.size < 3',
    /no replica has output 'accepted' since/,
    /^Another replica has to lead/,
  ],
  [
    'a slot that is left out',
    'this.next = last + 1',
    'this.next = last + (last ? 2 : 1)',
    /No running replica has output 'accepted' for slot 5/,
    /leaves out no slot/,
  ],
  [
    'votes that are not counted',
    'proposal === undefined',
    "proposal?.entry.kind !== 'request'",
    /r1, r2 accepted .* for slot 3/,
    /That is a majority/,
  ],
  [
    'a request that is not repeated',
    '!this.mayPropose(slot)',
    "entry.kind === 'no-op'",
    /only r\d accepted .* for slot 3/,
    /repeats each proposal/,
  ],
])('B61 names %s', async (_, was, now, cause, advice) => {
  const [failure] = await failuresWith('paxos', [['replica.ts', was, now]], 'B61');
  expect(failure?.violation.sentence).toMatch(cause);
  expect(failure?.advice).toMatch(advice);
});

test('B61 does not blame lost requests for a command that is applied twice', async () => {
  const edit: Edit = ['client.ts', 'onTimer(): void {', 'onTimer(): void { this.number += 1;'];
  const [failure] = await failuresWith('paxos', [edit], 'B61');
  expect(failure?.advice).toMatch(/^A client sends a command again under its old number/);
});

test.each(['D25', 'D26'])('%s sends the starter to D1', async (id) => {
  const labDir = join(import.meta.dirname, '../../labs/paxos');
  const [result] = await runTests({
    tests: (await testsOf('paxos')).filter((one) => one.id === id),
    subject: await loadSubject({ labDir, source: 'starter' }),
  });
  expect(result?.failure?.advice).toMatch(/^First make D1 pass/);
});

test.each([
  ['A1', 'proposer.ts', 'this.learn(this.chosen)', 'this.learn(value)', /^A chosen value stays/],
  ['A8', 'acceptor.ts', 'ballot, promised }', 'ballot, promised: ballot }', /^In Refused/],
  [
    'B8',
    'replica.ts',
    'if (this.leader !== this.id) {',
    '$& this.waitForLeader();',
    /a request of a client must not set that timer/,
  ],
  [
    'B15',
    'replica.ts',
    'if (message.ballot === this.ballot) this.onPromise',
    'this.onPromise',
    /only the promises for its present ballot|without the promises of a majority/,
  ],
  [
    'B49',
    'replica.ts',
    'Math.max(this.applied, ...highest.keys())',
    'this.applied + highest.size',
    /take the maximum, as a number, of all slots/,
  ],
  ['B70', 'replica.ts', '!by.has(replica)', '$& && by.size < 2', /until the slot is chosen/],
])('the advice of %s fits a mistake in %s', async (id, file, was, now, advice) => {
  const [failure] = await failuresWith('paxos', [[file, was, now]], id);
  expect(failure?.advice).toMatch(advice);
});

test.each<[string, string, Edit[], RegExp]>([
  [
    'A13',
    'the promises of an old ballot',
    [['proposer.ts', 'this.promises.clear();', '']],
    /It had promises for that ballot from/,
  ],
  [
    'A12',
    'a value that changes after Accept',
    [['proposer.ts', 'this.asked.push(id);', '$& if (this.value !== null) this.value = value;']],
    /the value of that ballot is/,
  ],
  [
    'B3',
    'an own vote that is taken for chosen',
    [
      [
        'replica.ts',
        'this.learn(message.slot, message.entry)',
        'this.learn(message.slot, this.log.get(message.slot)?.entry ?? message.entry)',
      ],
    ],
    /took its own vote of #\d+ for chosen/,
  ],
  [
    'B77',
    'the replicas that a client never asks',
    [
      ['client.ts', 'replicasOf(this.peers)', '$&.slice(0, 4)'],
      ['client.ts', 'message.leader === null', 'true'],
    ],
    /c1 has asked none of r5, r6, r7/,
  ],
  [
    'F6',
    'proposers of which none leads',
    [['patient-proposer.ts', 'if (!wasLeader) this.prepare();', '']],
    /no proposer has begun a ballot/,
  ],
])('%s names %s', async (id, _, edits, cause) => {
  const [failure] = await failuresWith('paxos', edits, id);
  expect(failure?.violation.sentence).toMatch(cause);
});

test('E44 traces a flood of messages to a command that takes a slot after each time-out', async () => {
  const again = `$& const request = this.waiting.get(slot); this.waiting.delete(slot);
    if (request !== undefined) this.onRequest(request.id, request.command);`;
  const edit = ['rotating-replica.ts', 'this.suspected.add(owner);', again] as const;
  const [failure] = await failuresWith('paxos', [edit], 'E44');
  expect(failure?.violation.sentence).toMatch(
    /sent its command for slot \d+, after it had sent it/,
  );
});

test.each([
  [
    'E4',
    'rotating-replica.ts',
    'while (this.chosen.has(this.index))',
    "if (command.kind === 'get' && this.applied >= this.goal) return this.respond(id, { kind: 'done', result: perform(this.store, command) }); $&",
    /answered get x at #\d+, and had applied it in no slot/,
  ],
  [
    'E40',
    'rotating-replica.ts',
    'this.respond(request.id,',
    '{ const oldest = [request, ...this.waiting.values()].sort((a, b) => a.id.slice(1) - b.id.slice(1))[0]; [oldest.id, request.id] = [request.id, oldest.id]; } if (request) $&',
    /That slot holds another request/,
  ],
  [
    'E39',
    'rotating-replica.ts',
    'if (vote?.value) this.reach(slot);',
    '$& else if (vote && ownerOf(slot, this.replicas) === this.id) this.chosen.set(slot, null);',
    /r1 crashed at .* never applied x ← x \+ a in slot 1/,
  ],
  [
    'F15',
    'patient-proposer.ts',
    '2 * this.patienceOf(other));',
    '$& else',
    /did not take the lead again/,
  ],
])('%s names the wrong step of a mistake in %s', async (id, file, was, now, sentence) => {
  const [failure] = await failuresWith('paxos', [[file, was, now]], id);
  expect(failure?.violation.sentence).toMatch(sentence);
});

test('B4 tells a leader with one open slot to open several', async () => {
  const edit: Edit = ['replica.ts', '!this.isUnderWay(request)', 'this.proposals.size === 0'];
  const [failure] = await failuresWith('paxos', [edit], 'B4');
  expect(failure?.violation.advice).toMatch(/without waiting for the slots before it/);
});

test('D14 names the proposal that did not wait for the new members', async () => {
  const edit: Edit = ['movable-replica.ts', 'this.leader = null;', ''];
  const [failure] = await failuresWith('paxos', [edit], 'D14');
  expect(failure?.violation.sentence).toMatch(/In between it heard no majority of these members/);
});

test.each([
  ['B1', 'replica.ts', 'this.next += 1;', 'this.next = 2;', /sent that command to other replicas/],
  ['B9', 'replica.ts', 'this.proposals.delete(slot);', '', /in its fields \(proposals\)/],
  ['B62', 'log-acceptor.ts', 'slot >= first)', 'slot >= first).slice(0, 64)', /took over 64 slots/],
  ['B62', 'log-learner.ts', 'slot <= everywhere', 'slot <= this.applied', /took it off its disk/],
  [
    'B65',
    'log-acceptor.ts',
    'if (this.isOpen(slot))',
    'this.erase(slot + 1); if (this.isOpen(slot))',
    /took that vote off its disk/,
  ],
])('%s says where a slot went wrong in %s', async (id, file, was, now, sentence) => {
  const [failure] = await failuresWith('paxos', [[file, was, now]], id);
  expect(failure?.violation.sentence).toMatch(sentence);
});

test('B76 shows the empty text in a command', async () => {
  const edit: Edit = [
    'log-learner.ts',
    'latest: [...latest] }',
    'latest: [...latest].filter(([, { result }]) => result) }',
  ];
  const [failure] = await failuresWith('paxos', [edit], 'B76');
  expect(failure?.violation.sentence).toContain("applied x ← '' in slot");
});

test('B85 names the torn write that has destroyed a store', async () => {
  const edit: Edit = [
    'log-learner.ts',
    "save(this.disk, 'state', this.state());",
    "this.disk.write('state@1', { value: this.state() }); this.disk.sync();",
  ];
  const [failure] = await failuresWith('paxos', [edit], 'B85');
  expect(failure?.violation.sentence).toMatch(/a crash tore a write to 'state@1', which r\d had/);
  expect(failure?.advice).toMatch(/^Write no key twice/);
});
