// Designs that the reference of paxos leaves out: silent acceptors, proposals in batches, and followers that only get stores.

import { runTests, type TestResult } from '@netsplit/harness';
import { expect, test } from 'vitest';
import {
  type Edit,
  editedReference,
  failuresWith,
  sentencesOf,
  testsOf,
} from './edited-reference.ts';
import { collectsCommands } from './paxos-edits.ts';

async function resultWith(
  edits: readonly Edit[],
  id: string,
  seed = 1,
): Promise<TestResult | undefined> {
  const tests = (await testsOf('paxos')).filter((one) => one.id === id);
  const subject = await editedReference('paxos', edits);
  return (await runTests({ tests, subject, seed, runs: 10, twice: false }))[0];
}

const REFUSE = "this.send(from, { kind: 'Refused', ballot, promised });";
const SILENT: Edit = ['acceptor.ts', REFUSE, ''];

test.each(['A8', 'A24', 'A33'])('%s accepts acceptors that refuse in silence', async (id) => {
  expect(sentencesOf(await failuresWith('paxos', [SILENT], id))).toEqual([]);
});

test('A8 accepts acceptors that refuse only an Accept aloud', async () => {
  const edit: Edit = ['acceptor.ts', REFUSE, "if (message.kind === 'Accept') $&"];
  expect(sentencesOf(await failuresWith('paxos', [edit], 'A8'))).toEqual([]);
});

const WAIT = 'this.random.integer(2 * ROUND_TRIP_MS, 8 * ROUND_TRIP_MS)';
const SLOW: Edit = ['proposer.ts', WAIT, 'this.random.integer(500, 1000)'];
const BACKS_OFF: Edit = ['proposer.ts', WAIT, '$& + Math.min(1500, 50 * this.ballot)'];
const SKIPS_A_BLOCK: Edit = [
  'proposer.ts',
  "'ballot', this.ballot)",
  "'ballot', this.ballot + 200)",
];

test.each<[string, string, Edit]>([
  ['A34', 'waits longer after each ballot', BACKS_OFF],
  ['A10 A22 A37', 'skips a block of ballots after a restart', SKIPS_A_BLOCK],
])('%s accept silent acceptors and a proposer that %s', async (ids, _, edit) => {
  expect(sentencesOf(await failuresWith('paxos', [SILENT, edit], ids))).toEqual([]);
});

test('A13 accepts a proposer that waits longer than any answer is late', async () => {
  // With this seed, no answer of 800 runs finds the proposer in a later ballot.
  expect((await resultWith([SLOW], 'A13', 8))?.status).toBe('passed');
});

test('A24 finds a ballot that is used again among silent acceptors', async () => {
  const edit: Edit = ['proposer.ts', "save(this.disk, 'ballot'", 'if (this.ballot < 10) $&'];
  const failures = await failuresWith('paxos', [SILENT, edit], 'A24');
  expect(sentencesOf(failures).join()).toContain("p1 proposed 'red'");
});

test('A8 names a proposer that waits for a refusal from silent acceptors', async () => {
  const edit: Edit = [
    'proposer.ts',
    'this.ballot = this.nextBallot();',
    "if (this.id === 'p1' || this.ballot === 0 || this.highest > this.ballot) $&",
  ];
  expect(sentencesOf(await failuresWith('paxos', [SILENT, edit], 'A8')).join()).toMatch(
    /a1 had promised ballot \d+ at #\d+\. It ignored \d+ requests of p2 .* all for ballot 3/,
  );
});

/** A leader tells nobody what is chosen. It sends its store to each replica that is behind, and deletes slots at once. */
const ONLY_STORES: Edit[] = [
  ['replica.ts', "this.tellAll({ kind: 'chosen',", "this.tell(this.id, { kind: 'chosen',"],
  [
    'replica.ts',
    'for (let slot = applied + 1; slot <= Math.min(asked, applied + CATCH_UP); slot++) {',
    `if (applied < asked) this.tell(from, { kind: 'store', state: this.state() });
    this.collect(this.applied);
    for (const slot of []) {`,
  ],
  [
    'replica.ts',
    "case 'chosen':",
    `case 'store':
      if (message.state.applied <= this.applied) return;
      this.restore(message.state);
      save(this.disk, 'state', this.state());
      return this.collect(this.applied);
    $&`,
  ],
  ['replica.ts', '  majority,', '$& save,'],
];

const BY_STORES = /came to r\d in a message at #\d+.* has output 'applied' for none of them/;

test.each(['B25', 'B62', 'B69', 'B77', 'B79', 'B82', 'B84'])(
  '%s names a follower that learns only through whole stores',
  async (id) => {
    const [failure] = await failuresWith('paxos', ONLY_STORES, id);
    expect(failure?.violation.sentence).toMatch(BY_STORES);
    expect(failure?.violation.sentence).not.toContain('off its disk');
    expect(failure?.advice).toMatch(/^A whole store is only for missed commands/);
  },
);

