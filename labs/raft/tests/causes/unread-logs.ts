// Explains a log that is wrong after a restart, although its commands were safe on the disk.

import type { Explainer } from '@netsplit/harness';
import type { Raft } from '../../contract.ts';
import { actsOf, gotIn, sentIn } from './steps.ts';

/** For a report of log-suspects.ts, whose advice cannot tell a missing write from a wrong onStart. */
export const unreadLog: Explainer<Raft> = (cluster, { sentence, advice }) => {
  const [, node, crash] = /Before #\d+, (\S+) crashed \(#(\d+)\)$/.exec(sentence) ?? [];
  const [, handler] =
    /^Write and sync every change of the log [^.]*\. (.*)/.exec(advice ?? '') ?? [];
  if (node === undefined || handler === undefined) return undefined;
  const acts = actsOf(cluster, node).acts.filter(({ event }) => event < Number(crash));
  const lastSync = acts.findLastIndex(({ kind }) => kind === 'synced');
  const writes = acts.slice(0, lastSync + 1).filter((act) => act.kind === 'wrote');
  const saved = JSON.stringify(writes.map(({ value }) => value));
  const accepted = new Set(
    sentIn({ acts }, 'AppendEntriesReply').flatMap(({ event, message }) =>
      message.success ? event : [],
    ),
  );
  const commands = [
    ...gotIn({ acts }, 'AppendEntries').filter(({ event }) => accepted.has(event)),
    ...sentIn({ acts }, 'AppendEntries'),
  ].flatMap(({ message }) => message.entries.filter((entry) => entry.kind === 'command'));
  const isSaved = commands.every(({ command }) => saved.includes(JSON.stringify(command)));
  if (commands.length === 0 || !isSaved) return undefined;
  return {
    sentence: `By then ${node} had written and synced every command that it had accepted or sent`,
    advice: `Look at onStart first: it reads every record, and puts each entry at the index that it had. An entry that has replaced others deletes them again, so a record has to say where its entries begin. A no-op is on the disk, too. ${handler}`,
  };
};
