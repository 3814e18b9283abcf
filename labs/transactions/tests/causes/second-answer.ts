// Part E. The coordinator answers a saga, crashes, and answers it again. Advice to forget the request would mislead.

import type { StopExplainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR } from '../../given.ts';

export const secondAnswer: StopExplainer<Transactions> = (cluster, { sentence }) => {
  const id = /respond\('(\w+)'\): this request was answered already/.exec(sentence)?.[1];
  const [at] = cluster.responses((act) => act.id === id);
  const crash = cluster.acts.find(
    ({ kind, node, event }) =>
      kind === 'crashed' && node === COORDINATOR && event >= (at?.event ?? Infinity),
  );
  if (at === undefined || crash === undefined) return undefined;
  return {
    sentence: `${COORDINATOR} answered ${id} there, and crashed in #${crash.event}`,
    at,
    advice:
      'Sync the end of a saga to the journal before you answer. A delete needs a sync too. In onStart, leave a saga alone if the journal says that it has ended.',
  };
};
