import { runTests } from '@netsplit/harness';
import { expect, test } from 'vitest';
import {
  type Edit,
  editedReference,
  failuresWith,
  sentencesOf,
  testsOf,
} from './edited-reference.ts';

test.each(['this.random.integer(1, 10)', '3 * Number(this.id[1])', '2 * ROUND_TRIP_MS'])(
  'a refused proposer may wait for %s ms',
  async (wait) => {
    const edit: Edit = [
      'proposer.ts',
      "if (message.kind === 'Refused')",
      `if (message.kind === 'Refused' && message.ballot === this.ballot && this.chosen === null) this.setTimer('retry', ${wait}); $&`,
    ];
    expect(sentencesOf(await failuresWith('paxos', [edit], 'A7'))).toEqual([]);
  },
);

test('a client may miss many leaders that replace each other', { timeout: 60_000 }, async () => {
  const subject = await editedReference('paxos', [
    // A follower ignores clients, and refuses the heartbeat of a replaced leader.
    ['replica.ts', "this.tell(client, { kind: 'not-leader', number, leader: this.leader });", ''],
    [
      'replica.ts',
      'if (message.ballot < this.promised) return;',
      "if (message.ballot < this.promised) return this.tell(from, { kind: 'refused', ballot: message.ballot, promised: this.promised });",
    ],
    // A leader answers only a client that has asked it.
    ['replica.ts', 'next: Slot = 1;', '$& asked = new Map<NodeId, number>();'],
    ['replica.ts', 'this.next += 1;', '$& this.asked.set(client, number);'],
    [
      'replica.ts',
      'this.leader === this.id && this.mayAnswer()',
      '$& && this.asked.get(client) === number',
    ],
  ]);
  const tests = (await testsOf('paxos')).filter(({ id }) => id === 'B68');
  // With this seed, an answer takes more than three seconds.
  const results = await runTests({ tests, subject, seed: 57, runs: 1, twice: false });
  expect(results.map(({ failure }) => failure?.violation.sentence)).toEqual([undefined]);
});

test('a replica that hears its leader may ignore a candidate', async () => {
  const edits: Edit[] = [
    ['replica.ts', 'next: Slot = 1;', '$& heardMs = -1000;'],
    ['replica.ts', 'this.collect(', 'this.heardMs = this.now(); $&'],
    ['replica.ts', "case 'prepare':", '$& if (this.now() - this.heardMs < 100) return;'],
  ];
  expect(sentencesOf(await failuresWith('paxos', edits, 'B15'))).toEqual([]);
});

test('a replica may catch up from a whole store', async () => {
  const edits: Edit[] = [
    ['replica.ts', '  majority,', '$& save,'],
    [
      'replica.ts',
      'for (let slot = applied + 1;',
      "if (applied < asked) return this.tell(from, { kind: 'store', state: this.state() }); $&",
    ],
    [
      'replica.ts',
      "case 'chosen':",
      `case 'store':
        if (message.state.applied <= this.applied) return;
        save(this.disk, 'state', message.state);
        return this.readState();
      $&`,
    ],
  ];
  expect(sentencesOf(await failuresWith('paxos', edits, 'B17 B69 B72'))).toEqual([]);
});

test('a leader that hears nobody may give up and prepare again', async () => {
  const edits: Edit[] = [
    ['replica.ts', 'next: Slot = 1;', '$& heardMs = 0;'],
    ['replica.ts', 'switch (message.kind)', 'if (from !== this.id) this.heardMs = this.now(); $&'],
    [
      'replica.ts',
      'private beat(): void {',
      '$& if (this.replicas().length > 1 && this.now() - this.heardMs > 150) return this.giveUp(0);',
    ],
  ];
  expect(sentencesOf(await failuresWith('paxos', edits, 'B73'))).toEqual([]);
});

test('in part D, every answer may wait until a majority has applied its slot', async () => {
  const edits: Edit[] = [
    ['replica.ts', 'next: Slot = 1;', '$& owed = [];'],
    [
      'movable-replica.ts',
      'super.onApplied(request, result);',
      '{ if (this.leader === this.id) this.owed.push({ ...request, result, slot: this.applied }); }',
    ],
    [
      'replica.ts',
      'for (let slot = applied + 1;',
      `for (const answer of this.owed.splice(0)) {
        const { client, number, result, slot } = answer;
        const holders = [...this.has.keys()].filter((replica) => this.has.get(replica) >= slot);
        if (this.isMajority(holders)) this.tell(client, { kind: 'reply', number, result });
        else this.owed.push(answer);
      }
      $&`,
    ],
  ];
  expect(sentencesOf(await failuresWith('paxos', edits, 'D28'))).toEqual([]);
});

