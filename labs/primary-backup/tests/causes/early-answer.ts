// Explains C12 for a command that is not late at all: it was answered while the crashed server still had its place.

import { explainedTest, type LabTest, type Violation } from '@netsplit/harness';
import { MASTER } from '../../given.ts';
import type { Service } from '../service-types.ts';
import { told } from '../told.ts';
import { partCWithLeases } from './end-of-a-lease.ts';
import type { Finding } from './explained.ts';
import { lineUpsOf } from './line-up.ts';

const ADVICE = {
  write:
    'A write is done only when it has passed every server of the chain. Until then, no server may answer it, also when it comes a second time and other writes have followed it.',
  read: 'Only the tail answers a read. If the tail has crashed, the read waits for the next chain.',
};

function answerBeforeTheChain(cluster: Service, { sentence }: Violation): Finding | undefined {
  const crash = cluster.acts.find(({ kind }) => kind === 'crashed');
  if (!crash || !sentence.includes('after the new chain began')) return undefined;
  if (lineUpsOf(cluster).some(({ act }) => act.event > crash.event)) return undefined;
  const [answer] = cluster.responses(({ event }) => event > crash.event);
  const asked = cluster.operations.find(({ id }) => id === answer?.id);
  if (!answer || !asked) return undefined;
  const [cause] = cluster.delivered(({ event }) => event === answer.event);
  const source = cause ? `, on a message that ${cause.from} sent at #${cause.sentBy}` : '';
  return {
    sentence: `${asked.node} answers ${told(asked.request)} too early${source}. That command needs ${crash.node}, which has crashed, and ${MASTER} has not begun a chain without it yet`,
    isWhole: true,
    at: answer,
    advice: `${ADVICE[asked.request.kind === 'get' ? 'read' : 'write']} A client takes an answer only if it has the number of the command that waits.`,
  };
}

export const partCWithCauses: readonly LabTest[] = partCWithLeases.map((test) =>
  test.id === 'C12' ? explainedTest(test, answerBeforeTheChain) : test,
);
