import { type FailureReport, type LabTest, loadSubject, runTests } from '@netsplit/harness';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const checks = new Map();
const AS_DRAWN = { shrink: false };

/** @param shrink false where the report of the drawn case shows enough, and shrinking takes seconds */
async function reportOf(
  lab: string,
  mutant: string,
  id: string,
  { shrink = true } = {},
): Promise<FailureReport> {
  const labDir = join(import.meta.dirname, '../../labs', lab);
  const { tests } = (await import(join(labDir, 'tests/index.ts'))) as { tests: readonly LabTest[] };
  const subject = await loadSubject({ labDir, source: { mutant }, checks });
  const chosen = tests
    .filter((test) => test.id === id)
    .map((test): LabTest => ({ ...test, run: (on, how) => test.run(on, { ...how, shrink }) }));
  const [result] = await runTests({ tests: chosen, subject });
  if (result?.failure === undefined) throw new Error(`${mutant} does not fail ${id}`);
  return result.failure;
}

it('blames no event if a search found no run', async () => {
  const { text, advice } = await reportOf('swim', 'own-suspicion-not-refuted', 'C7');
  expect(text).not.toMatch(/What led there|chose the order/);
  expect(advice).toMatch(/^Find the code that should make this happen.* General advice/);
});

it('lists the faults that a test adds before the run begins', async () => {
  const { text } = await reportOf('transactions', 'spanner-shared-snapshot', 'F6', AS_DRAWN);
  expect(text).toMatch(/· at 0 ms .*clock.* 49 ms/);
});

it('tells of no end of faults in a run without faults', async () => {
  const { text } = await reportOf('byzantine-agreement', 'abandoned-payment-stays', 'E6');
  expect(text).toContain('faults: none');
  expect(text).not.toMatch(/network healed|faults ended/);
});

it('names a lost message that a server sent before it ignored the retries', async () => {
  const { conclusion, text } = await reportOf('byzantine-agreement', 'reply-not-repeated', 'D13');
  expect(conclusion).toMatch(/^s4 sent reply to c1 at #\d+, and that message was lost/);
  expect(text).toMatch(/s4's reply.* to c1 was lost/);
});

it.each([
  ['byzantine-agreement', 'votes-counted-twice', 'C9'],
  ['crdts', 'no-destination-clock', 'D8'],
])('shows both deliveries of a doubled message: %s %s', async (lab, mutant, id) => {
  const { events } = await reportOf(lab, mutant, id);
  const first = events
    .at(-1)
    ?.sentence.match(/^the network repeated the delivery of #(\d+): /)?.[1];
  expect(events.map(({ n }) => n)).toContain(Number(first));
});

it('concludes that a search doubled a message', async () => {
  const { conclusion } = await reportOf('crdts', 'commits-appended-twice', 'F7');
  expect(conclusion).toMatch(/the network delivered the message twice$/);
});

it('shows all of a short searched run, also a message that had no effect', async () => {
  const { text } = await reportOf('byzantine-agreement', 'early-votes-dropped', 'C8');
  expect(text).toMatch(/s2 got commit.* from s3$/m);
});

it('shows the last change of the entry that went wrong', async () => {
  const { text } = await reportOf('primary-backup', 'a-late-state-undoes', 'B18');
  expect(text).toMatch(/s2 got state.*store\[x\] removed/);
});

it.each([
  ['paxos', 'restarts-with-the-accepted-ballot', 'A23', /crash: memory.promised 14 → 6$/m],
  ['raft', 'an-old-vote-comes-back', 'C19', /crash: state.votedFor null → s3/],
])('compares a restarted node with its last life: %s %s', async (lab, mutant, id, change) => {
  const { text } = await reportOf(lab, mutant, id);
  expect(text).toMatch(change);
  expect(text).not.toMatch(/ms {2}(\w+) restarts\n.* \1 restarted/);
});

it.each([
  [
    'the last change',
    'primary-backup',
    'any-ping-acknowledges',
    'A5',
    'isAcknowledged false → true',
  ],
  ['a lost value', 'gossip', 'dormant-time-from-activation', 'B16', 'dormant[tea] removed'],
  ['a copy that counted', 'paxos', 'counts-messages', 'A12', 'repeated the delivery'],
  ['a crash in a handler', 'paxos', 'promises-a-revoker-before-it-saves', 'E35', 'after 1 effect'],
])('shows %s beside the chain of causes', async (_, lab, mutant, id, step) => {
  const { events } = await reportOf(lab, mutant, id);
  expect(events.map(({ sentence }) => sentence).join('\n')).toContain(step);
});

it('shows an event that the sentence cites, also after the last event of the idle node', async () => {
  const { violation, events } = await reportOf('crdts', 'a-state-is-sent-once', 'A10');
  const cited = violation.sentence.match(/the update of c\d in #(\d+)/)?.[1];
  expect(events.map(({ n }) => n)).toContain(Number(cited));
});

it('shows the changes of the few requests that shrinking has left', async () => {
  const { text } = await reportOf('crdts', 'decrement-lowers-the-entry', 'A10');
  expect(text).toMatch(/c2 was asked count\(by -1\) as r\d: state\.up\.c2 = -1/);
});

it('shows the server’s step behind a cited answer', async () => {
  const { text } = await reportOf('primary-backup', 'one-number-for-all-keys', 'D7');
  expect(text).toMatch(/s\d got keep\(key y, held \{version \{1, c1\}/);
});
