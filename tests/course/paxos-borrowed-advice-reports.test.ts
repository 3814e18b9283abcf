// A test of paxos also fails for mistakes that it was not made for. Its advice has to follow from the run.

import { type FailureReport, loadSubject, runTests } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type Edit, editedReference, testsOf } from './edited-reference.ts';

const labDir = join(import.meta.dirname, '../../labs/paxos');
const checks = new Map();

/** The name of a mutant, or edits of the reference. */
type Mistake = string | Edit[];

async function failureOf(id: string, mistake: Mistake): Promise<FailureReport | undefined> {
  const tests = (await testsOf('paxos')).filter((one) => one.id === id);
  const subject = await (typeof mistake === 'string'
    ? loadSubject({ labDir, source: { mutant: mistake }, checks })
    : editedReference('paxos', mistake, 'replaceAll'));
  const brief = tests[0]?.kind === 'example' && { briefAboveEvents: 2000 };
  const [result] = await runTests({ tests, subject, twice: false, ...brief });
  return result?.failure;
}

const PATIENT = 'patient-proposer.ts';
const SYNODS = 'slot-synods.ts';

/** With this name, the reports cannot read the synods of part E. */
const OTHER_NAMES: Edit[] = [
  [SYNODS, "'prepare'", "'revoke'"],
  ['rotating-replica.ts', "'prepare'", "'revoke'"],
];

test.each<[string, string, Mistake, RegExp, RegExp]>([
  [
    'C4',
    'an acceptor that breaks its promise',
    'accepts-below-its-promise',
    /a\d promised ballot \d+ at #\d+\. At #\d+ it accepted the lower ballot/,
    /^The mistake is in Acceptor.*refuse each Accept below it/,
  ],
  [
    'C4',
    'an acceptor that forgets its vote',
    'forgets-when-it-promises',
    /a\d accepted .* its promise named no proposal/,
    /^The mistake is in Acceptor.*Each promise names/,
  ],
  ['C4', 'a shared ballot', 'ballots-not-unique', /had begun that ballot/, /^No two proposers/],
  [
    'C4',
    'quorums of the other phase',
    'quorums-are-swapped',
    /needs a quorum of phase 1/,
    /^Send Accept when a quorum of phase 1/,
  ],
  [
    'C5',
    'a vote that is named with the promised ballot',
    'names-the-promised-ballot',
    /its promise named '.*' of ballot \d+, which it had never accepted/,
    /^The mistake is in Acceptor.*apart from the promised/,
  ],
  [
    'C5',
    'a proposer that passes over the highest vote',
    'takes-the-first-accepted-value',
    /although a\d named/,
    /^Among the proposals/,
  ],
  [
    'C5',
    'a proposer that ignores a whole quorum',
    'answers-must-equal-a-quorum',
    /from all of \{a\d.* but p\d did not/,
    /whichever others have answered/,
  ],
  ['F4', 'a shared ballot', 'ballots-not-unique', /had begun that ballot/, /^No two proposers/],
  [
    'F4',
    'an acceptor that breaks its promise',
    'obeys-its-last-proposer',
    /a\d promised ballot \d+ at #\d+/,
    /^The mistake is in Acceptor/,
  ],
  [
    'F4',
    'a follower that ignores Learn and suspects nobody',
    [
      [PATIENT, "message.kind === 'Learn') {", "message.kind === 'Learn') { return;"],
      [PATIENT, 'this.suspected.add(timer);', ''],
    ],
    /p\d got Learn at #\d+/,
    /^A Learn names the chosen value/,
  ],
  [
    'F4',
    'a leader that gives its ballot up and begins no other',
    [
      [PATIENT, 'this.ballotMs *= 2;', 'this.ballot = 0; return;'],
      [PATIENT, '2 * HEARTBEAT_MS', '5000'],
    ],
    /no proposer has begun a ballot/,
    /again after each time-out/,
  ],
  [
    'F5',
    'a patience that each Alive sets back',
    [[PATIENT, '2 * this.patienceOf(other));', '$& else this.patienceMs.delete(other);']],
    /p\d began a ballot at #\d+, \d+ ms after the last Alive of p\d.* in \d+ silences/,
    /Nothing may set it back/,
  ],
  [
    'F5',
    'a patience that grows too slowly',
    [[PATIENT, '2 * this.patienceOf(other)', '0.1 + this.patienceOf(other)']],
    /in \d+ silences/,
    /at least 10 ms/,
  ],
  [
    'D8',
    'a leader that asks the new members nothing',
    'asks-the-new-members-nothing',
    /r\d proposed x ← x \+ second at #\d+\. It had heard nothing from r4 since/,
    /^A leader needs the promises of a majority of the members/,
  ],
  [
    'D14',
    'a vote that is not saved',
    'log-not-on-disk',
    /r4 accepted x ← x \+ b at #\d+, and crashed at #\d+\. It had not written/,
    /^Save each vote/,
  ],
  [
    'D14',
    'a vote that is not loaded',
    [['log-acceptor.ts', 'accepted !== undefined', 'accepted?.isChosen']],
    /r4 accepted x ← x \+ b at #\d+, and crashed.* named that command/,
    /onStart/,
  ],
  [
    'D14',
    'a leader that passes over a named vote',
    'trusts-its-own-log',
    /r4 had told r\d of x ← x \+ b at #\d+/,
    /^A new leader proposes for each slot/,
  ],
  [
    'D14',
    'heartbeats of a replica that does not lead',
    'old-heartbeat-delays-election',
    /r\d sent messages to the other replicas at \d+ timers/,
    /has to stop its heartbeats/,
  ],
  [
    'E7',
    'an unsaved promise in messages of other names',
    [
      ...OTHER_NAMES,
      [
        SYNODS,
        'this.keep(slot, { promised: ballot, vote });',
        'this.slots.set(slot, { promised: ballot, vote });',
      ],
    ],
    /r3 got ballot \d+ at #\d+.* without a write/,
    /^Save a promise/,
  ],
])('%s names %s', async (id, _, mistake, sentence, advice) => {
  const failure = await failureOf(id, mistake);
  expect(failure?.violation.sentence).toMatch(sentence);
  expect(failure?.advice).toMatch(advice);
});

test.each<[string, string, RegExp]>([
  ['C4', 'phases-are-mixed-up', /second value/],
  ['D8', 'no-answer-to-a-copy', /Begin a higher ballot/],
  ['D14', 'jumps-over-a-gap', /Stop leading/],
  ['D14', 'collected-by-a-majority', /Stop leading/],
  ['E7', 'new-slot-after-a-time-out', /save|disk/i],
  ['E7', 'skips-for-the-silent', /Only the disk|Save a promise/],
])('%s gives %s no advice for another mistake', async (id, mutant, advice) => {
  const failure = await failureOf(id, mutant);
  expect(failure?.advice).toBeTypeOf('string');
  expect(failure?.advice).not.toMatch(advice);
});
