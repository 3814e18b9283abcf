// Part A. A participant that has aborted counts as a yes. Advice on the output 'prepared' would mislead.

import type { Explainer } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';

export const changedNo: Explainer<Transactions> = (cluster, { sentence }) => {
  const [, transaction, voter] =
    /^\w+ committed (\w+) after a message of (\w+) in #\d+, but/.exec(sentence) ?? [];
  const abort = cluster
    .outputs('decided')
    .find(
      ({ node, data }) =>
        node === voter && data?.transaction === transaction && data?.outcome === 'aborted',
    );
  return (
    abort && {
      sentence: `${voter} had aborted ${transaction} in #${abort.event}`,
      advice:
        'A participant that has aborted votes no, also on each copy of the request for its vote. The coordinator counts only a yes.',
    }
  );
};
