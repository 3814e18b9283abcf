// Parts A and E. A node had the right record on its disk, and has overwritten or deleted it.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { mentions } from './mentions.ts';

/** A participant commits a wrong change after its onStart has taken the right one out of a record. */
export const rewrittenAtStart: Explainer<Transactions> = ({ acts }, { sentence }) => {
  const [, node, change] = /^(\w+) committed .* but its work was "(.+)"/.exec(sentence) ?? [];
  if (change === undefined) return undefined;
  const own = acts.filter((act) => act.node === node);
  const writes = own.filter((act) => act.kind === 'wrote');
  const good = writes.findLast(({ value }) => JSON.stringify(value)?.includes(change));
  const bad = good && writes.find(({ key, event }) => key === good.key && event > good.event);
  if (!bad || !own.some(({ kind, event }) => kind === 'started' && event === bad.event))
    return undefined;
  return {
    sentence: `${node} wrote that change to '${good.key}' in #${good.event}, and its onStart took it out in #${bad.event}`,
    advice:
      'The next start needs the same records. Let onStart delete none, and write none back with fewer fields.',
  };
};

/** A service performs a step again after it has deleted its last record of that saga. */
export const deletedStep: Explainer<Transactions> = ({ acts }, { sentence, event = 0 }) => {
  const [, node, saga] = /^(\w+) performed its step of (\w+)/.exec(sentence) ?? [];
  if (saga === undefined) return undefined;
  const last = acts
    .filter((act) => act.kind === 'wrote')
    .findLast(
      (act) => act.node === node && act.event < event && mentions([act.key, act.value], saga),
    );
  if (last === undefined || last.value !== undefined) return undefined;
  return {
    sentence: `${node} had deleted its record '${last.key}' in #${last.event}`,
    advice:
      'A command may arrive at any later time. A service keeps the record of each step for ever, also after a compensation.',
  };
};
