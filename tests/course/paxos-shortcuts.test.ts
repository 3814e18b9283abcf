// Shortcuts that the reference of paxos does not take, and their usual mistakes.

import { expect, test } from 'vitest';
import { type Edit, failuresWith, sentencesOf } from './edited-reference.ts';

const REPLICA = 'replica.ts';
const before = (text: string, added: string): Edit => [REPLICA, text, `${added}\n${text}`];

const READS_WITHOUT_A_SLOT: Edit[] = [
  before(
    '} else if (!this.isUnderWay(request)) {',
    `} else if (request.command.kind === 'get') {
      const check = { kind: 'check', ballot: this.ballot, id: this.checks++ };
      this.reads.push({ ...check, request, upTo: this.next - 1, by: new Set() });
      this.tellAll(check);`,
  ),
  before(
    "case 'chosen':",
    `case 'check':
      if (message.ballot >= this.promised) this.tell(from, { ...message, kind: 'checked' });
      return;
    case 'checked':
      for (const read of this.reads) if (read.id === message.id && read.ballot === message.ballot) read.by.add(from);
      return this.serve();`,
  ),
  before(
    'private isUnderWay(',
    `checks = 0;
    reads = [];
    serve() {
      const due = this.reads.filter(({ by, upTo }) => this.isMajority(by) && this.applied >= upTo);
      this.reads = this.reads.filter((read) => !due.includes(read));
      for (const { request: { client, number, command } } of due)
        this.tell(client, { kind: 'reply', number, result: this.perform(command) });
    }`,
  ),
];

const SENDS_ITS_STORE: Edit[] = [
  before(
    'for (let slot = applied + 1; slot <= Math.min(asked',
    "if (asked - applied > 20) return this.tell(from, { kind: 'store', state: this.state() });",
  ),
  before(
    "case 'chosen':",
    `case 'store':
      if (message.state.applied > this.applied && this.ballot === 0) this.install(message.state);
      return;`,
  ),
  [
    'log-learner.ts',
    'protected state()',
    "install(state) { save(this.disk, 'state', state); this.restore(state); this.applyAll(); } state()",
  ],
];

const BOTH = [...READS_WITHOUT_A_SLOT, ...SENDS_ITS_STORE];

test('B78 and B79 accept reads without a slot, and a whole store for a replica that is behind', async () => {
  expect(sentencesOf(await failuresWith('paxos', BOTH, 'B78 B79'))).toEqual([]);
});

test.each([
  ['B78', 'a read that passes open slots', ' && this.applied >= upTo', '', /crashed right after/],
  ['B78', 'an old confirmation', 'read.id === message.id && ', '', /had sent before that write/],
  [
    'B79',
    'a store without the clients',
    'install(message.state)',
    'install({ ...message.state, latest: [] })',
    /sent again/,
  ],
  [
    'B79',
    'a store that does not replace the known clients',
    'install(message.state)',
    'install({ ...message.state, latest: [...message.state.latest, ...this.latest] })',
    /sent again/,
  ],
  ['B79', 'an old store', 'message.state.applied > this.applied && ', '', /applied slot \d+ after/],
])('%s rejects %s', async (id, _, was, now, sentence) => {
  const failures = await failuresWith('paxos', [...BOTH, [REPLICA, was, now]], id);
  expect(sentencesOf(failures).join()).toMatch(sentence);
});

test('D30 accepts a read that the members confirm, and no other', async () => {
  const anyTwo: Edit = [REPLICA, 'this.isMajority(by)', 'by.size >= 2'];
  expect(await failuresWith('paxos', READS_WITHOUT_A_SLOT, 'D30')).toEqual([]);
  const failures = await failuresWith('paxos', [...READS_WITHOUT_A_SLOT, anyTwo], 'D30');
  expect(sentencesOf(failures).join()).toMatch(/c1 read 'old'/);
});

/** A replica deletes each slot that it has applied, and sends its store to whoever is behind. */
const DELETES_EARLY: Edit[] = [
  ...SENDS_ITS_STORE,
  [REPLICA, 'asked - applied > 20', 'asked > applied'],
  [REPLICA, 'Math.min(message.everywhere, this.applied)', 'this.applied'],
];

const STORE_WITH_THE_PROMISE: Edit[] = [
  ['log-acceptor.ts', "kind: 'promised', ballot,", '$& state: this.state(),'],
  [
    REPLICA,
    "case 'promised':",
    '$& if (this.promises !== null && message.state.applied > this.applied) this.install(message.state);',
  ],
];

const NO_PROMISE_FOR_WHO_IS_BEHIND: Edit = [
  REPLICA,
  "case 'prepare':",
  '$& if (message.from <= this.applied) return;',
];

test.each<[string, Edit[]]>([
  ['reads without a slot, and a whole store', BOTH],
  ['early deletion, with the store in each promise', [...DELETES_EARLY, ...STORE_WITH_THE_PROMISE]],
  [
    'early deletion, with no promise for a candidate that is behind',
    [...DELETES_EARLY, NO_PROMISE_FOR_WHO_IS_BEHIND],
  ],
])('B84 and B89 to B92 accept %s', { timeout: 60_000 }, async (_, edits) => {
  expect(sentencesOf(await failuresWith('paxos', edits, 'B84 B89 B90 B91 B92'))).toEqual([]);
});

test('B92 rejects a promise that is silent about deleted slots', async () => {
  const failures = await failuresWith('paxos', DELETES_EARLY, 'B92');
  expect(sentencesOf(failures).join()).toMatch(/for chosen in slot \d+/);
});
