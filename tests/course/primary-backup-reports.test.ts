import { expect, test } from 'vitest';
import { failuresWith } from './edited-reference.ts';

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
])('%s names the cause of a mistake in %s: %s', async (id, file, was, now, cause, advice) => {
  const [failure] = await failuresWith('primary-backup', [[file, was, now]], id);
  expect(failure?.violation.sentence).toMatch(cause);
  expect(failure?.advice).toMatch(advice);
  expect(failure?.lost).toBeUndefined();
});
