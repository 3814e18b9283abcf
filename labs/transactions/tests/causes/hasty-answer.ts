// Part A. The coordinator answers, and crashes before it has written that decision.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR } from '../../given.ts';

export const hastyAnswer: Explainer<Transactions> = ({ acts }, { sentence }) => {
  const [, node, event] = /, but (\w+) had committed it in #(\d+)/.exec(sentence) ?? [];
  if (node !== COORDINATOR) return undefined;
  const kinds = acts.filter((act) => act.event === Number(event)).map(({ kind }) => kind);
  if (!kinds.includes('crashed') || kinds.includes('synced')) return undefined;
  return {
    sentence: `In that event, ${node} had answered before any sync`,
    advice:
      "An answer tells the decision, as a message does. Write the decision and sync, and only then answer 'committed'.",
  };
};