test('the time of a ballot may grow in small steps, and be drawn at random', async () => {
  const edits: Edit[] = [
    ['patient-proposer.ts', 'this.ballotMs *= 2;', 'this.ballotMs += 50;'],
    ['patient-proposer.ts', "'retry', this.ballotMs", '$& * (1 + this.random.float())'],
  ];
  expect(sentencesOf(await failuresWith('paxos', edits, 'F11'))).toEqual([]);
});

const REPEATS: Edit[] = [
  ['proposer.ts', "wish = '';", '$& last = null;'],
  [
    'proposer.ts',
    'private sendAll(message: SynodMessage): void {',
    "$& this.last = message; this.setTimer('repeat', 25);",
  ],
  [
    'proposer.ts',
    'onTimer(_timer: TimerName): void {',
    "$& if (_timer === 'repeat') return this.sendAll(this.last);",
  ],
  ['proposer.ts', "this.cancelTimer('retry');", "$& this.cancelTimer('repeat');"],
  [
    'patient-proposer.ts',
    "if (timer === 'retry')",
    "if (timer === 'repeat') super.onTimer(timer); else $&",
  ],
];

test('a proposer that repeats a Prepare begins no ballot', async () => {
  expect(sentencesOf(await failuresWith('paxos', REPEATS, 'F5 F10 F14'))).toEqual([]);
});

test('an adversary may deliver repeated Accepts after all other messages', async () => {
  const othersFirst: Edit = [
    'adversary.ts',
    'const latest',
    "const other = underWay.findIndex(({ message }) => message.kind !== 'Accept'); if (other >= 0) return other; $&",
  ];
  const slower: Edit = ['proposer.ts', '2 * ROUND_TRIP_MS, 8 * ROUND_TRIP_MS', '200, 400'];
  expect(sentencesOf(await failuresWith('paxos', [...REPEATS, slower, othersFirst], 'F2'))).toEqual(
    [],
  );
});

test('patience may begin at three seconds, and grow in small steps', async () => {
  const edits: Edit[] = [
    ['patient-proposer.ts', '2 * this.patienceOf(other)', '5 + this.patienceOf(other)'],
    ['patient-proposer.ts', '?? 2 * HEARTBEAT_MS', '?? 3000'],
  ];
  expect(sentencesOf(await failuresWith('paxos', edits, 'F14'))).toEqual([]);
});

test('a proposer of part C may tell the others the chosen value', async () => {
  const edits: Edit[] = [
    [
      'proposer.ts',
      'this.chosen = value;',
      "if (this.chosen === null) for (const to of proposersOf(this.peers)) this.send(to, { kind: 'Learn', value }); $&",
    ],
    [
      'proposer.ts',
      "if (message.kind === 'Refused')",
      "if (message.kind === 'Learn') this.learn(message.value); else $&",
    ],
  ];
  expect(sentencesOf(await failuresWith('paxos', edits, 'A36 C2 C3'))).toEqual([]);
});

test('a replica may poll the others before it begins a ballot', async () => {
  const subject = await editedReference('paxos', [
    ['replica.ts', 'override onTimer(', 'polls = 0; $&'],
    [
      'replica.ts',
      "if (timer === 'leader') this.standForLeader();",
      `if (timer === 'leader') {
        this.polls += 1;
        for (const to of replicasOf(this.peers)) this.send(to, { kind: 'poll', number: this.polls });
        this.setTimer('leader', this.random.integer(150, 300));
      }`,
    ],
    [
      'replica.ts',
      "case 'prepare':",
      `case 'poll':
        if (this.leader === this.id) return;
        return this.send(from, { kind: 'polled', number: message.number });
      case 'polled':
        if (message.number !== this.polls) return;
        this.polls += 1;
        return this.standForLeader();
      $&`,
    ],
  ]);
  const tests = (await testsOf('paxos')).filter(({ id }) => id === 'B54');
  const [result] = await runTests({ tests, subject, twice: false });
  expect(result?.status).toBe('passed');
  // Each poll adds messages, so a stage that uses up its 10,000 states takes many minutes.
  expect(result?.explored?.states).toBeLessThan(10_000);
});

test('a proposer may wait before its first ballot', async () => {
  const edit: Edit = [
    'proposer.ts',
    'this.wish = value;\n      this.prepare();',
    "this.wish = value; this.setTimer('retry', this.random.integer(30, 60));",
  ];
  expect(sentencesOf(await failuresWith('paxos', [edit], 'A11'))).toEqual([]);
});
