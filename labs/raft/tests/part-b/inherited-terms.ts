// A rule for the AppendEntries of a new leader, whose log ends with entries of earlier terms.

import { invariant, type SentAct } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';

export const inheritedEntriesKeepTheirTerms = invariant<Raft>(
  'prevLogTerm is the term of the entry at prevLogIndex, also in the heartbeats of a new leader',
  (report) => {
    const candidacies = new Map<string, { act: SentAct<Raft>; lastLogIndex: number }>();
    return (act) => {
      if (act.kind !== 'sent') return;
      const { node, to, message } = act;
      if (message.kind === 'RequestVote' && !message.preVote) {
        candidacies.set(`${node} ${message.term}`, { act, lastLogIndex: message.lastLogIndex });
      }
      if (message.kind !== 'AppendEntries') return;
      const { term, prevLogIndex, prevLogTerm } = message;
      const candidacy = candidacies.get(`${node} ${term}`);
      if (candidacy === undefined || prevLogTerm !== term) return;
      if (prevLogIndex === 0 || prevLogIndex > candidacy.lastLogIndex) return;
      report(
        `${node} gave ${to} its own term as the term of an older entry. It sent prevLogIndex ${prevLogIndex} with prevLogTerm ${term}, but its log reached index ${candidacy.lastLogIndex} before it led that term (#${candidacy.act.event})`,
      );
    };
  },
  {
    advice:
      'Look prevLogTerm up in the log, also for a heartbeat: it is not currentTerm. If you do, check lastLogIndex in your RequestVote: it is the index of your last entry.',
  },
);