test.each<[string, Edit[]]>([
  [
    'ignores the stores',
    [...ONLY_STORES, ['replica.ts', 'message.state.applied <= this.applied', 'true']],
  ],
  [
    'applies in silence',
    [['log-learner.ts', "this.output('applied'", 'if (this.leader === this.id) $&']],
  ],
])('B69 does not blame stores for a follower that %s', async (_, edits) => {
  const [failure] = await failuresWith('paxos', edits, 'B69');
  expect(failure?.violation.sentence).toMatch(/has not applied it$/);
});

/** The requests to accept that a leader makes in one event travel in one message. */
const BATCHES: Edit[] = [
  ['log-acceptor.ts', 'promised: Ballot = 0;', '$& outbox = [];'],
  [
    'log-acceptor.ts',
    'else this.send(to, message);',
    "else if (message.kind === 'accept') this.outbox.push([to, message]); $&",
  ],
  [
    'replica.ts',
    'override onTimer(timer: TimerName): void {',
    `flush(): void {
      const all = this.outbox.splice(0);
      for (const to of new Set(all.map(([one]) => one)))
        this.send(to, { kind: 'batch', all: all.filter(([one]) => one === to).map(([, m]) => m) });
    }
    $& this.fire(timer); this.flush(); }
    fire(timer): void {`,
  ],
  [
    'replica.ts',
    'override onMessage(from: NodeId, message: Message): void {',
    `$&
      for (const one of message.kind === 'batch' ? message.all : [message]) this.handle(from, one);
      if (from !== this.id) this.flush();
    }
    handle(from, message): void {`,
  ],
];

const NO_VOTES: Edit = ['log-acceptor.ts', 'this.output(accepted.isChosen', 'if (false) $&'];

test.each<[string, string, Edit[]]>([
  ['B51', 'with', BATCHES],
  ['B51', 'without', [...BATCHES, NO_VOTES]],
  ['B52', 'with', BATCHES],
  ['B53', 'with', BATCHES],
])('%s judges a leader that batches its no-op, %s the outputs of votes', async (id, _, edits) => {
  const result = await resultWith(edits, id);
  expect(result?.status).toBe('passed');
  expect(result?.explored?.neverMet).toBeUndefined();
});

test.each<[string, string, Edit]>([
  [
    'B51',
    'counts a refusal for its no-op',
    [
      'replica.ts',
      "case 'refused':",
      `$& for (const [slot, { entry }] of this.proposals)
        if (entry.kind === 'no-op') this.onAccepted(from, slot);`,
    ],
  ],
  [
    'B52',
    'needs one other vote for its no-op',
    [
      'replica.ts',
      'if (!this.isMajority(proposal.by)) return;',
      "if (proposal.entry.kind !== 'no-op' || proposal.by.size < 2) $&",
    ],
  ],
  [
    'B53',
    'counts the votes of an old ballot',
    [
      'replica.ts',
      'if (message.ballot === this.ballot) this.onAccepted(',
      'if (this.leader === this.id) this.onAccepted(',
    ],
  ],
])('%s rejects a leader with batches that %s', async (id, _, edit) => {
  expect(sentencesOf(await failuresWith('paxos', [...BATCHES, edit], id)).join()).toMatch(
    /r2 takes a no-op for chosen|and r2 a no-op/,
  );
});

/** A promise does not say that a value is chosen, so only the ballots of the votes decide. */
const PROMISES_NAME_VOTES: Edit[] = [
  ['replica.ts', 'if (proposal.isChosen) this.learn(slot, proposal.entry);', ''],
  [
    'log-learner.ts',
    '{ ballot: this.promised, entry,',
    '{ ballot: JSON.stringify(this.log.get(slot)?.entry) === JSON.stringify(entry) ? this.log.get(slot).ballot : this.promised, entry,',
  ],
];

test('B42 rejects a leader that leaves its own vote for the same command in the old ballot', async () => {
  expect(sentencesOf(await failuresWith('paxos', PROMISES_NAME_VOTES, 'B42'))).toEqual([]);
  const keepsIt: Edit = [
    'log-acceptor.ts',
    'if (this.isOpen(slot)) this.write(',
    'if (from !== this.id || JSON.stringify(this.log.get(slot)?.entry) !== JSON.stringify(entry)) $&',
  ];
  const [failure] = await failuresWith('paxos', [...PROMISES_NAME_VOTES, keepsIt], 'B42');
  expect(failure?.violation.sentence).toMatch(/r1 took .* and needed its own vote of #\d+/);
  expect(failure?.advice).toContain('has to cast it in the new ballot');
});

test('B71 rejects a replaced leader that proposes the commands that it has collected', async () => {
  const drops = collectsCommands('if (ballot !== this.ballot) continue;');
  expect(sentencesOf(await failuresWith('paxos', drops, 'B71'))).toEqual([]);
  const goesOn = collectsCommands('this.ballot = this.promised;');
  const [failure] = await failuresWith('paxos', goesOn, 'B71');
  expect(failure?.advice).toContain('drops the commands that it has collected');
});
