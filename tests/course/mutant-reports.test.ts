import { type FailureReport, type LabTest, loadSubject, runTests } from '@netsplit/harness';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type Edit, failuresWith } from './edited-reference.ts';

const checks = new Map();
const AS_DRAWN = { shrink: false };

/** @param shrink false where the report of the drawn case shows enough, and shrinking takes seconds */
async function resultOf(lab: string, mutant: string, id: string, { shrink = true } = {}) {
  const labDir = join(import.meta.dirname, '../../labs', lab);
  const { tests } = (await import(join(labDir, 'tests/index.ts'))) as { tests: readonly LabTest[] };
  const source = mutant === 'starter' ? mutant : { mutant };
  const subject = await loadSubject({ labDir, source, checks });
  const chosen = tests
    .filter((test) => test.id === id)
    .map((test): LabTest => ({ ...test, run: (on, how) => test.run(on, { ...how, shrink }) }));
  const [result] = await runTests({ tests: chosen, subject });
  return result;
}

/** The events that the sentence of a failure names, and that its report does not show. */
function unshownIn(failure: FailureReport | undefined): readonly string[] {
  const named = failure?.violation.sentence.match(/#\d+/g) ?? [];
  return named.filter((word) => !failure?.events.some(({ n }) => word === `#${n}`));
}

describe('the report of a mutant', () => {
  it.each([
    ['raft', 'a-majority-without-the-leader', 'B4', /answered r1: applied/, /majority\(…\) of all/],
    ['raft', 'old-members-still-vote', 'E2.2', /got AppendEntriesReply/, /present members/],
    ['sharded-store', 'confirms-on-arrival', 'C8', /s\d got has-it/, /keep the data/],
    ['gossip', 'a-copy-is-added', 'D3', /n3 got transfer.* from n1/, /had arrived before/],
    ['swim', 'welcomes-without-the-dead', 'D4', /m4 got welcome/, /failed or left/],
  ])(
    'ends at the decisive event and advises on it: %s %s',
    async (lab, mutant, id, event, advice) => {
      const failure = (await resultOf(lab, mutant, id))?.failure;
      expect(failure?.events.at(-1)?.sentence).toMatch(event);
      expect(failure?.advice).toMatch(advice);
    },
  );

  it.each([
    ['raft', 'begins-its-term-with-nothing', 'E2.12', /the same AppendEntries/],
    ['raft', 'snapshot-of-what-is-not-applied', 'E2.4', /the same AppendEntries/],
    ['paxos', 'suspects-nobody', 'F3', /the same Alive/],
    ['paxos', 'forgets-open-votes', 'E13', /the same progress|not done this/],
  ])('blames no heartbeats for a stall: %s %s', async (lab, mutant, id, heartbeats) => {
    const failure = (await resultOf(lab, mutant, id))?.failure;
    expect(failure?.violation.kind).toBe('stalled');
    expect(failure?.text).not.toMatch(heartbeats);
  });

  it.each([
    [
      'paxos',
      'does-not-catch-up',
      'A8',
      /Prepare \d+ times, with only one number changed; a1 always replies like Refused/,
    ],
    ['transactions', 'forgets-the-saga', 'E4', /^c1 restarted at #\d+ while r1 was open/],
    ['paxos', 'waits-equally-long', 'A1', /^p1 begins a new attempt every time before the last/],
    ['first-contact', 'retry-with-a-new-number', 'A2', /each later one has another number/],
    ['sharded-store', 'the-whole-group-waits', 'D1', /s5 has replied answer\(.*result null/],
  ])('explains a stall: %s %s', async (lab, mutant, id, conclusion) => {
    expect((await resultOf(lab, mutant, id))?.failure?.conclusion).toMatch(conclusion);
  });

  it.each([
    ['same-timeout-each-time', 'A1', /Draw the election timeout anew/],
    ['stands-with-an-empty-log', 'D7', /lastIncludedTerm/],
    ['a-promise-sets-the-timer', 'B11', /a pre-vote leaves it running/],
    ['never-doubts-its-majority', 'B11', /must also step down/],
  ])('advises on the cause of a failed election: %s %s', async (mutant, id, advice) => {
    expect((await resultOf('raft', mutant, id))?.failure?.advice).toMatch(advice);
  });
});

describe('a report of two-phase commit', () => {
  it.each([
    ['asks-only-once', 'A7', /p\d voted yes on t\d in #\d+, .* has sent nothing/, /may be lost/],
    ['a-timer-without-its-transaction', 'A7', /"patience", which no request/, /own timer/],
    ['a-timer-without-its-transaction', 'A8', /"patience", which no request/, /own timer/],
    ['counts-a-vote-twice', 'A7', /the same message from p\d twice/, /counts once/],
    ['counts-a-vote-twice', 'A8', /the same message from p\d twice/, /counts once/],
    ['forgets-its-vote', 'A8', /p\d crashed in #\d+/, /Sync a vote/],
    ['forgets-its-decision', 'A8', /c1 crashed in #\d+/, /Sync a vote or a decision/],
  ])(
    'names the cause, and shows the events that it names: %s %s',
    async (mutant, id, cause, advice) => {
      const failure = (await resultOf('transactions', mutant, id))?.failure;
      expect(failure?.violation.sentence).toMatch(cause);
      expect(failure?.advice).toMatch(advice);
      const named = failure?.violation.sentence.match(/#\d+/g) ?? [];
      expect(failure?.events.map(({ n }) => `#${n}`)).toEqual(expect.arrayContaining(named));
    },
  );
});

describe('a report of the view service', () => {
  it('does not blame silence if a ping has cost its server its part', async () => {
    const failure = (await resultOf('primary-backup', 'view-zero-is-a-restart', 'A9'))?.failure;
    expect(failure?.advice).toMatch(/names view 0 .* does not show a restart/);
  });

  it.each([
    ['moves-on-unacknowledged', /could know of that view, which began in #(\d+)/],
    ['the-dead-become-backups', /has not heard from it for \d+ ms, since #(\d+)/],
  ])('shows the earlier event that the rule is about: %s', async (mutant, earlier) => {
    const failure = (await resultOf('primary-backup', mutant, 'A9'))?.failure;
    const [, n] = earlier.exec(failure?.violation.sentence ?? '') ?? [];
    expect(failure?.events.map((event) => event.n)).toContain(Number(n));
  });
});

describe('a report of primary and backup', () => {
  it.each([
    ['a-dead-backup-stays', 'A3', /s2 crashed at #\d+, and v1 still keeps view 2/],
    ['never-asks-again-who-is-primary', 'B2', /v1 began view 3 .* c1 has sent nothing to s2/],
    ['waits-for-a-backup-that-is-gone', 'B33', /But s1 has sent nothing to c1 since/],
    ['stops-asking-for-the-state', 'C37', /s2 has not output 'joined' .* sent nothing to s1/],
    ['any-place-will-do', 'C33', /'joined' at #\d+ was for an earlier place/],
    ['copies-without-the-results', 'B44', /^c1 .* does not end with the value/],
  ])('names the cause, and shows the events that it names: %s %s', async (mutant, id, cause) => {
    const failure = (await resultOf('primary-backup', mutant, id))?.failure;
    expect(failure?.violation.sentence).toMatch(cause);
    expect(unshownIn(failure)).toEqual([]);
  });

  it('names a tail that answered without the state of its new place', async () => {
    const result = await resultOf('primary-backup', 'old-state-will-do', 'C11');
    expect(result?.failure?.advice).toMatch(/s3 answered at #\d+, without having output 'joined'/);
  });
});

describe('a report of the sharded store', () => {
  it.each([
    ['appends-once', 'A6', /m1 has r2 open, and has appended nothing since/],
    ['keeps-to-its-configuration', 'C1', /c1 has sent nothing to g2\. It has not asked a master/],
    ['skips-configurations', 'C5', /configuration 6 does not take that shard from g1/],
    ['confirms-on-arrival', 'D5', /nothing comes back\. At #\d+, s\d appended an entry/],
  ])('names the cause, and shows the events that it names: %s %s', async (mutant, id, cause) => {
    const failure = (await resultOf('sharded-store', mutant, id))?.failure;
    expect(failure?.violation.sentence).toMatch(cause);
    expect(unshownIn(failure)).toEqual([]);
  });

  it('names a group that gave away a shard before it had it', async () => {
    const result = await resultOf('sharded-store', 'does-not-wait-for-its-shards', 'C5');
    expect(result?.failure?.advice).toMatch(/which its group had not got from g1 yet/);
  });
});

it('does not take two additions to one counter for a request that took effect twice', async () => {
  const failure = (await resultOf('first-contact', 'never-forgets-a-counter-value', 'C5'))?.failure;
  expect(failure?.violation.sentence).toContain('remembers');
  expect(failure?.text).not.toContain('did again');
});

it('blames no repeated message for an event whose mistake the test has named', async () => {
  const result = await resultOf('paxos', 'a-former-leader-does-not-save-its-promise', 'B86');
  expect(result?.failure?.violation.sentence).toMatch(/At #\d+ it accepted .* in the lower ballot/);
  expect(result?.failure?.text).not.toContain('did again');
});

it('blames no handler for a node that its message never reached', async () => {
  const result = await resultOf('crdts', 'gossip-to-two-fixed-peers', 'A14');
  expect(result?.failure?.violation.sentence).toContain('it got no message');
  expect(result?.failure?.text).not.toContain('Its handler changed no field');
});

it('names the cancelled timer of a request that had waited in a queue', async () => {
  const failure = (await resultOf('primary-backup', 'cancels-the-next-timer', 'B11'))?.failure;
  expect(failure?.conclusion).toMatch(/cancelled its timer in the handler that set it/);
  expect(failure?.advice).toMatch(/^A cancelTimer after setTimer/);
});

it('names the request that a client gave up, not the later one that waits behind it', async () => {
  const failure = (await resultOf('first-contact', 'gives-up-after-five-minutes', 'C2'))?.failure;
  expect(failure?.conclusion).toMatch(
    /^c1's last ask for r1 was lost.* did not set its timer again/,
  );
});

it('names a retry timer that fires and never sends', async () => {
  const edit: Edit = ['index.ts', 'this.ask(Number(timer));', 'this.setTimer(timer, 50);'];
  const [failure] = await failuresWith('first-contact', [edit], 'A2');
  expect(failure?.conclusion).toMatch(
    /timer 1 has fired \d+ times since, and never sent a message$/,
  );
});

describe('the events of a stall whose cause the test knows', () => {
  it('leave out innocent nodes of the goal, and requests that went down with their node', async () => {
    const failure = (await resultOf('raft', 'stands-with-an-empty-log', 'D7'))?.failure;
    expect(failure?.text).toContain('lastLogTerm 0');
    expect(failure?.text).not.toMatch(/ s2 got AppendEntries|was down, or crashed/);
  });

  it('leave out a split that was healed in the same instant', async () => {
    const failure = (await resultOf('raft', 'never-doubts-its-majority', 'B11'))?.failure;
    expect(failure?.text).toContain('the network is cut between');
    expect(failure?.text).not.toContain('the network split: s1 | s2 | s3');
  });

  it('have the request, and few nodes of a long list', async () => {
    const failure = (await resultOf('gossip', 'word-of-a-text-is-enough', 'C3'))?.failure;
    const told = failure?.events.map(({ sentence }) => sentence) ?? [];
    expect(told).toContainEqual(expect.stringMatching(/^b5 was asked broadcast/));
    expect(told.filter((sentence) => sentence.includes('"the first"')).length).toBeLessThan(6);
  });
});

it('swim A7 accepts a run in which a renamed member, such as m2#2, is reported', async () => {
  expect((await resultOf('swim', 'waits-no-time', 'A7'))?.status).toBe('passed');
});

describe('a report says what the test really did', () => {
  it.each([
    ['commits-an-old-term-by-counting', 'B13', /· at [\d.]+ ms s\d alone/],
    ['longer-is-newer', 'C5', /· at [\d.]+ ms s\d.* crash/],
  ])('with the commands and faults of a steered run: %s %s', async (mutant, id, fault) => {
    const text = (await resultOf('raft', mutant, id))?.failure?.text;
    expect(text).toMatch(/· at [\d.]+ ms s\d is asked propose\(command put\(key x/);
    expect(text).toMatch(fault);
    expect(text).not.toMatch(/key reach|faults: none/);
  });

  it('without the steering requests that the starter ignores', async () => {
    const text = (await resultOf('raft', 'starter', 'B13'))?.failure?.text;
    expect(text).toContain('B13 failed');
    expect(text).not.toContain('key reach');
  });

  it('with a cut that the test adds to the drawn faults', async () => {
    const text = (await resultOf('raft', 'reads-without-a-quorum', 'F2.6', AS_DRAWN))?.failure
      ?.text;
    expect(text).toMatch(/· at [\d.]+ ms .*s\d with c1/);
    expect(text).toMatch(/· at [\d.]+ ms s\d is asked .*read\(key x/);
  });

  it('with all servers that got a request', async () => {
    const text = (await resultOf('raft', 'heartbeat-truncates', 'B12', AS_DRAWN))?.failure?.text;
    expect(text).toMatch(/· at \d+ ms s1, s2 and s3 are asked propose/);
  });

  it('with the requests that a property adds to its case', async () => {
    const text = (await resultOf('raft', 'a-snapshot-sets-the-term-back', 'F.10', AS_DRAWN))
      ?.failure?.text;
    expect(text).toMatch(/the test also asked:\n +· take-snapshot: s\d at \d+ ms, /);
  });

  it('with the healing after the cause of a stall', async () => {
    const text = (await resultOf('raft', 'no-timer-after-check-quorum', 'E1.12'))?.failure?.text;
    expect(text).toMatch(/every node alone[^]*· at [\d.]+ ms .*(s\d with|s\d alone|all reach)/);
  });

  it('with one clause for nodes that are all cut from each other', async () => {
    const text = (await resultOf('raft', 'acknowledges-its-whole-log', 'B11'))?.failure?.text;
    expect(text).toContain('messages pass only between s7 and each of s1, s2, s4 and s5');
  });

  it('with the set-up of a long script', async () => {
    const text = (await resultOf('raft', 'keeps-members-that-gave-way', 'E2.17'))?.failure?.text;
    expect(text).toMatch(/· at [\d.]+ ms s\d is asked add-server/);
    expect(text).toMatch(/is asked 8 times, from .*"lost 0".* to .*"lost 7"/);
  });
});

it('a late copy is told with the loss of what should have stopped it, and with no other copy', async () => {
  const result = await resultOf('sharded-store', 'a-configuration-clears-the-answers', 'C25');
  expect(result?.failure?.conclusion).toMatch(/s1 had removed shards\[1\]\.answered\[c1\]$/);
  expect(result?.failure?.text).not.toContain('a copy stays');
});

it('a request is called a request where nodes have the same names', async () => {
  const text = (await resultOf('paxos', 'members-not-saved', 'D17'))?.failure?.text;
  expect(text).toMatch(/ as request r\d+/);
  expect(text).toMatch(/· request r\d+ \(get/);
});

it('a script says when a rule ends, and how fast a fast clock runs', async () => {
  const edit = ['installation.ts', 'index > state.commitIndex', 'index > 99'] as const;
  const [twice] = await failuresWith('raft', [edit], 'D13');
  expect(twice?.text).toMatch(/InstallSnapshot is dropped[^]*network heals[^]*arrives twice/);
  const promise = ['server.ts', 'this.now() + ELECTION_TIMEOUT_MIN_MS', '0'] as const;
  const [lease] = await failuresWith('raft', [promise], 'F2.8');
  expect(lease?.text).toContain('clock runs 10 times as fast');
});

it.each([
  [
    'proposer.ts',
    'this.send(acceptor, message);',
    ';',
    'A1',
    /It has sent no message since\. p1's timer retry has fired/,
  ],
  [
    'client.ts',
    'this.tryAnother();',
    ';',
    'B2',
    /sent \d+ messages, all to r1, and has got none\. .* stops c2.s messages to r1$/,
  ],
  ['proposer.ts', 'this.acceptances.add(from);', '', 'F12', /got was Accepted from a1/],
])('a stall without a cause tells the traffic of the waiting node: %s', async (...row) => {
  const [file, was, now, id, said] = row;
  const [failure] = await failuresWith('paxos', [[file, was, now]], id);
  expect(failure?.conclusion).toMatch(said);
});

it('a link that confirms too much is shown at its first acknowledgement', async () => {
  const { failure } = (await resultOf('lamport-clocks', 'confirms-what-it-threw-away', 'B2')) ?? {};
  expect(failure?.advice).toContain('the reply confirmed too much');
  expect(failure?.events.at(-1)?.sentence).toMatch(/^p1 got ack/);
});

it('a link that counts for all receivers is shown at the receiver that waits', async () => {
  const { failure } = (await resultOf('lamport-clocks', 'one-count-for-all-links', 'B1')) ?? {};
  expect(failure?.events.at(-1)?.sentence).toMatch(/^p3 got data/);
});

it.each([
  ['sharded-store', 'gives-away-and-still-serves', 'C3', /after it had stopped serving the shard/],
  ['sharded-store', 'does-not-wait-for-its-shards', 'C3', /had not output 'serves' for it/],
  [
    'paxos',
    'a-waiting-value-beats-later-promises',
    'D25',
    /to do +In this scene the promise of r2/,
  ],
  ['paxos', 'answers-a-chosen-put', 'E4', /before it had applied that command/],
])('%s names the early act of %s in %s', async (lab, mutant, id, said) => {
  expect((await resultOf(lab, mutant, id))?.failure?.text).toMatch(said);
});
