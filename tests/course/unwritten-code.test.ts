// Students run the tests most often on half a program. The report has to name the step that is missing.
import { expect, test } from 'vitest';
import { failuresWith } from './edited-reference.ts';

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
    /If g1 has come to configuration 1, it has to say so/,
  ],
])('%s: the report names the missing code after %s', async (place, head, words) => {
  expect(await reportWithout(place, head)).toMatch(words);
});
