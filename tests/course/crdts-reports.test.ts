import { runTests } from '@netsplit/harness';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { type Edit, editedReference, failuresWith, testsOf } from './edited-reference.ts';

const SENDS_FIRST: Edit = [
  'todo-device.ts',
  'time, update });',
  "$& if (this.id !== PRIMARY) this.broadcast({ kind: 'Writes', commits: 0, ...this.log });",
];

const MISTAKES: readonly (readonly [name: string, id: string, said: RegExp, ...edits: Edit[]])[] = [
  [
    'a merge without an output',
    'B8',
    /s2 sends the same message as s1, with milk.*only its output is missing/,
    ['state-replica.ts', '!== before) this.show()', '=== "") this.show()'],
  ],
  [
    'an output only for a larger set',
    'B8',
    /s1 sends the same message as s2, without tea.*only its output is missing/,
    ['state-replica.ts', 'JSON.stringify(this.state);', 'this.type().value(this.state).length;'],
    [
      'state-replica.ts',
      'JSON.stringify(this.state) !==',
      'this.type().value(this.state).length >',
    ],
  ],
  [
    'a merge that keeps removed dots',
    'B3',
    /The merge has kept a dot that a remove had cancelled/,
    [
      'sets.ts',
      'merge = join<string>;',
      'merge = (one, other) => ({ ...join(one, other), entries: [...one.entries, ...other.entries] });',
    ],
  ],
  [
    'a repeated add without a new dot',
    'B3',
    /dropped an add of milk.*even if the set has its element/,
    [
      'sets.ts',
      'return join(store, setDelta(',
      "if (update.kind === 'add' && itemsOf(store).includes(update.element)) return store; $&",
    ],
  ],
  [
    'a remove that keeps its dots',
    'B3',
    /Mend update. A remove drops every dot/,
    ['sets.ts', '(item) => item === element', '() => false'],
  ],
  [
    'a register that hides the empty string',
    'A6',
    /even if that is empty/,
    ['registers.ts', '({ value }) => value)', '$&.filter(Boolean)'],
  ],
  [
    'a remove of one of two dots that is not saved',
    'C13',
    /Then d2 restarted, and d1 removed milk again.*merge it, save it, and pass it on/,
    [
      'deltas.ts',
      'this.store = join(this.store, delta);',
      'const seen = () => JSON.stringify([itemsOf(this.store), this.store.upTo]); const before = seen(); $&',
    ],
    ['deltas.ts', 'this.disk.sync();', 'if (seen() !== before) $&'],
  ],
  [
    'a counter that does not show 0 after a merge',
    'A24',
    /show each new value, also 0/,
    ['state-replica.ts', '!== before)', '!== before && this.type().value(this.state))'],
  ],
  [
    'a request that is taken for a copy',
    'A25',
    /even one that equals the last/,
    ['state-replica.ts', 'abstract type()', "last = ''; $&"],
    [
      'state-replica.ts',
      'this.state = this.type().update(',
      'const key = JSON.stringify([update, this.now()]); if (key !== this.last) $&',
    ],
    ['state-replica.ts', 'this.disk.write(', 'this.last = key; $&'],
  ],
  [
    'a wait that only tentative writes end',
    'F5',
    /committed or tentative/,
    [
      'todo-device.ts',
      'this.reorder();\n    this.serve();',
      'this.reorder(); if (message.tentative.length > 0) this.serve();',
    ],
  ],
  [
    'a remove of another replica that is not applied',
    'E1',
    /apply has to hide each character/,
    ['text.ts', 'hide(document.list, needed);', ''],
  ],
  [
    'dots that stay beside the version vector',
    'B7',
    /`loose`, which does not name milk/,
    ['dot-store.ts', 'dot.number > next && ', ''],
  ],
  [
    'an add that keeps older dots',
    'B7',
    /`entries`, which holds milk/,
    [
      'sets.ts',
      'join(removed, addition(store, replica, element))',
      'addition(store, replica, element)',
    ],
  ],
  [
    'a buffer that loses deltas beyond 128',
    'C16',
    /d2 has never shown "item1"/,
    ['deltas.ts', 'this.buffer.push(delta);', '$& this.buffer = this.buffer.slice(-128);'],
    ['deltas.ts', 'missing <= this.buffer.length', 'Math.min(missing, 128) <= this.buffer.length'],
  ],
  [
    'a gateway that does not save the state of another gateway',
    'D14',
    /The growth is on the disk of g\d/,
    [
      'handoff-counter.ts',
      '!== before) this.saveAndShow();',
      '!== before && (tierOf(from) !== 1 || tierOf(this.id) !== 1)) this.saveAndShow();',
    ],
  ],
  [
    'a value that begins at 1',
    'D1',
    /Nothing has been counted yet/,
    ['handoff.ts', 'value: 0,', 'value: 1,'],
  ],
  [
    'an empty token',
    'D1',
    /p1 shows a count, but g1 still shows 0/,
    ['handoff.ts', 'amount: own.held', 'amount: 0'],
  ],
  [
    'hubs that do not merge',
    'D1',
    /Each hub shows only the count of its own phone/,
    ['handoff.ts', '...own.hubs, ', ''],
  ],
  [
    'a token that is not saved',
    'D3',
    /p1 sent g1 different messages in #\d+ and #\d+, saved nothing new, and crashed/,
    [
      'handoff-counter.ts',
      'const before = JSON.stringify(this.state);',
      'const before = this.state.value;',
    ],
    ['handoff-counter.ts', 'JSON.stringify(this.state) !==', 'this.state.value !=='],
  ],
  [
    'a slot that stays when it is filled',
    'D5',
    /a cached token was counted again/,
    ['handoff.ts', 'own.slots = own.slots.filter((slot) => slot !== filled);', ''],
  ],
  [
    'a write that covers only one sibling',
    'A5',
    /has kept "\w+".*If none covers that of "\w+", mend update/,
    [
      'registers.ts',
      'siblings.map(({ version }) => version)',
      'siblings.slice(0, 1).map(({ version }) => version)',
    ],
  ],
  [
    'versions that are compared by their common entries',
    'A5',
    /has dropped a write of.*a missing entry is 0/,
    ['vector.ts', '(one[replica] ?? 0) >= entry', '(one[replica] ?? entry) >= entry'],
  ],
  [
    'a merge that keeps the older dots of an element',
    'B7',
    /The state of b grew/,
    [
      'dot-store.ts',
      '!hasRemoved(other, entry));',
      '!hasRemoved(other, entry) || (other.loose.length === 0 && other.entries.some(({ item }) => item === entry.item)));',
    ],
  ],
  [
    'an insert that loses its character',
    'E1',
    /An inserted character is missing/,
    [
      'text.ts',
      'integrate(document, parent, operation);',
      "integrate(document, parent, [side, operation[1], id, '']);",
    ],
  ],
  [
    'a request that is kept and not served',
    'F2',
    /r1 has no label, so it has nothing to wait for/,
    ['todo-device.ts', 'this.serve();', ''],
  ],
  [
    'a message that replaces the tentative writes',
    'F2',
    /t\d forgot it when it handled a message/,
    [
      'todo-device.ts',
      'this.log.tentative.push(...newerThan(this.version(), message.tentative));',
      'this.log.tentative = [...message.tentative];',
    ],
  ],
  [
    'a count without an answer',
    'D1',
    /p1 output its value in #\d+, and did not answer r1/,
    ['handoff-counter.ts', "this.respond(id, { kind: 'done' });", ''],
  ],
  [
    'a plan without an effect',
    'F1',
    /after write 1 \(t\d plans.*compare your `plan`/,
    ['todo-list.ts', 'tasks.some(({ title })', 'tasks.every(({ title })'],
  ],
  [
    'a device that sends nothing',
    'F2',
    /t3 has sent no message since its write in #\d+.*set a timer/,
    ['todo-device.ts', "this.setTimer('gossip', GOSSIP_MS);", ''],
  ],
  [
    'a device that sends only to the primary',
    'F2',
    /none has reached t2.*every peer/,
    ['todo-device.ts', 'this.broadcast(', 'if (this.id !== PRIMARY) this.send(PRIMARY, '],
  ],
  [
    'a device that ignores all messages',
    'F2',
    /t2 sends, saves and outputs nothing when it gets one\. In onMessage/,
    ['todo-device.ts', 'const { commits } = message;', '$& if (commits >= 0) return;'],
  ],
  [
    'a received write that is not output',
    'F2',
    /t2 saved something new.*has made no output since/,
    ['todo-device.ts', 'this.reorder();', "this.disk.write('log', this.log);"],
  ],
  [
    'a received write that is not taken',
    'F2',
    /t2 handles the messages of t3.*carries its tentative write/,
    ['todo-device.ts', 'this.version(), message.tentative', 'this.version(), []'],
  ],
  [
    'a device that ignores labels',
    'F5',
    /Keep a request with `after` until/,
    ['todo-device.ts', 'if (!covers(this.version(), after)) continue;', ''],
  ],
  [
    'a commit that is saved after its write',
    'F8',
    /t1 restarted in #\d+ with that write, but without its commit/,
    [
      'todo-device.ts',
      'if (this.id === PRIMARY)',
      "this.disk.write('log', log); this.disk.sync(); $&",
    ],
  ],
  [
    'timestamps that are compared as text',
    'A3',
    /Compare timestamps as numbers/,
    ['registers.ts', 'one.time > other.time', 'String(one.time) > String(other.time)'],
  ],
  [
    'states that are ordered by the clock',
    'A20',
    /passes if no clock jumps/,
    ['state-replica.ts', 'abstract type()', 'lastMs = 0; $&'],
    ['state-replica.ts', 'state: this.state', '$&, ms: this.now()'],
    [
      'state-replica.ts',
      '{ state }: Gossip<State>): void {',
      '{ state, ms }) { if (ms < this.lastMs) return; this.lastMs = ms;',
    ],
  ],
  [
    'a lost state, without blaming the clock',
    'A20',
    /restarted just before that update\. .*keeps only the disk/,
    ['state-replica.ts', "this.disk.write('state', this.state);", ''],
  ],
  [
    'an old change that lowers the counter',
    'E4',
    /must not lower the counter/,
    [
      'text.ts',
      'const needed =',
      "if (operation[0] !== 'delete' && operation[2][0] === document.replica) document.counter = operation[2][1] + 1; $&",
    ],
  ],
  [
    'a remove of a whole range',
    'E2',
    /"x", and none that removes it.*A remove names each/,
    [
      'text.ts',
      'hide(document.list, needed);',
      "$& const next = change[change.indexOf(operation) + 1]; if (next?.[0] === 'delete') hide(document.list, itemAfter(document.list, needed));",
    ],
  ],
  [
    'a stale slot that stays',
    'D2',
    /blocks every later handoff/,
    ['handoff.ts', '  discardSlot(own, other);', ''],
  ],
  [
    'a source that waits for its earlier token',
    'D10',
    /even while an earlier one waits/,
    [
      'handoff.ts',
      'if (offered === undefined',
      '$& || own.tokens.some(({ source }) => source === own.id)',
    ],
  ],
  [
    'an output only for a new size',
    'B8',
    /keep its size/,
    [
      'state-replica.ts',
      'const before = JSON.stringify(this.state)',
      'const before = this.type().value(this.state).length',
    ],
    [
      'state-replica.ts',
      'JSON.stringify(this.state) !==',
      'this.type().value(this.state).length !==',
    ],
  ],
  [
    'an update without an effect that gets no answer',
    'C7',
    /on every path through onRequest/,
    [
      'deltas.ts',
      'this.take(setDelta',
      "if (update.kind === 'remove' && !itemsOf(this.store).includes(update.element)) return; $&",
    ],
  ],
  [
    'a whole state that is sent once',
    'C5',
    /also one with the whole state/,
    [
      'deltas.ts',
      'this.send(peer,',
      'if (!isBuffered) this.acknowledged[peer] = this.sequence; $&',
    ],
  ],
  [
    'a state that is skipped for its equal value',
    'A22',
    /same value: its state may differ/,
    [
      'state-replica.ts',
      'const before =',
      'if (this.type().value(state) === this.type().value(this.state)) return; $&',
    ],
  ],
  [
    'a timestamp that is sent before it is saved',
    'F8',
    /t2 sent write r1, restarted without it.*before you send it/,
    SENDS_FIRST,
  ],
  [
    'an update that does not wait for its label',
    'F20',
    /answered the plan of cook without.*Every kind of request waits/,
    ['todo-device.ts', 'if (!covers(', "if (request.kind === 'read' && !covers("],
  ],
  [
    'a commit without the primary',
    'F20',
    /is not among the tentative writes.*Only the primary commits/,
    ['todo-device.ts', 'this.id === PRIMARY', "this.id === PRIMARY || this.id === 't2'"],
  ],
  [
    'a label with the number of a lost write',
    'F19',
    /stands for no write that a crash has lost/,
    [
      'todo-device.ts',
      'const time = Math.max(0, ...Object.values(this.version())) + 1;',
      "$& this.disk.write('made', Number(this.disk.read('made') ?? 0) + 1); this.disk.sync();",
    ],
    [
      'todo-device.ts',
      'label: this.version()',
      "label: { ...this.version(), [this.id]: Number(this.disk.read('made') ?? 0) }",
    ],
  ],
  [
    'a map that skips the add of an element that it has',
    'B5',
    /Every add gets a new dot, even if its key has the element/,
    [
      'sets.ts',
      'const rest = join(store, removal(store, matches));',
      "if (update.kind === 'add' && store.entries.some(({ item }) => matches(item))) return store; $&",
    ],
  ],
  [
    'a map that hides the empty key',
    'B14',
    /adds milk under the key "".*The empty string is a key, too/,
    ['sets.ts', 'sets.set(key,', 'if (key) $&'],
  ],
  [
    'a merge that overlooks the dots after a gap',
    'C1',
    /has left "milk".*mend merge: a context has seen the dots of that list, too/,
    ['dot-store.ts', ' || isAmong(loose, dot);', ';'],
  ],
  [
    'a round that ends at a peer that lacks nothing',
    'C6',
    /d3 lacks "milk".*must not end the round for the others/,
    ['deltas.ts', 'if (missing <= 0) continue;', 'if (missing <= 0) break;'],
  ],
  [
    'a delta that is dropped after the first acknowledgement',
    'C6',
    /d2 sent \d+ characters to d3.*Keep a delta until every peer has acknowledged it/,
    ['deltas.ts', 'Math.max(0, ...this.peers.map(', 'Math.min(...this.peers.map('],
  ],
  [
    'a wait that only a commit ends',
    'F5',
    /t4 answers when it has the writes.*whenever a message brings writes, whether they are committed or tentative/s,
    [
      'todo-device.ts',
      'this.reorder();\n    this.serve();',
      'this.reorder(); if (message.committed.length > 0) this.serve();',
    ],
  ],
  [
    'a copy of a delta that gets no acknowledgement',
    'C6',
    /did not reply to the messages of d\d then.*also one that brings nothing new/,
    ['deltas.ts', 'this.take(message.delta);', '$& else return;'],
  ],
  [
    'a slot that an old state discards',
    'D2',
    /in the middle of the handoff of 10.*only for a greater source clock/,
    ['handoff.ts', 'slot.sourceClock >= sourceClock', 'slot.sourceClock === sourceClock'],
  ],
  [
    'a remove of one character too few',
    'E1',
    /has to remove exactly "ab"(?!.*emoji)/,
    ['text.ts', 'removed < remove;', 'removed < Math.min(remove, 1);'],
  ],
  [
    'a merge that is dropped if the value stays',
    'B13',
    /Milk came back at s2.*keep the result of every merge/,
    [
      'state-replica.ts',
      'const before',
      'const value = (one) => JSON.stringify(this.type().value(one)); if (value(this.type().merge(this.state, state)) === value(this.state)) return; $&',
    ],
  ],
  [
    'a state that is skipped if its context is old',
    'B13',
    /worked only at s2.*A remove makes no dot/,
    [
      'state-replica.ts',
      'const before',
      'if (Object.entries(state.upTo).every(([id, last]) => this.state.upTo[id] >= last)) return; $&',
    ],
  ],
  [
    'commits that onStart does not read',
    'F6',
    /wrote to its disk there, and restarted.*onStart reads the commits back/,
    [
      'todo-device.ts',
      'this.show();',
      'this.log.tentative.unshift(...this.log.committed.splice(0)); $&',
    ],
  ],
];

it.for(MISTAKES)('crdts reports %s in %s', async ([, id, said, ...edits]) => {
  const [failure] = await failuresWith('crdts', edits, id);
  expect(`${failure?.violation.sentence}. ${failure?.advice}`).toMatch(said);
});

it('runs the short session beside a tombstone before the long one, because the first failure is shown', () => {
  const text = readFileSync(new URL('../../labs/crdts/lab.json', import.meta.url), 'utf8');
  const ids = (JSON.parse(text) as { tests: { id: string }[] }).tests.map(({ id }) => id);
  expect(ids.indexOf('E14')).toBeLessThan(ids.indexOf('E10'));
});

it('shows the merge that returned a wrong value', async () => {
  const keepsAll: Edit = ['dot-store.ts', '!hasRemoved(other, entry)', 'entry !== undefined'];
  const [failure] = await failuresWith('crdts', [keepsAll], 'B3');
  expect(failure?.text).toMatch(
    /Call \d+ of \d+\n +addWinsSet\(.*\n +returned .*value: \[ 'milk' \]/,
  );
});

it('A18 does not blame the timer of a replica that keeps sending', async () => {
  const [failure] = await failuresWith(
    'crdts',
    [['state-replica.ts', 'replica: this.id', "replica: 'c'"]],
    'A18',
  );
  expect(failure?.violation.sentence).toContain('c2 still gets messages of c1');
  expect(failure?.advice).not.toContain('timer');
});

it('F4 names the restart of a device whose messages are ignored since', async () => {
  const [failure] = await failuresWith(
    'crdts',
    [
      ['todo-device.ts', 'override onTimer(): void {', 'round = 0; rounds = {}; $& this.round++;'],
      ['todo-device.ts', "this.broadcast({ kind: 'Has',", '$& round: this.round,'],
      ['todo-device.ts', "this.send(from, { kind: 'Writes',", '$& round: this.round,'],
      [
        'todo-device.ts',
        'const { commits } = message;',
        'if (message.round < this.rounds[from]) return; this.rounds[from] = message.round; $&',
      ],
    ],
    'F4',
  );
  expect(failure?.advice).toContain('t2 has restarted');
});

it('accepts a write that only a peer has after a crash, if writes are told apart by their ids', async () => {
  const byIds: Edit[] = [
    ['todo-device.ts', '{ device, time } of writes', '{ id: device, time } of writes'],
    ['todo-device.ts', '({ device, time }) =>', '({ id: device, time }) =>'],
    ['todo-device.ts', 'a.device < b.device', 'a.id < b.id'],
  ];
  expect(await failuresWith('crdts', [SENDS_FIRST, ...byIds], 'F6 F8 F19')).toEqual([]);
});

it('crdts names slow rounds in F3, and only then', async () => {
  const timer: Edit = ['todo-device.ts', "'gossip', GOSSIP_MS", "'gossip', 1200"];
  const [slow] = await failuresWith('crdts', [timer, timer], 'F3');
  expect(slow?.violation.sentence).toContain('at least 1200 ms between two timers');
  const neverCommits: Edit = ['todo-device.ts', 'this.id === PRIMARY', 'false'];
  const [other] = await failuresWith('crdts', [neverCommits], 'F3');
  expect(other?.violation.sentence).toContain('is still tentative at t1');
  expect(other?.violation.sentence).not.toContain('timers');
});

it('crdts names a gateway that tries only one hub in D1', async () => {
  const oneHub: Edit = [
    'handoff-counter.ts',
    'tierOf(peer) === tier - 1',
    "($& && (tier === PHONE_TIER || peer === 'h1'))",
  ];
  const [failure] = await failuresWith('crdts', [oneHub], 'D1');
  expect(failure?.violation.sentence).toContain('g2 has sent none to h2');
});

it('crdts suspects an earlier merge in A6 if one of two equal writes is lost', async () => {
  const oneOfEach: Edit = [
    'registers.ts',
    '[...notCovered(one, news), ...news]',
    '$&.filter(({ value }, index, all) => all.findIndex((write) => write.value === value) === index)',
  ];
  const [result] = await runTests({
    tests: (await testsOf('crdts')).filter(({ id }) => id === 'A6'),
    subject: await editedReference('crdts', [oneOfEach]),
    // Few histories have two concurrent writes of one string, and a third that replaces only one.
    runs: 400,
    twice: false,
  });
  expect(result?.failure?.advice).toContain('an earlier merge has lost it');
});

it.for([
  [/restarted without it.*before you send it/, SENDS_FIRST],
  [
    /had synced another change.*sync once/,
    [
      'todo-device.ts',
      "this.disk.write('log', log);",
      "if (this.id !== PRIMARY) { this.disk.write('log', { ...log, committed: this.disk.read('log')?.committed ?? [] }); this.disk.sync(); } $&",
    ],
  ],
] as const)('crdts names the crash in F6: %s', async ([said, edit]) => {
  const [result] = await runTests({
    tests: (await testsOf('crdts')).filter(({ id }) => id === 'F6'),
    subject: await editedReference('crdts', [edit]),
    // Few runs have a crash at that step of a handler.
    runs: 400,
    twice: false,
  });
  expect(`${result?.failure?.violation.sentence}. ${result?.failure?.advice}`).toMatch(said);
});
