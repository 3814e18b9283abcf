import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

// Each case makes one mistake in the parts from D on, and reads the report of one example.

test.each<[mistake: string, id: string, edit: Edit, cause: RegExp, advice: RegExp]>([
  [
    'a take-snapshot without news that gets no answer',
    'D17',
    ['server.ts', "case 'take-snapshot':", '$& if (state.lastApplied === 0) return;'],
    /s1 had applied nothing when it was asked/,
    /^Every server answers take-snapshot/,
  ],
  [
    'a pre-vote that is refused for a vote of the present term',
    'E1.3',
    ['election.ts', 'request.term > state.currentTerm || ', ''],
    /refused s\d a pre-vote/,
    /votedFor/,
  ],
  [
    'a newcomer that ignores a snapshot without its name',
    'E2.4',
    [
      'installation.ts',
      'followLeader(step, from);',
      '$& if (!request.members?.includes(state.id)) return;',
    ],
    /commits nothing until n1 acknowledges it\. n1 got a snapshot \(#\d+\), and has never replied/,
    /^A newcomer installs a snapshot/,
  ],
  [
    'a leader that sends a newcomer no snapshot',
    'E2.4',
    [
      'compaction.ts',
      'const { currentTerm: term, log, snapshot } = step.state;',
      "$& if (follower === 'n1') return;",
    ],
    /commits nothing until n1 acknowledges it/,
    /snapshot/,
  ],
])('the report on %s names the cause', async (_mistake, id, edit, cause, advice) => {
  const found = await findingWith('raft', [edit], id);
  expect(found.sentence).toMatch(cause);
  expect(found.advice).toMatch(advice);
});
