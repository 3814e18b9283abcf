// Students run the tests most often on half a program. The report has to name the step that is missing.
import { expect, test } from 'vitest';
import { type Edit, failuresWith } from './edited-reference.ts';

/** The report on a reference that returns right after `head`: the head of a method, or a case. */
async function reportWithout(place: string, head: string): Promise<string> {
  const [lab = '', id = '', file = ''] = place.split(' ');
  const [failure] = await failuresWith(lab, [[file, head, `${head} return;`]], id);
  return failure?.text ?? 'no failure';
}

const PBFT = 'byzantine-agreement C1 normal-case.ts';

test.each([
  [PBFT, 'propose(): void {', /s1 has the request of c1 for "a", and has sent no pre-prepare/],
  [PBFT, '(prePrepare: PrePrepare): void {', /s2 has the pre-prepare of s1 .* no prepare/],
  [PBFT, 'advance(sequence: number): void {', /s1 has the prepares of s2, s3, s4 .* no commit/],
  [PBFT, 'execute(): void {', /s1 has the commits of s1, s2, s3, s4 .* no reply/],
  [
    'byzantine-agreement C1 client.ts',
    'ask(replicas: readonly NodeId[]): void {',
    /c1 has sent no request for r1/,
  ],
  ['transactions C1 locks.ts', 'onCommit(transaction: string): void {', /way through onCommit/],
  ['transactions C2 locks.ts', 'onRollback(transaction: string): void {', /way through onRollback/],
  [
    'transactions C7 snapshots.ts',
    'onRead(transaction: string, key: string): void {',
    /way through onRead/,
  ],
  [
    'transactions C7 snapshots.ts',
    'onAppend(transaction: string, key: string): void {',
    /What to do +So the statement can go on/,
  ],
  [
    'sharded-store B1 shard-server.ts',
    '}: ShardData): void {',
    /In onEntry, output 'serves' for each shard/,
  ],
  ['paxos B1 replica.ts', 'waitForLeader(): void {', /none has asked for promises/],
  ['paxos B4 replica.ts', '}: Request, result: string): void {', /until it asked again at #/],
])('%s: the report names the missing code after %s', async (place, head, words) => {
  expect(await reportWithout(place, head)).toMatch(words);
});

test.each([
  ['transactions G4 groups.ts', 'onTimer(id: string): void {', 'the timer r2 fired at c2'],
  [
    'transactions A1 two-phase.ts',
    'vote(transaction: string): void {',
    'the message prepare reached p1, p2 and p3',
  ],
  [
    'byzantine-agreement B1 signing-general.ts',
    '{ order }: Command): void {',
    'the request command reached g1',
  ],
  ['consistent-hashing E2 member.ts', "case 'stored':", 'the message stored reached n1'],
])('%s: the report names the handler that never acts after %s', async (place, head, words) => {
  const report = await reportWithout(place, head);
  const [, first] =
    new RegExp(`In short +${words}.*? in (#\\d+)\\. Its handler`).exec(report) ?? [];
  expect(report).toContain(`\n    ${first} `);
});

test.each([
  ['a late refusal', 'paxos B1 client.ts', 'ask(): void {'],
  ['a heartbeat without news', 'paxos E1 slot-synods.ts', 'ask(question: Question): void {'],
  [
    'an unchanged configuration',
    'transactions G1 groups.ts',
    'post(letters: readonly Letter[]): void {',
  ],
])('the report does not blame the handler that ignores %s', async (_, place, head) => {
  const report = await reportWithout(place, head);
  expect(report).toContain('this did not happen');
  expect(report).not.toContain('Its handler');
});

test('a client that keeps an answered request is told to forget it', async () => {
  const edits: Edit[] = [
    ['index.ts', 'this.waiting.delete(reply.number);', ''],
    ['index.ts', 'this.cancelTimer(String(reply.number));', ''],
  ];
  const [failure] = await failuresWith('first-contact', edits, 'A1');
  expect(failure?.advice).toMatch(/changed no field.*forget the request and cancel its timer/);
});

test('a field that reads this.id is told to wait for onStart', async () => {
  const edit: Edit = ['index.ts', 'waiting = new Map', 'me = this.id; waiting = new Map'];
  const text = await failuresWith('first-contact', [edit], 'A1').then(([one]) => one?.text, String);
  expect(text).toMatch(/this\.id and this\.peers.*in onStart/);
});

test('a member that drops the result of shuffle is told to keep it', async () => {
  const edit: Edit = [
    'prober.ts',
    'this.random.shuffle(this.others());',
    'this.others(); this.random.shuffle(this.order);',
  ];
  const [failure] = await failuresWith('swim', [edit], 'A5');
  expect(failure?.advice).toContain('keep its result');
});

test.each([
  [
    'C7',
    'return this.reply(client);',
    'return;',
    /got the request again .* not repeated its reply/,
  ],
  [
    'C1',
    '...this.accepted.keys()) + 1;',
    '...this.accepted.keys());',
    /sequence number 0, and 1 is due/,
  ],
])('PBFT %s: the report explains the lack of %s', async (id, was, now, words) => {
  const noViewChange: Edit = ['replica.ts', 'onTimer(): void {', 'onTimer(): void { return;'];
  const [failure] = await failuresWith(
    'byzantine-agreement',
    [['normal-case.ts', was, now], noViewChange],
    id,
  );
  expect(failure?.violation.sentence).toMatch(words);
});

test('PBFT: the report names a client that never asks again', async () => {
  const report = await reportWithout('byzantine-agreement C7 client.ts', 'onTimer(): void {');
  expect(report).toContain('c1 has not sent its request since');
});

test('a report names the message that replicas need before they can act on a request', async () => {
  const [failure] = await failuresWith(
    'paxos',
    [
      ['replica.ts', "case 'promised':", "case 'promised': return;"],
      ['replica.ts', "this.tell(client, { kind: 'not-leader', number, leader: this.leader });", ''],
    ],
    'B64',
  );
  expect(failure?.advice).toMatch(/^If r\d needs promised before it can act on request/);
});

test('a report does not blame an outdated timer while another one has yet to fire', async () => {
  const edits: Edit[] = [
    ['member.ts', 'this.beginPeriod();', "this.beginPeriod(); this.setTimer('old', 1);"],
    ['prober.ts', 'TimerName): void {', "TimerName): void { if (timer === 'old') return;"],
    ['believer.ts', '!overrides(update, this.recordOf(node))', 'true'],
  ];
  const [failure] = await failuresWith('swim', edits, 'C8');
  expect(failure?.violation.sentence).toContain('now believes');
  expect(failure?.conclusion ?? '').not.toContain('the timer');
});

test('a report names the deadline that requests postpone, though the retries go on', async () => {
  const edits: Edit[] = [
    ['two-phase.ts', 'this.now() >= voting.deadlineMs', 'false'],
    [
      'two-phase.ts',
      'voting.requests.push(id);',
      "voting.requests.push(id); this.setTimer('deadline', 500);",
    ],
  ];
  const [failure] = await failuresWith('transactions', edits, 'A15');
  expect(failure?.conclusion).toMatch(/set its timer 'deadline' at .* set it anew/);
});

test('a report does not blame the timer of a request that has its answer', async () => {
  const start = 'this.running.set(transaction, {';
  const postpone = 'for (const open of this.running.keys()) this.setTimer(open, RETRY_MS);';
  const [failure] = await failuresWith(
    'transactions',
    [['spanner.ts', start, postpone + start]],
    'F16',
  );
  expect(failure?.conclusion).toMatch(/set its timer 'r2' at .* set it anew/);
});
