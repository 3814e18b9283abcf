// Explains a failure after a restart by what the server had put on its disk. For scenes without snapshots, whose crashes strike
// between handlers and undo all that is not synced.

import { carries, told } from '../commands.ts';
import type { Application, RaftAct, RaftCluster } from '../raft-cluster.ts';
import { actsOf, type WrongStep } from './steps.ts';

/** A server that crashes later has begun its journal at a key where readJournal does not look. */
export function unreadableJournal(cluster: RaftCluster): WrongStep | undefined {
  for (const crash of cluster.acts.filter(({ kind }) => kind === 'crashed')) {
    const at = actsOf(cluster, crash.node).acts.find((act) => isRecord(act, 'record'));
    if (at?.kind !== 'wrote' || at.event > crash.event) continue;
    if (at.key === 'journal/0' || isRecord(at, 'isFirst')) continue;
    return {
      sentence: `${at.node} wrote its first record as ${at.key}. After its crash (#${crash.event}), readJournal finds no record, because it begins at journal/0`,
      at,
      advice:
        'readJournal(…) returns { records, end }. Pass that end to writeRecord(…) as it is, and keep the result for the next call.',
    };
  }
  return undefined;
}

/** A server crashed, and a command that it had applied was not safe on its disk. */
export function unsavedCommand(cluster: RaftCluster): WrongStep | undefined {
  for (const crash of cluster.acts.filter(({ kind }) => kind === 'crashed')) {
    const acts = actsOf(cluster, crash.node).acts.filter(({ event }) => event < crash.event);
    for (const act of acts) {
      if (act.kind !== 'output' || act.output !== 'applied') continue;
      const found = missingSave(acts, act, crash) ?? replacedRecord(acts, act, crash);
      if (found !== undefined) return found;
    }
  }
  return undefined;
}

function missingSave(
  acts: readonly RaftAct[],
  applied: Application,
  crash: RaftAct,
): WrongStep | undefined {
  const { command } = applied.data;
  const arrival = acts.find((act) =>
    act.kind === 'requested'
      ? act.request.kind === 'propose' && told(act.request.command) === told(command)
      : act.kind === 'delivered' &&
        act.message.kind === 'AppendEntries' &&
        carries(act.message, command),
  );
  if (arrival === undefined) return undefined;
  const since = acts.slice(acts.indexOf(arrival));
  const got = `${applied.node} got ${told(command)}, which it applied at #${applied.event}`;
  const write = since.find(({ kind }) => kind === 'wrote');
  if (write === undefined) {
    return {
      sentence: `${got}. It wrote nothing to its disk from #${arrival.event} to its crash (#${crash.event})`,
      at: arrival,
      advice:
        arrival.kind === 'requested'
          ? 'A leader counts its own copy of an entry. So it writes and syncs each entry that it appends, as a follower does.'
          : 'Write and sync each entry before you acknowledge it, and read the log in onStart.',
    };
  }
  if (since.slice(since.indexOf(write)).some(({ kind }) => kind === 'synced')) return undefined;
  return {
    sentence: `${got}. No sync followed its write (#${write.event}), so its crash (#${crash.event}) undid that write`,
    at: arrival,
    advice:
      'Call this.disk.sync() after the last write of a handler, and before anything leaves the server. writeRecord(…) does not sync.',
  };
}

/** The command was in a record, and is in none since the last restartJournal. */
function replacedRecord(
  acts: readonly RaftAct[],
  { data: { command } }: Application,
  crash: RaftAct,
): WrongStep | undefined {
  if (acts.some((act) => act.kind === 'output' && act.output.startsWith('snapshot-')))
    return undefined;
  const text = JSON.stringify(command);
  const write = acts.findLast(
    (act) => act.kind === 'wrote' && JSON.stringify(act.value ?? null).includes(text),
  );
  if (write === undefined || !isRecord(write, 'record')) return undefined;
  const at = acts.slice(acts.indexOf(write) + 1).find((act) => isRecord(act, 'isFirst'));
  return (
    at && {
      sentence: `${at.node} called restartJournal, which deleted the record with ${told(command)} (#${write.event}). No record up to its crash (#${crash.event}) has that command again`,
      at,
      advice:
        'restartJournal(…) replaces all earlier records, so its one record needs the whole state. To add a record, call writeRecord(…).',
    }
  );
}

/** Returns true for a write of `given/journal.ts` that has this field. */
function isRecord(act: RaftAct, field: 'record' | 'isFirst'): boolean {
  if (act.kind !== 'wrote' || !act.key.startsWith('journal/')) return false;
  return typeof act.value === 'object' && act.value !== null && field in act.value;
}
