// A program in another language translates given.ts itself. Its messages show a wrong name of a first life.

import type { Mistranslation } from '@netsplit/harness';

export const mistranslation: Mistranslation = (lives) => {
  for (const { id, events } of lives) {
    for (const effect of events.flatMap(({ answer }) => answer.effects)) {
      if (!('message' in effect)) continue;
      const { from } = Object(effect.message) as { readonly from?: unknown };
      if (from !== `${id}#1` && from !== `${id}#0`) continue;
      return `First compare your names with identity in given.ts. ${id} sent a message as ${from}. Generations begin at 1, and the first life has the name of its node: ${id}, then ${id}#2.`;
    }
  }
  return undefined;
};
