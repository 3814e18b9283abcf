import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

// Each case makes one mistake, and reads the report of a test that mistakes of many kinds fail.

test.each<[mistake: string, id: string, edit: Edit, cause: RegExp, advice: RegExp]>([
  [
    'a copy in the log that is applied',
    'F.9',
    [
      'machine.ts',
      'if (served !== undefined) return { isNew',
      'if (served === null) return { isNew',
    ],
    /a copy of index \d+.* has neither restarted nor installed a snapshot since$/,
    /^Every server notes the session/,
  ],
  [
    'a client that is told nothing about its retry',
    'F.9',
    ['server.ts', 'if (served.sequence !== session.sequence) return;', 'if (served) return;'],
    /got it again, and sent no ClientReply/,
    /^The first reply may be lost/,
  ],
  [
    'a term that onStart does not restore',
    'C11',
    ['records.ts', 'restore(state.machine, state.snapshot.machine);', '$& state.currentTerm = 0;'],
    /synced before its crash$/,
    /the mistake is in onStart/,
  ],
  [
    'a log that onStart does not restore',
    'C1',
    ['records.ts', 'restore(state.machine, state.snapshot.machine);', '$& state.log.entries = [];'],
    /had written and synced every command/,
    /^Look at onStart first/,
  ],
  [
    'a candidate that ignores a proposal',
    'C6',
    [
      'server.ts',
      "if (role.kind === 'leader' && transfer === null) return act(role);",
      "$& if (role.kind === 'candidate') return;",
    ],
    /has neither answered nor sent that command/,
    /^A follower and a candidate answer a proposal at once/,
  ],
  [
    'a candidate that refuses the leader of its term',
    'B12',
    ['follower.ts', 'request.term < term', "$& || state.role.kind === 'candidate'"],
    /refused that AppendEntries without a prevLogIndex/,
    /even if you are a candidate/,
  ],
])('the report on %s names the cause', async (_mistake, id, edit, cause, advice) => {
  const found = await findingWith('raft', [edit], id);
  expect(found.sentence).toMatch(cause);
  expect(found.advice).toMatch(advice);
});
