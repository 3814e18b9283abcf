// A test may stall in its set-up. Its guide is then off topic, because the code lacks the first step of a part.

import type { Finding, LabTest, Violation } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import { MASTER, VIEW_SERVICE } from '../../given.ts';
import type { Service } from '../service-types.ts';
import { lineUpsOf } from './line-up.ts';

/** Finds servers or clients that have never sent a message, and names the first test that needs one. That test keeps its own advice. */
export function missingFirstStep(
  cluster: Service,
  { kind }: Violation,
  test: LabTest,
): Finding<PrimaryBackup> | undefined {
  if (kind !== 'stalled') return undefined;
  const [first, reason] = firstStepOf(cluster) ?? [];
  if (first === undefined || first === test.id) return undefined;
  return { advice: `First make ${first} pass. This test stopped before its subject: ${reason}.` };
}

function firstStepOf(cluster: Service): readonly [test: string, reason: string] | undefined {
  const decider = [VIEW_SERVICE, MASTER].find((node) => cluster.nodes.includes(node));
  const haveSent = (letter: 's' | 'c'): boolean =>
    cluster.sent(({ node }) => node.startsWith(letter)).length > 0;
  const isIdle = cluster.operations.length > 0 && !haveSent('c');
  const idle = 'no client has sent a message for its request';
  if (decider === undefined) {
    if (isIdle) return ['D1', idle];
    const isUnanswered = cluster.delivered().length > 0 && !haveSent('s');
    return isUnanswered ? ['D1', 'no server has replied to a client'] : undefined;
  }
  if (!haveSent('s')) return [decider === MASTER ? 'C1' : 'A1', `no server has pinged ${decider}`];
  // A client may wait for a view or a chain. It then passes the first test, and is idle only if that news does not come.
  const hasMissedNews = cluster.acts.some(
    (act) =>
      (act.kind === 'dropped' && act.node.startsWith('c')) ||
      (act.kind === 'sent' && act.lost && act.to.startsWith('c')),
  );
  if (!isIdle || hasMissedNews || lineUpsOf(cluster).length === 0) return undefined;
  return [decider === MASTER ? 'C1' : 'B1', idle];
}
