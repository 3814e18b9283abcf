// Part B. A partition does not split the participants, because the coordinator takes its announcement back.

import { type Explainer, nameOf } from '@netsplit/harness';
import type { Transactions } from '../../contract.ts';
import { COORDINATOR, participantsOf } from '../../given.ts';

export const lateAbort: Explainer<Transactions> = (cluster, { sentence }) => {
  if (!sentence.startsWith('all participants aborted')) return undefined;
  const [at] = cluster.responses(
    ({ node, response }) => node === COORDINATOR && response.kind === 'aborted',
  );
  const [first, ...later] = cluster.delivered(({ from }) => from === COORDINATOR);
  const next = first && later.find(({ message }) => nameOf(message) !== nameOf(first.message));
  if (at === undefined || next === undefined || next.sentBy >= at.event) return undefined;
  // Such a message may be the abort itself.
  if (cluster.outputs('decided').some(({ event }) => event <= next.event)) return undefined;
  const heard = cluster.delivered(
    ({ node, event }) => node === COORDINATOR && event <= next.sentBy,
  );
  if (!participantsOf(cluster.nodes).every((one) => heard.some(({ from }) => from === one)))
    return undefined;
  return {
    sentence: `${COORDINATOR} had all votes and sent '${nameOf(next.message)}' in #${next.sentBy}, but answered 'aborted' in #${at.event}`,
    advice:
      'Mend the coordinator before splittingPartition. Once it has announced that all voted yes, it takes a silent participant for crashed, and commits.',
  };
};
