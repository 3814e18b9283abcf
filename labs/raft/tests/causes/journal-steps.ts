// Explains a server that has lost the end of its journal, and so loses records at its next restart.

import type { Finding } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import type { RaftAct, RaftCluster } from '../raft-cluster.ts';
import { actsOf, type WrongStep } from './steps.ts';

export function misplacedRecord(cluster: RaftCluster): Finding<Raft> | undefined {
  const step = misplacedWrite(cluster);
  return step && { ...step, sentence: `It goes wrong at #${step.at.event}: ${step.sentence}` };
}

export function misplacedWrite(cluster: RaftCluster): WrongStep | undefined {
  for (const node of cluster.nodes) {
    const { acts } = actsOf(cluster, node);
    const lastStart = acts.findLast(({ kind }) => kind === 'started')?.event ?? 0;
    let written = -1;
    let synced = -1;
    for (const act of acts.filter(({ event }) => event < lastStart)) {
      if (act.kind === 'synced') synced = written;
      if (act.kind === 'crashed') written = synced;
      // A server that deletes its last record may use the numbers again.
      if (act.kind === 'wrote' && act.key === `journal/${written}` && act.value === undefined)
        break;
      const number = recordNumber(act);
      if (number === undefined) continue;
      if (number <= written) {
        return {
          sentence: `${node} wrote journal/${number} a second time. Each record needs a new number, and it had used number ${written} already`,
          at: act,
          advice:
            'Keep the end that writeRecord(…), restartJournal(…) and readJournal(…) return, and pass it to the next call. Read the journal in onStart. After a snapshot, its end is more than the number of its records.',
        };
      }
      written = number;
    }
  }
  return undefined;
}

/** The number of the record, if this act is a write of `given/journal.ts`. */
function recordNumber(act: RaftAct): number | undefined {
  if (act.kind !== 'wrote' || typeof act.value !== 'object' || act.value === null) return undefined;
  const digits = /^journal\/(\d+)$/.exec(act.key)?.[1];
  return digits !== undefined && 'record' in act.value ? Number(digits) : undefined;
}
