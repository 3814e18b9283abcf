// Explains a run in which servers are busy with commands that are done already.

import type { StopExplainer, Violation } from '@netsplit/harness';
import type { PrimaryBackup } from '../../contract.ts';
import type { Service } from '../service-types.ts';
import type { Finding } from './explained.ts';
import { Traffic } from './traffic.ts';

/** Fewer messages may be ordinary retries. */
const MANY = 30;

/** Finds a primary that still answers old commands, while a new one waits. */
export function queuedRetries(cluster: Service, { kind }: Violation): Finding | undefined {
  if (kind !== 'stalled') return undefined;
  const primary = cluster.outputs('view').at(-1)?.data.primary;
  const traffic = new Traffic(cluster);
  const needless = cluster
    .sent((act) => act.node === primary && act.to.startsWith('c') && traffic.isRecent(act))
    .filter(({ to, atMs }) =>
      cluster.operations.every(
        ({ node, answeredAtMs = Infinity }) => node !== to || answeredAtMs < atMs,
      ),
    );
  if (needless.length < MANY) return undefined;
  return {
    sentence: `In the last second, ${primary} sent ${needless.length} messages to clients that waited for nothing`,
    advice:
      'If each retry joins the queue of the primary, new commands wait behind all of them. Drop a command that waits already. Compare the client and the number: two messages are never the same object.',
  };
}

/** Part C. Finds a server that sends many messages at one timer, in a run with few clients. */
export const growingSent: StopExplainer<PrimaryBackup> = (cluster, { kind, event = 0 }) => {
  if (kind !== 'runaway') return undefined;
  const counts = new Map<number, number>();
  for (const act of cluster.sent()) counts.set(act.event, (counts.get(act.event) ?? 0) + 1);
  const timer = cluster.acts.findLast(
    (act) =>
      act.kind === 'timer' &&
      act.node.startsWith('s') &&
      act.event < event &&
      (counts.get(act.event) ?? 0) >= MANY,
  );
  if (timer === undefined) return undefined;
  return {
    sentence: `${timer.node} sent ${counts.get(timer.event)} messages at one timer`,
    at: timer,
    advice:
      'Check that the list Sent gets shorter. Each server, the tail too, takes a write out when the tail has it. C23 tests that in a short run.',
  };
};
