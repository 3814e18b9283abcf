// A verdict must not depend on the design of the reference. Mutants cannot check that, because they are edits of the reference.

import { runTests } from '@netsplit/harness';
import { expect, test } from 'vitest';
import {
  type Edit,
  editedReference,
  failuresWith,
  sentencesOf,
  testsOf,
} from './edited-reference.ts';

const TIMEOUT_MS = 60_000;

test.each([
  ['paxos', 'A15', 'petitioner.ts', 'message.ballot !== this.ballot() || ', /only a1 had promised/],
  [
    'paxos',
    'A15',
    'petitioner.ts',
    'if (this.replies.some((reply) => reply.from === from)) return;',
    /only a1 had promised/,
  ],
  ['paxos', 'E39', 'peer.ts', 'votes[0]?.value ?? ', /slot 1/],
  ['byzantine-agreement', 'A10', 'oral-general.ts', 'this.round++;', /after the end of round 2/],
  ['byzantine-agreement', 'D16', 'replica.ts', 'view < this.view || (', /view 1/],
])(
  '%s %s fails the second solution if its %s lacks: %s',
  async (lab, id, file, text, words) => {
    const subject = await editedReference(
      lab,
      [[file, text, text.endsWith('(') ? '(' : '']],
      'replace',
      'another-solution',
    );
    const tests = (await testsOf(lab)).filter((one) => one.id === id);
    const [result] = await runTests({ tests, subject, twice: false });
    expect(result?.failure?.violation.sentence).toMatch(words);
  },
  TIMEOUT_MS,
);

const ACK = "this.say(from, { kind: 'ack', number: message.number, member: this.name() });";

test.each<[string, string, string, Edit[]]>([
  [
    'swim',
    'E8',
    'a member that acks a ping before it reads the news',
    [
      ['member.ts', `return ${ACK}`, 'return;'],
      ['member.ts', 'this.hear(message);', `if (message.kind === 'ping') ${ACK} $&`],
    ],
  ],
  [
    'byzantine-agreement',
    'D20 D24',
    'a replica that lacks the later rules of its timer',
    [
      ['replica.ts', 'this.timeoutMs *= 2;', ''],
      [
        'replica.ts',
        'this.askForView(this.view + 1);',
        "$& this.setTimer('view', this.timeoutMs);",
      ],
    ],
  ],
  [
    'crdts',
    'C10',
    'a buffer of one delta',
    [['deltas.ts', 'this.buffer.push(', '(this.buffer = []).push(']],
  ],
])(
  '%s %s passes %s',
  async (lab, ids, _design, edits) => {
    expect(sentencesOf(await failuresWith(lab, edits, ids))).toEqual([]);
  },
  TIMEOUT_MS,
);
