// Part E. A service has lost its step in a crash, and so finds nothing to undo.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';

export const forgottenStep: Explainer<Transactions> = ({ acts }, { sentence }) => {
  const service = /(\w+) has not output 'compensated'/.exec(sentence)?.[1];
  const own = acts.filter(({ node }) => node === service);
  const step = own.find(({ kind }) => kind === 'output');
  const crash = step && own.find(({ kind, event }) => kind === 'crashed' && event >= step.event);
  if (step === undefined || crash === undefined) return undefined;
  if (own.some(({ kind, event }) => kind === 'wrote' && event <= crash.event)) return undefined;
  return {
    sentence: `${service} performed its step in #${step.event} and crashed in #${crash.event}. It had written nothing to its disk`,
    advice:
      'A crash erases fields. A service writes and syncs the state of each step, and reads that record when a command comes.',
  };
};
