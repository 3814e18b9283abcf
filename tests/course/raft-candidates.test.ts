// Tests of raft for candidates of unusual designs, and reports on elections that never succeed.

import { expect, test } from 'vitest';
import { type Edit, failuresWith, findingWith, sentencesOf } from './edited-reference.ts';

const NO_PRE_VOTE: Edit = [
  'election.ts',
  "state.times.asksFirst ? 'pre-vote' : 'election'",
  "'election'",
];

test('a candidate may send itself its own vote', async () => {
  const ownVote: Edit = [
    'election.ts',
    '  for (const member of others(state)) {',
    "if (!isPreVote) send(step, id, { kind: 'RequestVoteReply', term: state.currentTerm, voteGranted: true }); $&",
  ];
  expect(sentencesOf(await failuresWith('raft', [NO_PRE_VOTE, ownVote], 'A13 A27 B15'))).toEqual(
    [],
  );
});

test('a candidate may repeat its request to all servers', async () => {
  const repeats: Edit[] = [
    NO_PRE_VOTE,
    [
      'election.ts',
      '  for (const member of others(state)) {',
      "effects.push({ kind: 'timer', name: 'ask', delayMs: 50 }); $&",
    ],
    [
      'server.ts',
      'else onTransferTimer(step);',
      `else if (timer !== 'ask') onTransferTimer(step);
       else if (step.state.role.kind === 'candidate') {
         const { id, members, currentTerm: term, log } = step.state;
         const message = { kind: 'RequestVote', term, lastLogIndex: lastIndex(log), lastLogTerm: lastTerm(log) };
         for (const to of members) if (to !== id) step.effects.push({ kind: 'send', to, message });
         step.effects.push({ kind: 'timer', name: 'ask', delayMs: 50 });
       }`,
    ],
    ['server.ts', '  lastIndex,', '$& lastTerm,'],
  ];
  expect(sentencesOf(await failuresWith('raft', repeats, 'B11 B16 B27'))).toEqual([]);
});

test.each<[mistake: string, id: string, edits: Edit[], cause: RegExp]>([
  [
    'timeouts that differ by 10 ms',
    'A8',
    [NO_PRE_VOTE, ['server.ts', '(most - least)', '10']],
    /Candidates timed out \d+ times, always after 1\d\d to 1\d\d ms/,
  ],
  [
    'a restarted voter without a timer',
    'C4',
    [
      [
        'server.ts',
        "this.step((step) => step.effects.push({ kind: 'election timer' }));",
        'if (this.state.votedFor === null || this.state.votedFor === this.id) $&',
      ],
    ],
    /s\d restarted, and has no timer/,
  ],
  [
    'a single server that waits for a reply',
    'C10',
    [['election.ts', '  }\n  countVotes(step);', '}']],
    /s1 is the only server\. Its timer fires, and it has never said that it is elected/,
  ],
  [
    'answers with a part of the value',
    'B5',
    [
      [
        'step.ts',
        'return respond(step, asker.id, response);',
        'return respond(step, asker.id, { ...response, result: response.result?.slice(-1) });',
      ],
    ],
    /Each answer must be the whole value of x after its command/,
  ],
])('the report on %s (%s) names the cause', async (_mistake, id, edits, cause) => {
  expect((await findingWith('raft', edits, id)).sentence).toMatch(cause);
});
