import type { History } from '@netsplit/checkers';
import type { Operation, Protocol } from '@netsplit/harness';

/** The requests of a run as a checker takes them. Each request is a process of its own. */
export function historyOf<P extends Protocol>(
  operations: readonly Operation<P>[],
): History<P['request'], P['response']> {
  return operations.map(({ id, request, response, invokedAtMs, answeredAtMs }) => ({
    id,
    process: id,
    input: request,
    invokedAt: invokedAtMs,
    ...(answeredAtMs === undefined
      ? { outcome: 'info' }
      : { outcome: 'ok', returnedAt: answeredAtMs, output: response }),
  }));
}
