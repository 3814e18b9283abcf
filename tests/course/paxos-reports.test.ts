import { expect, test } from 'vitest';
import { failuresWith } from './edited-reference.ts';

// Each case makes one mistake in the reference, and reads the report of the first example that fails.

test.each([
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
    /r5 accepted get x at/,
    /below one that it had promised/,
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
    /and then accepted a no-op/,
    /^A new leader proposes/,
  ],
  [
    'E4',
    'slot-synods.ts',
    'answered.size < majority(this.replicas.length)',
    'false',
    /only that of r1/,
    /also in your own slot/,
  ],
])('%s names the cause of a mistake in %s: %s', async (id, file, was, now, cause, advice) => {
  const [failure] = await failuresWith('paxos', [[file, was, now]], id);
  expect(failure?.violation.sentence).toMatch(cause);
  expect(failure?.advice).toMatch(advice);
  expect(failure?.lost).toBeUndefined();
});
