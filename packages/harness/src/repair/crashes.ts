// Repairs for state that a crash takes.

import { isDeepStrictEqual, types } from 'node:util';
import type { Remedy, Repair } from './remedy.ts';

export const earlySync: Remedy = ({ former }, propose) => {
  if (former !== undefined) propose(SYNC);
  return {};
};

const SYNC: Repair = {
  key: 'sync',
  change: 'syncs its disk after each write',
  advice:
    'A crash may take every write that is not synced. Look for a message, an answer or an output between a write and its sync, or for a write without a sync.',
  apply: ({ context }) => ({
    calls: {
      write: (key, value) => {
        context.write(key, value);
        context.sync();
      },
    },
  }),
};

export const lastingField: Remedy = ({ context, fields, former }, propose) => ({
  start: (handle) => {
    handle();
    // A node with an empty disk may be meant to lose everything.
    if (former === undefined || context.keys().length === 0) return;
    for (const [holder, name] of changedFields(former.fields(), fields())) {
      propose(carryOver(holder, name));
    }
  },
});

function carryOver(holder: string | undefined, name: string): Repair {
  const path = holder === undefined ? name : `${holder}.${name}`;
  const holderIn = (fields?: Record<string, unknown>): unknown =>
    holder === undefined ? fields : fields?.[holder];
  return {
    key: path,
    change: `has the same this.${path} after a restart as before the crash`,
    advice:
      'If that field belongs on the disk, check that each change gets there before anything depends on it, and that onStart reads it. Other fields need no write: onStart rebuilds them from the stored ones, or gives them a value that is safe after any crash.',
    apply: ({ fields, former }) => ({
      start: (handle) => {
        handle();
        const [before, now] = [holderIn(former?.fields()), holderIn(fields())];
        if (isRecord(before) && isRecord(now) && name in before) now[name] = before[name];
      },
    }),
  };
}

/** The fields that differ. Code may keep its state in one object, so the members of an object come before the object. */
function changedFields(
  before: Record<string, unknown>,
  now: Record<string, unknown>,
): (readonly [holder: string | undefined, name: string])[] {
  return changedNames(before, now).flatMap((name) => [
    ...changedNames(before[name], now[name]).map((member) => [name, member] as const),
    [undefined, name] as const,
  ]);
}

function changedNames(before: unknown, now: unknown): string[] {
  if (!isRecord(before) || !isRecord(now)) return [];
  return Object.keys(now).filter((name) => !isDeepStrictEqual(before[name], now[name]));
}

function isRecord(value: unknown): value is Record<string, unknown> {
  if (typeof value !== 'object' || value === null) return false;
  return !Array.isArray(value) && !types.isMap(value) && !types.isSet(value);
}
