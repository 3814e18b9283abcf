// Mistakes in a program's own version of a lab's given code.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { type LifeEvent, runTests } from '@netsplit/harness';
import { mistranslationOf } from '@netsplit/harness/host';
import { contract } from '../../../labs/lamport-clocks/contract.ts';
import { tests } from '../../../labs/lamport-clocks/tests/index.ts';
import { givenFunctionReminder } from '../src/given-functions.ts';
import { openProgram } from '../src/index.ts';
import { isInstalled, LABS, removeStarters, starterOf } from './programs.ts';

afterAll(removeStarters);

describe.skipIf(!isInstalled('python'))('a contender with links of its own', () => {
  const source = readFileSync(join(import.meta.dirname, 'contender.py'), 'utf8');
  let cwd: string;
  beforeAll(async () => {
    cwd = await starterOf('python', 'lamport-clocks');
  });

  async function adviceOn(id: string, was: string, now: string): Promise<string | undefined> {
    expect(source).toContain(was);
    writeFileSync(join(cwd, 'node.py'), source.replace(was, now));
    const subject = openProgram({
      command: '.',
      cwd,
      contract,
      labDir: join(LABS, 'lamport-clocks'),
    });
    onTestFinished(() => subject.close());
    const [result] = await runTests({ tests: tests.filter((one) => one.id === id), subject });
    return result?.failure?.advice;
  }

  test.each([
    ['C1', 'len(link["waiting"]) == 1', 'False', /p1 had no timer for a retry to p2/],
    ['C1', 'link["confirmed"] + 1 + at', 'link["confirmed"] + at', /sent p\d number 0, after/],
    ['C2', 'message["below"] - 1', 'message["below"]', /smaller than its below/],
    ['C13', '== link["delivered"] + 1', '> link["delivered"]', /while number \d+ was due/],
    ['C4', '== link["delivered"] + 1', '<= link["delivered"] + 1', /while number \d+ was due/],
    ['C13', '[:up_to - link["confirmed"]]', '[:1]', /exactly those/],
    ['C13', '"below": link["delivered"] + 1', '"below": link["delivered"]', /ack with below 1,/],
  ])('fails %s if %s becomes %s, and the advice names the links', async (id, was, now, step) => {
    const advice = await adviceOn(id, was, now);
    expect(advice).toMatch(/^First compare your links with given\/links\.ts\./);
    expect(advice).toMatch(step);
  });

  test('hears nothing of its links if they are right', async () => {
    const advice = await adviceOn('C4', 'self.queue.remove(first_of_sender)', 'pass');
    expect(advice).toMatch(/^(?!First)/);
  });
});

async function adviceOnEvent(lab: string, id: string, event: LifeEvent): Promise<string> {
  const mistranslation = await mistranslationOf(join(LABS, lab));
  expect(mistranslation).toBeDefined();
  return mistranslation?.([{ id, events: [event] }]) ?? '';
}

test.each([
  ['swim', { kind: 'ping', from: 'n1#1' }, /identity in given\.ts\. n1 sent a message as n1#1/],
  ['swim', { kind: 'ping', from: 'n1#10' }, /^$/],
  ['gossip', { kind: 'rumour', cycle: 2.01 }, /cycleAt .* the cycle 2\.01 instead of 2/],
  ['gossip', { kind: 'feedback', cycle: 1 }, /^$/],
  ['gossip', null, /^$/],
])('in lab %s, the message %j gets the advice %s', async (lab, message, advice) => {
  const event: LifeEvent = {
    line: { type: 'timer', nowMs: 2010, name: 'tick' },
    answer: { effects: [{ do: 'send', to: 'n2', message }] },
  };
  expect(await adviceOnEvent(lab, 'n1', event)).toMatch(advice);
});

test.each([
  [1500, /set it to 1500 ms, and the next cycle began 500 ms later/],
  [500, /^$/],
])(
  'a site that learns a rumour at 500 ms and waits %i ms gets the advice %s',
  async (delayMs, advice) => {
    const event: LifeEvent = {
      line: { type: 'request', nowMs: 500, request: {} },
      answer: {
        effects: [
          { do: 'output', kind: 'learned', data: {} },
          { do: 'timer', name: 'cycle', delayMs },
        ],
      },
    };
    expect(await adviceOnEvent('gossip', 's1', event)).toMatch(advice);
  },
);

test('advice that names given functions reminds a program of its own versions', () => {
  const remind = givenFunctionReminder(join(LABS, 'gossip'));
  expect(remind('Use compareStamps, and ask keep(texts, text).')).toMatch(
    /text\)\. If you have translated compareStamps and keep, compare your version/,
  );
  expect(remind('The ready-made links need those two.')).toMatch(/only after you have translated/);
  for (const other of [
    'Always keep the checksum.',
    'by compareStamps, s2 wins',
    'First compare your cycles with cycleAt.',
  ])
    expect(remind(other)).toBe(other);
});

test.each([
  [
    'paxos',
    'acceptor',
    { kind: 'accepted', ballot: 1, value: 'a' },
    /has to be spelled 'Accepted'/,
  ],
  ['paxos', 'acceptor', { kind: 'Promised', ballot: 1 }, /without the field 'accepted'/],
  ['paxos', 'acceptor', { kind: 'Promised', ballot: 1, accepted: null }, /^$/],
  ['paxos', 'patient-proposer', { kind: 'Alive' }, /^$/],
  ['paxos', 'replica', { kind: 'accepted' }, /^$/],
  ['transactions', 'any', { kind: 'write-row', if_version: 0 }, /in the field 'ifVersion'/],
  ['transactions', 'any', { kind: 'write-row', ifVersion: 0 }, /^$/],
])(
  'in lab %s, a node of the role %s that sends %j gets the advice %s',
  async (lab, role, message, advice) => {
    const event: LifeEvent = {
      line: { type: 'start', nowMs: 0, role },
      answer: { effects: [{ do: 'broadcast', message }] },
    };
    expect(await adviceOnEvent(lab, 'n1', event)).toMatch(advice);
  },
);
