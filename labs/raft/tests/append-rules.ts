// Rules of the contract for the fields of AppendEntries.

import { invariant } from '@netsplit/harness';
import type { Raft } from '../contract.ts';
import { safetyInvariants } from './invariants.ts';
import { snapshotsNameTheirTerm } from './snapshot-rules.ts';

const previousEntryHasATerm = invariant<Raft>(
  'prevLogTerm is the term of the entry at prevLogIndex',
  (report) => (act) => {
    if (act.kind !== 'sent' || act.message.kind !== 'AppendEntries') return;
    const { prevLogIndex, prevLogTerm } = act.message;
    if (prevLogIndex === 0 || prevLogTerm > 0) return;
    report(
      `${act.node} sent ${act.to} prevLogIndex ${prevLogIndex} with prevLogTerm ${prevLogTerm}, and no entry has that term`,
    );
  },
  {
    advice:
      'The log has terms only from the end of its snapshot to its last entry. Keep prevLogIndex in that range, also in a heartbeat.',
  },
);

/** Figure 2: commitIndex "increases monotonically". */
const commitIndexNeverGoesBack = invariant<Raft>(
  'the commit index of a leader never goes back',
  (report) => {
    const sent = new Map<number, { readonly leaderCommit: number; readonly event: number }>();
    return (act) => {
      if (act.kind !== 'sent' || act.message.kind !== 'AppendEntries') return;
      const { term, leaderCommit, prevLogIndex, entries } = act.message;
      // A leader may limit leaderCommit to the end of the message, or in a heartbeat to the follower's matchIndex.
      if (entries.length === 0 || leaderCommit >= prevLogIndex + entries.length) return;
      const before = sent.get(term);
      sent.set(term, { leaderCommit, event: act.event });
      if (before === undefined || before.leaderCommit <= leaderCommit) return;
      report(
        `${act.node} sent leaderCommit ${before.leaderCommit} (#${before.event}), and now sends ${leaderCommit}`,
      );
    };
  },
  {
    advice:
      'Only raise commitIndex, and send it as leaderCommit: in a message with entries, do not limit it to the follower’s matchIndex. After a change of members, the index that a majority has may be lower than before.',
  },
);

/** The rules of Figure 3, those of this file, and the rule for the term of a snapshot. */
export const contractInvariants = [
  snapshotsNameTheirTerm,
  ...safetyInvariants,
  previousEntryHasATerm,
  commitIndexNeverGoesBack,
];
