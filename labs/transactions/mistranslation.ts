// A store of rows takes a write without `ifVersion` for one with another version, and changes nothing.

import type { Mistranslation } from '@netsplit/harness';

export const mistranslation: Mistranslation = (lives) => {
  for (const { id, events } of lives) {
    for (const effect of events.flatMap(({ answer }) => answer.effects)) {
      if (!('message' in effect)) continue;
      const { kind, ifVersion } = Object(effect.message) as Readonly<Record<string, unknown>>;
      if (kind !== 'write-row' || typeof ifVersion === 'number') continue;
      return `First compare your calls with RowCall in given/rows.ts. ${id} sent write-row without a number in the field 'ifVersion', so the store wrote nothing.`;
    }
  }
  return undefined;
};
