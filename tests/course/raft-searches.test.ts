import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

// Each case spoils the search for the place where two logs agree. The report has to name the side that does it.

const FIRST_INDEX = 'conflictIndex: firstIndexOf(log, conflictTerm)';
const GUESS = 'Math.min(guess, prevLogIndex)';

test.each<[string, string, Edit, RegExp, RegExp]>([
  [
    'B19',
    'a follower that names the refused index',
    ['follower.ts', FIRST_INDEX, 'conflictIndex: prevLogIndex'],
    /the term begins at index \d+, but/,
    /in the follower’s refusal/,
  ],
  [
    'B8',
    'a follower that names the term of the request',
    ['follower.ts', 'conflictTerm, conflictIndex', 'conflictTerm: term, conflictIndex'],
    /That is the present term|is the prevLogTerm of the request/,
    /in the follower’s refusal/,
  ],
  [
    'B8',
    'a leader that ignores the end of a short log',
    ['leader.ts', GUESS, `conflictTerm === undefined ? prevLogIndex : ${GUESS}`],
    /went back by one entry only/,
    /a log that is too short/,
  ],
])('%s names %s', async (id, _, edit, sentence, advice) => {
  const finding = await findingWith('raft', [edit], id);
  expect(finding.sentence).toMatch(sentence);
  expect(finding.advice).toMatch(advice);
});
