// The messages of part D are given, so a failure can name the row that holds a client up, and the write that left it so.

import { keyText } from '@netsplit/checkers';
import type { Act, Cluster, Operation, StallCause } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { ORACLE, PATIENCE_MS, type RowCall } from '../../given.ts';

export interface Call {
  readonly client: string;
  readonly call: RowCall<unknown>;
  readonly act: Act<Transactions>;
  readonly changedRow: boolean;
}

const LONGEST_ROW = 160;

/** The calls that have reached a store. */
export function callsOf({ acts, nodes }: Cluster<Transactions>): Call[] {
  if (!nodes.includes(ORACLE)) return [];
  const writes = new Set(acts.filter(({ kind }) => kind === 'wrote').map(({ event }) => event));
  return acts.flatMap((act) => {
    if (act.kind !== 'delivered' || !act.node.startsWith('s')) return [];
    const call = act.message as RowCall<unknown>;
    return [{ client: act.from, call, act, changedRow: writes.has(act.event) }];
  });
}

/** Names the first rows that a client changed, so that the report shows these writes. */
export function changesBy(cluster: Cluster<Transactions>, client: string): string {
  const changes = callsOf(cluster)
    .filter((one) => one.client === client && one.changedRow)
    .map(({ call, act }) => `the row ${keyText(call.key)} in #${act.event}`);
  return changes.length === 0 ? '' : `. ${client} changed ${changes.slice(0, 3).join(', and ')}`;
}

export function shownRow(row: unknown): string {
  const text = JSON.stringify(row ?? null);
  return text.length > LONGEST_ROW ? `${text.slice(0, LONGEST_ROW)}…` : text;
}

function lastChange({ client, call, act }: Call): string {
  return `${client} last changed ${keyText(call.key)} in #${act.event}, to ${shownRow('row' in call ? call.row : null)}`;
}

/** Explains a stall in which a client still calls the stores. The harness explains a client that is silent. */
export function endlessCalls(
  cluster: Cluster<Transactions>,
  awaited?: Operation<Transactions>,
): StallCause<Transactions> | undefined {
  const client = (awaited ?? cluster.operations.find((one) => !one.answered && !one.abandoned))
    ?.node;
  const calls = callsOf(cluster);
  const recent = calls.filter(
    (one) => one.client === client && one.act.atMs > cluster.nowMs - 2 * PATIENCE_MS,
  );
  if (recent.length === 0) return undefined;
  const keys = [...new Set(recent.map(({ call }) => call.key))].toSorted();
  const changes = keys.flatMap(
    (key) => calls.findLast(({ call, changedRow }) => changedRow && call.key === key) ?? [],
  );
  const told = (verb: string, advice: string) => ({
    sentence: [
      `${client} ${verb} ${keys.join(' and ')} again and again`,
      ...changes.map(lastChange),
    ].join('. '),
    at: (changes.at(-1) ?? recent.at(-1))?.act,
    advice,
  });
  if (recent.some(({ changedRow }) => changedRow))
    return told(
      'rewrites',
      'The reply shows the row after the write. If your change is there, go on to the next step.',
    );
  if (recent.some(({ call }) => call.kind === 'write-row'))
    return told(
      'fails to write',
      'A write-row needs the present version of the row. Take ifVersion from the latest reply.',
    );
  if (changes.length === 0)
    return told(
      'reads',
      `No client has written there, so no lock is in the way. Check that ${client} accepts the reply, also with the row null, and goes on.`,
    );
  return told(
    'reads',
    `If a row has the lock of another transaction, ${client} must clean it up after PATIENCE_MS: the owner may never come back. If its own primary lock is gone, the writes of that row give the outcome. Otherwise check that ${client} accepts the reply and goes on.`,
  );
}
