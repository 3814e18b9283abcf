// Reports of raft whose explainers serve one scene each.

import { expect, test } from 'vitest';
import { type Edit, findingWith } from './edited-reference.ts';

const KEEPS_PRE_VOTES: Edit = [
  'election.ts',
  "state.role = { kind: 'candidate', isPreVote, votes: new Set([id]) };",
  `const votes = !isPreVote && state.role.kind === 'candidate' ? state.role.votes : new Set([id]);
   state.role = { kind: 'candidate', isPreVote, votes };`,
];

const VOTES_TWICE: Edit = ['election.ts', 'return isFree && isUpToDate', 'return isUpToDate'];

const LEADER_NEVER_SYNCS: Edit = [
  'server.ts',
  'if (step.records.length > 0)',
  "if (step.records.length > 0 && this.state.role.kind !== 'leader')",
];

const FORGETS_ITS_TERM: Edit = [
  'server.ts',
  'of step.records) this.write(record);',
  "of step.records) if (record.kind !== 'term') this.write(record);",
];

const SENDING_IS_MATCHING: Edit = [
  'compaction.ts',
  'progress.nextIndex = log.snapshotIndex + 1;',
  'progress.nextIndex = log.snapshotIndex + 1; progress.matchIndex = log.snapshotIndex;',
];

/** The explainer of all parts needs this optional field to find the lost snapshot. */
const NO_CONFLICT_INDEX: Edit = [
  'follower.ts',
  '{ ...refused, conflictIndex: lastIndex(log) + 1 }',
  'refused',
];

const INSTALLS_NOTHING: Edit = ['installation.ts', 'if (index > state.commitIndex)', 'if (false)'];

type Case = [id: string, mistake: Edit[], cause: RegExp, otherMistake: Edit];

const CASES: Case[] = [
  ['E1.8', [KEEPS_PRE_VOTES], /has a majority only with the pre-vote of s\d/, VOTES_TWICE],
  ['C10', [LEADER_NEVER_SYNCS], /synced nothing from then until its crash/, FORGETS_ITS_TERM],
  [
    'D26',
    [SENDING_IS_MATCHING, NO_CONFLICT_INDEX],
    /never arrived\. .* not sent a snapshot again/,
    INSTALLS_NOTHING,
  ],
];

test.each(CASES)('%s names the cause', async (id, mistake, cause) => {
  expect((await findingWith('raft', mistake, id)).sentence).toMatch(cause);
});

test.each(CASES)('%s does not name it for another mistake', async (id, _, cause, other) => {
  expect((await findingWith('raft', [other], id)).sentence).not.toMatch(cause);
});
