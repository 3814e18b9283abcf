// Part G. A shrunk walk keeps only the steps that its failure needs. So a late copy or a lost entry that is left in it is the place to look.

import type { LabFailure } from '@netsplit/harness';

const MOST_NAMED = 3;

const LATE_COPY = /gets a late copy of (?:append-to-log\(entry )?([\w-]+).*\((#\d+)\)$/;
const LOST_ENTRY = /does not get append-to-log\(entry ([\w-]+)/;

/** Undefined if the walk was not shrunk, or still has many such steps. */
export function adviceOnWalk({ walk, violation }: LabFailure): string | undefined {
  const lines = walk?.told ?? [];
  if (lines.some((line) => line.includes('… and'))) return undefined;
  const copies = lines.flatMap((line) => {
    const [, name, event] = LATE_COPY.exec(line) ?? [];
    return name === undefined ? [] : `'${name}' in ${event}`;
  });
  if (copies.length > MOST_NAMED) return undefined;
  if (copies.length > 0)
    return `The smallest case needs the late ${copies.join(', and ')}. Follow that into onEntry: a copy of a step that is done must change nothing. A check before this.append is not enough. Decide in onEntry whether an entry still counts, by the number of its configuration or the name of its transaction.`;
  const lost = new Set(lines.flatMap((line) => LOST_ENTRY.exec(line)?.[1] ?? []));
  if (violation.kind !== 'stalled' || lost.size === 0 || lost.size > MOST_NAMED) return undefined;
  return `The smallest case needs the loss of the entry '${[...lost].join("', and of '")}'. Acknowledge a message only when its entry has come out of the log. Until then, the sender repeats it, and the receiver appends each copy.`;
}
