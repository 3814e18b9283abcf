// Part F: tells whether a write or a commit that a restart has lost was ever saved. No verdict depends on it.

import type { Explainer } from '@netsplit/harness';
import type { Crdts } from '../../contract.ts';
import { PRIMARY } from '../../given.ts';
import { changesOfDisks } from '../disk-changes.ts';
import { isListing, type Listing, logsOnlyGrow } from '../todo-rules.ts';
import { halfSaved } from './half-saved.ts';

const HANDLERS: Readonly<Record<string, string>> = {
  requested: 'onRequest',
  delivered: 'onMessage',
  timer: 'onTimer',
  started: 'onStart',
};

const logOf = ({ committed, tentative }: Listing): readonly string[] => [
  ...committed,
  ...tentative,
];

export const forgottenAtRestart: Explainer<Crdts> = (cluster, violation, test) => {
  if (violation.kind !== 'invariant' || violation.rule !== logsOnlyGrow.rule) return undefined;
  const start = cluster.acts.find(({ event }) => event === violation.event);
  if (start?.kind !== 'started') return undefined;
  // F8 names such a crash itself, and the handler that saved the write is then not to blame.
  if (test.id === 'F8' && halfSaved(cluster, violation, test) !== undefined) return undefined;
  const { node } = start;
  const own = cluster.outputs('lists').filter((act) => act.node === node && isListing(act.data));
  const before = own.findLast(({ event }) => event < start.event)?.data;
  const after = own.find(({ event }) => event === start.event)?.data;
  if (before === undefined || after === undefined) return undefined;
  const kept = new Set(logOf(after));
  const write = logOf(before).find((id) => !kept.has(id));
  const first = own.find(({ data }) =>
    write === undefined
      ? data.committed.length > after.committed.length
      : logOf(data).includes(write),
  );
  if (first === undefined) return undefined;
  const lost = write === undefined ? 'commit' : 'write';
  const trigger = cluster.acts.find(({ event }) => event === first.event);
  const handler = HANDLERS[trigger?.kind ?? ''] ?? 'that handler';
  const listed = `${node} output that ${lost} in #${first.event}`;
  if (!changesOfDisks(cluster).has(first.event))
    return {
      sentence: `${listed}, saved nothing new there, and restarted in #${start.event}`,
      advice: `Write and sync the log in ${handler} before you output it${write === undefined ? ', also if only a commit is new' : ''}.`,
    };
  const hasWaited = cluster.operations.some(
    (one) => one.id === write && one.node === node && 'after' in one.request,
  );
  if (hasWaited && trigger?.kind !== 'requested' && trigger?.kind !== 'started')
    return {
      sentence: `${listed}, when its wait ended, and restarted in #${start.event}`,
      advice:
        'An update that has waited is a new write, too. Write and sync the log again after you append it, and before you output or answer it.',
    };
  const order = write === undefined && node === PRIMARY ? ': commit first, and then save' : '';
  return {
    sentence: `${listed}, wrote to its disk there, and restarted in #${start.event}`,
    advice: `Check that the value that ${handler} writes has the ${lost}${order}. Check that a sync follows before the output, and that onStart reads the ${lost}s back.`,
  };
};
